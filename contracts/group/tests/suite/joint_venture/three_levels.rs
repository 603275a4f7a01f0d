//! Variation g: the committee joins a National Park Federation, so votes pass through three levels.

use folkmoot_group::action::Action;
use folkmoot_group::msg::Verdict;

use super::*;

const SEVEN_DAYS: Seconds = Seconds::days(7);
const ELEVEN_DAYS: Seconds = Seconds::days(11);

/// The venture, its federation, and the federation's other member group.
struct Federated {
    venture: Venture,
    federation: Group,
    ranger: Person,
    rangers: Group,
}

fn federated() -> Federated {
    let venture = Venture::of_the_story();
    let Venture {
        world, committee, ..
    } = &venture;
    let ranger = world.cosmos("the ranger");
    let rangers = world.group("Park Rangers").people([&ranger]).found();
    let federal = charter()
        .decides(Rule::majority_of_all(), ELEVEN_DAYS)
        .upstream(Rule::majority_of_all(), ELEVEN_DAYS)
        .buffer(Seconds::days(4));
    let federation = world
        .group("National Park Federation")
        .group_seat(committee, SEVEN_DAYS)
        .group_seat(&rangers, THREE_DAYS)
        .charter(&federal)
        .found();
    let seat = ranger.seat_in(&rangers);
    let join = vec![
        actions::join(&federation, THREE_DAYS),
        Action::appoint(seat),
    ];
    rangers.decides(&[&ranger], "Join the federation", join);
    // The committee's member groups decide to join, as they decide everything.
    let join = vec![actions::join(&federation, SEVEN_DAYS)];
    let joint = venture.agrees("Join the federation", join);
    joint.executes();
    assert_eq!(
        joint.status(),
        Status::Executed,
        "{:?}",
        joint.view().failure
    );
    assert_eq!(federation.view().electorate.seats, 2);
    Federated {
        venture,
        federation,
        ranger,
        rangers,
    }
}

#[test]
fn votes_roll_up_through_three_levels() {
    let Federated {
        venture,
        federation,
        ranger,
        rangers,
    } = federated();
    let Venture {
        world,
        oem,
        buddies,
        committee,
        ..
    } = &venture;
    let trail = ranger.proposes_upstream(&rangers, &federation, "Close the north trail", vec![]);
    let day_0 = trail.view().opened_at;
    assert_eq!(trail.deadline(), day_0 + ELEVEN_DAYS.0);

    // Fan-out: the federation asks the committee, and the committee asks its groups.
    trail.fan_out().ok();
    let in_committee = committee.mirror_of(&trail);
    assert_eq!(in_committee.deadline(), day_0 + SEVEN_DAYS.0);
    in_committee.fan_out().ok();
    let (in_oem, in_buddies) = (
        oem.mirror_of(&in_committee),
        buddies.mirror_of(&in_committee),
    );
    assert_eq!(in_oem.deadline(), day_0 + THREE_DAYS.0);
    for mirror in [&in_committee, &in_oem, &in_buddies] {
        assert_eq!(mirror.view().content_hash, trail.view().content_hash);
    }

    // Roll-up: the members vote, and each level applies its own rule.
    ranger.votes(&rangers.mirror_of(&trail), Choice::Yes);
    rangers.mirror_of(&trail).roll_up().ok();
    venture.buddies_vote(
        &in_buddies,
        &[Choice::Yes, Choice::No, Choice::Yes, Choice::Yes],
    );
    venture.oem_votes(&in_oem, 24, 16);
    in_buddies.roll_up_by(&venture.buddies_relayer).ok();
    in_committee.roll_up().refused("undecided");
    world.advance_to(in_oem.deadline());
    in_oem.roll_up_by(&venture.oem_relayer).ok();
    assert_eq!(in_committee.weights(), [2, 0, 0, 0]);
    in_committee.roll_up().ok();
    assert_eq!(
        in_committee.rolled_up(),
        (signal(Signal::Yes), Verdict::Counted)
    );
    assert_eq!(
        upstream_vote(&trail, committee),
        Some((signal(Signal::Yes), false))
    );
    assert_eq!(trail.weights(), [2, 0, 0, 0]);
    trail.executes();
    assert_eq!(trail.status(), Status::Executed);
}

/// A no from one of the two partners at the bottom becomes a no at the top.
#[test]
fn a_no_at_the_bottom_level_becomes_a_no_at_the_top() {
    let Federated {
        venture,
        federation,
        ranger,
        rangers,
    } = federated();
    let Venture {
        oem,
        buddies,
        committee,
        ..
    } = &venture;
    let trail = ranger.proposes_upstream(&rangers, &federation, "Close the north trail", vec![]);
    trail.fan_out().ok();
    let in_committee = committee.mirror_of(&trail);
    in_committee.fan_out().ok();
    let (in_oem, in_buddies) = (
        oem.mirror_of(&in_committee),
        buddies.mirror_of(&in_committee),
    );
    venture.buddies_vote(&in_buddies, &[Choice::No; 4]);
    in_buddies.roll_up().ok();
    // The partners are equal, so the other can't outvote it, and the committee's no is rolled up immediately.
    assert_eq!(in_committee.view().outcome, Outcome::Rejected);
    in_committee.roll_up().ok();
    assert_eq!(
        upstream_vote(&trail, committee),
        Some((signal(Signal::No), false))
    );
    // OEM's vote arrives after the committee's mirror has ended.
    venture.oem_votes(&in_oem, 26, 0);
    in_oem.roll_up().ok();
    assert_eq!(
        in_oem.rolled_up(),
        (signal(Signal::Yes), Verdict::Superseded)
    );
}

/// On every level, the electorate comes from the block in which the topmost proposal opened.
#[test]
fn every_level_uses_the_electorate_from_the_top_proposals_opening() {
    let Federated {
        venture,
        federation,
        ranger,
        rangers,
    } = federated();
    let Venture {
        world,
        joe,
        sam,
        tony,
        oem,
        buddies,
        committee,
        ..
    } = &venture;
    let trail = ranger.proposes_upstream(&rangers, &federation, "Close the north trail", vec![]);
    // Ann joins Swim Buddies after the federation's proposal opens but before they are asked.
    let ann = world.cosmos("Ann");
    buddies.decides(&[joe, sam, tony], "Ann", vec![actions::admit(ann.seat())]);
    trail.fan_out().ok();
    let in_committee = committee.mirror_of(&trail);
    in_committee.fan_out().ok();
    let in_buddies = buddies.mirror_of(&in_committee);
    assert_eq!(in_buddies.view().electorate.seats, 4);
    assert_eq!(in_buddies.weight_of(ann.seat_in(buddies)), 0);
    ann.tries_to_vote(&in_buddies, Choice::No)
        .refused("is not in the electorate");
    assert_eq!(oem.mirror_of(&in_committee).view().electorate.seats, 50);
}

/// Groups can't form a cycle, because upstream periods must strictly increase with each level.
#[test]
fn groups_cannot_form_a_cycle() {
    let Federated {
        venture,
        federation,
        ..
    } = federated();
    let Venture {
        joe,
        sam,
        tony,
        buddies,
        ..
    } = &venture;
    let everybody = [joe, sam, tony];
    // Swim Buddies can't admit the federation, because its eleven days don't fit in their three.
    let seat = actions::admit(federation.seat_spec(ELEVEN_DAYS));
    buddies.can_not_do(
        &everybody,
        vec![seat],
        "3 d < internal 11 d + relay buffer 1 d",
    );
    // The federation can't promise a lead time short enough to fit.
    let terms = charter()
        .decides(Rule::majority(), Seconds::days(12))
        .with(|charter| {
            charter.upstream.round.period = Seconds::days(12);
        });
    buddies.can_not_do(
        &everybody,
        vec![actions::amend(1, terms.spec())],
        "12 d is longer than the 3 d promised",
    );
    // A group can't hold a seat in itself either.
    buddies.can_not_do(
        &everybody,
        vec![actions::admit(buddies.seat_spec(THREE_DAYS))],
        "can't sit in itself",
    );
    buddies.can_not_do(
        &everybody,
        vec![actions::join(buddies, THREE_DAYS)],
        "can't sit in itself",
    );
}

/// A mirror uses the charter that its group had when the topmost proposal opened.
#[test]
fn every_level_uses_the_charter_from_the_top_proposals_opening() {
    let Federated {
        venture,
        federation,
        ranger,
        rangers,
    } = federated();
    let Venture {
        world,
        joe,
        sam,
        tony,
        buddies,
        committee,
        ..
    } = &venture;
    let stricter = |version: u32| {
        let account = charter().group_account(&venture.buddies_relayer);
        let rule = if version % 2 == 1 {
            Rule::majority_of_all()
        } else {
            Rule::majority()
        };
        vec![actions::amend(
            version,
            account.upstream(rule, THREE_DAYS).spec(),
        )]
    };
    let everybody = [joe, sam, tony];
    let passed = buddies.passes(&everybody, "Stricter", stricter(1));
    // The charter changes in the block in which the federation's proposal opens, so the earlier one applies.
    let trail = world.in_one_block(|| {
        passed.executes();
        ranger.proposes_upstream(&rangers, &federation, "Close the north trail", vec![])
    });
    buddies.decides(&everybody, "Laxer", stricter(2));
    assert_eq!(buddies.charter().version, 3);
    trail.fan_out().ok();
    let in_committee = committee.mirror_of(&trail);
    in_committee.fan_out().ok();
    let mirror = buddies.mirror_of(&in_committee).view();
    assert_eq!(mirror.rule, Rule::three_quarters());
    // A mirror of a proposal that opens now uses the current charter.
    let joint = venture.proposes_bbq();
    joint.fan_out().ok();
    assert_eq!(buddies.mirror_of(&joint).view().rule, Rule::majority());
}

/// A group that had no voters when the topmost proposal opened can't be asked. The others can.
#[test]
fn a_group_without_an_electorate_is_not_asked() {
    let Federated {
        venture,
        federation,
        ranger,
        rangers,
    } = federated();
    let Venture {
        world, committee, ..
    } = &venture;
    let seat = federation.seat_of_group(&rangers).seat;
    let trail = ranger.proposes_upstream(&rangers, &federation, "Close the north trail", vec![]);
    let leave = folkmoot_group::msg::ExecuteMsg::Leave {};
    let later = world.in_one_block(|| {
        ranger.sends(&rangers, &leave).ok();
        trail.clone()
    });
    // She was a member when the proposal opened, so her group is asked, and has no ballot.
    later.fan_out_to(&[&rangers]).ok();
    assert_eq!(rangers.mirror_of(&later).view().electorate.seats, 1);
    // The group has no voters for any proposal that opens from now on.
    let action = Action::ProposeUpstream {
        group: federation.address.to_string(),
        proposal: Box::new(crate::world::spec("Nobody is there", vec![])),
    };
    venture
        .agrees("Ask the federation", vec![action])
        .executes();
    let empty = federation.newest();
    empty.fan_out().ok();
    assert!(rangers.mirror(&empty).is_none());
    let told = world.meter().refusals();
    assert!(
        told.iter().any(|told| told.contains("nobody could vote")),
        "{told:?}"
    );
    let ask = empty
        .asks()
        .into_iter()
        .find(|ask| ask.seat == seat)
        .unwrap();
    assert!(matches!(
        ask.state,
        folkmoot_group::msg::AskState::Failed { .. }
    ));
    assert!(committee.mirror(&empty).is_some());
    // It stays in the electorate, and isn't waited for once the time for asking is over.
    world.advance_to(empty.view().ask_until);
    assert_eq!(empty.weights(), [0, 0, 0, 1]);
}

/// The committee needs 7 days and relaying needs 4, so the federation's period must be at least 11.
#[test]
fn a_federations_period_must_cover_its_members_lead_time_and_the_buffer() {
    let venture = Venture::of_the_story();
    let ten = charter()
        .decides(Rule::majority_of_all(), Seconds::days(10))
        .upstream(Rule::majority_of_all(), Seconds::days(10))
        .buffer(Seconds::days(4));
    let (_, founding) = venture
        .world
        .group("National Park Federation")
        .group_seat(&venture.committee, SEVEN_DAYS)
        .charter(&ten)
        .try_found();
    founding.refused("10 d < internal 7 d + relay buffer 4 d");
}

/// On both levels, a group can be asked until the midpoint of the buffer and no later.
#[test]
fn fan_out_closes_halfway_through_the_buffer_on_both_levels() {
    let told = federated();
    let Venture {
        world,
        oem,
        buddies,
        committee,
        ..
    } = &told.venture;
    let open = || {
        told.ranger
            .proposes_upstream(&told.rangers, &told.federation, "A trail", vec![])
    };
    let trail = open();
    world.advance_to(trail.view().ask_until - 1);
    trail.fan_out().ok();
    let in_committee = committee.mirror_of(&trail);
    world.advance_to(in_committee.view().ask_until - 1);
    in_committee.fan_out_to(&[oem]).ok();
    assert!(oem.mirror(&in_committee).is_some());
    world.advance_to(in_committee.view().ask_until);
    in_committee
        .fan_out_to(&[buddies])
        .refused("can't be asked any more");
    assert_eq!(in_committee.view().tally.seats.not_cast, 1);
    let late = open();
    world.advance_to(late.view().ask_until);
    late.fan_out().refused("can't be asked any more");
}
