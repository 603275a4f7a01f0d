//! The block follower: reads blocks in order, tracks the chain's time, detects rollbacks and saves the cursor.

mod chain_time;
mod history;
mod missed_blocks;
mod rollback;

use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{
    BlockReader, BlockView, ChainError, Client, KnownBlocks, LagTimer, Lane, Node, Status,
    UnsavedBlocks,
};
use folkmoot_rules::{Height, Moment};
use tracing::{info, warn};

use crate::context::Context;
use crate::groups::CacheChanges;
use crate::jobs::JobError;
use crate::status::Rollback;
use chain_time::ChainTime;
pub use history::BlockHistory;
use missed_blocks::MissedBlocks;

/// The most blocks read before the groups that they touched are refreshed.
const MAX_BLOCKS_IN_A_ROW: usize = 200;
/// If more blocks than this are unread, they are skipped and the groups are reloaded instead.
const MAX_MISSING: u64 = 500;
/// The first and longest delays before requesting a failed block again.
const BACKOFF: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(5));
/// Failed requests after which a block is skipped.
const MAX_ATTEMPTS: u32 = 5;

/// Follows the chain block by block.
pub(crate) struct BlockFollower {
    context: Context,
    reader: BlockReader<Client>,
    time: ChainTime,
    history: BlockHistory,
    missed: MissedBlocks,
    /// Failed attempts to read the next block, and the delay before another.
    attempts: (u32, Backoff),
    checked_at: Option<u64>,
    lag: LagTimer,
    rollback: Option<Rollback>,
    /// The next height as last saved in the database.
    saved: u64,
    unsaved: UnsavedBlocks,
    /// Whether a rollback has invalidated the cached and saved state.
    rolled_back: bool,
}

#[derive(Debug, Default)]
pub(crate) struct NewBlocks {
    /// The blocks read, in order.
    pub blocks: Vec<BlockView>,
    /// Whether blocks were skipped, so that only the groups' state shows what happened.
    pub is_partial: bool,
}

impl BlockFollower {
    pub(crate) fn new(mut context: Context, reader: BlockReader<Client>) -> Self {
        context.client = context.client.in_lane(Lane::Blocks);
        Self {
            saved: reader.next_height(),
            unsaved: UnsavedBlocks::default(),
            context,
            reader,
            time: ChainTime::default(),
            history: BlockHistory::default(),
            missed: MissedBlocks::default(),
            attempts: (0, Backoff::new(BACKOFF.0, BACKOFF.1)),
            checked_at: None,
            lag: LagTimer::default(),
            rollback: None,
            rolled_back: false,
        }
    }

    pub(crate) fn next_height(&self) -> u64 {
        self.reader.next_height()
    }

    /// Returns the next height as this process last saved it.
    pub(crate) fn saved(&self) -> u64 {
        self.saved
    }

    /// Accepts the cursor that another process has saved, so that it isn't mistaken for an operator's request to replay.
    pub(crate) async fn adopt_cursor(&mut self) -> Result<(), JobError> {
        let mut store = self.context.store.read().await?;
        let stored = store
            .cursor()
            .next_height(self.context.client.chain_id())
            .await?;
        self.saved = stored.unwrap_or(self.saved);
        Ok(store.cancel().await?)
    }

    /// Reads blocks again, starting at `from`.
    pub(crate) fn read_again(&mut self, from: u64) {
        self.reader.go_to(from.min(self.reader.next_height()));
        self.saved = from;
        self.unsaved = UnsavedBlocks::default();
    }

    /// Returns a lower bound on the height and time of any query result from now on.
    pub(crate) async fn moment(&mut self) -> Result<Moment, ChainError> {
        let (at, _) = match self.time.last() {
            0 => self.time(self.context.clock.now()).await?,
            last => (last, false),
        };
        let height = self.reader.next_height().saturating_sub(1);
        Ok(Moment {
            at,
            height: Height(height),
        })
    }

    /// Returns the time of the last block seen, or 0 before the first.
    pub(crate) fn last_time(&self) -> u64 {
        self.time.last()
    }

    pub(crate) fn history(&self) -> &BlockHistory {
        &self.history
    }

    /// Returns the most recent rollback.
    pub(crate) fn rollback(&self) -> Option<&Rollback> {
        self.rollback.as_ref()
    }

    /// Returns why blocks can't be read, if the problem persists.
    pub(crate) fn read_failure(&self) -> Option<&str> {
        self.missed.reason()
    }

    /// Returns whether it is time to reload all groups because blocks were missed.
    pub(crate) fn should_reload_groups(&mut self, groups: usize) -> bool {
        let now = self.context.clock.now();
        self.missed.is_due(now, groups)
    }

    /// Returns a lower bound on the next block's time, and whether it is an estimate.
    pub(crate) async fn time(&mut self, clock: u64) -> Result<(u64, bool), ChainError> {
        if self.time.last() == 0 {
            let status = self.context.client.status().await?;
            self.observe_status(&status);
        }
        Ok(self.time.now(clock))
    }

    /// Resumes from the saved cursor, skipping blocks if there are too many. Returns true if the chain is known to be
    /// unchanged and nothing was skipped. Otherwise all groups must be reloaded.
    pub(crate) async fn begin(&mut self) -> Result<bool, JobError> {
        let chain = self.context.client.chain_id();
        let mut store = self.context.store.read().await?;
        let hash = store.cursor().last_hash(chain).await?;
        let stored = store.cursor().next_height(chain).await?;
        store.cancel().await?;
        let next = self.reader.next_height();
        // Another process may have moved the cursor since this one read it.
        if let Some(hash) = hash.filter(|_| stored == Some(next)) {
            self.history.insert_hash(next.saturating_sub(1), hash);
        }
        let status = self.context.client.status().await?;
        self.observe_status(&status);
        let is_at_the_head = status.height.saturating_add(1) == next;
        let is_continuous = !self.catch_up(&status).await && self.is_the_same(&status).await;
        if is_at_the_head && self.history.agrees(&status) {
            self.history.insert_hash(status.height, status.hash);
        }
        self.report_height(self.reader.next_height().saturating_sub(1));
        Ok(is_continuous)
    }

    /// Whether the last block read is known and still part of the chain.
    async fn is_the_same(&self, status: &Status) -> bool {
        let last = self.reader.next_height().saturating_sub(1);
        let Some(hash) = self.history.hash(last) else {
            return false;
        };
        if status.height == last {
            return status.hash == hash;
        }
        let block = self.context.client.block(last).await;
        matches!(block, Ok(Some(block)) if block.hash == hash)
    }

    /// Waits for the next block. This is cancel-safe.
    pub(crate) async fn next(&mut self) -> Result<BlockView, ChainError> {
        self.reader.next().await
    }

    /// Keeps reading blocks at shutdown, for writers that await a transaction. The blocks are processed after the next
    /// start.
    pub(crate) async fn keep_reading(&mut self) {
        while self.reader.next().await.is_ok() {}
        std::future::pending().await
    }

    /// Requests the next block now, without waiting for the polling interval.
    pub(crate) fn look_now(&mut self) {
        self.reader.look_now();
    }

    /// Processes a block and any later ones that are already available, or handles the failure to read it.
    pub(crate) async fn take(&mut self, block: Result<BlockView, ChainError>) -> NewBlocks {
        let first = match block {
            Ok(first) => first,
            Err(error) => return self.handle_failure(&error).await,
        };
        self.attempts = (0, Backoff::new(BACKOFF.0, BACKOFF.1));
        let mut new = NewBlocks::default();
        let mut head = first.height;
        let mut is_head_known = false;
        if let Ok(status) = self.context.client.status().await {
            (head, is_head_known) = (status.height, true);
            let now = self.context.clock.now();
            self.observe_status(&status);
            self.checked_at = Some(now);
            new.is_partial = self.catch_up(&status).await;
        }
        let mut next = Some(first);
        while let Some(block) = next.take() {
            if self.history.contradicts_block(&block) {
                self.record_rollback(block.height);
            }
            self.record_block(&block);
            new.blocks.push(block);
            if self.reader.next_height() <= head && new.blocks.len() < MAX_BLOCKS_IN_A_ROW {
                self.reader.look_now();
                // A block that fails here is requested again on the next read.
                next = self.reader.next().await.ok();
            }
        }
        let behind = head
            .saturating_add(1)
            .saturating_sub(self.reader.next_height());
        if is_head_known && behind == 0 {
            self.reader.reached_head();
        }
        let behind = i64::try_from(behind).unwrap_or(i64::MAX);
        self.context.metrics.blocks_behind.set(behind);
        new
    }

    /// Records a node's report of the chain's height and time.
    fn observe_status(&mut self, status: &Status) {
        let now = self.context.clock.now();
        self.time.saw(status.time, now);
        self.history.observe_status(status, now);
    }

    fn report_height(&self, height: u64) {
        let height = i64::try_from(height).unwrap_or(i64::MAX);
        self.context.metrics.height.set(height);
    }

    fn record_block(&mut self, block: &BlockView) {
        self.context.metrics.blocks_read.inc();
        self.report_height(block.height);
        let time = i64::try_from(block.time).unwrap_or(i64::MAX);
        self.context.metrics.chain_time.set(time);
        let now = self.context.clock.now();
        self.history.insert(block, now);
        self.unsaved.record(block);
        self.missed.saw_a_block();
        self.time.saw(block.time, now);
    }

    /// Skips a block that can't be read, so that the groups are reloaded instead. If the node fails other requests too,
    /// waits for it.
    async fn handle_failure(&mut self, error: &ChainError) -> NewBlocks {
        self.attempts.0 = self.attempts.0.saturating_add(1);
        let status = self.context.client.status().await;
        match status {
            Ok(status) if error.is_block_gone() || self.attempts.0 >= MAX_ATTEMPTS => {
                let height = self.reader.next_height();
                warn!(height, %error, "can't read a block; reloading the groups instead");
                self.attempts = (0, Backoff::new(BACKOFF.0, BACKOFF.1));
                self.skip_to_head(&status);
                self.missed.missed_a_block(error);
                self.observe_status(&status);
            }
            _ => {
                let wait = self.attempts.1.step();
                warn!(%error, wait_ms = wait.as_millis(), "can't read a block; retrying");
                self.context.clock.sleep(wait).await;
            }
        }
        NewBlocks::default()
    }

    /// Skips to the latest block if too many are unread. Returns whether it did.
    async fn catch_up(&mut self, status: &Status) -> bool {
        let next = self.reader.next_height();
        let missing = status.height.saturating_add(1).saturating_sub(next);
        if missing <= MAX_MISSING {
            return false;
        }
        info!(
            next,
            missing, "too many blocks to read; reloading the groups instead"
        );
        // The last block read shows whether this is still the same chain.
        if let Ok(Some(block)) = self
            .context
            .client
            .block(next.saturating_sub(1).max(1))
            .await
            && self.history.contradicts_block(&block)
        {
            self.record_rollback(status.height);
        }
        self.skip_to_head(status);
        true
    }

    /// Continues after the chain's latest block.
    fn skip_to_head(&mut self, status: &Status) {
        self.reader.skip_to(status.height.saturating_add(1));
        self.history.insert_hash(status.height, status.hash.clone());
        self.report_height(status.height);
    }

    /// Whether every block on the chain has been read.
    pub(crate) async fn is_complete(&self) -> Result<bool, ChainError> {
        let status = self.context.client.status().await?;
        Ok(self.reader.next_height() > status.height)
    }

    /// Whether only a few empty blocks of this process's own chain have been read since the last save.
    pub(crate) fn can_save_later(&self) -> bool {
        let read = self.reader.next_height().saturating_sub(1);
        self.unsaved.can_wait(read) && self.context.client.is_in_process()
    }

    /// Saves the cursor and the changes to the group cache in one transaction. Returns false, saving nothing, if an
    /// operator has moved the cursor back: the scheduler acts on that shortly.
    pub(crate) async fn save(&mut self, changes: &CacheChanges) -> Result<bool, JobError> {
        let next = self.reader.next_height();
        if next == self.saved && changes.is_empty() {
            return Ok(true);
        }
        let chain = self.context.client.chain_id();
        let mut store = self.context.store.begin_light().await?;
        let stored = store.cursor().next_height(chain).await?;
        let stored = stored.unwrap_or(self.saved);
        if stored < self.saved {
            store.cancel().await?;
            return Ok(false);
        }
        if stored != next {
            store.cursor().advance(chain, stored, next).await?;
        }
        if let Some(hash) = self.history.hash(next.saturating_sub(1)) {
            store.cursor().keep_hash(chain, hash).await?;
        }
        changes.write(store.as_mut()).await?;
        store.save().await?;
        self.saved = next;
        self.unsaved = UnsavedBlocks::after(next.saturating_sub(1), self.time.last());
        Ok(true)
    }
}
