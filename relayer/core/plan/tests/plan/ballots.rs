//! How ballots are batched, and when a roll-up joins the batch.

use folkmoot_plan::{Hold, Job, JobTracker, MAX_BALLOTS_PER_BATCH, Progress, Refused, plan};
use folkmoot_rules::Choice::{No, Yes};
use folkmoot_rules::{Counted, Ended, Translation};

use super::fixtures::*;

/// Expects a single batch. Returns its receipts, and whether it includes the roll-up.
#[track_caller]
fn batch(jobs: &[Job]) -> (Vec<&str>, bool) {
    let [
        Job::CarryBallots {
            receipts,
            then_roll_up,
            ..
        },
    ] = jobs
    else {
        panic!("{jobs:?}")
    };
    (receipts.iter().map(String::as_str).collect(), *then_roll_up)
}

#[test]
fn the_roll_up_is_batched_with_the_deciding_ballots() {
    let mut ours = group(vec![cast(mirror(), &[Yes])]);
    ours.ballots = vec![ballot("a", 2, No)];
    assert_eq!(
        batch(&planned(&view(vec![ours.clone()]), OPENED)),
        (vec!["a"], false)
    );
    ours.ballots.push(ballot("b", 3, Yes));
    assert_eq!(
        batch(&planned(&view(vec![ours.clone()]), OPENED)),
        (vec!["a", "b"], true)
    );

    let split = |one: &mut folkmoot_plan::Proposal| one.translation = Some(Translation::Split {});
    ours.proposals = vec![with(mirror(), split)];
    assert_eq!(
        batch(&planned(&view(vec![ours.clone()]), OPENED)),
        (vec!["a", "b"], false)
    );

    ours.proposals = vec![own()];
    assert_eq!(
        batch(&planned(&view(vec![ours.clone()]), OPENED)),
        (vec!["a", "b"], false)
    );

    ours.proposals = vec![cast(mirror(), &[Yes])];
    ours.own_account = false;
    let mut others = view(vec![ours]);
    assert!(planned(&others, OPENED).is_empty());
    others.carrier = true;
    assert_eq!(batch(&planned(&others, OPENED)), (vec!["a", "b"], false));
}

#[test]
fn ballots_wait_for_a_batch_until_their_time_is_up_or_they_decide() {
    let held = |receipt, seat: u32| {
        let mut ballot = ballot(receipt, seat, Yes);
        ballot.hold = Some(Hold::ForBatch(OPENED + 60));
        ballot
    };
    let mut ours = group(vec![own()]);
    ours.ballots = vec![held("a", 1)];
    let waiting = view(vec![ours.clone()]);
    assert!(planned(&waiting, OPENED + 59).is_empty());
    assert_eq!(batch(&planned(&waiting, OPENED + 60)).0, ["a"]);

    for second in [held("b", 2), ballot("b", 2, No)] {
        ours.ballots = vec![held("a", 1), second];
        let jobs = planned(&view(vec![ours.clone()]), OPENED);
        assert_eq!(batch(&jobs).0, ["a", "b"]);
    }
}

#[test]
fn a_ballot_for_tomorrows_budget_does_not_use_todays() {
    let mut ours = group(vec![own()]);
    ours.ballots = vec![ballot("a", 1, Yes), ballot("b", 2, No)];
    ours.ballots[1].hold = Some(Hold::ForBudget(OPENED + DAY));
    let waiting = view(vec![ours]);
    assert_eq!(batch(&planned(&waiting, OPENED)).0, ["a"]);
    assert_eq!(batch(&planned(&waiting, OPENED + DAY)).0, ["a", "b"]);
}

#[test]
fn a_groups_own_relayer_gets_half_the_buffer_to_sign_its_vote() {
    let mut ours = group(vec![cast(mirror(), &[Yes])]);
    ours.yields_roll_ups = true;
    ours.ballots = vec![ballot("a", 2, Yes)];
    let jobs = planned(&view(vec![ours.clone()]), OPENED);
    assert_eq!(batch(&jobs), (vec!["a"], false));

    ours.ballots.clear();
    ours.proposals = vec![cast(mirror(), &[Yes, Yes])];
    let decided = view(vec![ours]);
    let half = DEADLINE.midpoint(JOINT_DEADLINE);
    assert!(planned(&decided, half - 1).is_empty());
    assert!(matches!(planned(&decided, half)[..], [Job::RollUp { .. }]));
}

#[test]
fn a_changed_ballot_counts_once() {
    // Seat 1 changes its yes to a no, so there is no majority.
    let mut ours = group(vec![cast(mirror(), &[Yes])]);
    let mut changed = ballot("a", 1, No);
    changed.ballot.before = Some(Counted::own(Yes, 1));
    ours.ballots = vec![changed.clone(), ballot("b", 2, Yes)];
    assert!(!batch(&planned(&view(vec![ours.clone()]), OPENED)).1);
    // It changes back to yes in the same batch.
    let mut again = ballot("c", 1, Yes);
    again.ballot.before = Some(Counted::own(Yes, 1));
    ours.ballots.push(again);
    assert!(batch(&planned(&view(vec![ours]), OPENED)).1);
}

#[test]
fn batches_are_bounded_and_a_roll_up_waits_for_the_remaining_ballots() {
    let mut ours = group(vec![cast(mirror(), &[Yes, Yes])]);
    ours.proposals[0].rounds.electorate.seats = 200;
    ours.proposals[0].rounds.electorate.weight = 200;
    ours.ballots = (0..=MAX_BALLOTS_PER_BATCH)
        .map(|n| ballot(&n.to_string(), u32::try_from(n).unwrap(), Yes))
        .collect();
    let jobs = planned(&view(vec![ours.clone()]), OPENED);
    let (receipts, then_roll_up) = batch(&jobs);
    assert_eq!(
        (receipts.len(), then_roll_up),
        (MAX_BALLOTS_PER_BATCH, false)
    );
    assert_eq!((receipts[0], receipts[1]), ("0", "1"));
}

#[test]
fn closing_a_vote_waits_for_ballots_that_can_be_relayed() {
    let decided = cast(mirror(), &[Yes, Yes]);
    let mut ours = group(vec![decided]);
    ours.ballots = vec![ballot("a", 3, No)];
    assert_eq!(
        batch(&planned(&view(vec![ours.clone()]), OPENED)),
        (vec!["a"], true)
    );

    // If the batch is backing off after a failure, the roll-up goes alone.
    let view = view(vec![ours.clone()]);
    let key = planned(&view, OPENED)[0].key("test-1");
    let mut book = JobTracker::default();
    book.note(
        key.clone(),
        Progress::BackingOff {
            since: OPENED,
            until: OPENED + 60,
        },
    );
    let kinds: Vec<_> = plan(&view, &book, at(OPENED))
        .iter()
        .map(Job::kind)
        .collect();
    assert_eq!(kinds, [folkmoot_plan::Kind::RollUp]);

    // While the batch is in flight, nothing is planned that would resend the ballots or close the vote.
    book.note(key, Progress::Running);
    assert!(plan(&view, &book, at(OPENED)).is_empty());

    ours.proposals = vec![cast(own(), &[Yes, Yes])];
    let view = self::view(vec![ours]);
    assert_eq!(kinds_of(&view), ["carry_ballots"]);
}

fn kinds_of(view: &folkmoot_plan::View) -> Vec<&'static str> {
    kinds(view, OPENED)
}

#[test]
fn expired_ballots_are_refused_with_a_reason() {
    let mut ours = group(vec![own()]);
    let mut old = ballot("old", 1, Yes);
    old.expires = OPENED + 10;
    ours.ballots = vec![old, ballot("good", 2, Yes)];
    let at_its_end = planned(&view(vec![ours.clone()]), OPENED + 10);
    let [
        Job::CarryBallots { receipts, .. },
        Job::RefuseBallots { refused, .. },
    ] = at_its_end.as_slice()
    else {
        panic!("{at_its_end:?}")
    };
    assert_eq!(receipts, &["good"]);
    let expired = Refused::Expired {
        expires: OPENED + 10,
        now: OPENED + 10,
    };
    assert_eq!(refused, &[("old".to_owned(), expired)]);

    ours.proposals[0].facts.ended = Some(Ended::Withdrawn);
    let ended = planned(&view(vec![ours.clone()]), OPENED);
    let [Job::RefuseBallots { refused, .. }] = ended.as_slice() else {
        panic!("{ended:?}")
    };
    assert!(refused.iter().all(|(_, why)| *why
        == Refused::NotOpen {
            status: "withdrawn"
        }));

    // Nothing is planned for ballots on an unknown proposal.
    ours.proposals.clear();
    assert!(planned(&view(vec![ours]), OPENED).is_empty());
}
