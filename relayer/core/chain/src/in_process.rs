//! Lets clients call a node in the same process without a socket.
//!
//! The node registers under its URL, so a configuration names it like any other. A client looks the URL up for each
//! request, and uses HTTP if no running node has registered it.

use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

use async_trait::async_trait;
use futures::stream::BoxStream;

use crate::{BlockView, Refusal, Status};

static NODES: RwLock<BTreeMap<String, Arc<dyn InProcessNode>>> = RwLock::new(BTreeMap::new());

/// A node in this process. It shows a block only once that block is durable and applied.
///
/// The most frequent requests have typed methods. Those return `None` if the node is failing. The client then repeats the
/// request with [`Self::call`], and so reports the same error as it would over HTTP.
#[async_trait]
pub trait InProcessNode: Send + Sync {
    /// Handles a JSON-RPC request, and returns the body of the response.
    async fn call(&self, request: &str) -> Vec<u8>;

    /// Describes the latest block, without waiting for the node.
    fn status(&self) -> Option<Status>;

    /// Returns a block that exists, with its results.
    async fn block(&self, height: u64) -> Option<BlockView>;

    /// Answers an ABCI query from the latest state.
    async fn query(&self, path: &str, request: &[u8]) -> Option<Result<Vec<u8>, Refusal>>;

    /// Yields whenever the latest block has changed, and ends when the node stops.
    fn new_blocks(&self) -> BoxStream<'static, ()>;
}

/// Sends this process's requests for a URL to a node, until it is dropped.
#[derive(Debug)]
pub struct Registration {
    url: String,
}

impl Registration {
    /// A client must use exactly this URL, with its password if it has one.
    pub fn new(url: String, node: Arc<dyn InProcessNode>) -> Self {
        let mut nodes = NODES.write().unwrap_or_else(PoisonError::into_inner);
        nodes.insert(url.clone(), node);
        Self { url }
    }
}

impl Drop for Registration {
    fn drop(&mut self) {
        let mut nodes = NODES.write().unwrap_or_else(PoisonError::into_inner);
        nodes.remove(&self.url);
    }
}

pub(crate) fn find(url: &str) -> Option<Arc<dyn InProcessNode>> {
    let nodes = NODES.read().unwrap_or_else(PoisonError::into_inner);
    nodes.get(url).cloned()
}
