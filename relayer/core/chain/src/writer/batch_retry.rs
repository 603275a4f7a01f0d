//! Groups queued jobs into batches, and splits and retries a batch that fails, so that one bad job can't fail the others.

use super::error::WriteError;
use super::job::{Gas, QueuedJob};

/// Why a batch failed, with the index of the job that caused it if that is known.
#[derive(Debug)]
pub(super) struct BatchError {
    error: Box<WriteError>,
    job: Option<usize>,
}

impl BatchError {
    /// Attributes an error to a job, or to none.
    pub(super) fn by(job: impl Into<Option<usize>>, error: WriteError) -> Self {
        Self {
            error: Box::new(error),
            job: job.into(),
        }
    }

    /// Returns the sequence that the chain expects, if the simulation used a different one.
    pub(super) fn expected_sequence(&self) -> Option<u64> {
        match &*self.error {
            WriteError::Simulated(refusal) => refusal.expected_sequence(),
            _ => None,
        }
    }

    /// Returns whether one job or the size of the batch caused the error, so that a smaller batch may succeed.
    fn is_caused_by_jobs(&self) -> bool {
        match &*self.error {
            WriteError::Simulated(_)
            | WriteError::Foreseen(_)
            | WriteError::Failed { .. }
            | WriteError::TooMuchGas { .. }
            | WriteError::Unannounced(_)
            | WriteError::Unfunded { .. }
            | WriteError::Ungranted { .. } => true,
            // A transient rejection, such as a full mempool, affects every job.
            WriteError::Refused { .. } | WriteError::Chain(_) => !self.error.is_retry(),
            WriteError::TooDear(_)
            | WriteError::TimedOut { .. }
            | WriteError::Contended { .. }
            | WriteError::Unknown { .. }
            | WriteError::Signer(_)
            | WriteError::Stopped => false,
        }
    }
}

impl<E: Into<WriteError>> From<E> for BatchError {
    fn from(error: E) -> Self {
        Self::by(None, error.into())
    }
}

/// A stack of batches to send. The next batch is last.
pub(super) struct BatchQueue(Vec<Vec<QueuedJob>>);

impl BatchQueue {
    /// Batches consecutive jobs that use simulated gas and have the same memo.
    pub(super) fn of(entries: Vec<QueuedJob>) -> Self {
        let mut batches: Vec<Vec<QueuedJob>> = Vec::new();
        for entry in entries {
            let fits = |first: &QueuedJob| {
                let is_simulated = first.job.gas == Gas::Simulate && entry.job.gas == Gas::Simulate;
                is_simulated && first.job.memo == entry.job.memo
            };
            match batches.last_mut() {
                Some(batch) if batch.first().is_some_and(fits) => batch.push(entry),
                _ => batches.push(vec![entry]),
            }
        }
        batches.reverse();
        Self(batches)
    }

    /// Takes the next batch to send.
    pub(super) fn next(&mut self) -> Option<Vec<QueuedJob>> {
        self.0.pop()
    }

    /// Handles a failed batch.
    ///
    /// - If the account or the node is at fault, every waiting job fails.
    /// - If a known job is at fault, the rest are retried without it. That job fails if its own check or hook rejected
    ///   it. Otherwise it is retried alone, because an earlier message may have caused its failure.
    /// - Otherwise the batch is split in two, and both parts are retried.
    pub(super) fn retry_or_fail(&mut self, mut entries: Vec<QueuedJob>, failure: BatchError) {
        let is_alone = entries.len() == 1;
        let is_caused_by_jobs = failure.is_caused_by_jobs();
        let (error, job) = (*failure.error, failure.job);
        if !is_caused_by_jobs || (is_alone && error.is_unpaid()) {
            let all = entries.into_iter().chain(self.0.drain(..).rev().flatten());
            all.for_each(|entry| entry.end(Err(error.clone())));
            return;
        }
        if is_alone {
            entries
                .into_iter()
                .for_each(|entry| entry.end(Err(error.clone())));
            return;
        }
        if let Some(job) = job.filter(|job| *job < entries.len()) {
            let failed_job = entries.remove(job);
            match error {
                WriteError::Foreseen(_) | WriteError::Unannounced(_) => failed_job.end(Err(error)),
                _ => self.0.push(vec![failed_job]),
            }
            self.0.push(entries);
            return;
        }
        let first = match error {
            WriteError::TooMuchGas { gas, max } => jobs_that_fit(entries.len(), max, gas),
            _ => entries.len() / 2,
        };
        let rest = entries.split_off(first.clamp(1, entries.len().saturating_sub(1)));
        self.0.push(rest);
        self.0.push(entries);
    }
}

/// Estimates how many jobs fit within `most` gas, given that all of them together use `gas`.
fn jobs_that_fit(jobs: usize, most: u64, gas: u64) -> usize {
    let jobs = u64::try_from(jobs).unwrap_or(u64::MAX);
    let fitting = jobs.saturating_mul(most) / gas.max(1);
    usize::try_from(fitting).unwrap_or(usize::MAX)
}
