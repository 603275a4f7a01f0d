//! Checks for a rollback with [`KnownBlocks`] and [`LagTimer`], and then discards what the engine has read.

use folkmoot_chain::{ChainError, KnownBlocks, LagTimer, Node, Status, UnsavedBlocks};
use tracing::warn;

use super::BlockFollower;
use super::chain_time::ChainTime;
use super::history::BlockHistory;
use crate::status::{LAG_TOLERANCE, Rollback};

/// Seconds between checks that the chain is unchanged. Reading a block counts as a check.
const CHECK_INTERVAL: u64 = 7;

impl BlockFollower {
    /// Periodically checks that the chain is still the one that was read. If it isn't, everything must be reloaded.
    pub(crate) async fn check(&mut self) -> Result<(), ChainError> {
        let failures = self.reader.take_failures();
        self.context.metrics.node_failures.inc_by(failures);
        let now = self.context.clock.now();
        let is_early = |at: u64| (at..at.saturating_add(CHECK_INTERVAL)).contains(&now);
        if !self.lag.is_running() && self.checked_at.is_some_and(is_early) {
            return Ok(());
        }
        self.checked_at = Some(now);
        let status = self.context.client.status().await?;
        self.observe_status(&status);
        let read = self.reader.next_height().saturating_sub(1);
        self.lag.observe(status.is_below(read), now);
        if self.history.contradicts_head(&status) || self.lag.has_expired(LAG_TOLERANCE, now) {
            self.roll_back_to(&status);
        }
        Ok(())
    }

    fn roll_back_to(&mut self, status: &Status) {
        self.record_rollback(status.height);
        self.context.client.set_back_to(status.height);
        self.reader.go_to(status.height.saturating_add(1));
        self.history.insert_hash(status.height, status.hash.clone());
        self.observe_status(status);
    }

    /// Records a rollback, and discards everything learned from earlier blocks.
    pub(super) fn record_rollback(&mut self, height: u64) {
        let read = || self.reader.next_height().saturating_sub(1);
        let from = self.history.end().unwrap_or_else(read);
        warn!(
            from,
            to = height,
            "the chain was rolled back or replaced; reloading all groups"
        );
        self.history = BlockHistory::default();
        self.time = ChainTime::default();
        self.lag = LagTimer::default();
        self.unsaved = UnsavedBlocks::default();
        self.rolled_back = true;
        self.rollback = Some(Rollback {
            from,
            to: height,
            at: self.context.clock.now(),
        });
    }

    /// Returns whether there has been a rollback since the last call.
    pub(crate) fn take_rolled_back(&mut self) -> bool {
        std::mem::take(&mut self.rolled_back)
    }
}
