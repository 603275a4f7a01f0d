//! Shares a reader's blocks with writers, so that they can confirm transactions without polling the node.

use std::sync::Arc;

use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{Notify, broadcast};

use crate::{BlockView, TxHash, TxResult};

/// The number of blocks buffered for a slow receiver.
const CAPACITY: usize = 64;

/// A message from the reader to the writers.
#[derive(Debug, Clone)]
enum FeedEvent {
    Block(Arc<BlockView>),
    /// The reader skipped blocks or moved backwards.
    Gap,
}

/// Passes the blocks from a [`crate::BlockReader`] to the writers of the same chain. Clones share one channel.
#[derive(Debug, Clone)]
pub struct BlockFeed {
    sender: broadcast::Sender<FeedEvent>,
    sent_signal: Arc<Notify>,
    blocked: Arc<Notify>,
}

impl Default for BlockFeed {
    fn default() -> Self {
        Self {
            sender: broadcast::Sender::new(CAPACITY),
            sent_signal: Arc::default(),
            blocked: Arc::default(),
        }
    }
}

impl BlockFeed {
    /// Sends a block to the waiting writers.
    pub(super) fn publish(&self, block: &BlockView) {
        if self.sender.receiver_count() > 0 {
            // This fails only if the last receiver was just dropped.
            let _ = self.sender.send(FeedEvent::Block(Arc::new(block.clone())));
        }
    }

    /// Warns the writers that the next block won't follow the previous one.
    pub(super) fn publish_gap(&self) {
        // This fails only if there are no receivers.
        let _ = self.sender.send(FeedEvent::Gap);
    }

    /// Returns the signal that fires when a writer broadcasts a transaction.
    pub(super) fn sent_signal(&self) -> Arc<Notify> {
        Arc::clone(&self.sent_signal)
    }

    /// Wakes the reader after a broadcast, because some chains produce the block immediately.
    pub(crate) fn sent(&self) {
        self.sent_signal.notify_one();
    }

    /// Resolves when [`crate::Writer::jobs_blocked_after`] may have risen for a writer of this feed since the last
    /// call. Only one task may wait at a time.
    pub async fn writer_blocked(&self) {
        self.blocked.notified().await;
    }

    pub(crate) fn notify_blocked(&self) {
        self.blocked.notify_one();
    }

    /// Returns a receiver for all blocks published from now on.
    pub(crate) fn subscribe(&self) -> FeedReceiver {
        FeedReceiver(self.sender.subscribe())
    }
}

/// What the published blocks prove about a transaction.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum FeedOutcome {
    /// A block contains the transaction.
    Included(Box<TxResult>),
    /// Every block that could contain the transaction was seen, and none does.
    Lost,
    /// Blocks were missed or the chain was rolled back, so the writer must query the node.
    Inconclusive,
}

/// Receives the blocks published since it was created.
#[derive(Debug)]
pub(crate) struct FeedReceiver(broadcast::Receiver<FeedEvent>);

impl FeedReceiver {
    /// Waits until the blocks from `from_height + 1` to `timeout_height` settle a transaction's outcome. Before each
    /// wait, it calls `absent` with the height up to which no block contains the transaction.
    pub(crate) async fn find(
        &mut self,
        hash: TxHash,
        from_height: u64,
        timeout_height: u64,
        absent: impl Fn(u64),
    ) -> FeedOutcome {
        let mut run = BlockRun {
            height: from_height,
            hash: None,
        };
        while run.height < timeout_height {
            absent(run.height);
            let block = match self.0.recv().await {
                Ok(FeedEvent::Block(block)) => block,
                Ok(FeedEvent::Gap) | Err(RecvError::Lagged(_)) => return FeedOutcome::Inconclusive,
                // The feed is gone. The caller also polls the node, and that branch will finish.
                Err(RecvError::Closed) => std::future::pending().await,
            };
            if let Some(found) = block.txs.iter().find(|tx| tx.hash == hash) {
                return FeedOutcome::Included(Box::new(found.clone()));
            }
            let Some(longer) = run.with(&block) else {
                return FeedOutcome::Inconclusive;
            };
            run = longer;
        }
        FeedOutcome::Lost
    }
}

/// The end of an unbroken run of blocks.
struct BlockRun {
    /// The height of the last block.
    height: u64,
    /// The hash of the last block, or `None` before the first block arrives.
    hash: Option<String>,
}

impl BlockRun {
    /// Extends the run with a block. Returns `None` if the block doesn't follow the last one.
    fn with(self, block: &BlockView) -> Option<Self> {
        let Some(hash) = &self.hash else {
            if block.height <= self.height {
                // The reader hasn't reached the signing height yet.
                return Some(self);
            }
            return (block.height == self.height.saturating_add(1)).then(|| Self::at(block));
        };
        let follows = block.height == self.height.saturating_add(1) && *hash == block.parent;
        follows.then(|| Self::at(block))
    }

    fn at(block: &BlockView) -> Self {
        Self {
            height: block.height,
            hash: Some(block.hash.clone()),
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn block(height: u64, fork: &str, txs: &[&[u8]]) -> BlockView {
        let tx = |bytes: &&[u8]| TxResult {
            hash: TxHash::of(bytes),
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
            txs: txs.iter().map(tx).collect(),
            events: vec![],
        }
    }

    /// Returns what these blocks prove about a transaction that was signed at height 5 and is valid up to height 8.
    fn outcome(blocks: &[BlockView]) -> Option<FeedOutcome> {
        let feed = BlockFeed::default();
        let mut receiver = feed.subscribe();
        for block in blocks {
            feed.publish(block);
        }
        receiver
            .find(TxHash::of(b"ours"), 5, 8, drop)
            .now_or_never()
    }

    #[test]
    fn a_transaction_is_reported_as_soon_as_a_block_includes_it() {
        let blocks = [block(6, "a", &[b"other"]), block(7, "a", &[b"x", b"ours"])];
        let found = outcome(&blocks).unwrap();
        assert!(matches!(found, FeedOutcome::Included(tx) if tx.height == 7));
    }

    #[test]
    fn a_transaction_is_lost_only_if_every_eligible_block_lacks_it() {
        let run = |heights: &[u64]| {
            let blocks = heights.iter().map(|height| block(*height, "a", &[]));
            blocks.collect::<Vec<_>>()
        };
        assert_eq!(outcome(&run(&[6, 7])), None);
        assert_eq!(outcome(&run(&[6, 7, 8])), Some(FeedOutcome::Lost));
        // The reader is behind when the transaction is signed.
        assert_eq!(outcome(&run(&[3, 4, 5, 6, 7, 8])), Some(FeedOutcome::Lost));
        // Blocks are skipped at the start, then in the middle.
        assert_eq!(
            outcome(&run(&[7, 8, 9, 10])),
            Some(FeedOutcome::Inconclusive)
        );
        assert_eq!(
            outcome(&run(&[6, 8, 9, 10])),
            Some(FeedOutcome::Inconclusive)
        );
        // Blocks are read again.
        assert_eq!(
            outcome(&run(&[6, 7, 6, 7, 8, 9])),
            Some(FeedOutcome::Inconclusive)
        );
        let other = [run(&[6, 7]), vec![block(8, "b", &[]), block(9, "b", &[])]];
        assert_eq!(outcome(&other.concat()), Some(FeedOutcome::Inconclusive));
    }

    #[test]
    fn a_gap_in_the_feed_is_reported_immediately() {
        let feed = BlockFeed::default();
        let mut receiver = feed.subscribe();
        feed.publish(&block(6, "a", &[]));
        feed.publish_gap();
        let outcome = receiver
            .find(TxHash::of(b"ours"), 5, 8, drop)
            .now_or_never();
        assert_eq!(outcome, Some(FeedOutcome::Inconclusive));
    }
}
