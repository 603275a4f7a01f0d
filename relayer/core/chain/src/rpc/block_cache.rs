//! The latest blocks and status, so that background work needn't request them again.

use std::collections::BTreeMap;

use crate::{BlockView, Event, Status};

const MAX_BLOCKS: usize = 64;
/// Roughly the most memory that the blocks take.
const MAX_BYTES: usize = 16 << 20;
/// How long a status counts as recent, in seconds. A relayer asks for a new one more often than that.
const STATUS_LIFETIME: u64 = 12;

/// A block is returned only if hashes link it to the latest status, so a rollback needs no invalidation.
#[derive(Debug, Default)]
pub(super) struct BlockCache {
    /// No block is kept until the client has a background lane.
    pub is_enabled: bool,
    /// The blocks by height, each with its size in bytes.
    blocks: BTreeMap<u64, (BlockView, usize)>,
    /// The latest status, and the Unix time at which it arrived.
    head: Option<(Status, u64)>,
}

impl BlockCache {
    pub(super) fn insert(&mut self, block: &BlockView) {
        if !self.is_enabled {
            return;
        }
        self.blocks
            .insert(block.height, (block.clone(), size(block)));
        while self.blocks.len() > MAX_BLOCKS || self.bytes() > MAX_BYTES {
            self.blocks.pop_first();
        }
    }

    fn bytes(&self) -> usize {
        self.blocks.values().map(|(_, size)| size).sum()
    }

    pub(super) fn set_head(&mut self, status: &Status, now: u64) {
        // After a rollback, the lost blocks would push out the new ones.
        self.blocks.retain(|height, _| *height <= status.height);
        self.head = Some((status.clone(), now));
    }

    pub(super) fn recent_head(&self, now: u64) -> Option<Status> {
        let (status, since) = self.head.as_ref()?;
        let lifetime = *since..since.saturating_add(STATUS_LIFETIME);
        lifetime.contains(&now).then(|| status.clone())
    }

    pub(super) fn block(&self, height: u64) -> Option<BlockView> {
        let (head, _) = self.head.as_ref()?;
        let mut expected = &head.hash;
        for above in (height..=head.height).rev() {
            let (block, _) = self.blocks.get(&above)?;
            if block.hash != *expected {
                return None;
            }
            if above == height {
                return Some(block.clone());
            }
            expected = &block.parent;
        }
        None
    }
}

fn size(block: &BlockView) -> usize {
    let of_pair =
        |(key, value): &(String, String)| size_of::<(String, String)>() + key.len() + value.len();
    let of_event =
        |event: &Event| size_of::<Event>() + event.attributes.iter().map(of_pair).sum::<usize>();
    let events = block
        .txs
        .iter()
        .flat_map(|tx| &tx.events)
        .chain(&block.events);
    let outputs = block.txs.iter().map(|tx| tx.log.len() + tx.data.len());
    events.map(of_event).chain(outputs).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn block(height: u64, fork: &str) -> BlockView {
        BlockView {
            height,
            time: 0,
            hash: format!("{fork}{height}"),
            parent: format!("{fork}{}", height - 1),
            txs: vec![],
            events: vec![],
        }
    }

    fn head(height: u64, fork: &str) -> Status {
        Status {
            chain_id: "one-1".to_owned(),
            height,
            hash: format!("{fork}{height}"),
            time: 0,
            catching_up: false,
            is_embedded: false,
        }
    }

    fn cache_up_to(last: u64) -> BlockCache {
        let mut cache = BlockCache {
            is_enabled: true,
            ..BlockCache::default()
        };
        (1..=last).for_each(|height| cache.insert(&block(height, "a")));
        cache.set_head(&head(last, "a"), 0);
        cache
    }

    #[test]
    fn a_block_of_another_fork_is_never_returned() {
        let mut cache = cache_up_to(5);
        assert_eq!(cache.block(3), Some(block(3, "a")));
        for height in [4, 6] {
            cache.set_head(&head(height, "b"), 0);
            assert_eq!((cache.block(3), cache.block(4)), (None, None));
        }
        cache.insert(&block(4, "b"));
        cache.set_head(&head(4, "b"), 0);
        assert_eq!(
            (cache.block(3), cache.block(4)),
            (None, Some(block(4, "b")))
        );
    }

    #[test]
    fn the_number_and_size_of_blocks_are_bounded() {
        let mut cache = cache_up_to(100);
        assert!(cache.block(36).is_none() && cache.block(37).is_some());
        let mut large = block(101, "a");
        large.events.push(Event {
            kind: "wasm".to_owned(),
            attributes: vec![(String::new(), "x".repeat(MAX_BYTES))],
        });
        cache.insert(&large);
        assert!(cache.blocks.is_empty());
    }
}
