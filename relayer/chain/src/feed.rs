//! Blocks that somebody reads anyway, told to whoever waits for a transaction: so it is confirmed without a question.

use std::sync::Arc;

use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{Notify, broadcast};

use super::{BlockView, TxHash, TxResult};

/// Blocks that are kept for someone who is slow to take them.
const KEPT: usize = 64;

/// What a reader tells.
#[derive(Debug, Clone)]
enum News {
    Block(Arc<BlockView>),
    /// Blocks were left out, or are read again.
    Gap,
}

/// The blocks that a [`super::BlockReader`] reads, for the writers of the same chain. Cloning it shares it.
#[derive(Debug, Clone)]
pub struct BlockFeed {
    news: broadcast::Sender<News>,
    bell: Arc<Notify>,
    blocked: Arc<Notify>,
}

impl Default for BlockFeed {
    fn default() -> Self {
        Self {
            news: broadcast::Sender::new(KEPT),
            bell: Arc::default(),
            blocked: Arc::default(),
        }
    }
}

impl BlockFeed {
    /// The next block was read.
    pub(super) fn tell(&self, block: &BlockView) {
        if self.news.receiver_count() > 0 {
            // an error means that the last who waited has just gone
            let _ = self.news.send(News::Block(Arc::new(block.clone())));
        }
    }

    /// The next block will not follow on the last.
    pub(super) fn jump(&self) {
        // an error means that nobody waits
        let _ = self.news.send(News::Gap);
    }

    /// What the reader may be woken by.
    pub(super) fn bell(&self) -> Arc<Notify> {
        Arc::clone(&self.bell)
    }

    /// A transaction has left: some chains have its block at once.
    pub(super) fn sent(&self) {
        self.bell.notify_one();
    }

    /// Resolves when [`super::Writer::jobs_blocked_after`] may have risen for a writer of this feed since the last call. Only
    /// one task may wait at a time.
    pub async fn writer_blocked(&self) {
        self.blocked.notified().await;
    }

    pub(super) fn notify_blocked(&self) {
        self.blocked.notify_one();
    }

    /// All blocks that are read from now on.
    pub(super) fn follow(&self) -> Followed {
        Followed(self.news.subscribe())
    }
}

/// What blocks say of a transaction.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Said {
    /// It is in one.
    Included(Box<TxResult>),
    /// All that could hold it were read, and none does.
    Lost,
    /// Not all were read, or the chain was set back: somebody has to look for it.
    Nothing,
}

/// The blocks that are read from some moment on.
#[derive(Debug)]
pub(super) struct Followed(broadcast::Receiver<News>);

impl Followed {
    /// What became of a transaction that may be in the blocks above `from_height` up to `timeout_height`, once they tell.
    /// Before each wait, `absent` is given the height up to which no block holds it.
    pub(super) async fn find(
        &mut self,
        hash: TxHash,
        from_height: u64,
        timeout_height: u64,
        absent: impl Fn(u64),
    ) -> Said {
        let mut row = Row {
            height: from_height,
            hash: None,
        };
        while row.height < timeout_height {
            absent(row.height);
            let block = match self.0.recv().await {
                Ok(News::Block(block)) => block,
                Ok(News::Gap) | Err(RecvError::Lagged(_)) => return Said::Nothing,
                // whoever looks for it himself goes on
                Err(RecvError::Closed) => std::future::pending().await,
            };
            if let Some(found) = block.txs.iter().find(|tx| tx.hash == hash) {
                return Said::Included(Box::new(found.clone()));
            }
            let Some(longer) = row.with(&block) else {
                return Said::Nothing;
            };
            row = longer;
        }
        Said::Lost
    }
}

/// Blocks without a gap between them.
struct Row {
    /// The height of the last one.
    height: u64,
    /// Its hash; none before the first.
    hash: Option<String>,
}

impl Row {
    /// The row with the next block that was read; `None` if it does not follow on the last.
    fn with(self, block: &BlockView) -> Option<Self> {
        let Some(hash) = &self.hash else {
            if block.height <= self.height {
                // the reader is behind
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

    /// What these blocks say about a transaction that was signed at height 5 and is good up to 8.
    fn said(blocks: &[BlockView]) -> Option<Said> {
        let feed = BlockFeed::default();
        let mut followed = feed.follow();
        for block in blocks {
            feed.tell(block);
        }
        followed
            .find(TxHash::of(b"ours"), 5, 8, drop)
            .now_or_never()
    }

    #[test]
    fn a_block_that_holds_it_tells_at_once() {
        let blocks = [block(6, "a", &[b"other"]), block(7, "a", &[b"x", b"ours"])];
        let found = said(&blocks).unwrap();
        assert!(matches!(found, Said::Included(tx) if tx.height == 7));
    }

    #[test]
    fn only_all_blocks_that_could_hold_it_prove_that_it_is_lost() {
        let row = |heights: &[u64]| {
            let blocks = heights.iter().map(|height| block(*height, "a", &[]));
            blocks.collect::<Vec<_>>()
        };
        assert_eq!(said(&row(&[6, 7])), None);
        assert_eq!(said(&row(&[6, 7, 8])), Some(Said::Lost));
        // a reader that is behind when it is signed
        assert_eq!(said(&row(&[3, 4, 5, 6, 7, 8])), Some(Said::Lost));
        // blocks that were left out, at the beginning and between
        assert_eq!(said(&row(&[7, 8, 9, 10])), Some(Said::Nothing));
        assert_eq!(said(&row(&[6, 8, 9, 10])), Some(Said::Nothing));
        // blocks that are read again
        assert_eq!(said(&row(&[6, 7, 6, 7, 8, 9])), Some(Said::Nothing));
        let other = [row(&[6, 7]), vec![block(8, "b", &[]), block(9, "b", &[])]];
        assert_eq!(said(&other.concat()), Some(Said::Nothing));
    }

    #[test]
    fn blocks_that_are_left_out_are_told_of_at_once() {
        let feed = BlockFeed::default();
        let mut followed = feed.follow();
        feed.tell(&block(6, "a", &[]));
        feed.jump();
        let said = followed
            .find(TxHash::of(b"ours"), 5, 8, drop)
            .now_or_never();
        assert_eq!(said, Some(Said::Nothing));
    }
}
