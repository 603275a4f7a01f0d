//! How far the journal has come with its first read of the groups.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_engine::status::SharedStatus;
use folkmoot_journal::Follower;

#[derive(Default)]
pub(super) struct JournalProgress {
    /// The follower raises this while it reads, before a model is published.
    pub(super) groups_read: Arc<AtomicUsize>,
    /// The groups that the last published model needs no more reading for.
    published: Mutex<BTreeSet<String>>,
    /// Stays true, so that a group that is founded later doesn't take the site out of service.
    is_complete: AtomicBool,
}

impl JournalProgress {
    /// Records that the follower's model has just been published.
    pub(super) fn record(&self, follower: &Follower, engine: &SharedStatus) {
        if self.is_complete.load(Ordering::Relaxed) {
            return;
        }
        let mut read = engine.now().followed;
        read.retain(|group| follower.has_read(group));
        *self
            .published
            .lock()
            .unwrap_or_else(PoisonError::into_inner) = read;
        self.unfinished(engine);
    }

    /// Describes the progress, unless the pages of all groups have become available.
    pub(super) fn unfinished(&self, engine: &SharedStatus) -> Option<String> {
        if self.is_complete.load(Ordering::Relaxed) {
            return None;
        }
        let engine = engine.now();
        let published = self
            .published
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if engine.followed.is_subset(&published) {
            // Until the engine has started, it may discover more groups.
            self.is_complete.fetch_or(engine.started, Ordering::Relaxed);
            return None;
        }
        let all = engine.followed.len();
        let read = self
            .groups_read
            .load(Ordering::Relaxed)
            .clamp(published.len().min(all), all);
        Some(format!("the web app has read {read} of {all} groups"))
    }
}
