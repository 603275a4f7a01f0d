//! Detects that the chain was rolled back or replaced.
//!
//! A hash that differs from the one that was read proves a rollback: see [`KnownBlocks`]. A node below the height that
//! was read may only be lagging, so [`LagTimer`] gives it time to catch up.

use crate::{BlockView, Status};

/// The blocks that a follower has read. It may remember only some of them, and a forgotten block contradicts nothing.
pub trait KnownBlocks {
    /// Returns the hash that was read at a height, if the follower remembers it.
    fn hash(&self, height: u64) -> Option<&str>;

    /// Whether a block or its parent differs from the one that was read at the same height.
    fn contradicts_block(&self, block: &BlockView) -> bool {
        let parent = self.hash(block.height.saturating_sub(1));
        let own = self.hash(block.height);
        parent.is_some_and(|hash| !block.follows(hash))
            || own.is_some_and(|hash| hash != block.hash)
    }

    /// Whether a node's latest block differs from the one that was read at the same height.
    fn contradicts_head(&self, head: &Status) -> bool {
        self.hash(head.height).is_some_and(|hash| hash != head.hash)
    }
}

/// Measures how long a node has been [below](Status::is_below) the height that was read. Times are in Unix seconds.
#[derive(Debug, Clone, Copy, Default)]
pub struct LagTimer {
    since: Option<u64>,
}

impl LagTimer {
    /// Starts the timer if the node is below, and resets it otherwise.
    pub fn observe(&mut self, is_below: bool, now: u64) {
        // If the local clock was set back, the wait starts again.
        self.since = is_below.then(|| self.since.unwrap_or(now).min(now));
    }

    /// Whether the node was below when it was last observed.
    pub fn is_running(self) -> bool {
        self.since.is_some()
    }

    /// Whether the node has been below for `tolerance` seconds, which counts as a rollback.
    pub fn has_expired(self, tolerance: u64, now: u64) -> bool {
        self.since
            .is_some_and(|since| now.saturating_sub(since) >= tolerance)
    }
}
