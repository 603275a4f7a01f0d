//! The block follower: reads blocks in order, tracks the chain's time, detects rollbacks and saves the cursor.

use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{BlockReader, BlockView, ChainError, Client, Node, Status};
use folkmoot_rules::{Height, Moment};
use tracing::{info, warn};

use super::blind::Blind;
use super::time::ChainTime;
use super::trail::Trail;
use super::views::Learnt;
use crate::duty::{Context, DutyError};

/// The most blocks read before the groups that they touched are refreshed.
const MAX_BLOCKS_IN_A_ROW: usize = 200;
/// If more blocks than this are unread, they are skipped and the groups are reloaded instead.
const MAX_MISSING: u64 = 500;
/// The first and longest delays before requesting a failed block again.
const WAITS: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(5));
/// Failed requests after which a block is skipped.
const MAX_LOOKS: u32 = 5;
/// Seconds between checks that the chain is unchanged. Reading a block counts as a check.
const CHECKED_EVERY: u64 = 7;
/// Seconds for which all nodes must stay below the height already read before that counts as a rollback. A node that
/// merely lags catches up by then.
pub(super) const LAGS_FOR: u64 = 15;

/// Follows the chain block by block.
pub(super) struct Sight {
    context: Context,
    reader: BlockReader<Client>,
    time: ChainTime,
    trail: Trail,
    blind: Blind,
    /// Failed attempts to read the next block, and the delay before another.
    looks: (u32, Backoff),
    checked_at: Option<u64>,
    below_since: Option<u64>,
    set_back: Option<SetBack>,
    /// The next height as last saved in the database.
    saved: u64,
    /// Whether a rollback has invalidated the cached and saved state.
    is_anew: bool,
}

/// A rollback of the chain, or its replacement by another chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetBack {
    /// The height that had been read.
    pub from: u64,
    /// The height that the chain was found at.
    pub to: u64,
    /// When the rollback was detected, as a local Unix timestamp in seconds.
    pub at: u64,
}

#[derive(Debug, Default)]
pub(super) struct News {
    /// The blocks read, in order.
    pub blocks: Vec<BlockView>,
    /// Whether blocks were skipped, so that only the groups' state shows what happened.
    pub is_partial: bool,
}

impl Sight {
    pub(super) fn new(context: Context, reader: BlockReader<Client>) -> Self {
        Self {
            saved: reader.next_height(),
            context,
            reader,
            time: ChainTime::default(),
            trail: Trail::default(),
            blind: Blind::default(),
            looks: (0, Backoff::new(WAITS.0, WAITS.1)),
            checked_at: None,
            below_since: None,
            set_back: None,
            is_anew: false,
        }
    }

    pub(super) fn next_height(&self) -> u64 {
        self.reader.next_height()
    }

    /// Returns the next height as this process last saved it.
    pub(super) fn saved(&self) -> u64 {
        self.saved
    }

    /// Reads blocks again, starting at `from`.
    pub(super) fn read_again(&mut self, from: u64) {
        self.reader.go_to(from.min(self.reader.next_height()));
        self.saved = from;
    }

    /// Returns a lower bound on the height and time of any query result from now on.
    pub(super) async fn moment(&mut self) -> Result<Moment, ChainError> {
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
    pub(super) fn last_time(&self) -> u64 {
        self.time.last()
    }

    pub(super) fn trail(&self) -> &Trail {
        &self.trail
    }

    /// Returns the most recent rollback.
    pub(super) fn set_back(&self) -> Option<&SetBack> {
        self.set_back.as_ref()
    }

    /// Returns why blocks can't be read, if the problem persists.
    pub(super) fn blindness(&self) -> Option<&str> {
        self.blind.reason()
    }

    /// Returns whether it is time to reload all groups because blocks were missed.
    pub(super) fn is_to_read_groups(&mut self, groups: usize) -> bool {
        let now = self.context.clock.now();
        self.blind.is_due(now, groups)
    }

    /// Returns a lower bound on the next block's time, and whether it is an estimate.
    pub(super) async fn time(&mut self, clock: u64) -> Result<(u64, bool), ChainError> {
        if self.time.last() == 0 {
            let status = self.context.client.status().await?;
            self.hear(&status);
        }
        Ok(self.time.now(clock))
    }

    /// Resumes from the saved cursor, skipping blocks if there are too many. Returns true if the chain is known to be
    /// unchanged and nothing was skipped. Otherwise all groups must be reloaded.
    pub(super) async fn begin(&mut self) -> Result<bool, DutyError> {
        let chain = self.context.client.chain_id();
        let mut store = self.context.store.read().await?;
        let hash = store.cursor().last_hash(chain).await?;
        store.cancel().await?;
        let next = self.reader.next_height();
        if let Some(hash) = hash {
            self.trail.know(next.saturating_sub(1), hash);
        }
        let status = self.context.client.status().await?;
        self.hear(&status);
        let is_at_the_head = status.height.saturating_add(1) == next;
        let goes_on = !self.catch_up(&status).await && self.is_the_same(&status).await;
        if is_at_the_head && self.trail.agrees(&status) {
            self.trail.know(status.height, status.hash);
        }
        self.tell_height(self.reader.next_height().saturating_sub(1));
        Ok(goes_on)
    }

    /// Whether the last block read is known and still part of the chain.
    async fn is_the_same(&self, status: &Status) -> bool {
        let last = self.reader.next_height().saturating_sub(1);
        let Some(hash) = self.trail.hash(last) else {
            return false;
        };
        if status.height == last {
            return status.hash == hash;
        }
        let block = self.context.client.block(last).await;
        matches!(block, Ok(Some(block)) if block.hash == hash)
    }

    /// Waits for the next block. This is cancel-safe.
    pub(super) async fn next(&mut self) -> Result<BlockView, ChainError> {
        self.reader.next().await
    }

    /// Keeps reading blocks at shutdown, for writers that await a transaction. The blocks are processed after the next
    /// start.
    pub(super) async fn read_on(&mut self) {
        while self.reader.next().await.is_ok() {}
        std::future::pending().await
    }

    /// Requests the next block now, without waiting for the polling interval.
    pub(super) fn look_now(&mut self) {
        self.reader.look_now();
    }

    /// Processes a block and any later ones that are already available, or handles the failure to read it.
    pub(super) async fn take(&mut self, block: Result<BlockView, ChainError>) -> News {
        let first = match block {
            Ok(first) => first,
            Err(error) => return self.pass(&error).await,
        };
        self.looks = (0, Backoff::new(WAITS.0, WAITS.1));
        let mut news = News::default();
        let mut there = first.height;
        if let Ok(status) = self.context.client.status().await {
            there = status.height;
            let now = self.context.clock.now();
            self.hear(&status);
            self.checked_at = Some(now);
            news.is_partial = self.catch_up(&status).await;
        }
        let mut next = Some(first);
        while let Some(block) = next.take() {
            if !self.trail.leads_to(&block) {
                self.start_over(block.height);
            }
            self.see(&block);
            news.blocks.push(block);
            if self.reader.next_height() <= there && news.blocks.len() < MAX_BLOCKS_IN_A_ROW {
                self.reader.look_now();
                // A block that fails here is requested again on the next read.
                next = self.reader.next().await.ok();
            }
        }
        let behind = there
            .saturating_add(1)
            .saturating_sub(self.reader.next_height());
        let behind = i64::try_from(behind).unwrap_or(i64::MAX);
        self.context.metrics.blocks_behind.set(behind);
        news
    }

    /// Records a node's report of the chain's height and time.
    fn hear(&mut self, status: &Status) {
        let now = self.context.clock.now();
        self.time.saw(status.time, now);
        self.trail.hear(status, now);
    }

    fn tell_height(&self, height: u64) {
        let height = i64::try_from(height).unwrap_or(i64::MAX);
        self.context.metrics.height.set(height);
    }

    fn see(&mut self, block: &BlockView) {
        self.context.metrics.blocks_read.inc();
        self.tell_height(block.height);
        let time = i64::try_from(block.time).unwrap_or(i64::MAX);
        self.context.metrics.chain_time.set(time);
        let now = self.context.clock.now();
        self.trail.keep(block, now);
        self.blind.saw_a_block();
        self.time.saw(block.time, now);
    }

    /// Skips a block that can't be read, so that the groups are reloaded instead. If the node fails other requests too,
    /// waits for it.
    async fn pass(&mut self, error: &ChainError) -> News {
        self.looks.0 = self.looks.0.saturating_add(1);
        let status = self.context.client.status().await;
        match status {
            Ok(status) if error.is_block_gone() || self.looks.0 >= MAX_LOOKS => {
                let height = self.reader.next_height();
                warn!(height, %error, "a block can't be read; the groups are read instead");
                self.looks = (0, Backoff::new(WAITS.0, WAITS.1));
                self.leap(&status);
                self.blind.missed_a_block(error);
                self.hear(&status);
            }
            _ => {
                let wait = self.looks.1.step();
                warn!(%error, wait_ms = wait.as_millis(), "a block can't be read; looking again");
                self.context.clock.sleep(wait).await;
            }
        }
        News::default()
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
            missing, "too many blocks to read; the groups are read instead"
        );
        // The last block read shows whether this is still the same chain.
        if let Ok(Some(block)) = self
            .context
            .client
            .block(next.saturating_sub(1).max(1))
            .await
            && !self.trail.leads_to(&block)
        {
            self.start_over(status.height);
        }
        self.leap(status);
        true
    }

    /// Continues after the chain's latest block.
    fn leap(&mut self, status: &Status) {
        self.reader.skip_to(status.height.saturating_add(1));
        self.trail.know(status.height, status.hash.clone());
        self.tell_height(status.height);
    }

    /// Periodically checks that the chain is still the one that was read. If it isn't, everything must be reloaded.
    pub(super) async fn check(&mut self) -> Result<(), ChainError> {
        let now = self.context.clock.now();
        let is_early = |at: u64| (at..at.saturating_add(CHECKED_EVERY)).contains(&now);
        if self.below_since.is_none() && self.checked_at.is_some_and(is_early) {
            return Ok(());
        }
        self.checked_at = Some(now);
        let status = self.context.client.status().await?;
        self.hear(&status);
        if !self.trail.agrees(&status) {
            self.go_back_to(&status);
            return Ok(());
        }
        if status.is_starting() || status.height.saturating_add(1) >= self.reader.next_height() {
            self.below_since = None;
            return Ok(());
        }
        let since = self.below_since.get_or_insert(now);
        *since = (*since).min(now);
        if now.saturating_sub(*since) >= LAGS_FOR {
            self.go_back_to(&status);
        }
        Ok(())
    }

    fn go_back_to(&mut self, status: &Status) {
        self.start_over(status.height);
        self.context.client.set_back_to(status.height);
        self.reader.go_to(status.height.saturating_add(1));
        self.trail.know(status.height, status.hash.clone());
        self.hear(status);
    }

    /// Records a rollback, and discards everything learned from earlier blocks.
    fn start_over(&mut self, height: u64) {
        let read = || self.reader.next_height().saturating_sub(1);
        let from = self.trail.end().unwrap_or_else(read);
        warn!(
            from,
            to = height,
            "the chain was set back, or another one took its place: all groups are read anew"
        );
        self.trail = Trail::default();
        self.time = ChainTime::default();
        self.below_since = None;
        self.is_anew = true;
        self.set_back = Some(SetBack {
            from,
            to: height,
            at: self.context.clock.now(),
        });
    }

    /// Returns whether there has been a rollback since the last call.
    pub(super) fn is_anew(&mut self) -> bool {
        std::mem::take(&mut self.is_anew)
    }

    /// Whether every block on the chain has been read.
    pub(super) async fn is_complete(&self) -> Result<bool, ChainError> {
        let status = self.context.client.status().await?;
        Ok(self.reader.next_height() > status.height)
    }

    /// Saves the cursor and the changes to the group cache in one transaction. Returns false, saving nothing, if an
    /// operator has moved the cursor back: the scheduler acts on that shortly.
    pub(super) async fn save(&mut self, learnt: &Learnt) -> Result<bool, DutyError> {
        let next = self.reader.next_height();
        if next == self.saved && learnt.is_empty() {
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
        if let Some(hash) = self.trail.hash(next.saturating_sub(1)) {
            store.cursor().keep_hash(chain, hash).await?;
        }
        learnt.write(store.as_mut()).await?;
        store.save().await?;
        self.saved = next;
        Ok(true)
    }
}
