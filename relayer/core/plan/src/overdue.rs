//! Finds the jobs of a proposal whose deadline has passed.

use folkmoot_rules::{Ended, Height, Later, Moment, Outcome, Status, course};

use crate::{Assessment, Kind, Proposal, assess};

/// Returns the kinds of job that may have missed their deadline by chain time `now`, in Unix seconds.
///
/// The caller must ask the contract which groups weren't asked, and whether a vote that was rolled up came in time.
#[must_use]
pub fn overdue_jobs(proposal: &Proposal, now: u64) -> Vec<Kind> {
    if proposal.facts.ended.is_some_and(Ended::is_taken_back) {
        return Vec::new();
    }
    let at = assess(proposal, now);
    let mirror = proposal.mirror.as_ref();
    let is_unexecuted = at.status == Status::Expired && at.outcome == Outcome::Passed;
    let jobs = [
        (Kind::FanOut, has_unasked_groups(proposal, now)),
        (Kind::RollUp, mirror.is_some_and(|up| now >= up.deadline)),
        (Kind::Refer, has_lapsed_unreferred(proposal, &at, now)),
        (Kind::Execute, mirror.is_none() && is_unexecuted),
    ];
    let overdue = jobs.into_iter().filter(|(_, is_overdue)| *is_overdue);
    overdue.map(|(kind, _)| kind).collect()
}

/// A proposal that was decided while there was still time to ask didn't need the other groups.
fn has_unasked_groups(proposal: &Proposal, now: u64) -> bool {
    let until = proposal.ask_until;
    now >= until
        && proposal.asked.seats < proposal.group_electorate.seats
        && proposal.facts.moved.is_none_or(|moved| moved.at >= until)
}

/// Whether the proposal ended in a review that the oversight group never heard of.
fn has_lapsed_unreferred(proposal: &Proposal, at: &Assessment, now: u64) -> bool {
    if !matches!(at.status, Status::Lapsed | Status::Blocked) {
        return false;
    }
    let now = Moment {
        at: now,
        height: Height(u64::MAX),
    };
    let begun = course(&proposal.facts, at.outcome, now).begun.len();
    let last = proposal.facts.later.iter().take(begun).next_back();
    matches!(last, Some(Later::Refer(review)) if review.facts.asked.is_none() && review.facts.word.is_none())
}
