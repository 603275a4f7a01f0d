//! Closes jobs that wait for a retry but are no longer needed, because their deadline passed or someone else did them.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::msg::AskState;
use folkmoot_plan::{DutyTracker, Key, Kind, Now, Progress, TimedJob, View, plan_with_timed_jobs};
use folkmoot_rules::{ProposalId, Status};
use tracing::{debug, info};

use super::queue::{AttemptResult, write};
use crate::context::Context;
use crate::jobs::JobError;

/// Closes all obsolete jobs. Skips the groups in `unread`, whose cached state is stale.
pub(super) async fn close_all(
    context: &Context,
    tracker: &mut DutyTracker,
    view: View,
    timed: &[TimedJob],
    unread: &BTreeMap<String, String>,
    now: Now,
) {
    for key in obsolete_keys(tracker, view, timed, unread, now) {
        let closed = async {
            let ending = ending(context, &key).await?;
            info!(%key, ?ending, "the job is no longer needed");
            Ok::<_, JobError>(write(context, &key.to_string(), &ending).await?)
        };
        match closed.await {
            Ok(()) => tracker.forget(&key),
            // The next planning round tries again.
            Err(error) => debug!(%key, %error, "not closed yet"),
        }
    }
}

fn obsolete_keys(
    tracker: &DutyTracker,
    mut view: View,
    timed: &[TimedJob],
    unread: &BTreeMap<String, String>,
    now: Now,
) -> Vec<Key> {
    let waits = |progress| {
        matches!(
            progress,
            Progress::BackingOff { .. } | Progress::Stuck { .. }
        )
    };
    let mut waiting = tracker.iter().filter(|(key, progress)| {
        // Pending ballots are closed by their own rule.
        let is_of_ballots = matches!(key.kind, Kind::CarryBallots | Kind::RefuseBallots);
        waits(*progress) && !is_of_ballots && !unread.contains_key(&key.group)
    });
    let Some(first) = waiting.next() else {
        return Vec::new();
    };
    // A job that is only held back until ballots are submitted is still needed.
    for group in &mut view.groups {
        group.ballots.clear();
    }
    let groups: BTreeSet<&str> = view.groups.iter().map(|one| one.address.as_str()).collect();
    let duties = plan_with_timed_jobs(&view, timed, &DutyTracker::default(), now);
    let wanted: BTreeSet<Key> = duties.iter().map(|duty| duty.key(&view.chain)).collect();
    let waiting = std::iter::once(first).chain(waiting).map(|(key, _)| key);
    let obsolete =
        waiting.filter(|key| groups.contains(key.group.as_str()) && !wanted.contains(key));
    obsolete.cloned().collect()
}

/// Asks the contract whether the job was done or missed its deadline.
async fn ending(context: &Context, key: &Key) -> Result<AttemptResult, JobError> {
    let contract = context.contract(&key.group);
    let proposal = ProposalId(key.subject);
    let missed = match key.kind {
        Kind::RefreshWeight | Kind::EndVenture | Kind::SettleBooks => None,
        Kind::FanOut => {
            let asks = contract.asks(proposal).await?;
            let unasked = asks.into_iter().find_map(|ask| match ask.state {
                AskState::NotAsked { reason } => Some((ask.seat, reason.unwrap_or_default())),
                _ => None,
            });
            unasked.map(|(seat, reason)| format!("seat {seat} was not asked in time: {reason}"))
        }
        _ => {
            let status = contract.proposal(proposal).await?.status;
            let is_late = matches!(status, Status::Expired | Status::Lapsed);
            is_late.then(|| format!("proposal {proposal} is {status}"))
        }
    };
    Ok(
        missed.map_or(AttemptResult::Done, |reason| AttemptResult::Failed {
            reason,
        }),
    )
}
