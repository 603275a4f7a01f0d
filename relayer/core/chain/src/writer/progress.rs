//! Tracks whether a writer is working, or only waiting for the next block.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// State that a writer's task shares with its handles.
#[derive(Debug, Default)]
pub(super) struct Progress {
    /// Each unanswered job holds one clone.
    jobs: Arc<()>,
    /// The first height whose block may still hold the broadcast transaction; 0 while the writer is working.
    next_block: AtomicU64,
}

impl Progress {
    /// Counts a job until the returned value is dropped.
    pub(super) fn count_job(&self) -> Arc<()> {
        Arc::clone(&self.jobs)
    }

    /// Records that the broadcast transaction is in no block up to `height`.
    pub(super) fn wait_after(&self, height: u64) {
        self.next_block
            .store(height.saturating_add(1), Ordering::SeqCst);
    }

    /// Records that the wait for a block is over.
    pub(super) fn resume(&self) {
        self.next_block.store(0, Ordering::SeqCst);
    }

    pub(super) fn jobs_blocked_after(&self, height: u64) -> usize {
        if self.next_block.load(Ordering::SeqCst) > height {
            Arc::strong_count(&self.jobs).saturating_sub(1)
        } else {
            0
        }
    }
}
