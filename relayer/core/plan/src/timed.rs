//! Plans the jobs that give money back at a set time, without a decision.

use crate::context::Context;
use crate::{Duty, DutyTracker, Now, View, assess, plan};

/// A job whose time a group's contract has already set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedJob {
    /// [`Duty::EndVenture`] or [`Duty::SettleBooks`].
    pub duty: Duty,
    /// In Unix seconds. 0 if the job is due at once.
    pub due_at: u64,
}

/// Like [`plan`], followed by the timed jobs that are due.
#[must_use]
pub fn plan_with_timed_jobs(
    view: &View,
    timed: &[TimedJob],
    tracker: &DutyTracker,
    now: Now,
) -> Vec<Duty> {
    let context = Context { view, tracker, now };
    let mut duties = plan(view, tracker, now);
    let due = timed
        .iter()
        .filter(|job| job.due_at <= now.chain && can_run(&context, &job.duty));
    duties.extend(due.map(|job| job.duty.clone()));
    duties
}

fn can_run(context: &Context, duty: &Duty) -> bool {
    let view = context.view;
    let key = duty.key(&view.chain);
    let Some(group) = view.groups.iter().find(|group| group.address == key.group) else {
        return false;
    };
    // A venture's contract keeps the money while a proposal may still need it.
    let must_wait = matches!(duty, Duty::EndVenture { .. })
        && group.proposals.iter().any(|proposal| {
            proposal.mirror.is_none() && !assess(proposal, context.now.chain).status.is_final()
        });
    let is_admitted = context
        .tracker
        .admits(&key, group.height, context.now, None);
    !must_wait && is_admitted && context.can_pay(group)
}
