//! A venture starts when all partners have agreed, and gives everything back if they don't.

use folkmoot_api::joint_books::VentureStage;
use folkmoot_rules::SeatId;

use super::*;
use crate::world::spec;

/// The first club has agreed, and the second hasn't voted.
fn half_agreed() -> Venture {
    let venture = Venture::forming(&[40_000, 20_000]).agreed(&[40_000]);
    assert_eq!(balance(&venture.clubs[0].group), 60_000);
    venture
}

fn call_off(venture: &Venture, refusal: Option<&Proposal>) -> Attempt {
    let refusal = refusal.map(|proposal| (SeatId(2), proposal.id));
    venture.anybody_sends(&ExecuteMsg::CallOffVenture { refusal })
}

fn rejected(club: &Club, actions: Vec<Action>) -> Proposal {
    let proposal = club.proposes(actions);
    proposal.is_voted([], &club.people);
    club.group.world().advance_to(proposal.deadline());
    proposal
}

#[track_caller]
fn assert_all_is_back(venture: &Venture) {
    assert_eq!(venture.books().stage, VentureStage::CalledOff {});
    assert_eq!(venture.books().due, []);
    assert!(venture.partners().is_empty());
    for club in &venture.clubs {
        assert_eq!(balance(&club.group), OPENING_BALANCE);
        let leave = vec![actions::leave(&venture.group)];
        club.group
            .can_not_do(&club.everybody(), leave, "there is no link");
    }
    call_off(venture, None).refused("already started or ended");
}

#[test]
fn the_first_partner_can_do_nothing_until_the_last_has_agreed() {
    let venture = half_agreed();
    let first = &venture.clubs[0];
    let share = venture.books().due.remove(0).entry;
    first
        .enters(&venture.group, Record, &share)
        .refused("once all partners have agreed");
    first.people[0]
        .tries_to_propose_upstream(&first.group, &venture.group, spec("New terms", vec![]))
        .refused("once all partners have agreed");

    venture.clubs[1].decides(joining(&venture.group, 19_999));
    assert!(matches!(
        venture.books().stage,
        VentureStage::Forming { .. }
    ));
    venture.clubs[1].decides(vec![pay_share(&venture.group, 1)]);
    assert_eq!(venture.books().stage, VentureStage::Running {});
    call_off(&venture, None).refused("already started");
}

#[test]
fn a_partner_that_puts_in_nothing_agrees_by_joining() {
    assert_eq!(balance(&Venture::funded(&[40_000, 0]).group), 40_000);
}

#[test]
fn a_refusal_gives_everything_back() {
    let venture = half_agreed();
    let refusal = rejected(&venture.clubs[1], joining(&venture.group, 20_000));
    call_off(&venture, Some(&refusal)).ok();
    assert_all_is_back(&venture);
}

#[test]
fn only_a_vote_against_the_real_terms_is_a_refusal() {
    let venture = half_agreed();
    let club = &venture.clubs[1];
    let ignored = club.proposes(joining(&venture.group, 20_000));
    let absurd = rejected(club, joining(&venture.group, 99_000));
    let unrelated = rejected(club, vec![]);
    let open = club.proposes(joining(&venture.group, 20_000));
    for proposal in [ignored, absurd, unrelated, open] {
        call_off(&venture, Some(&proposal)).refused("no partner has refused");
    }
}

#[test]
fn an_expiry_gives_everything_back() {
    let venture = half_agreed();
    call_off(&venture, None).refused("no partner has refused");
    venture.world.advance(TIME_TO_AGREE);
    let late = &venture.clubs[1];
    late.group.can_not_do(
        &late.everybody(),
        joining(&venture.group, 20_000),
        "has passed",
    );
    call_off(&venture, None).ok();
    assert_all_is_back(&venture);
}

#[test]
fn a_partner_that_withdraws_calls_the_venture_off() {
    let venture = Venture::forming(&[100, 200, 300]).agreed(&[100, 200]);
    assert_eq!(venture.clubs[1].leaves(&venture.group), []);
    assert_all_is_back(&venture);
}

#[test]
fn rejecting_a_rival_proposal_does_not_call_the_venture_off() {
    let venture = half_agreed();
    let club = &venture.clubs[1];
    let [real, rival] = [(); 2].map(|()| club.proposes(joining(&venture.group, 20_000)));
    rival.is_voted([], &club.people);
    call_off(&venture, Some(&rival)).refused("agree");
    real.is_voted(&club.people, []);
    call_off(&venture, Some(&rival)).refused("agree");

    real.executes();
    assert_eq!(venture.books().stage, VentureStage::Running {});
}
