//! Closes jobs that wait for a retry but are no longer needed, because their deadline passed or someone else did them.
//!
//! A job that missed its deadline stays missed: see `deadlines.rs`.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_plan::{JobTracker, Key, Kind, Now, Progress, View, plan};
use folkmoot_store::StoreError;
use tracing::{debug, info};

use super::queue::{AttemptResult, write};
use crate::context::Context;
use crate::groups::pending_ballots;

/// Closes all obsolete jobs. Skips the groups in `unread`, whose cached state is stale.
pub(super) async fn close_all(
    context: &Context,
    tracker: &mut JobTracker,
    view: View,
    unread: &BTreeMap<String, String>,
    now: Now,
) {
    for key in obsolete_keys(tracker, view, unread, now) {
        match close(context, &key).await {
            Ok(true) => tracker.forget(&key),
            Ok(false) => {}
            // The next planning round tries again.
            Err(error) => debug!(%key, %error, "not closed yet"),
        }
    }
}

/// Returns false if the job is still needed, for ballots that the cache hasn't read yet.
async fn close(context: &Context, key: &Key) -> Result<bool, StoreError> {
    if is_of_ballots(key) {
        let pending = pending_ballots(context).await?;
        let mut proposals = pending.iter().map(|one| (&one.group, one.proposal));
        if proposals.any(|one| one == (&key.group, key.subject)) {
            return Ok(false);
        }
    }
    match write(context, &key.to_string(), &AttemptResult::Done).await {
        Ok(()) => info!(%key, "the job is no longer needed"),
        // It is already closed, or was never recorded.
        Err(StoreError::Conflict { .. } | StoreError::Unknown { .. }) => {}
        Err(error) => return Err(error),
    }
    Ok(true)
}

const fn is_of_ballots(key: &Key) -> bool {
    matches!(key.kind, Kind::CarryBallots | Kind::RefuseBallots)
}

fn obsolete_keys(
    tracker: &JobTracker,
    mut view: View,
    unread: &BTreeMap<String, String>,
    now: Now,
) -> Vec<Key> {
    let waits = |progress| {
        matches!(
            progress,
            Progress::BackingOff { .. } | Progress::Stuck { .. }
        )
    };
    let has_ballots = |key: &Key| {
        let groups = view.groups.iter().filter(|one| one.address == key.group);
        let mut ballots = groups.flat_map(|group| &group.ballots);
        is_of_ballots(key) && ballots.any(|ballot| ballot.proposal.0 == key.subject)
    };
    let waiting = tracker.iter().filter(|(key, progress)| {
        waits(*progress) && !has_ballots(key) && !unread.contains_key(&key.group)
    });
    let mut waiting: Vec<Key> = waiting.map(|(key, _)| key.clone()).collect();
    if waiting.is_empty() {
        return waiting;
    }
    // A job that is only held back until ballots are submitted is still needed.
    for group in &mut view.groups {
        group.ballots.clear();
    }
    let groups: BTreeSet<&str> = view.groups.iter().map(|one| one.address.as_str()).collect();
    let jobs = plan(&view, &JobTracker::default(), now);
    let wanted: BTreeSet<Key> = jobs.iter().map(|job| job.key(&view.chain)).collect();
    waiting.retain(|key| groups.contains(key.group.as_str()) && !wanted.contains(key));
    waiting
}
