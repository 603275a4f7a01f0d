//! Runs one attempt at a job, decides whether and when to retry it, and records the result.

use folkmoot_plan::{Key, Kind, Progress};
use tracing::field::Empty;
use tracing::{Instrument, Span, debug, info, info_span, warn};

use super::queue::{AttemptResult, ClaimedJob, claim_all, close};
use super::retry;
use crate::context::Context;
use crate::faults::FaultPoint;
use crate::jobs::{Cost, Done, JobError, performer, recover};
use crate::traces;

pub(super) struct Finished {
    pub key: Key,
    /// The job's new state, or `None` to let the planner decide again.
    pub progress: Option<Progress>,
}

pub(super) async fn perform(context: Context, claimed: ClaimedJob, tries: u32) -> Finished {
    let ClaimedJob {
        planned,
        record,
        handover,
    } = claimed;
    let key = record.key.clone();
    let span = span(&key, record.claim().map_or(1, |claim| claim.attempts));
    async {
        let claims_itself = handover.is_some();
        let result = performer(planned, handover).run(&context, &key).await;
        context.faults.reach(FaultPoint::Performed).await;
        // The job may have ended before it recorded a transaction.
        if claims_itself
            && record.claim().is_none()
            && let Err(error) = claim_all(&context, &[&record]).await
        {
            warn!(%error, "can't record the job in the database; continuing");
        }
        let claim = record.claim();
        let tried = History {
            tries,
            // Without a database record, assume that every earlier attempt was paid for.
            failures: claim.map_or(tries.saturating_sub(1), |claim| claim.failures),
            before: claim.and_then(|claim| claim.before),
        };
        let (ending, progress) = classify(&context, &key, result, tried);
        if claim.is_some() && !record.is_finished() {
            close(&context, &key.to_string(), &ending).await;
        }
        Finished {
            key: key.clone(),
            progress: Some(progress),
        }
    }
    .instrument(span)
    .await
}

/// Creates the job's span, in the trace of its proposal.
pub(super) fn span(key: &Key, attempt: u32) -> Span {
    let span = info_span!("duty", otel.name = Empty, %key, attempt);
    let about = match key.kind {
        // This job's subject is a seat, not a proposal.
        Kind::RefreshWeight | Kind::EndVenture | Kind::SettleBooks | Kind::PayClaims => {
            key.to_string()
        }
        _ => format!("{}/{}", key.group, key.subject),
    };
    traces::about(&about, key.kind.as_str(), span)
}

/// A job's history before the current attempt.
struct History {
    /// Consecutive attempts since startup, including this one.
    tries: u32,
    /// Consecutive attempts that paid a fee and failed, excluding this one.
    failures: u32,
    /// When the job is due, if this attempt was an early recheck.
    before: Option<u64>,
}

fn classify(
    context: &Context,
    key: &Key,
    result: Result<Done, JobError>,
    tried: History,
) -> (AttemptResult, Progress) {
    let (kind, since) = (key.kind.as_str(), context.clock.now());
    match result {
        Ok(Done { height }) => {
            // A roll-up logs and counts its own vote, which may have come too late.
            if key.kind != Kind::RollUp {
                info!(height, "done");
                context.metrics.job_done(kind);
            }
            (AttemptResult::Done, Progress::Done { height })
        }
        Err(error) if error.is_retry() => {
            let cost = error.cost();
            let until = match (cost, tried.before) {
                (None, _) => since.saturating_add(retry::after_free(tried.tries)),
                // An early recheck changed nothing, so keep the due time.
                (Some(Cost { paid: false, .. }), Some(before)) => before,
                (Some(Cost { paid: false, .. }), None) => {
                    since.saturating_add(retry::after_paid(tried.tries))
                }
                (Some(Cost { paid: true, .. }), _) => {
                    let failures = tried.failures.saturating_add(1);
                    since.saturating_add(retry::after_paid(failures))
                }
            };
            match tried.before {
                Some(_) => debug!(%error, "job is still failing"),
                None => {
                    warn!(%error, wait_s = until.saturating_sub(since), "job failed; will retry");
                    context.metrics.job_failed(kind);
                }
            }
            let ending = AttemptResult::Retry {
                not_before: until,
                reason: error.to_string(),
                cost: cost.unwrap_or_default(),
            };
            let progress = match cost {
                None => Progress::BackingOff { since, until },
                Some(Cost { foreseen, .. }) => Progress::Stuck {
                    since,
                    until,
                    foreseen,
                },
            };
            (ending, progress)
        }
        Err(error) => {
            warn!(%error, "job failed; no retry until something changes");
            context.metrics.job_failed(kind);
            let reason = error.to_string();
            // The scheduler fills in the height that it has read to.
            (
                AttemptResult::Failed { reason },
                Progress::GivenUp { height: 0 },
            )
        }
    }
}

/// Finds out what happened to a job that was running before a restart. The planner then decides again.
pub(super) async fn recover_job(context: Context, job: folkmoot_store::Job, key: Key) -> Finished {
    let span = info_span!("duty", key = job.key, "recovering");
    async {
        recover(&context, &job).await;
        let now = context.clock.now();
        let ending = AttemptResult::Retry {
            not_before: now,
            reason: "the relayer was started again".to_owned(),
            cost: Cost::default(),
        };
        close(&context, &job.key, &ending).await;
        Finished {
            key,
            // Like any job that waits, it is closed if the planner no longer wants it.
            progress: Some(Progress::BackingOff {
                since: now,
                until: now,
            }),
        }
    }
    .instrument(span)
    .await
}
