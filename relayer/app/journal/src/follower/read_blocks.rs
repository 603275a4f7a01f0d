//! Chooses and reads blocks: every block of a short range, and for a long range those that the node's index lists.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use folkmoot_chain::{BlockView, ChainError, KnownBlocks, Status, UnsavedBlocks};
use futures::future::try_join_all;

use super::Follower;
use super::cursor::{Checkpoint, Cursor};
use crate::block_events::{called_contracts, events_of};
use crate::error::JournalError;
use crate::event::{Event, names};

/// A range of up to this many blocks for each group is read in full instead of searched.
pub(super) const MAX_BLOCKS_WITHOUT_SEARCH: u64 = 20;
/// From this many blocks on, it is worth asking how many transactions a search would find.
const MIN_BLOCKS_TO_COUNT: u64 = 10_000;
/// The most blocks that are read from a node without an index.
pub(super) const MAX_UNINDEXED: u64 = 10_000;
/// How often a search or a block request may fail before the follower gives up on it.
const MAX_ATTEMPTS: u32 = 3;
const CALLED: &str = "execute._contract_address";
/// The indexed attributes that identify a transaction involving a group.
const INDEXED_ATTRIBUTES: [&str; 3] = [
    "instantiate._contract_address",
    CALLED,
    "transfer.recipient",
];

impl Follower {
    /// Reads blocks up to the node's height, and rewinds first if the chain has forked.
    pub(super) async fn read_blocks(&mut self, head: &Status) -> Result<(), JournalError> {
        self.is_ahead = head.is_below(self.cursor.now().height.0);
        if !self.is_same_chain(head).await? {
            self.rewind(head).await?;
            self.is_ahead = false;
        }
        let groups = self.groups.iter().filter(|(_, group)| group.is_backfilled);
        let groups: BTreeSet<String> = groups.map(|(address, _)| address.clone()).collect();
        let range = self.cursor.now().height.0 + 1..=head.height;
        let mut heights = self.heights(&groups, &range).await?;
        // Always read the head, so that the cursor ends on a block that was read.
        if !range.is_empty() && heights.last() != Some(&head.height) {
            heights.push(head.height);
        }
        let skips_blocks = heights.len() < range.count();
        for heights in heights.chunks(self.concurrency) {
            let (blocks, mut events) = self.read(heights, &groups).await?;
            if skips_blocks || blocks.len() < heights.len() {
                self.proxies.invalidate();
            }
            let is_there = |height: &u64| blocks.iter().any(|block| block.height == *height);
            self.last_missing_block = heights
                .iter()
                .copied()
                .rfind(|height| !is_there(height))
                .or(self.last_missing_block);
            if let Some(to) = self
                .last_missing_block
                .take_if(|_| heights.last().is_some_and(is_there))
            {
                events.extend(
                    groups
                        .iter()
                        .map(|group| self.missing_blocks_event(group, to)),
                );
            }
            let mut cursor = self.cursor.clone();
            for block in &blocks {
                if cursor.contradicts_block(block) {
                    self.rewind(head).await?;
                    let height = block.height;
                    return Err(JournalError::NoBlock { height });
                }
                cursor.advance(Checkpoint {
                    height: block.height,
                    hash: block.hash.clone(),
                    at: block.time,
                });
                self.unsaved.record(block);
                self.mark_called(block);
            }
            if heights.last() == Some(&head.height) && cursor.now().height.0 < head.height {
                cursor.advance(Checkpoint {
                    height: head.height,
                    hash: head.hash.clone(),
                    at: head.time,
                });
            }
            self.advance(cursor, &events).await?;
        }
        Ok(())
    }

    /// Moves the cursor, and stores it with the events of the blocks that it has passed.
    async fn advance(&mut self, cursor: Cursor, events: &[Event]) -> Result<(), JournalError> {
        let now = cursor.now();
        if events.is_empty() && self.unsaved.can_wait(now.height.0) && self.client.is_in_process() {
            self.cursor = cursor;
            return Ok(());
        }
        let stored = serde_json::to_string(&cursor)?;
        let is_ballot = |event: &Event| event.contract_name.as_deref() == Some("ballot_cast");
        if !events.is_empty() && events.iter().all(is_ballot) {
            // A power cut takes the cursor back too, so these blocks are read again.
            self.store.append_unsynced(events, &stored).await?;
        } else {
            self.store.append(events, Some(&stored)).await?;
        }
        self.cursor = cursor;
        self.unsaved = UnsavedBlocks::after(now.height.0, now.at);
        self.apply_new_events().await
    }

    fn mark_called(&mut self, block: &BlockView) {
        self.proxies.observe(block);
        for group in called_contracts(block) {
            self.groups
                .entry(group.to_owned())
                .and_modify(|group| group.stale.notices = true);
        }
    }

    /// Returns the heights in a range that may have events about these groups, in order.
    async fn heights(
        &mut self,
        groups: &BTreeSet<String>,
        range: &RangeInclusive<u64>,
    ) -> Result<Vec<u64>, JournalError> {
        let (first, last) = (*range.start(), *range.end());
        let mut without_search = MAX_BLOCKS_WITHOUT_SEARCH.saturating_mul(groups.len() as u64);
        if first > 1 && self.client.is_in_process() {
            // After a search every group is read again, which an ordinary restart must not cause.
            without_search += UnsavedBlocks::MAX;
        }
        if range.is_empty() || last - first < without_search || self.is_busy(groups, range).await {
            return Ok(range.clone().collect());
        }
        let Some(heights) = self.search(groups, range).await? else {
            return self.without_index(groups, first, last).await;
        };
        for group in groups {
            // The index may have holes, so read the whole state again.
            self.groups
                .entry(group.clone())
                .and_modify(|group| group.stale.all = true);
        }
        Ok(heights)
    }

    /// Returns the heights to read according to the node's index, in order, or `None` if it has no usable index.
    pub(super) async fn search(
        &mut self,
        groups: &BTreeSet<String>,
        range: &RangeInclusive<u64>,
    ) -> Result<Option<Vec<u64>>, ChainError> {
        let (first, last) = (*range.start(), *range.end());
        // The index lags behind the blocks, so always read the last two. Read the first too: if it was pruned, the
        // index may have been pruned as well.
        let mut heights = BTreeSet::from([last.saturating_sub(1).max(first), last]);
        heights.extend((first > 1).then_some(first));
        let groups: Vec<&String> = groups.iter().collect();
        for groups in groups.chunks(self.concurrency) {
            for attribute in INDEXED_ATTRIBUTES {
                let searches = groups
                    .iter()
                    .map(|group| self.client.heights_with(attribute, group, range));
                let searches: Vec<_> = searches.collect();
                let found: Option<Vec<Vec<u64>>> = match try_join_all(searches).await {
                    Ok(found) => found.into_iter().collect(),
                    Err(error) if self.failed_searches < MAX_ATTEMPTS => {
                        self.failed_searches += 1;
                        return Err(error);
                    }
                    Err(_) => None,
                };
                let Some(found) = found else {
                    return Ok(None);
                };
                heights.extend(found.into_iter().flatten());
            }
        }
        self.failed_searches = 0;
        Ok(Some(heights.into_iter().collect()))
    }

    /// Whether the groups have so many transactions that reading every block is faster than searching.
    pub(super) async fn is_busy(
        &self,
        groups: &BTreeSet<String>,
        range: &RangeInclusive<u64>,
    ) -> bool {
        let blocks = range.end() - range.start();
        if blocks < MIN_BLOCKS_TO_COUNT {
            return false;
        }
        let mut calls = 0;
        let groups: Vec<&String> = groups.iter().collect();
        for groups in groups.chunks(self.concurrency) {
            let counts = groups
                .iter()
                .map(|group| self.client.count_with(CALLED, group, range));
            let counts: Vec<_> = counts.collect();
            match try_join_all(counts).await {
                Ok(counts) => calls += counts.iter().sum::<u64>(),
                // The search reports the error.
                Err(_) => return false,
            }
        }
        calls > blocks / 2
    }

    async fn without_index(
        &mut self,
        groups: &BTreeSet<String>,
        first: u64,
        last: u64,
    ) -> Result<Vec<u64>, JournalError> {
        let mut oldest = last;
        for group in groups {
            let created = self
                .client
                .contract_info(group)
                .await?
                .and_then(|info| info.created);
            oldest = oldest.min(created.unwrap_or(first).max(first));
        }
        let from = oldest.max(last.saturating_sub(MAX_UNINDEXED));
        if from > oldest {
            let missing: Vec<Event> = groups
                .iter()
                .map(|group| self.missing_blocks_event(group, from - 1))
                .collect();
            self.append(&missing).await?;
        }
        Ok((from..=last).collect())
    }

    /// Reads the blocks that are still available, and extracts their events.
    pub(super) async fn read(
        &self,
        heights: &[u64],
        groups: &BTreeSet<String>,
    ) -> Result<(Vec<BlockView>, Vec<Event>), JournalError> {
        let reading: Vec<_> = heights.iter().map(|height| self.block(*height)).collect();
        let found = try_join_all(reading).await?;
        let mut events = Vec::new();
        for (height, block) in heights.iter().zip(&found) {
            match block {
                Some(block) => events.extend(events_of(&self.branch(*height), block, groups)),
                // One key for each 100 heights, so a node that serves no blocks causes only one full refresh in that
                // range.
                None => events.extend(groups.iter().map(|group| {
                    self.journal_event(
                        group,
                        names::BLOCKS_MISSING,
                        format!("{}xx", height / 100),
                        [("to", height.to_string())],
                    )
                })),
            }
        }
        Ok((found.into_iter().flatten().collect(), events))
    }

    /// Returns `None` if the block is permanently unavailable.
    pub(super) async fn block(&self, height: u64) -> Result<Option<BlockView>, JournalError> {
        let mut found = self.client.wait_for_block(height).await;
        for _ in 1..MAX_ATTEMPTS {
            if let Err(ChainError::Decode { .. }) = found {
                found = self.client.wait_for_block(height).await;
            }
        }
        match found {
            Err(error) if error.is_block_gone() => Ok(None),
            found => found?.map(Some).ok_or(JournalError::NoBlock { height }),
        }
    }

    /// Builds the event that reports missing blocks. It makes the follower read the whole group again.
    pub(super) fn missing_blocks_event(&self, group: &str, to: u64) -> Event {
        self.journal_event(group, names::BLOCKS_MISSING, to, [("to", to.to_string())])
    }
}
