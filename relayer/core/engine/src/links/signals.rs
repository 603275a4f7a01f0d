//! What the scheduler tells the links, so that they needn't read the chain themselves.

use std::collections::BTreeSet;
use std::sync::Arc;

use tokio::sync::{broadcast, watch};

/// A receiver that falls further behind treats every link as changed.
const CAPACITY: usize = 64;

/// What some new blocks changed.
#[derive(Debug, Default)]
pub(crate) struct BlockNews {
    /// The contracts that emitted events.
    pub contracts: BTreeSet<String>,
    /// Whether blocks were skipped, so that any contract may have changed.
    pub is_partial: bool,
    /// The last block's height.
    pub height: u64,
    /// The last block's time, in Unix seconds.
    pub time: u64,
}

#[derive(Clone)]
pub(crate) struct LinkSignals {
    pub(super) blocks: broadcast::Sender<Arc<BlockNews>>,
    pub(super) proxies: watch::Sender<BTreeSet<String>>,
}

impl Default for LinkSignals {
    fn default() -> Self {
        Self {
            blocks: broadcast::Sender::new(CAPACITY),
            proxies: watch::Sender::default(),
        }
    }
}

impl LinkSignals {
    pub(crate) fn blocks_read(&self, news: BlockNews) {
        // This fails only if the transport isn't running.
        drop(self.blocks.send(Arc::new(news)));
    }

    /// Reports the proxies among the followed groups' neighbours.
    pub(crate) fn proxies_followed(&self, proxies: BTreeSet<String>) {
        if *self.proxies.borrow() != proxies {
            self.proxies.send_replace(proxies);
        }
    }
}
