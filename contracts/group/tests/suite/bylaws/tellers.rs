//! Appointing tellers, and their key ceremony.

use super::*;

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
