//! Removing partners that ignore joint votes, and the time that members get for those votes.

use cosmwasm_std::WasmMsg;
use folkmoot_api::silence::{SILENCE, Silence};
use folkmoot_group::action::Action;
use folkmoot_group::msg::QueryMsg;
use folkmoot_rules::{Choice, Rule, Seconds, Status};

use super::{Club, LEAD, Venture, joint_charter, payments};
use crate::world::{CODE, Proposal, World, actions, charter, wasm};

/// Each club has three members, so that one ballot misses its quorum.
fn funded(shares: &[u128]) -> Venture {
    funded_in(&World::new(), shares)
}

fn funded_in(world: &World, shares: &[u128]) -> Venture {
    let club = |number| Club::new(world, &format!("Club {number}"), 3, charter().spec());
    let clubs = (0..shares.len()).map(club).collect();
    let venture = Venture::between(clubs, shares, &joint_charter()).agreed(shares);
    venture.confirms_shares();
    venture
}

/// Holds a joint vote to its deadline, with this many Yes ballots in each club.
fn vote(venture: &Venture, actions: Vec<Action>, ballots: &[usize]) -> Proposal {
    let first = &venture.clubs[0];
    let joint = first.people[0].proposes_upstream(&first.group, &venture.group, "Vote", actions);
    joint.fan_out().ok();
    for (club, count) in venture.clubs.iter().zip(ballots) {
        club.group
            .mirror_of(&joint)
            .is_voted(&club.people[..*count], []);
    }
    venture.world.advance(Seconds::days(37));
    for club in &venture.clubs {
        club.group.mirror_of(&joint).roll_up().ok();
    }
    venture.world.advance_to(joint.deadline());
    joint
}

fn remove(venture: &Venture, club: usize) -> Action {
    let seat = venture.group.seat_of_group(&venture.clubs[club].group).seat;
    Action::RemoveSeat { seat }
}

fn ignored_for_90_days(shares: &[u128], ballots: &[usize]) -> Venture {
    let venture = funded(shares);
    let ignored = vote(&venture, vec![], ballots);
    venture
        .world
        .advance_to(SILENCE.after(ignored.view().opened_at));
    venture
}

#[test]
fn a_silent_partner_is_removed_with_its_refund_and_can_join_again() {
    let venture = ignored_for_90_days(&[400, 200], &[3, 0]);
    let removal = vote(&venture, vec![remove(&venture, 1)], &[3, 0]);
    let club = &venture.clubs[1];
    assert_eq!(
        payments(&removal.execution().ok().events),
        [(club.address(), 200)]
    );

    venture.decides(vec![actions::admit(club.group.seat_spec(LEAD))]);
    club.decides(vec![actions::join(&venture.group, LEAD)]);
    let again = vote(&venture, vec![remove(&venture, 1)], &[3, 0]);
    assert_eq!(again.status(), Status::Rejected);
}

#[test]
fn a_partner_keeps_its_vote_for_89_days() {
    let venture = funded(&[400, 200]);
    vote(&venture, vec![], &[3, 0]);
    venture.world.advance(Seconds::days(49));
    let removal = vote(&venture, vec![remove(&venture, 1)], &[3, 0]);
    assert_eq!(removal.status(), Status::Rejected);
}

#[test]
fn a_silent_partner_is_ignored_only_in_its_own_removal() {
    let venture = ignored_for_90_days(&[400, 200], &[3, 0]);
    let payment = venture.pay_caterer(100);
    for actions in [
        vec![payment.clone()],
        vec![remove(&venture, 1), payment],
        vec![Action::CloseVenture {}],
    ] {
        assert_eq!(vote(&venture, actions, &[3, 0]).status(), Status::Rejected);
    }
}

#[test]
fn one_ballot_below_the_quorum_ends_the_silence_even_during_the_removal() {
    let venture = ignored_for_90_days(&[400, 200], &[3, 0]);
    let removal = vote(&venture, vec![remove(&venture, 1)], &[3, 1]);
    assert!(!removal.view().early_finish);
    removal.execution().ok();
    assert!(removal.view().failure.unwrap().contains("no longer silent"));
    let silent: Vec<Silence> = venture.group.ask(&QueryMsg::SilentGroups {});
    assert_eq!(silent, []);
    assert_eq!(venture.partners().len(), 2);
}

#[test]
fn the_removal_needs_the_usual_majority_of_the_others() {
    let venture = ignored_for_90_days(&[100; 3], &[3, 3, 0]);
    let removal = vote(&venture, vec![remove(&venture, 2)], &[3, 1, 0]);
    assert_eq!(removal.status(), Status::Rejected);
}

#[test]
fn a_failed_ask_is_repeated_and_a_ballot_counts_without_a_roll_up() {
    let venture = ignored_for_90_days(&[400, 200], &[3, 0]);
    let active = &venture.clubs[0];
    let silent = &venture.clubs[1];
    let actions = vec![remove(&venture, 1)];
    let removal = silent.group.out_of_reach(|| {
        active.people[0].proposes_upstream(&active.group, &venture.group, "Remove", actions)
    });
    assert!(silent.group.mirror(&removal).is_none());
    removal.fan_out().ok();
    silent
        .group
        .mirror_of(&removal)
        .is_voted([], &silent.people[..1]);
    let mirror = active.group.mirror_of(&removal);
    mirror.is_voted(&active.people, []);
    mirror.roll_up().ok();
    venture.world.advance_to(removal.deadline());
    removal.execution().ok();
    assert!(removal.view().failure.unwrap().contains("no longer silent"));
}

#[test]
fn two_silent_partners_are_removed_together() {
    let venture = ignored_for_90_days(&[100; 3], &[3, 0, 0]);
    let both = vec![remove(&venture, 1), remove(&venture, 2)];
    vote(&venture, both, &[3, 0, 0]).executes();
    assert_eq!(venture.partners().len(), 1);
}

#[test]
fn members_vote_until_four_days_before_the_joint_deadline_also_after_a_change() {
    let venture = funded(&[400, 200]);
    let longer = joint_charter().decides(Rule::majority_of_all(), Seconds::days(60));
    for actions in [vec![actions::amend(1, longer.spec())], vec![]] {
        let joint = venture.passes(actions);
        let mirror = venture.clubs[1].group.mirror_of(&joint);
        assert_eq!(Seconds::days(4).after(mirror.deadline()), joint.deadline());
        joint.executes();
    }
}

#[test]
fn a_silent_partner_never_becomes_the_account_holder() {
    let venture = ignored_for_90_days(&[400, 200, 100], &[3, 0, 3]);
    venture.loses(0);
    assert_eq!(venture.books().account_holder, venture.clubs[2].address());

    let venture = ignored_for_90_days(&[400, 200], &[3, 0]);
    assert_eq!(venture.loses(0), [400, 200]);
    assert_eq!(venture.books().account_holder, venture.clubs[0].address());
}

#[test]
fn skipping_one_of_two_open_votes_does_not_make_a_partner_silent() {
    let venture = funded(&[400, 200]);
    let first = &venture.clubs[0];
    let skipped = first.people[0].proposes_upstream(&first.group, &venture.group, "Skip", vec![]);
    skipped.fan_out().ok();
    venture.world.advance(Seconds::days(1));
    venture.passes(vec![]);
    venture.world.advance(Seconds::days(36));
    first.group.mirror_of(&skipped).roll_up().ok();
    let silent: Vec<Silence> = venture.group.ask(&QueryMsg::SilentGroups {});
    assert_eq!(silent, []);
}

/// Has the other clubs reject a proposal at once. Nobody in club 1 votes, and 90 days pass from its opening.
fn skip_a_decided_vote(venture: &Venture) {
    let joint = venture.asks(vec![]);
    for club in (0..venture.clubs.len()).filter(|club| *club != 1) {
        venture.answers(club, &joint, Choice::No);
    }
    joint.moves_on().ok();
    let skipped = venture.clubs[1].group.mirror_of(&joint);
    venture.world.advance_to(skipped.deadline());
    skipped.roll_up().ok();
    venture
        .world
        .advance_to(SILENCE.after(joint.view().opened_at));
}

#[test]
fn skipping_a_decided_vote_does_not_make_a_partner_silent() {
    let venture = funded(&[400, 200]);
    skip_a_decided_vote(&venture);
    let silent: Vec<Silence> = venture.group.ask(&QueryMsg::SilentGroups {});
    assert_eq!(silent, []);
    venture.loses(0);
    assert_eq!(venture.books().account_holder, venture.clubs[1].address());
}

#[test]
fn a_partner_that_has_not_voted_since_a_skipped_vote_is_the_last_choice_as_account_holder() {
    for (votes_again, holder) in [(false, 2), (true, 1)] {
        let venture = funded(&[400, 200, 100]);
        skip_a_decided_vote(&venture);
        if votes_again {
            venture.passes(vec![]);
        }
        venture.loses(0);
        assert_eq!(
            venture.books().account_holder,
            venture.clubs[holder].address()
        );
    }
}

#[test]
fn a_partner_that_skips_every_vote_for_90_days_never_becomes_the_account_holder() {
    let venture = funded(&[400, 200]);
    skip_a_decided_vote(&venture);
    skip_a_decided_vote(&venture);
    assert_eq!(venture.loses(0), [400, 200]);
}

#[test]
fn a_silence_that_began_on_contract_0_4_2_lasts_until_a_ballot() {
    let world = World::with_code(wasm::alone("releases/0.4.2/folkmoot_group.wasm", CODE));
    let venture = funded_in(&world, &[400, 200]);
    let ignored = vote(&venture, vec![], &[3, 0]);
    let address = &venture.group.address;
    let migrate = WasmMsg::Migrate {
        contract_addr: address.into(),
        new_code_id: world.store_group_code(CODE),
        msg: b"{}".into(),
    };
    world.attempt_msg(address, migrate.into()).ok();
    let silent = || {
        venture
            .group
            .ask::<Vec<Silence>>(&QueryMsg::SilentGroups {})
    };
    assert_eq!(silent()[0].since, ignored.view().opened_at);
    vote(&venture, vec![], &[3, 1]);
    assert_eq!(silent(), []);
}
