//! Finds the jobs that have missed their deadline, and reports each once.
//!
//! Contract state is the source, so it makes no difference whether the relayer was running, or has lost its database.

use std::collections::BTreeSet;

use folkmoot_api::msg::{AskState, ProposalView};
use folkmoot_plan::{JobTracker, Key, Kind, Progress, View, overdue_jobs};
use folkmoot_rules::{ProposalId, SeatId, Status};
use tracing::debug;

use super::lost_votes;
use crate::context::Context;
use crate::groups::GroupCache;
use crate::groups::convert::proposal_of;
use crate::jobs::{JobError, MissedJob, proposal_name};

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
        // A running job may still meet its deadline, or has yet to record that it did.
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
            if let Err(error) = Box::pin(check_proposal(context, &group, proposal, now)).await {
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
        let (mut sentence, proposals) = match kind {
            // Another group's vote is its own relayer's job.
            Kind::RollUp if context.accounts.own(group).is_none() => continue,
            Kind::RollUp => match lost_votes::find(context, group, &view).await? {
                Some(lost) => (lost.sentence, lost.mirrors),
                None => continue,
            },
            _ => match loss(context, &key, &view).await? {
                Some(sentence) => (sentence, vec![(group.to_owned(), proposal)]),
                None => continue,
            },
        };
        if let Some(error) = job.and_then(|job| job.last_error) {
            sentence = format!("{sentence}; the last attempt failed: {error}");
        }
        for (group, proposal) in proposals {
            let key = Key {
                group,
                subject: proposal.0,
                ..key.clone()
            };
            MissedJob::new(&key, sentence.clone())
                .report(context)
                .await?;
        }
    }
    Ok(())
}

/// Says which group lost what, or returns `None` if the job met its deadline after all, or was no longer needed.
async fn loss(
    context: &Context,
    key: &Key,
    view: &ProposalView,
) -> Result<Option<String>, JobError> {
    let name = proposal_name(context, &key.group, view.proposal);
    Ok(match (key.kind, view.status) {
        (Kind::FanOut, _) => {
            if lost_votes::had_ended_above(context, view, view.ask_until).await? {
                return Ok(None);
            }
            let groups = unasked_groups(context, &key.group, view.proposal)
                .await?
                .join(", ");
            let sentence =
                format!("{groups} lost the vote in {name}: not asked before the deadline");
            (!groups.is_empty()).then_some(sentence)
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
