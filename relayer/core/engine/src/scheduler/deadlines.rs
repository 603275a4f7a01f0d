//! Finds the jobs that have missed their deadline, and reports each once.
//!
//! Contract state is the source, so it makes no difference whether the relayer was running, or has lost its database.

use std::collections::BTreeSet;

use folkmoot_api::msg::{AskState, ProposalView};
use folkmoot_plan::{JobTracker, Key, Kind, Progress, View, overdue_jobs};
use folkmoot_rules::{ProposalId, SeatId, Status};
use tracing::debug;

use crate::context::Context;
use crate::groups::GroupCache;
use crate::groups::convert::proposal_of;
use crate::jobs::{JobError, MissedJob, UpstreamVote, group_name, proposal_name};

/// The jobs of unfinished proposals that need no further check.
#[derive(Default)]
pub(super) struct Deadlines {
    checked: BTreeSet<(String, ProposalId, Kind)>,
}

impl Deadlines {
    /// Checks the proposals that have a deadline at or before `now`, the time of the last block. A check that fails is
    /// repeated in the next round.
    pub(super) async fn check(
        &mut self,
        context: &Context,
        cache: &mut GroupCache,
        view: &View,
        tracker: &JobTracker,
        now: u64,
    ) {
        let mut overdue = BTreeSet::new();
        for group in &view.groups {
            for proposal in &group.proposals {
                let jobs = overdue_jobs(proposal, now).into_iter();
                overdue.extend(jobs.map(|kind| (group.address.clone(), proposal.proposal, kind)));
            }
        }
        self.checked.retain(|job| overdue.contains(job));
        let unchecked = overdue.difference(&self.checked);
        let mut proposals: BTreeSet<_> = unchecked
            .map(|(group, id, _)| (group.clone(), *id))
            .collect();
        proposals.extend(cache.overdue());
        // A running job reports its own result.
        for (key, _) in tracker
            .iter()
            .filter(|(_, progress)| *progress == Progress::Running)
        {
            proposals.remove(&(key.group.clone(), ProposalId(key.subject)));
        }
        if proposals.is_empty() {
            return;
        }
        let unread = cache.unread();
        for (group, proposal) in proposals {
            if unread.contains_key(&group) {
                continue;
            }
            if let Err(error) = check_proposal(context, &group, proposal, now).await {
                debug!(group, %proposal, %error, "can't check for missed deadlines yet");
                return;
            }
            cache.mark_checked(&group, proposal);
            let jobs = overdue
                .iter()
                .filter(|job| job.0 == group && job.1 == proposal);
            self.checked.extend(jobs.cloned());
        }
    }
}

async fn check_proposal(
    context: &Context,
    group: &str,
    proposal: ProposalId,
    now: u64,
) -> Result<(), JobError> {
    if context.any_writer(group).is_err() {
        return Ok(());
    }
    let view = context.contract(group).proposal(proposal).await?;
    for kind in overdue_jobs(&proposal_of(&view, 0, now), now) {
        let key = Key {
            chain: context.client.chain_id().to_owned(),
            group: group.to_owned(),
            subject: proposal.0,
            kind,
        };
        let mut store = context.store.read().await?;
        let outcome = store.jobs().outcome(&key.to_string()).await?;
        let job = store.jobs().lookup(&key.to_string()).await?;
        store.cancel().await?;
        if outcome.is_some_and(|outcome| outcome.missed_at.is_some()) {
            continue;
        }
        let Some(mut sentence) = loss(context, &key, &view).await? else {
            continue;
        };
        if let Some(error) = job.and_then(|job| job.last_error) {
            sentence = format!("{sentence}; the last attempt failed: {error}");
        }
        MissedJob::new(&key, sentence).report(context).await?;
    }
    Ok(())
}

/// Says which group lost what, or returns `None` if the job met its deadline after all.
async fn loss(
    context: &Context,
    key: &Key,
    view: &ProposalView,
) -> Result<Option<String>, JobError> {
    let name = proposal_name(context, &key.group, view.proposal);
    Ok(match (key.kind, view.status) {
        (Kind::FanOut, _) => {
            let groups = unasked_groups(context, &key.group, view.proposal)
                .await?
                .join(", ");
            let sentence =
                format!("{groups} lost the vote in {name}: not asked before the deadline");
            (!groups.is_empty()).then_some(sentence)
        }
        // Another group's vote is its own relayer's job.
        (Kind::RollUp, _) if context.accounts.own(&key.group).is_some() => {
            lost_vote(context, &key.group, view)
        }
        (Kind::Refer, Status::Lapsed | Status::Blocked) => Some(format!(
            "{name} has lapsed: not sent to its oversight group before the deadline"
        )),
        (Kind::Execute, Status::Expired) => Some(format!(
            "{name} passed, but expired: not executed before the deadline"
        )),
        _ => None,
    })
}

async fn unasked_groups(
    context: &Context,
    group: &str,
    proposal: ProposalId,
) -> Result<Vec<String>, JobError> {
    let roster = context.rolls.of(group);
    let seat_name = |seat: SeatId| Some(roster.as_ref()?.seat(seat)?.name.clone());
    let mut asks = context.contract(group).asks(proposal).await?;
    asks.retain(|ask| matches!(ask.state, AskState::NotAsked { .. }));
    let names = asks
        .into_iter()
        .map(|ask| seat_name(ask.seat).unwrap_or(ask.group));
    Ok(names.collect())
}

fn lost_vote(context: &Context, group: &str, view: &ProposalView) -> Option<String> {
    if let Some(vote) = UpstreamVote::of_mirror(view) {
        return vote.is_late().then(|| vote.sentence(context, group));
    }
    let mirror = proposal_of(view, 0, 0).mirror?;
    let joint = proposal_name(context, &mirror.group, mirror.proposal);
    let group = group_name(context, group);
    Some(format!(
        "the vote of {group} in {joint} was not submitted before the deadline"
    ))
}
