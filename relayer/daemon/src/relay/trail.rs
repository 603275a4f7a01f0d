//! The way that was read: by its last blocks' hashes a chain is known again, and by their times whether it stands still.

use std::collections::BTreeMap;

use folkmoot_chain::{BlockView, Status};

/// Blocks that are remembered.
const KEPT: usize = 100;
/// Empty blocks in a row by which a chain shows that it makes blocks whether there is something to do or not.
const IN_A_ROW: u64 = 4;
/// Seconds over which they have to come: somebody may have made a few by hand.
const SPAN: u64 = 4;
/// A chain that makes blocks by itself stands still after so many seconds, or so many times its usual interval.
const STILL: (u64, u64) = (20, 4);
/// Seconds from block to block on a real chain of which too few were read to tell.
const USUAL: u64 = 6;

/// The last blocks that were read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Trail {
    steps: BTreeMap<u64, Step>,
    /// The height of a real chain, and since when it has been that, by the relayer's clock.
    head: Option<(u64, u64)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Step {
    hash: String,
    is_empty: bool,
    /// By the relayer's clock; none for a block that was not read now.
    read_at: Option<u64>,
}

impl Trail {
    /// A block's hash is known from elsewhere: it was read before a restart, or left behind.
    pub(super) fn know(&mut self, height: u64, hash: String) {
        let step = Step {
            hash,
            is_empty: false,
            read_at: None,
        };
        self.steps.insert(height, step);
    }

    /// A block was read.
    pub(super) fn keep(&mut self, block: &BlockView, now: u64) {
        let step = Step {
            hash: block.hash.clone(),
            is_empty: block.txs.is_empty(),
            read_at: Some(now),
        };
        self.steps.insert(block.height, step);
        while self.steps.len() > KEPT {
            self.steps.pop_first();
        }
    }

    /// A node has said where the chain stands.
    pub(super) fn hear(&mut self, status: &Status, now: u64) {
        let is_news = |(height, since)| height < status.height || now < since;
        if !status.is_embedded && self.head.is_none_or(is_news) {
            self.head = Some((status.height, now));
        }
    }

    /// The height of the last block.
    pub(super) fn end(&self) -> Option<u64> {
        self.steps.keys().next_back().copied()
    }

    /// The hash of a block, if it was read lately.
    pub(super) fn hash(&self, height: u64) -> Option<&str> {
        self.steps.get(&height).map(|step| step.hash.as_str())
    }

    /// Whether a block can be of the chain that was read.
    pub(super) fn leads_to(&self, block: &BlockView) -> bool {
        let before = self.hash(block.height.saturating_sub(1));
        let same = self.hash(block.height);
        before.is_none_or(|hash| block.follows(hash)) && same.is_none_or(|hash| hash == block.hash)
    }

    /// Whether a node can be of the chain that was read.
    pub(crate) fn agrees(&self, status: &Status) -> bool {
        let hash = self.hash(status.height);
        hash.is_none_or(|hash| hash == status.hash)
    }

    /// Seconds since the last block and the chain's usual interval, if it makes blocks by itself and has made none for long.
    pub(crate) fn stands_still(&self, now: u64) -> Option<(u64, u64)> {
        let (last, interval) = match self.head {
            Some((_, since)) => (since, self.usual_interval()),
            None => (self.steps.values().next_back()?.read_at?, self.interval()?),
        };
        let idle = now.checked_sub(last)?;
        let is_long = idle > STILL.0.max(interval.saturating_mul(STILL.1));
        is_long.then_some((idle, interval))
    }

    /// The median of the seconds between blocks, without those that were read at once.
    fn usual_interval(&self) -> u64 {
        let times = || self.steps.values().filter_map(|step| step.read_at);
        let intervals = times()
            .zip(times().skip(1))
            .map(|(one, next)| next.saturating_sub(one));
        let mut intervals: Vec<u64> = intervals.filter(|seconds| *seconds > 0).collect();
        intervals.sort_unstable();
        intervals.get(intervals.len() / 2).copied().unwrap_or(USUAL)
    }

    /// Seconds from one block to the next, at least 1, if an embedded chain makes blocks also when there is nothing to do.
    fn interval(&self) -> Option<u64> {
        let mut found = None;
        // the blocks of a row, and when its first one came
        let mut row: Option<(u64, u64)> = None;
        for step in self.steps.values() {
            row = match (step.read_at, row) {
                (Some(at), None) if step.is_empty => Some((1, at)),
                (Some(at), Some((blocks, first))) if step.is_empty => {
                    let span = at.saturating_sub(first);
                    if blocks >= IN_A_ROW.saturating_sub(1) && span >= SPAN {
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
    fn another_chain_is_known_by_its_hashes_at_any_height() {
        let mut trail = Trail::default();
        trail.know(9, "a9".to_owned());
        assert!(trail.leads_to(&block(10, "a", true)) && !trail.leads_to(&block(10, "b", true)));
        trail.keep(&block(10, "a", true), 0);
        for height in [9, 10] {
            assert!(trail.agrees(&status(height, "a")) && !trail.agrees(&status(height, "b")));
        }
        // of heights that were not read nothing can be said
        assert!(trail.agrees(&status(8, "b")) && trail.agrees(&status(11, "b")));
    }

    #[test]
    fn a_chain_that_starts_from_exported_state_is_no_rollback_unless_it_replaces_a_block() {
        let first = |height| BlockView {
            parent: String::new(),
            ..block(height, "b", false)
        };
        let mut trail = Trail::default();
        trail.know(9, "a9".to_owned());
        assert!(trail.leads_to(&first(10)));
        assert!(!trail.leads_to(&first(9)));
    }

    #[test]
    fn only_the_last_blocks_are_kept() {
        let mut trail = Trail::default();
        for height in 1..=250 {
            trail.keep(&block(height, "a", true), 0);
        }
        assert_eq!((trail.hash(150), trail.hash(151)), (None, Some("a151")));
    }

    #[test]
    fn a_chain_that_makes_empty_blocks_stands_still_when_it_makes_none() {
        let mut trail = Trail::default();
        for height in 1..=5 {
            trail.keep(&block(height, "a", false), 100 + 6 * height);
        }
        assert_eq!(trail.stands_still(130 + 24), None);
        assert_eq!(trail.stands_still(130 + 25), Some((25, 6)));
        // a clock that was set back
        assert_eq!(trail.stands_still(90), None);
    }

    #[test]
    fn a_real_chain_stands_still_also_if_it_was_busy_or_did_so_from_the_start() {
        let mut trail = Trail::default();
        for now in [100, 110] {
            trail.hear(&status(0, "a"), now);
        }
        assert_eq!(trail.stands_still(125), Some((25, 6)));
        for height in 1..=5 {
            trail.keep(&block(height, "a", true), 200 + 7 * height);
            trail.hear(&status(height, "a"), 200 + 7 * height);
        }
        assert_eq!(trail.stands_still(235 + 28), None);
        assert_eq!(trail.stands_still(235 + 29), Some((29, 7)));
    }

    #[test]
    fn a_chain_that_waits_for_transactions_does_not_stand_still() {
        let mut trail = Trail::default();
        for height in 1..=60 {
            // as a chain without empty blocks does, which makes one after each change
            trail.keep(&block(height, "a", height % 2 == 0), 100 + height);
        }
        assert_eq!(trail.stands_still(10_000), None);
        // made by hand, all at once
        for height in 61..=90 {
            trail.keep(&block(height, "a", false), 200);
        }
        assert_eq!(trail.stands_still(10_000), None);
    }
}
