//! Keeps the job queue in the database: loads it, claims jobs, and records their results.

use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_plan::{Duty, DutyTracker, Key, Progress};
use folkmoot_store::{
    DutyFilter, DutyState, FailedAttempt, NewDuty, Order, PageRequest, Planned, Repository,
    StoreError,
};
use tracing::warn;

use crate::context::Context;
use crate::jobs::Cost;

const PAGE: u32 = 500;
/// The first and longest delays while the database is locked.
const LOCKED: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(5));
/// Attempts to record a job's result.
const MAX_WRITE_ATTEMPTS: u32 = 5;

/// A job that this process has claimed.
pub(super) struct ClaimedJob {
    pub duty: Duty,
    pub key: Key,
    /// The number of attempts, including this one.
    pub attempts: u32,
    /// Consecutive attempts that paid a fee and failed.
    pub failures: u32,
    /// When the job is due, if this attempt is an early recheck.
    pub before: Option<u64>,
    /// Whether the claim was written to the database.
    pub is_recorded: bool,
}

/// A claimed row, and when the job is due if that is in the future.
type Claimed = (folkmoot_store::Duty, Option<u64>);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum AttemptResult {
    Done,
    /// The job is to be retried at `not_before` or later.
    Retry {
        not_before: u64,
        reason: String,
        /// What the attempt cost, if known.
        cost: Cost,
    },
    /// The job is abandoned.
    Failed {
        reason: String,
    },
}

/// Adds the waiting jobs to `tracker`, and returns the jobs that were running when the relayer last stopped.
pub(super) async fn open(
    context: &Context,
    tracker: &mut DutyTracker,
) -> Result<Vec<folkmoot_store::Duty>, StoreError> {
    let mut store = context.store.read().await?;
    let running = list(store.as_mut(), DutyState::Running).await?;
    let waiting = list(store.as_mut(), DutyState::Planned).await?;
    store.cancel().await?;
    let since = context.clock.now();
    for duty in waiting {
        if let Ok(key) = duty.key.parse() {
            let until = duty.not_before;
            let progress = match duty.foreseen || duty.failures > 0 {
                true => Progress::Stuck {
                    since,
                    until,
                    foreseen: duty.foreseen,
                },
                false => Progress::BackingOff { since, until },
            };
            tracker.note(key, progress);
        }
    }
    Ok(running)
}

async fn list(
    store: &mut dyn Repository,
    state: DutyState,
) -> Result<Vec<folkmoot_store::Duty>, StoreError> {
    let filter = DutyFilter {
        state: Some(state),
        ..DutyFilter::default()
    };
    let mut page = PageRequest {
        after: None,
        limit: PAGE,
        order: Order::OldestFirst,
    };
    let mut found = Vec::new();
    loop {
        let part = store.duties().list(&filter, page).await?;
        found.extend(part.items);
        match part.next {
            Some(mark) => page = page.after(mark),
            None => return Ok(found),
        }
    }
}

/// Claims jobs in one transaction. If the database can't be written, returns the jobs that are safe to run without a
/// record.
pub(super) async fn claim_jobs(
    context: &Context,
    tracker: &mut DutyTracker,
    duties: Vec<Duty>,
) -> Result<Vec<ClaimedJob>, StoreError> {
    let chain = context.client.chain_id();
    let jobs = match claim_all(context, &duties).await {
        Ok(claimed) => {
            let jobs = duties.into_iter().zip(claimed);
            let jobs = jobs.map(|(duty, (claimed, before))| ClaimedJob {
                key: duty.key(chain),
                duty,
                attempts: claimed.attempts,
                failures: claimed.failures,
                before,
                is_recorded: true,
            });
            jobs.collect::<Vec<_>>()
        }
        Err(error) => {
            let unrecorded: Vec<_> = duties.into_iter().filter(Duty::needs_no_note).collect();
            if unrecorded.is_empty() {
                return Err(error);
            }
            warn!(%error, duties = unrecorded.len(), "can't record jobs in the database; continuing");
            let jobs = unrecorded.into_iter().map(|duty| ClaimedJob {
                key: duty.key(chain),
                duty,
                attempts: 1,
                failures: 0,
                before: None,
                is_recorded: false,
            });
            jobs.collect()
        }
    };
    for one in &jobs {
        tracker.note(one.key.clone(), Progress::Running);
    }
    Ok(jobs)
}

/// Marks the jobs as running in the database.
async fn claim_all(context: &Context, duties: &[Duty]) -> Result<Vec<Claimed>, StoreError> {
    let now = context.clock.now();
    let mut claimed = Vec::with_capacity(duties.len());
    let mut store = context.store.begin_light().await?;
    for duty in duties {
        let key = duty.key(context.client.chain_id());
        claimed.push(claim(store.as_mut(), duty, &key, now).await?);
    }
    store.save().await?;
    Ok(claimed)
}

async fn claim(
    store: &mut dyn Repository,
    duty: &Duty,
    key: &Key,
    now: u64,
) -> Result<Claimed, StoreError> {
    let text = key.to_string();
    let new = NewDuty {
        key: text.clone(),
        kind: key.kind.as_str().to_owned(),
        group: key.group.clone(),
        proposal: duty.proposal().map(|id| id.0),
        not_before: now,
    };
    let planned = store.duties().plan(new, now).await?;
    let mut before = None;
    if let Planned::Known(known) = planned {
        match known.state {
            // No other process uses this database, so the last attempt's result couldn't be recorded.
            DutyState::Running => {
                let attempt = FailedAttempt {
                    not_before: now,
                    error: "how the last try ended is not known",
                    paid: false,
                    foreseen: false,
                };
                store.duties().retry(&text, attempt, now).await?;
            }
            DutyState::Done | DutyState::Failed => store.duties().reopen(&text, now, now).await?,
            DutyState::Planned => before = Some(known.not_before).filter(|time| *time > now),
        }
    }
    Ok((store.duties().claim(&text, now).await?, before))
}

/// Records the result of an attempt, giving up if the database stays unwritable. That is safe, because the next attempt
/// checks the contract first.
pub(super) async fn close(context: &Context, key: &str, ending: &AttemptResult) {
    let mut backoff = Backoff::new(LOCKED.0, LOCKED.1);
    for _ in 0..MAX_WRITE_ATTEMPTS {
        match write(context, key, ending).await {
            Ok(()) => return,
            Err(error @ (StoreError::Conflict { .. } | StoreError::Unknown { .. })) => {
                // An operator has changed the job by hand.
                warn!(key, %error, "can't update the job's record");
                return;
            }
            Err(error) => {
                let wait = backoff.step();
                warn!(key, %error, wait_ms = wait.as_millis(), "waiting for the database");
                context.clock.sleep(wait).await;
            }
        }
    }
}

pub(super) async fn write(
    context: &Context,
    key: &str,
    ending: &AttemptResult,
) -> Result<(), StoreError> {
    let now = context.stamp();
    let mut store = context.store.begin_light().await?;
    match ending {
        AttemptResult::Done => store.duties().finish(key, now).await?,
        AttemptResult::Retry {
            not_before,
            reason,
            cost,
        } => {
            let attempt = FailedAttempt {
                not_before: *not_before,
                error: reason,
                paid: cost.paid,
                foreseen: cost.foreseen,
            };
            store.duties().retry(key, attempt, now).await?;
        }
        AttemptResult::Failed { reason } => store.duties().fail(key, reason, now).await?,
    }
    store.save().await
}
