//! Checks before the vote, action by action. An impossible action is rejected, and one that today's rules forbid opens
//! with a warning.

use cosmwasm_std::{Binary, HexBinary};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Basis, Role};
use folkmoot_group::msg::{Hindrance, ProposalSpec, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{SeatId, Seconds};

use super::Trio;
use super::preflight::{change, opens, refuses, warns};
use crate::world::houses::{appoint_house, become_house};
use crate::world::roles::{appoint, role, teach};
use crate::world::{Group, actions, charter, open_cycle, spec, spend_from_pool};

const THREE_DAYS: Seconds = Seconds::days(3);
const WEEK: Seconds = Seconds::days(7);

fn up(above: &Group, proposal: ProposalSpec) -> Action {
    Action::ProposeUpstream {
        group: above.address.to_string(),
        proposal: Box::new(proposal),
    }
}

fn with_text(text: Text) -> ProposalSpec {
    ProposalSpec {
        text,
        ..spec("Up", vec![])
    }
}

/// The parent rejects anything that the new group itself would reject.
#[test]
fn a_subgroup_that_could_never_be_founded_is_refused() {
    let trio = Trio::new();
    let Trio {
        world, ann, ben, ..
    } = &trio;
    let found = |rules, seats| vec![actions::found_subgroup("Orchard", rules, seats, 0)];
    let plain = charter().spec();
    refuses(
        &trio,
        found(plain.clone(), vec![ann.seat(), ben.seat_weighing(0)]),
        "weight",
    );
    refuses(
        &trio,
        found(plain, vec![ann.seat(), ben.seat(), ann.seat()]),
        "already holds seat 1",
    );
    let relayer = world.cosmos("relayer");
    let operated = charter().with(|spec| spec.group_accounts = vec![relayer.address.to_string()]);
    refuses(
        &trio,
        found(operated.spec(), vec![ann.seat(), relayer.seat()]),
        "is a group account, which can't hold a seat",
    );
    let small = charter().core_limit(1).spec();
    refuses(
        &trio,
        found(small.clone(), vec![ann.seat(), ben.seat()]),
        "limits the core seats to 1",
    );
    assert_eq!(opens(ann, &trio.group, found(small, vec![ann.seat()])), []);
}

/// Covers pairs of actions in which one makes the other impossible.
#[test]
fn conflicting_actions_are_refused() {
    let trio = Trio::new();
    let Trio { world, dan, .. } = &trio;
    let twice = vec![actions::admit(dan.seat()), actions::admit(dan.seat())];
    refuses(&trio, twice, "already holds seat 4");
    let moved = change(2, 1, Some(dan.seat().holder), None);
    let both = vec![actions::admit(dan.seat()), moved.clone()];
    refuses(&trio, both, "already holds seat 4");
    refuses(
        &trio,
        vec![moved.clone(), change(2, 1, None, None)],
        "written on revision 1, but 2 is in force",
    );
    let in_turn = vec![moved, change(2, 2, None, None)];
    assert_eq!(opens(&trio.ann, &trio.group, in_turn), []);
    let again = vec![
        actions::admit(dan.seat()),
        Action::RemoveSeat { seat: SeatId(4) },
        actions::admit(dan.seat()),
    ];
    assert_eq!(opens(&trio.ann, &trio.group, again), []);
    let ends_at = world.now() + WEEK.0;
    trio.ann.stakes(world, &trio.group, 300);
    trio.ann.pledges(&trio.group, 300).ok();
    let opening = vec![open_cycle(ends_at)];
    trio.group.decides(&trio.everybody(), "A cycle", opening);
    let pay = |amount| spend_from_pool(&dan.address, amount, 1);
    let warnings = opens(&trio.ann, &trio.group, vec![pay(200), pay(101)]);
    assert_eq!(warnings.len(), 1, "{warnings:?}");
    assert_eq!(
        (warnings[0].action, warnings[0].what),
        (1, Hindrance::TooLittle)
    );
    assert!(warnings[0].reason.contains("301 are asked for"));
    assert_eq!(opens(&trio.ann, &trio.group, vec![pay(200), pay(100)]), []);
}

/// Messages for other groups are validated as far as this group can.
#[test]
fn malformed_messages_to_other_contracts_are_refused() {
    let trio = Trio::new();
    let Trio {
        world, dan, group, ..
    } = &trio;
    let above = world.group("Above").people([dan]).found();
    let join = vec![actions::join(&above, THREE_DAYS)];
    group.decides(&trio.everybody(), "Join", join);
    let linked = Text::Linked {
        uri: "https://example.org".into(),
        sha256: HexBinary::from([1; 31]),
    };
    refuses(&trio, vec![up(&above, with_text(linked))], "31");
    let shop = world.puppet("a shop");
    let call = |msg: &[u8]| Action::Call {
        contract: shop.to_string(),
        msg: Binary::from(msg),
        funds: vec![],
    };
    refuses(&trio, vec![call(b"")], "the message of a call is no JSON");
    refuses(
        &trio,
        vec![call(b"{\"buy\":")],
        "the message of a call is no JSON",
    );
    let fine = vec![call(b"{\"buy\":{\"much\":-1}}")];
    assert_eq!(opens(&trio.ann, group, fine), []);
}

/// Covers actions that the current charter or an agreement with another group forbids.
#[test]
fn an_action_that_the_current_rules_forbid_gets_a_warning() {
    let world_account = "relayer";
    let trio = Trio::with(&charter().role(role("host")).with(|spec| {
        let account = crate::world::account_address(world_account);
        spec.group_accounts = vec![account.to_string()];
    }));
    let Trio {
        world, dan, group, ..
    } = &trio;
    let relayer = world.cosmos(world_account);
    let taken = "is a group account, which can't hold a seat";
    warns(
        &trio,
        actions::admit(relayer.seat()),
        Hindrance::Rules,
        taken,
    );
    let handed = change(2, 1, Some(relayer.seat().holder), None);
    warns(&trio, handed, Hindrance::Rules, taken);
    let other = world.group("Other").people([dan]).found();
    let mut slow = other.seat_spec(Seconds::days(300));
    slow.name = "Slow".into();
    warns(&trio, actions::admit(slow), Hindrance::Rules, "300 d");
    warns(
        &trio,
        become_house(&other, Seconds::days(1)),
        Hindrance::Rules,
        "longer than the response time of 1 d",
    );
    assert_eq!(
        opens(&trio.ann, group, vec![appoint_house(&other, WEEK)]),
        []
    );
    let houses = (1..=5).map(|number| {
        let house = world.group(&format!("House {number}")).people([dan]);
        appoint_house(&house.found(), WEEK)
    });
    group.decides(&trio.everybody(), "Five houses", houses.collect());
    warns(
        &trio,
        appoint_house(&other, WEEK),
        Hindrance::Full,
        "5 houses",
    );
    warns(
        &trio,
        change(2, 3, None, None),
        Hindrance::Rules,
        "written on revision 3, but 1 is in force",
    );
    warns(&trio, teach(2, "host"), Hindrance::Rules, "apprentices");
    let person = Holder::person(vec![dan.wallet()]);
    assert_eq!(
        opens(&trio.ann, group, vec![change(2, 1, Some(person), None)]),
        []
    );
    // An earlier amendment in the same proposal can allow the action.
    let open = charter().role(role("host")).spec();
    let both = vec![actions::amend(1, open), actions::admit(relayer.seat())];
    assert_eq!(opens(&trio.ann, group, both), []);
}

/// A new weighting must reweight every seat in one transaction.
#[test]
fn reweighting_too_many_seats_gets_a_warning() {
    use folkmoot_group::limits::MAX_REWEIGHED_SEATS;
    use folkmoot_group::msg::{ExecuteMsg, Standing};
    let world = crate::world::World::new().without_dumps();
    let limit = usize::try_from(MAX_REWEIGHED_SEATS).unwrap();
    let people = world.crowd("member", limit + 1);
    let group = world.group("Many").unfinished().found();
    let founder = world.account("founder of Many");
    let mut seats: Vec<_> = people
        .iter()
        .map(|person| person.seat_as(Standing::Observer))
        .collect();
    seats[0] = people[0].seat();
    for seats in seats.chunks(100) {
        let seats = seats.to_vec();
        let msg = ExecuteMsg::AddSeats { seats };
        world.attempt(&founder, &group.address, &msg).ok();
    }
    world
        .attempt(&founder, &group.address, &ExecuteMsg::Found {})
        .ok();
    let capped = charter().weighting(Basis::Equal, Some(1));
    let amend = vec![actions::amend(1, capped.spec())];
    let warnings = opens(&people[0], &group, amend);
    assert_eq!(warnings.len(), 1, "{warnings:?}");
    assert_eq!(warnings[0].what, Hindrance::Full);
    assert!(
        warnings[0]
            .reason
            .contains("501 seats would be weighed anew")
    );
}

/// Earlier actions leave less room for later ones, and some actions can happen only once.
#[test]
fn an_action_repeated_in_one_proposal_gets_a_warning() {
    let scribe = Role {
        apprentice: true,
        ..role("scribe")
    };
    let trio = Trio::with(&charter().core_limit(4).role(role("host")).role(scribe));
    let Trio {
        world,
        ann,
        dan,
        group,
        ..
    } = &trio;
    let same = || actions::amend(1, group.charter().charter);
    let twice = "written on charter version 1, but 2 is in force";
    refuses(&trio, vec![same(), same()], twice);
    ann.stakes(world, group, 5);
    ann.pledges(group, 5).ok();
    let ends_at = world.now() + WEEK.0;
    let cycles = vec![open_cycle(ends_at), open_cycle(ends_at + 1)];
    refuses(&trio, cycles, "cycle 1 of ustake runs until");
    let other = world.group("Other").people([dan]).found();
    let fay = world.cosmos("Fay");
    let full = [
        [actions::admit(dan.seat()), actions::admit(fay.seat())],
        [appoint(1, "host"), appoint(2, "host")],
        [teach(1, "scribe"), teach(2, "scribe")],
    ];
    let linked = [
        [
            actions::join(&other, THREE_DAYS),
            actions::join(&other, THREE_DAYS),
        ],
        [appoint_house(&other, WEEK), appoint_house(&other, WEEK)],
    ];
    let full = full.map(|both| (both, Hindrance::Full));
    let linked = linked.map(|both| (both, Hindrance::Link));
    for (both, what) in full.into_iter().chain(linked) {
        let [first, _] = both.clone();
        assert_eq!(opens(ann, group, vec![first]), []);
        let warnings = opens(ann, group, both.to_vec());
        let told: Vec<_> = warnings.iter().map(|one| (one.action, one.what)).collect();
        assert_eq!(told, [(1, what)], "{both:?}");
    }
}

#[test]
fn an_action_that_this_group_can_never_perform_is_refused() {
    let trio = Trio::new();
    let learns = Action::Appoint {
        seat: SeatId(1),
        role: None,
        apprentice: true,
    };
    refuses(&trio, vec![learns], "has at most 0 apprentices");
    let Trio { world, ann, .. } = &trio;
    let fixed = world.group("Fixed").people([ann]).without_admin().found();
    let code_id = world.store_group_code(b"the next version");
    ann.tries_to_propose(&fixed, spec("Upgrade", vec![Action::Upgrade { code_id }]))
        .refused("which nobody can change");
}
