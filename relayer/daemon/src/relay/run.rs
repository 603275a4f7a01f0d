//! Runs one attempt at a job, decides whether and when to retry it, and records the result.

use folkmoot_plan::{Key, Kind, Progress};
use tracing::field::Empty;
use tracing::{Instrument, Span, debug, info, info_span, warn};

use super::book::{Ending, Taken, close};
use super::waits;
use crate::duty::{Context, Done, DutyError, Point, Toll, performer, recover};
use crate::traces;

pub(super) struct Finished {
    pub key: Key,
    /// The job's new state, or `None` to let the planner decide again.
    pub progress: Option<Progress>,
}

pub(super) async fn perform(context: Context, taken: Taken, tries: u32) -> Finished {
    let span = span(&taken.key, taken.attempts);
    async {
        let Taken {
            duty,
            key,
            failures,
            before,
            is_noted,
            ..
        } = taken;
        let result = performer(duty).run(&context, &key).await;
        context.faults.reach(Point::Performed).await;
        let tried = Tried {
            tries,
            // Without a database record, assume that every earlier attempt was paid for.
            failures: match is_noted {
                true => failures,
                false => tries.saturating_sub(1),
            },
            before,
        };
        let (ending, progress) = judge(&context, &key, result, tried);
        if is_noted {
            close(&context, &key.to_string(), &ending).await;
        }
        Finished {
            key,
            progress: Some(progress),
        }
    }
    .instrument(span)
    .await
}

/// Creates the job's span, in the trace of its proposal.
fn span(key: &Key, attempt: u32) -> Span {
    let span = info_span!("duty", otel.name = Empty, %key, attempt);
    let about = match key.kind {
        // This job's subject is a seat, not a proposal.
        Kind::RefreshWeight => key.to_string(),
        _ => format!("{}/{}", key.group, key.subject),
    };
    traces::about(&about, key.kind.as_str(), span)
}

/// A job's history before the current attempt.
struct Tried {
    /// Consecutive attempts since startup, including this one.
    tries: u32,
    /// Consecutive attempts that paid a fee and failed, excluding this one.
    failures: u32,
    /// When the job is due, if this attempt was an early recheck.
    before: Option<u64>,
}

fn judge(
    context: &Context,
    key: &Key,
    result: Result<Done, DutyError>,
    tried: Tried,
) -> (Ending, Progress) {
    let (kind, since) = (key.kind.as_str(), context.clock.now());
    match result {
        Ok(Done { height }) => {
            info!(height, "done");
            context.metrics.duty_done(kind);
            (Ending::Done, Progress::Done { height })
        }
        Err(error) if error.is_retry() => {
            let toll = error.toll();
            let until = match (toll, tried.before) {
                (None, _) => since.saturating_add(waits::after_free(tried.tries)),
                // An early recheck changed nothing, so keep the due time.
                (Some(Toll { paid: false, .. }), Some(before)) => before,
                (Some(Toll { paid: false, .. }), None) => {
                    since.saturating_add(waits::after_paid(tried.tries))
                }
                (Some(Toll { paid: true, .. }), _) => {
                    let failures = tried.failures.saturating_add(1);
                    since.saturating_add(waits::after_paid(failures))
                }
            };
            match tried.before {
                Some(_) => debug!(%error, "still in vain"),
                None => {
                    warn!(%error, wait_s = until.saturating_sub(since), "to be tried again");
                    context.metrics.duty_failed(kind);
                }
            }
            let ending = Ending::Retry {
                not_before: until,
                reason: error.to_string(),
                toll: toll.unwrap_or_default(),
            };
            let progress = match toll {
                None => Progress::BackingOff { since, until },
                Some(Toll { foreseen, .. }) => Progress::Stuck {
                    since,
                    until,
                    foreseen,
                },
            };
            (ending, progress)
        }
        Err(error) => {
            warn!(%error, "given up until something changes");
            context.metrics.duty_failed(kind);
            let reason = error.to_string();
            // The scheduler fills in the height that it has read to.
            (Ending::Failed { reason }, Progress::GivenUp { height: 0 })
        }
    }
}

/// Finds out what happened to a job that was running before a restart. The planner then decides again.
pub(super) async fn find_out(context: Context, duty: folkmoot_store::Duty, key: Key) -> Finished {
    let span = info_span!("duty", key = duty.key, "recovering");
    async {
        recover(&context, &duty).await;
        let ending = Ending::Retry {
            not_before: context.clock.now(),
            reason: "the relayer was started again".to_owned(),
            toll: Toll::default(),
        };
        close(&context, &duty.key, &ending).await;
        Finished {
            key,
            progress: None,
        }
    }
    .instrument(span)
    .await
}
