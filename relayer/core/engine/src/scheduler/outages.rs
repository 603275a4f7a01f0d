//! What the scheduler does differently on a site that was down, or whose clock may be wrong.

use folkmoot_chain::ChainError;
use folkmoot_chain::clock::{Pace, Uptime};
use folkmoot_plan::{Job, Proposal, View, assess};
use folkmoot_protocol::outages::{Decision, delays_books_step};

use crate::context::Context;
use crate::contract::next_books_step;

/// Whether a job that is due must not run at this pace.
pub(super) const fn holds_back(pace: Pace, job: &Job) -> bool {
    match pace {
        Pace::Running => false,
        Pace::Paused => true,
        // These give members time to act, which must not pass while they can't.
        Pace::CatchingUp => matches!(job, Job::FanOut { .. } | Job::Refer { .. }),
    }
}

/// Returns the jobs that the site's chain would refuse, because members had too little time to object.
pub(super) async fn interrupted(context: &Context, uptime: &Uptime, jobs: &[Job]) -> Vec<Job> {
    let mut found = Vec::new();
    if uptime.is_unbroken() {
        return found;
    }
    for job in jobs {
        // If a query fails, the chain has the last word.
        if is_interrupted(context, uptime, job).await.unwrap_or(false) {
            found.push(job.clone());
        }
    }
    found
}

async fn is_interrupted(context: &Context, uptime: &Uptime, job: &Job) -> Result<bool, ChainError> {
    let (group, number) = match job {
        Job::Execute { group, proposal } => (group, *proposal),
        Job::RollUp { group, mirror, .. } => (group, *mirror),
        Job::SettleBooks { group } => {
            let step = next_books_step(context.contract(group)).await?;
            return Ok(step.is_some_and(|step| delays_books_step(uptime, group, &step)));
        }
        _ => return Ok(false),
    };
    let contract = context.contract(group);
    let view = contract.proposal(number).await?;
    let formalities = contract.formalities(number).await?;
    let actions = if view.origin.is_mirror() {
        Vec::new()
    } else {
        contract.content(number).await?.actions
    };
    let (mut asks, mut ballots) = (Vec::new(), Vec::new());
    if view.group_electorate.seats > 0 {
        asks = contract.asks(number).await?;
        ballots = contract.ballots(number).await?;
    }
    let decision = Decision {
        group,
        view: &view,
        formalities: formalities.as_ref(),
        actions: &actions,
        asks: &asks,
        ballots: &ballots,
    };
    Ok(decision.interruption(uptime).is_some())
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
