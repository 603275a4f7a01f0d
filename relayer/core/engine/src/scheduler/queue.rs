//! Keeps the job queue in the database: loads it, claims jobs, and records their results.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_plan::{Job, JobTracker, Kind, Progress};
use folkmoot_store::{
    FailedAttempt, JobFilter, JobState, Order, PageRequest, Repository, StoreError,
};
use tracing::warn;

use crate::context::Context;
use crate::jobs::{Cost, Handover, JobRecord};

const PAGE: u32 = 500;
/// The first and longest delays while the database is locked.
const LOCKED: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(5));
/// Attempts to record a job's result.
const MAX_WRITE_ATTEMPTS: u32 = 5;

/// A job that is about to start.
pub(super) struct ClaimedJob {
    pub planned: Job,
    pub record: Arc<JobRecord>,
    /// Set for a job that submits ballots.
    pub handover: Option<Handover>,
}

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
    tracker: &mut JobTracker,
) -> Result<Vec<folkmoot_store::Job>, StoreError> {
    let mut store = context.store.read().await?;
    let running = list(store.as_mut(), JobState::Running).await?;
    let waiting = list(store.as_mut(), JobState::Planned).await?;
    store.cancel().await?;
    let since = context.clock.now();
    for job in waiting {
        if let Ok(key) = job.key.parse() {
            let until = job.not_before;
            let progress = if job.foreseen || job.failures > 0 {
                Progress::Stuck {
                    since,
                    until,
                    foreseen: job.foreseen,
                }
            } else {
                Progress::BackingOff { since, until }
            };
            tracker.note(key, progress);
        }
    }
    Ok(running)
}

async fn list(
    store: &mut dyn Repository,
    state: JobState,
) -> Result<Vec<folkmoot_store::Job>, StoreError> {
    let filter = JobFilter {
        state: Some(state),
        ..JobFilter::default()
    };
    let mut page = PageRequest {
        after: None,
        limit: PAGE,
        order: Order::OldestFirst,
    };
    let mut found = Vec::new();
    loop {
        let part = store.jobs().list(&filter, page).await?;
        found.extend(part.items);
        match part.next {
            Some(mark) => page = page.after(mark),
            None => return Ok(found),
        }
    }
}

/// Claims jobs in one transaction. If the database can't be written, returns the jobs that are safe to run without a
/// record.
///
/// A first attempt at submitting ballots is left out of that transaction. It claims itself when it records its own.
pub(super) async fn claim_jobs(
    context: &Context,
    tracker: &mut JobTracker,
    due: Vec<Job>,
) -> Result<Vec<ClaimedJob>, StoreError> {
    let now = context.clock.now();
    let mut jobs = Vec::with_capacity(due.len());
    for planned in due {
        let key = planned.key(context.client.chain_id());
        jobs.push(ClaimedJob {
            record: Arc::new(JobRecord::new(key, planned.proposal(), now)),
            planned,
            handover: None,
        });
    }
    let claims_itself = |job: &ClaimedJob| {
        job.planned.kind() == Kind::CarryBallots && !tracker.is_backing_off(&job.record.key)
    };
    let unclaimed = jobs.iter().filter(|job| !claims_itself(job));
    let records: Vec<_> = unclaimed.map(|job| job.record.as_ref()).collect();
    if let Err(error) = claim_all(context, &records).await {
        jobs.retain(|job| job.planned.needs_no_note());
        if jobs.is_empty() {
            return Err(error);
        }
        warn!(%error, jobs = jobs.len(), "can't record jobs in the database; continuing");
    }
    for job in &jobs {
        tracker.note(job.record.key.clone(), Progress::Running);
    }
    Ok(jobs)
}

/// Marks the jobs as running in the database.
pub(super) async fn claim_all(context: &Context, records: &[&JobRecord]) -> Result<(), StoreError> {
    if records.is_empty() {
        return Ok(());
    }
    let mut claims = Vec::with_capacity(records.len());
    let mut store = context.store.begin_light().await?;
    for record in records {
        claims.push(record.write_claim(store.as_mut()).await?);
    }
    store.save().await?;
    for (record, claim) in records.iter().zip(claims) {
        record.mark_claimed(claim);
    }
    Ok(())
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
        AttemptResult::Done => store.jobs().finish(key, now).await?,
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
            store.jobs().retry(key, attempt, now).await?;
        }
        AttemptResult::Failed { reason } => store.jobs().fail(key, reason, now).await?,
    }
    store.save().await
}
