//! What the scheduler does differently on a site that was down, or whose clock may be wrong.

use folkmoot_chain::clock::{Pace, Uptime};
use folkmoot_plan::{Job, Proposal, View, assess};
use folkmoot_protocol::outages::has_interrupted_review;

/// Whether a job that is due must not run now.
pub(super) fn holds_back(uptime: &Uptime, view: &View, job: &Job) -> bool {
    match (uptime.pace, job) {
        (Pace::Paused, _) => true,
        // These give members time to act, which must not pass while they can't.
        (Pace::CatchingUp, Job::FanOut { .. } | Job::Refer { .. }) => true,
        (_, Job::Execute { group, proposal }) => {
            let groups = view.groups.iter().filter(|one| one.address == *group);
            let mut proposals = groups.flat_map(|group| &group.proposals);
            proposals.any(|one| {
                one.proposal == *proposal && has_interrupted_review(&one.facts, &uptime.outages)
            })
        }
        _ => false,
    }
}

/// Returns the first time after `now`, and before `limit`, at which time alone changes a proposal.
pub(super) fn next_deadline(view: &View, now: u64, limit: u64) -> Option<u64> {
    let proposals = view.groups.iter().flat_map(|group| &group.proposals);
    let first = proposals.fold(limit, |limit, proposal| next_change(proposal, now, limit));
    (first < limit).then_some(first)
}

/// Searches by bisection, because a proposal never returns to an earlier state. Returns `limit` if nothing changes.
fn next_change(proposal: &Proposal, now: u64, limit: u64) -> u64 {
    let state_at = |time| {
        let found = assess(proposal, time);
        (found.status, found.outcome, found.ripe)
    };
    let present = state_at(now);
    if state_at(limit) == present {
        return limit;
    }
    let mut unchanged = now;
    let mut changed = limit;
    while changed.saturating_sub(unchanged) > 1 {
        let middle = unchanged.midpoint(changed);
        if state_at(middle) == present {
            unchanged = middle;
        } else {
            changed = middle;
        }
    }
    changed
}
