//! Limits on calls from the internet. The chain has one thread, which also counts the site's votes.

use std::sync::Arc;

use axum::http::Extensions;
use folkmoot_chain::read_rule::ChainReader;
use serde_json::Value;
use tokio::sync::{Semaphore, broadcast};

use super::client::ChainClient;
use crate::rpc::{Backend, Method, Notification, RpcError};

/// Gas for a simulation or a contract query. A member's transaction on a hosted chain may use the same amount.
const MAX_GAS: u64 = 20_000_000;
/// CometBFT's limit. A search tests each condition against each transaction that it reads.
const MAX_SEARCH_BYTES: usize = 512;

/// Passes one call at a time to the chain, so that the site's own calls wait for at most one public call.
pub(crate) struct PublicClient {
    client: ChainClient,
    permit: Arc<Semaphore>,
}

impl PublicClient {
    pub fn new(client: &ChainClient) -> Self {
        Self {
            client: client.with_gas_cap(MAX_GAS),
            permit: Arc::new(Semaphore::new(1)),
        }
    }
}

impl Backend for PublicClient {
    fn for_request(&self, extensions: &Extensions) -> Option<Self> {
        let reader = extensions.get::<ChainReader>()?;
        Some(Self {
            client: self.client.with_reader(reader.clone()),
            permit: Arc::clone(&self.permit),
        })
    }

    async fn call(&self, method: Method) -> Result<Value, RpcError> {
        let method = bounded(method)?;
        let permit = Arc::clone(&self.permit).acquire_owned().await;
        let client = self.client.clone();
        // The chain finishes a call even if its client disconnects, so a separate task holds the permit.
        let calling = tokio::spawn(async move {
            let _permit = permit;
            client.call(method).await
        });
        let answer = calling.await;
        answer.map_err(|error| RpcError::internal(error.to_string()))?
    }

    fn notifications(&self) -> broadcast::Receiver<Arc<Notification>> {
        self.client.notifications()
    }
}

fn bounded(method: Method) -> Result<Method, RpcError> {
    match method {
        Method::TxSearch { query, .. } | Method::BlockSearch { query, .. }
            if query.0.len() > MAX_SEARCH_BYTES =>
        {
            let bytes = query.0.len();
            let detail =
                format!("the query has {bytes} bytes, and the limit is {MAX_SEARCH_BYTES}");
            Err(RpcError::invalid_params(detail))
        }
        // An asynchronous broadcast would release the permit before the work starts.
        Method::BroadcastTxAsync { tx } => Ok(Method::BroadcastTxSync { tx }),
        other => Ok(other),
    }
}
