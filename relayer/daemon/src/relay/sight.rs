//! Reading the chain: blocks in order, its time, whether it is still the one that was read, and how far the database
//! knows of it.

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

/// Blocks read in a row before what they touched is looked at.
const MAX_BLOCKS_IN_A_ROW: usize = 200;
/// Blocks that are still read one by one; where more are missing the groups are read instead.
const MAX_MISSING: u64 = 500;
/// The waits before a block that the node fails to give is asked for again.
const WAITS: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(5));
/// After so many looks a block is left behind.
const MAX_LOOKS: u32 = 5;
/// Seconds between two looks whether the chain is still the same; a block that was read is one.
const CHECKED_EVERY: u64 = 7;
/// Seconds for which all nodes have to be below what was read until the chain counts as set back: a node that lags
/// gets there by then.
pub(super) const LAGS_FOR: u64 = 15;

/// What is seen of the chain.
pub(super) struct Sight {
    context: Context,
    reader: BlockReader<Client>,
    time: ChainTime,
    trail: Trail,
    blind: Blind,
    /// Looks at the block that comes next.
    looks: (u32, Backoff),
    checked_at: Option<u64>,
    below_since: Option<u64>,
    set_back: Option<SetBack>,
    /// The next height as the database has it.
    saved: u64,
    /// What the database says holds no more.
    is_anew: bool,
}

/// That the chain was set back, or another one took its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetBack {
    /// The height up to which it was read.
    pub from: u64,
    /// Where it was found to be.
    pub to: u64,
    /// When that was found, by the relayer's clock.
    pub at: u64,
}

/// What a look at the chain brought.
#[derive(Debug, Default)]
pub(super) struct News {
    /// The blocks that were read, in order.
    pub blocks: Vec<BlockView>,
    /// Whether something happened that was not read: only the groups themselves can tell it.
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

    /// The height of the next block to read.
    pub(super) fn next_height(&self) -> u64 {
        self.reader.next_height()
    }

    /// The next height as this process last told the database.
    pub(super) fn saved(&self) -> u64 {
        self.saved
    }

    /// Reads the blocks from this height on again.
    pub(super) fn read_again(&mut self, from: u64) {
        self.reader.go_to(from.min(self.reader.next_height()));
        self.saved = from;
    }

    /// A moment of which, or of a later one, is whatever the groups are asked from now on.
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

    /// The time of the last block seen; 0 before the first.
    pub(super) fn last_time(&self) -> u64 {
        self.time.last()
    }

    /// The last blocks that were read.
    pub(super) fn trail(&self) -> &Trail {
        &self.trail
    }

    /// The last time that the chain was set back.
    pub(super) fn set_back(&self) -> Option<&SetBack> {
        self.set_back.as_ref()
    }

    /// Why blocks can't be read, if that goes on.
    pub(super) fn blindness(&self) -> Option<&str> {
        self.blind.reason()
    }

    /// Whether it is time to read all of so many groups, since blocks don't tell.
    pub(super) fn is_to_read_groups(&mut self, groups: usize) -> bool {
        let now = self.context.clock.now();
        self.blind.is_due(now, groups)
    }

    /// The time that the next block has at least, and whether that is a guess.
    pub(super) async fn time(&mut self, clock: u64) -> Result<(u64, bool), ChainError> {
        if self.time.last() == 0 {
            let status = self.context.client.status().await?;
            self.hear(&status);
        }
        Ok(self.time.now(clock))
    }

    /// Takes up the trail where the database left it, and leaves blocks behind if there are too many. Says whether the chain
    /// is known to be the same and none is left behind: else all groups have to be read.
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

    /// Whether the last block that was read is known and still there.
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

    /// The next block, once there is one. Dropped half-way, nothing has moved.
    pub(super) async fn next(&mut self) -> Result<BlockView, ChainError> {
        self.reader.next().await
    }

    /// Reads on, for whoever waits for a transaction: what else is in these blocks is read after the next start.
    pub(super) async fn read_on(&mut self) {
        while self.reader.next().await.is_ok() {}
        std::future::pending().await
    }

    /// Has the next block asked for at once, without waiting for the time to look.
    pub(super) fn look_now(&mut self) {
        self.reader.look_now();
    }

    /// Takes in the next block and those behind it that are there already, or why it can't be had.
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
                // what fails comes again when it is read the next time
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

    /// A node has said where the chain stands.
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

    /// Leaves out a block that can't be had; what happened in it has to be read from the groups. A node that fails
    /// otherwise too is waited for.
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

    /// Leaves blocks behind if too many are missing. Says whether it did.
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
        // the last block that was read tells whether this is still the same chain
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

    /// Goes on behind the last block that there is.
    fn leap(&mut self, status: &Status) {
        self.reader.skip_to(status.height.saturating_add(1));
        self.trail.know(status.height, status.hash.clone());
        self.tell_height(status.height);
    }

    /// Looks now and then whether the chain is still the one that was read; only reading all anew helps if it isn't.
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

    /// Nothing that was read holds any more.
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

    /// Whether the chain was set back since this was asked the last time.
    pub(super) fn is_anew(&mut self) -> bool {
        std::mem::take(&mut self.is_anew)
    }

    /// Whether all blocks that there are have been read.
    pub(super) async fn is_complete(&self) -> Result<bool, ChainError> {
        let status = self.context.client.status().await?;
        Ok(self.reader.next_height() > status.height)
    }

    /// Tells the database how far it is, and what was learnt by then. Says whether it did: an operator may have set the
    /// cursor back, which is heard in a moment.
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
