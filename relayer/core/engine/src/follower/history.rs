//! Remembers recent blocks: their hashes reveal a rollback, and their arrival times a stall.

use std::collections::BTreeMap;

use folkmoot_chain::{BlockView, KnownBlocks, Status};

const CAPACITY: usize = 100;
/// This many consecutive empty blocks show that a chain makes blocks even when idle.
const MIN_EMPTY_RUN: u64 = 4;
/// The seconds that those blocks must span, because someone may have made a few by hand.
const MIN_EMPTY_SPAN: u64 = 4;
/// Such a chain has stalled after this many seconds, or this multiple of its usual interval if that is longer.
const STALL_AFTER: (u64, u64) = (20, 4);
/// The assumed seconds between blocks on a real chain, until enough have been read to measure it.
const DEFAULT_INTERVAL: u64 = 6;

/// The hashes and arrival times of the most recent blocks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct BlockHistory {
    entries: BTreeMap<u64, Entry>,
    /// A real chain's latest height, and the local time at which it was first reported.
    head: Option<(u64, u64)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Entry {
    hash: String,
    is_empty: bool,
    /// The local time of reading, or `None` if only the hash is known.
    read_at: Option<u64>,
}

impl KnownBlocks for BlockHistory {
    fn hash(&self, height: u64) -> Option<&str> {
        self.entries.get(&height).map(|entry| entry.hash.as_str())
    }
}

impl BlockHistory {
    /// Records the hash of a block that was read before a restart, or skipped.
    pub(super) fn insert_hash(&mut self, height: u64, hash: String) {
        let entry = Entry {
            hash,
            is_empty: false,
            read_at: None,
        };
        self.entries.insert(height, entry);
    }

    pub(super) fn insert(&mut self, block: &BlockView, now: u64) {
        let entry = Entry {
            hash: block.hash.clone(),
            is_empty: block.txs.is_empty(),
            read_at: Some(now),
        };
        self.entries.insert(block.height, entry);
        while self.entries.len() > CAPACITY {
            self.entries.pop_first();
        }
    }

    /// Records a node's report of the chain's height.
    pub(super) fn observe_status(&mut self, status: &Status, now: u64) {
        let is_news = |(height, since)| height < status.height || now < since;
        if !status.is_embedded && self.head.is_none_or(is_news) {
            self.head = Some((status.height, now));
        }
    }

    pub(super) fn end(&self) -> Option<u64> {
        self.entries.keys().next_back().copied()
    }

    /// Whether a node's latest block is consistent with the blocks read so far.
    pub(crate) fn agrees(&self, status: &Status) -> bool {
        !self.contradicts_head(status)
    }

    /// Returns the seconds since the last block and the usual interval, if a chain that makes blocks regularly has
    /// stalled.
    pub(crate) fn stalled_for(&self, now: u64) -> Option<(u64, u64)> {
        let (last, interval) = match self.head {
            Some((_, since)) => (since, self.usual_interval()),
            None => (
                self.entries.values().next_back()?.read_at?,
                self.interval()?,
            ),
        };
        let idle = now.checked_sub(last)?;
        let is_long = idle > STALL_AFTER.0.max(interval.saturating_mul(STALL_AFTER.1));
        is_long.then_some((idle, interval))
    }

    /// Returns the median seconds between blocks, ignoring blocks that were read together.
    fn usual_interval(&self) -> u64 {
        let times = || self.entries.values().filter_map(|entry| entry.read_at);
        let intervals = times()
            .zip(times().skip(1))
            .map(|(one, next)| next.saturating_sub(one));
        let mut intervals: Vec<u64> = intervals.filter(|seconds| *seconds > 0).collect();
        intervals.sort_unstable();
        intervals
            .get(intervals.len() / 2)
            .copied()
            .unwrap_or(DEFAULT_INTERVAL)
    }

    /// Returns the seconds between blocks, at least 1, if an embedded chain makes blocks even when idle.
    fn interval(&self) -> Option<u64> {
        let mut found = None;
        // The length of the current run of empty blocks, and when its first block arrived.
        let mut row: Option<(u64, u64)> = None;
        for entry in self.entries.values() {
            row = match (entry.read_at, row) {
                (Some(at), None) if entry.is_empty => Some((1, at)),
                (Some(at), Some((blocks, first))) if entry.is_empty => {
                    let span = at.saturating_sub(first);
                    if blocks >= MIN_EMPTY_RUN.saturating_sub(1) && span >= MIN_EMPTY_SPAN {
                        found = Some(span.div_ceil(blocks));
                    }
                    Some((blocks.saturating_add(1), first))
                }
                _ => None,
            };
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn block(height: u64, fork: &str, txs: bool) -> BlockView {
        let tx = folkmoot_chain::TxResult {
            hash: folkmoot_chain::TxHash::of(b"tx"),
            height,
            code: 0,
            codespace: String::new(),
            log: String::new(),
            gas_wanted: 0,
            gas_used: 0,
            events: vec![],
            data: vec![],
        };
        BlockView {
            height,
            time: 0,
            hash: format!("{fork}{height}"),
            parent: format!("{fork}{}", height - 1),
            txs: txs.then_some(tx).into_iter().collect(),
            events: vec![],
        }
    }

    fn status(height: u64, fork: &str) -> Status {
        Status {
            chain_id: "one-1".to_owned(),
            height,
            hash: format!("{fork}{height}"),
            time: 0,
            catching_up: false,
            is_embedded: false,
        }
    }

    #[test]
    fn a_different_chain_is_detected_by_its_hashes_at_any_height() {
        let mut history = BlockHistory::default();
        history.insert_hash(9, "a9".to_owned());
        assert!(!history.contradicts_block(&block(10, "a", true)));
        assert!(history.contradicts_block(&block(10, "b", true)));
        history.insert(&block(10, "a", true), 0);
        for height in [9, 10] {
            assert!(history.agrees(&status(height, "a")) && !history.agrees(&status(height, "b")));
        }
        // Nothing is known about heights that weren't read.
        assert!(history.agrees(&status(8, "b")) && history.agrees(&status(11, "b")));
    }

    #[test]
    fn only_the_last_blocks_are_kept() {
        let mut history = BlockHistory::default();
        for height in 1..=250 {
            history.insert(&block(height, "a", true), 0);
        }
        assert_eq!((history.hash(150), history.hash(151)), (None, Some("a151")));
    }

    #[test]
    fn a_chain_that_makes_empty_blocks_is_stalled_when_they_stop() {
        let mut history = BlockHistory::default();
        for height in 1..=5 {
            history.insert(&block(height, "a", false), 100 + 6 * height);
        }
        assert_eq!(history.stalled_for(130 + 24), None);
        assert_eq!(history.stalled_for(130 + 25), Some((25, 6)));
        // The local clock was set back.
        assert_eq!(history.stalled_for(90), None);
    }

    #[test]
    fn a_stall_is_detected_on_a_busy_chain_and_at_startup() {
        let mut history = BlockHistory::default();
        for now in [100, 110] {
            history.observe_status(&status(0, "a"), now);
        }
        assert_eq!(history.stalled_for(125), Some((25, 6)));
        for height in 1..=5 {
            history.insert(&block(height, "a", true), 200 + 7 * height);
            history.observe_status(&status(height, "a"), 200 + 7 * height);
        }
        assert_eq!(history.stalled_for(235 + 28), None);
        assert_eq!(history.stalled_for(235 + 29), Some((29, 7)));
    }

    #[test]
    fn a_chain_that_waits_for_transactions_is_not_stalled() {
        let mut history = BlockHistory::default();
        for height in 1..=60 {
            // Like a chain with empty blocks disabled, which makes one after each change.
            history.insert(&block(height, "a", height % 2 == 0), 100 + height);
        }
        assert_eq!(history.stalled_for(10_000), None);
        // Blocks made by hand, all at once.
        for height in 61..=90 {
            history.insert(&block(height, "a", false), 200);
        }
        assert_eq!(history.stalled_for(10_000), None);
    }
}
