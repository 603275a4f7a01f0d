//! Tracks which jobs are running, backing off or finished, and decides when one may be retried.

use std::collections::BTreeMap;

use crate::{Key, Now};

/// The longest backoff for an urgent job whose attempts each cost a fee, in seconds.
const URGENT_PAID_WAIT: u64 = 60;

/// The state of a job that has been started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// A worker is performing the job.
    Running,
    /// The last attempt failed, and the next must wait. Times are Unix seconds on the relayer's clock.
    BackingOff {
        /// When the last attempt ended.
        since: u64,
        /// When the next attempt may start.
        until: u64,
    },
    /// The last attempt cost a fee without completing the job, or a simulation shows that the next one would. Times
    /// are Unix seconds on the relayer's clock.
    Stuck {
        /// When the last attempt ended.
        since: u64,
        /// When the next attempt may start.
        until: u64,
        /// Whether a simulation can predict the failure. If so, checking costs no fee and is worthwhile after any
        /// change on chain.
        foreseen: bool,
    },
    /// The job is complete. Chain state from this height or later overrides this entry.
    Done {
        /// A height at which the job's effect is on chain.
        height: u64,
    },
    /// The job was abandoned, because the contract will reject it until something changes.
    GivenUp {
        /// The first height at which something may have changed.
        height: u64,
    },
}

/// The progress of every started job, by key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JobTracker {
    entries: BTreeMap<Key, Progress>,
}

impl JobTracker {
    /// Records a job's progress, replacing any previous entry.
    pub fn note(&mut self, key: Key, progress: Progress) {
        self.entries.insert(key, progress);
    }

    /// Removes a job's entry, so that it can be planned again immediately.
    pub fn forget(&mut self, key: &Key) {
        self.entries.remove(key);
    }

    /// Returns a job's progress, or `None` if it isn't tracked.
    #[must_use]
    pub fn progress(&self, key: &Key) -> Option<Progress> {
        self.entries.get(key).copied()
    }

    /// Iterates over the entries in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, Progress)> {
        self.entries.iter().map(|(key, progress)| (key, *progress))
    }

    /// Keeps only the entries for which `keep` returns true.
    pub fn retain(&mut self, keep: impl Fn(&Key, Progress) -> bool) {
        self.entries.retain(|key, progress| keep(key, *progress));
    }

    /// Returns whether a job planned from state at `height` may start now. For an urgent job, `most` caps the backoff
    /// in seconds.
    #[must_use]
    pub fn admits(&self, key: &Key, height: u64, now: Now, most: Option<u64>) -> bool {
        match self.progress(key) {
            None => true,
            Some(Progress::Running) => false,
            Some(Progress::BackingOff { since, until }) => {
                let until = most.map_or(until, |most| until.min(since.saturating_add(most)));
                // Check `since` too, so that setting the clock back doesn't extend the wait.
                !(since..until).contains(&now.clock)
            }
            // An urgent job is worth some fees, but not one every two seconds.
            Some(Progress::Stuck { since, until, .. }) => {
                let until =
                    most.map_or(until, |_| until.min(since.saturating_add(URGENT_PAID_WAIT)));
                !(since..until).contains(&now.clock)
            }
            Some(Progress::Done { height: by } | Progress::GivenUp { height: by }) => height >= by,
        }
    }

    /// Returns whether the job's last attempt failed and it is waiting for a retry.
    #[must_use]
    pub fn is_backing_off(&self, key: &Key) -> bool {
        matches!(
            self.progress(key),
            Some(Progress::BackingOff { .. } | Progress::Stuck { .. })
        )
    }
}
