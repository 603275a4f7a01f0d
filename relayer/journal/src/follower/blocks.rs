//! Chooses and reads blocks: every block of a short range, and for a long range those that the node's index lists.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use folkmoot_api::msg::{GroupView, QueryMsg};
use folkmoot_chain::{BlockView, ChainError, Node, Status};
use futures::future::try_join_all;
use tracing::warn;

use super::Follower;
use crate::blocks::{called, events_of};
use crate::cursor::Mark;
use crate::error::JournalError;
use crate::event::{Event, names};

/// A range of up to this many blocks for each group is read in full instead of searched.
const READ_ALL: u64 = 20;
/// From this many blocks on, it is worth asking how many transactions a search would find.
const COUNT_FIRST: u64 = 10_000;
/// The most blocks that are read from a node without an index.
const MAX_UNINDEXED: u64 = 10_000;
/// How often a search or a block request may fail before the follower gives up on it.
const TRIES: u32 = 3;
const CALLED: &str = "execute._contract_address";
/// The indexed attributes that identify a transaction involving a group.
const INDEXED: [&str; 3] = [
    "instantiate._contract_address",
    CALLED,
    "transfer.recipient",
];

impl Follower {
    /// Whether the journal has read blocks above the node's height. Either the node lags, or the chain was rolled back.
    /// Only a caller with a clock can decide which: see [`Follower::accept_rollback`].
    pub fn is_ahead_of_node(&self) -> bool {
        self.is_ahead
    }

    /// Accepts the node's chain as the true one, even if it is shorter. Blocks that the node doesn't have are removed
    /// from the read models immediately, and the next [`Follower::catch_up`] reads every group again.
    ///
    /// # Errors
    /// The node or the store is unreachable.
    pub async fn accept_rollback(&mut self) -> Result<(), JournalError> {
        self.take_in().await?;
        let head = self.client.status().await?;
        self.go_back(&head).await?;
        self.client.set_back_to(head.height);
        self.is_ahead = false;
        // Contract state may have been read from a lost block that the cursor had not reached.
        for group in self.groups.values_mut() {
            group.stale.all = true;
        }
        Ok(())
    }

    /// Reads blocks up to the node's height, and rewinds first if the chain has forked.
    pub(super) async fn read_blocks(&mut self) -> Result<(), JournalError> {
        let head = self.client.status().await?;
        self.is_ahead = !head.is_starting() && head.height < self.cursor.now().height.0;
        if !self.is_on_the_way(&head).await? {
            self.go_back(&head).await?;
            self.is_ahead = false;
        }
        let groups = self.groups.iter().filter(|(_, group)| group.has_past);
        let groups: BTreeSet<String> = groups.map(|(address, _)| address.clone()).collect();
        let stretch = self.cursor.now().height.0 + 1..=head.height;
        let mut heights = self.heights(&groups, &stretch).await?;
        // Always read the head, so that the cursor ends on a block that was read.
        if !stretch.is_empty() && heights.last() != Some(&head.height) {
            heights.push(head.height);
        }
        for heights in heights.chunks(self.at_once) {
            let (blocks, mut events) = self.read(heights, &groups).await?;
            let is_there = |height: &u64| blocks.iter().any(|block| block.height == *height);
            self.gone = heights
                .iter()
                .copied()
                .rfind(|height| !is_there(height))
                .or(self.gone);
            if let Some(to) = self.gone.take_if(|_| heights.last().is_some_and(is_there)) {
                events.extend(groups.iter().map(|group| self.missing(group, to)));
            }
            let mut cursor = self.cursor.clone();
            for block in &blocks {
                if cursor.marks.last().is_some_and(|last| {
                    last.height + 1 == block.height && !block.follows(&last.hash)
                }) {
                    self.go_back(&head).await?;
                    return Err(JournalError::NoBlock {
                        height: block.height,
                    });
                }
                cursor.pass(Mark {
                    height: block.height,
                    hash: block.hash.clone(),
                    at: block.time,
                });
                for group in called(block) {
                    self.groups
                        .entry(group.to_owned())
                        .and_modify(|group| group.stale.notices = true);
                }
            }
            if heights.last() == Some(&head.height) && cursor.now().height.0 < head.height {
                cursor.pass(Mark {
                    height: head.height,
                    hash: head.hash.clone(),
                    at: head.time,
                });
            }
            self.store
                .append(&events, Some(&serde_json::to_string(&cursor)?))
                .await?;
            self.cursor = cursor;
            self.take_in().await?;
        }
        Ok(())
    }

    /// Reads a newly followed group's events from the blocks up to the cursor.
    pub(super) async fn read_past(&mut self, group: &str) -> Result<(), JournalError> {
        // Fail early for an address that is not a group, so that it isn't followed permanently.
        self.client
            .smart::<_, GroupView>(group, &QueryMsg::Group {})
            .await?;
        let groups = BTreeSet::from([group.to_owned()]);
        let now = self.cursor.now().height.0;
        let heights = self.heights(&groups, &(1..=now)).await?;
        let created = self
            .client
            .contract_info(group)
            .await?
            .and_then(|info| info.created);
        if created.is_some_and(|created| created <= now && !heights.contains(&created)) {
            // The node's index starts after the group was created.
            let to = heights.first().map_or(now, |first| first - 1);
            self.append(&[self.missing(group, to)]).await?;
        }
        for heights in heights.chunks(self.at_once) {
            let (_, events) = self.read(heights, &groups).await?;
            self.append(&events).await?;
        }
        self.append(&[self.own_event(group, names::GROUP_FOLLOWED, "", [])])
            .await
    }

    /// Returns the heights in a range that may have events about these groups, in order.
    async fn heights(
        &mut self,
        groups: &BTreeSet<String>,
        stretch: &RangeInclusive<u64>,
    ) -> Result<Vec<u64>, JournalError> {
        let (first, last) = (*stretch.start(), *stretch.end());
        if stretch.is_empty()
            || last - first < READ_ALL.saturating_mul(groups.len() as u64)
            || last - first >= COUNT_FIRST && self.is_busy(groups, stretch).await
        {
            return Ok(stretch.clone().collect());
        }
        // The index lags behind the blocks, so always read the last two. Read the first too: if it was pruned, the
        // index may have been pruned as well.
        let mut heights = BTreeSet::from([last.saturating_sub(1).max(first), last]);
        heights.extend((first > 1).then_some(first));
        for group in groups {
            for attribute in INDEXED {
                match self.client.heights_with(attribute, group, stretch).await {
                    Ok(Some(found)) => heights.extend(found),
                    Err(error) if self.failed_searches < TRIES => {
                        self.failed_searches += 1;
                        return Err(error.into());
                    }
                    Ok(None) | Err(_) => return self.without_index(groups, first, last).await,
                }
            }
            // The index may have holes, so read the whole state again.
            self.groups
                .entry(group.clone())
                .and_modify(|group| group.stale.all = true);
        }
        self.failed_searches = 0;
        Ok(heights.into_iter().collect())
    }

    /// Whether the groups have so many transactions that reading every block is faster than searching.
    async fn is_busy(&self, groups: &BTreeSet<String>, stretch: &RangeInclusive<u64>) -> bool {
        let mut calls = 0;
        for group in groups {
            match self.client.count_with(CALLED, group, stretch).await {
                Ok(count) => calls += count,
                // The search reports the error.
                Err(_) => return false,
            }
        }
        calls > (stretch.end() - stretch.start()) / 2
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
                .map(|group| self.missing(group, from - 1))
                .collect();
            self.append(&missing).await?;
        }
        Ok((from..=last).collect())
    }

    /// Reads the blocks that are still available, and extracts their events.
    async fn read(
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
                    self.own_event(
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
    async fn block(&self, height: u64) -> Result<Option<BlockView>, JournalError> {
        let mut found = self.client.block(height).await;
        for _ in 1..TRIES {
            if let Err(ChainError::Decode { .. }) = found {
                found = self.client.block(height).await;
            }
        }
        match found {
            Err(error) if error.is_block_gone() => Ok(None),
            found => found?.map(Some).ok_or(JournalError::NoBlock { height }),
        }
    }

    /// Builds the event that reports missing blocks. It makes the follower read the whole group again.
    pub(super) fn missing(&self, group: &str, to: u64) -> Event {
        self.own_event(group, names::BLOCKS_MISSING, to, [("to", to.to_string())])
    }

    /// Whether the node's chain is consistent with the blocks that were read. If the node is ahead, the next block's
    /// parent hash is checked instead.
    async fn is_on_the_way(&self, head: &Status) -> Result<bool, JournalError> {
        if head.height > self.cursor.now().height.0 {
            return Ok(true);
        }
        match self
            .cursor
            .marks
            .iter()
            .rfind(|mark| mark.height <= head.height)
        {
            Some(mark) if mark.height == head.height => Ok(mark.hash == head.hash),
            Some(mark) => self.has(mark).await,
            // The node is below every checkpoint, so there is nothing to compare or to read.
            None if !self.cursor.marks.is_empty() => Err(JournalError::NoBlock {
                height: self.cursor.now().height.0,
            }),
            None => Ok(true),
        }
    }

    /// Whether a block may still be on the node's chain. Only a different hash proves otherwise, because a lower node
    /// may just lag.
    async fn has(&self, mark: &Mark) -> Result<bool, JournalError> {
        Ok(self
            .block(mark.height)
            .await?
            .is_none_or(|block| block.hash == mark.hash))
    }

    /// Moves the cursor back to the last checkpoint that is still on the node's chain, and records the rollback as an
    /// event.
    async fn go_back(&mut self, head: &Status) -> Result<(), JournalError> {
        let mut cursor = self.cursor.clone();
        while let Some(mark) = cursor.marks.last() {
            if mark.height <= head.height && self.has(mark).await? {
                break;
            }
            cursor.marks.pop();
        }
        let (from, to) = (self.cursor.now().height, cursor.now().height);
        if to < from {
            warn!(%from, %to, "the chain was set back: the journal reads on from there");
            let event = self.own_event("", names::CHAIN_SET_BACK, "", [("to", to.to_string())]);
            self.store
                .append(&[event], Some(&serde_json::to_string(&cursor)?))
                .await?;
            self.cursor = cursor;
        }
        self.take_in().await
    }
}
