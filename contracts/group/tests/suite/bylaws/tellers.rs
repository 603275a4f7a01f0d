//! Appointing tellers, and their key ceremony.

use folkmoot_api::bylaws::Method;

use super::attempts::*;
use super::*;
use crate::world::actions;

#[test]
fn the_threshold_is_a_majority_but_not_everybody() {
    let coop = Coop::new(5, |_| {});
    for (action, reason) in [
        (appoint_tellers(1..=2, 2), "from 3 to 9, not 2"),
        (appoint_tellers(1..=5, 2), "from 3 to 4, not 2"),
        (appoint_tellers(1..=5, 5), "from 3 to 4, not 5"),
        (appoint_tellers([1, 2, 1], 2), "listed twice"),
        (appoint_tellers([1, 2, 9], 2), "seat 9"),
    ] {
        coop.cannot_propose(vec![action], reason);
    }
}

#[test]
fn the_key_is_ready_only_when_every_teller_has_taken_every_step() {
    let coop = Coop::new(5, secret_statements);
    let appointment = coop.decides(appoint_tellers(1..=3, 2));
    for step in 1..=3 {
        let own = |seat| coop.key_step(appointment.id, seat, step);
        coop.accepts(&appointment, 1, own(1));
        coop.refuses(&appointment, 1, own(1), "already");
        coop.refuses(&appointment, 4, own(1), "not a teller");
        coop.refuses(
            &appointment,
            2,
            Request::KeyStep {
                step: step + 1,
                data: b"".into(),
            },
            "is at step",
        );
        if step > 1 {
            coop.refuses(&appointment, 2, own(3), "teller");
        }
        coop.accepts(&appointment, 2, own(2));
        coop.cannot_propose(vec![], "tellers who have set up their key");
        coop.accepts(&appointment, 3, own(3));
    }
    assert!(coop.formalities(&coop.proposes(vec![])).secret);
}

#[test]
fn former_tellers_count_the_votes_that_opened_under_their_key() {
    let coop = Coop::new(8, secret_statements).with_tellers();
    let proposal = coop.proposes(vec![]);
    coop.decides(appoint_tellers(6..=8, 2));
    assert!(!coop.bylaws().key_ready);
    coop.starts_voting(&proposal);
    coop.votes_in_secret(&proposal, &[NO; 5]);
    coop.counts(&proposal);
    assert_eq!(proposal.weights(), [0, 5, 0, 0]);
}

#[test]
fn another_box_needs_another_ceremony_and_no_admin() {
    let coop = Coop::new(5, |_| {}).with_tellers();
    let adopt = |ballot_box: &Addr| Action::AdoptBylaws(bylaws(ballot_box).into());
    let owned = ballot_box(&coop.world, Some(&coop.member(1).address));
    coop.cannot_propose(vec![adopt(&owned)], "no admin");
    coop.decides(adopt(&coop.ballot_box));
    assert!(coop.bylaws().key_ready);
    coop.decides(adopt(&ballot_box(&coop.world, None)));
    assert!(!coop.bylaws().key_ready);
}

#[test]
fn secrecy_cannot_be_demanded_once_nobody_can_count() {
    let coop = Coop::new(10, usual).with_tellers();
    for seat in [2, 3] {
        coop.member(seat).leaves(&coop.group).ok();
        let newcomer = coop.world.cosmos(&format!("newcomer {seat}"));
        coop.decides_if_possible(
            vec![actions::admit(newcomer.seat())],
            &coop.people[3..],
            &[],
        );
    }
    let proposal = coop.proposes(vec![]);
    coop.member(4).leaves(&coop.group).ok();
    coop.can_request(&proposal, 10, Request::DemandSecrecy);
    assert!(
        !coop.formalities(&proposal).secret,
        "secret, with 2 tellers where it takes 3"
    );
}

#[test]
fn the_new_holder_of_a_tellers_seat_is_no_teller() {
    let coop = Coop::new(9, secret_statements).with_tellers();
    let successors = coop.world.crowd("successor", 3);
    let handovers = (3..=5)
        .zip(&successors)
        .map(|(seat, to)| coop.seat_change(seat, Some(to), None));
    coop.group.decides(
        &Vec::from_iter(&coop.people),
        "New tenants",
        handovers.collect(),
    );
    let opened = coop.opens_if_allowed(coop.member(1), vec![]);
    assert!(
        opened.is_none(),
        "a secret vote opened, and only 2 members have a code"
    );
}

#[test]
fn tellers_who_can_never_finish_do_not_replace_a_working_key() {
    let coop = Coop::new(9, secret_statements).with_tellers();
    let appointment = coop.proposes(vec![appoint_tellers(7..=9, 2)]);
    coop.member(9).leaves(&coop.group).ok();
    coop.passes_if_possible(&appointment, &coop.people[..8], &[]);
    assert!(
        coop.bylaws().key_ready,
        "the new ceremony waits for a member who has left"
    );
}

#[test]
fn a_runoff_does_not_open_under_a_retired_key() {
    let coop = Coop::new(6, |bylaws| bylaws.secret_elections = true).with_tellers();
    let retired = coop.bylaws().appointed_by;
    let election = coop
        .calls_election(elect("board", 1, Method::Approval, &[]), &[1, 2])
        .unwrap();
    let coop = coop.with_tellers();
    coop.starts_voting(&election);
    coop.votes_in_secret(&election, &[YES, YES, YES, NO, NO, NO]);
    coop.counts(&election);
    election.executes();
    let runoff = coop.formalities(&coop.group.newest());
    assert_eq!(runoff.runoff_of, Some(election.id));
    assert_ne!(
        runoff.tellers,
        Some(retired),
        "the run-off uses the former tellers' key"
    );
}

#[test]
fn winners_take_office_even_if_nobody_could_count_a_runoff() {
    let coop = Coop::new(6, |bylaws| bylaws.secret_elections = true).with_tellers();
    let election = coop
        .calls_election(elect("board", 2, Method::Approval, &[]), &[1, 2, 3])
        .unwrap();
    let appointment = coop.decides(appoint_tellers(4..=6, 2));
    coop.starts_voting(&election);
    coop.votes_in_secret(
        &election,
        &[&[true, true, false][..], &[true, false, true]].repeat(3),
    );
    coop.counts(&election);
    election.executes();
    assert_eq!(coop.holders("board"), [1]);
    assert_eq!(coop.group.newest().id, appointment.id);
}
