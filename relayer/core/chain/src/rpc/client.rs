//! A typed client for the CometBFT JSON-RPC API.

use std::num::NonZeroU32;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use cosmos_sdk_proto::cosmos::tx::v1beta1::{SimulateRequest, SimulateResponse};
use futures::future::BoxFuture;
use prost::Message;
use serde::de::DeserializeOwned;
use tendermint_rpc::Method;
use tendermint_rpc::endpoint::{abci_query, broadcast::tx_sync, status, tx};
use tendermint_rpc::query::Query;

use super::batch::Call;
use super::block_cache::BlockCache;
use super::decode::{StatusResponse, TxResponse};
use super::endpoint::Endpoint;
use super::failover::NodePool;
use super::lanes::Lane;
use super::prefetched::Prefetched;
use super::websocket::{Socket, SocketError};
use crate::clock::{Clock, SystemClock};
use crate::in_process::{self, InProcessNode};
use crate::{
    Account, BlockView, ChainError, Event, Node, Retention, Simulation, Status, TxHash, TxResult,
};

/// How long to wait for a node whose application lags: first with a single node, then with another node to fall back
/// on.
const LAG_TIMEOUTS: (Duration, Duration) = (Duration::from_secs(5), Duration::from_millis(300));
/// The maximum number of status requests while the answer is below the highest height seen.
const STATUS_ATTEMPTS: u32 = 3;
/// How many times to request a block that should exist, and the interval between requests.
const BLOCK_POLLS: (u32, Duration) = (50, Duration::from_millis(100));

/// A client for one chain, backed by one or more nodes. Clones share their connections.
///
/// It prefers the first listed node that is up to date. If that node fails, the client fails over immediately and
/// retries the node later.
#[derive(Debug, Clone)]
pub struct Client {
    shared: Arc<Shared>,
    pub(super) lane: Lane,
    pub(super) prefetched: Option<Arc<Prefetched>>,
}

#[derive(Debug)]
struct Shared {
    nodes: NodePool,
    /// The highest height that any node has reported. Queries are never answered from an older state.
    highest_seen: AtomicU64,
    cache: Mutex<BlockCache>,
}

impl Client {
    /// Connects to a single node.
    pub async fn connect(url: &str) -> Result<Self, ChainError> {
        Self::connect_any(&[url]).await
    }

    /// Like [`Client::connect_by`], with the system clock.
    pub async fn connect_any<S: AsRef<str>>(urls: &[S]) -> Result<Self, ChainError> {
        Self::connect_by(urls, Arc::new(SystemClock)).await
    }

    /// Connects to these nodes. The first node that responds determines the chain id, and a node of another chain is
    /// detected when it is first used. `clock` times the cooldown of failed nodes.
    pub async fn connect_by<S: AsRef<str>>(
        urls: &[S],
        clock: Arc<dyn Clock>,
    ) -> Result<Self, ChainError> {
        Self::connect_within(urls, None, clock).await
    }

    /// Like [`Client::connect_by`], with a limit on requests per second to each node. Public nodes reject clients that
    /// send more.
    pub async fn connect_within<S: AsRef<str>>(
        urls: &[S],
        max_per_second: Option<NonZeroU32>,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, ChainError> {
        let mut nodes = Vec::new();
        for url in urls {
            let failover_clock = (urls.len() > 1).then(|| Arc::clone(&clock));
            let node = Endpoint::of(url.as_ref(), max_per_second, failover_clock)?;
            nodes.push(Arc::new(node));
        }
        let mut reasons = Vec::new();
        for (index, node) in nodes.iter().enumerate() {
            match node.status(Lane::Blocks).await {
                Ok(status) => {
                    let shared = Shared {
                        nodes: NodePool::new(status.chain_id, nodes, index, clock),
                        highest_seen: AtomicU64::new(0),
                        cache: Mutex::default(),
                    };
                    return Ok(Self {
                        shared: Arc::new(shared),
                        lane: Lane::Reads,
                        prefetched: None,
                    });
                }
                Err(error) => reasons.push(error.to_string()),
            }
        }
        Err(ChainError::NoNode {
            count: urls.len(),
            reason: if reasons.is_empty() {
                "there is none".to_owned()
            } else {
                reasons.join("; ")
            },
        })
    }

    /// Returns a handle for writers, whose requests don't queue behind ordinary queries.
    #[must_use]
    pub fn for_writing(&self) -> Self {
        self.in_lane(Lane::Writes)
    }

    /// Returns a handle whose requests wait in this lane.
    #[must_use]
    pub fn in_lane(&self, lane: Lane) -> Self {
        if lane == Lane::Background {
            self.cache().is_enabled = true;
        }
        Self {
            lane,
            ..self.clone()
        }
    }

    fn cache(&self) -> MutexGuard<'_, BlockCache> {
        let cache = self.shared.cache.lock();
        cache.unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the last status that any handle has received over the network, unless it is many seconds old.
    pub fn recent_status(&self) -> Option<Status> {
        self.cache().recent_head(self.shared.nodes.now())
    }

    /// Returns the chain id that was reported when the client connected.
    pub fn chain_id(&self) -> &str {
        self.shared.nodes.chain_id()
    }

    /// Returns the URL of the active node as configured. It may contain an API key, so never display or log it.
    pub fn node_url(&self) -> &str {
        self.shared.nodes.active().map_or("", Endpoint::url)
    }

    /// Returns the scheme, host and port of the active node, which are safe to display and log.
    pub fn node_host(&self) -> &str {
        self.shared.nodes.active().map_or("", Endpoint::redacted)
    }

    /// Whether the client's only node runs in this process.
    pub fn is_in_process(&self) -> bool {
        self.in_process().is_some()
    }

    /// Returns the client's only node, if that runs in this process and has the right chain.
    pub(crate) fn in_process(&self) -> Option<Arc<dyn InProcessNode>> {
        self.in_process_status().map(|(node, _)| node)
    }

    /// Several nodes, or a node that has been rolled back, need the checks of the ordinary requests.
    fn in_process_status(&self) -> Option<(Arc<dyn InProcessNode>, Status)> {
        if self.shared.nodes.are_several() {
            return None;
        }
        let highest_seen = self.shared.highest_seen.load(Ordering::Relaxed);
        let node = in_process::find(self.node_url())?;
        let status = node.status()?;
        let is_current = status.chain_id == self.chain_id() && status.height >= highest_seen;
        is_current.then_some((node, status))
    }

    /// Counts a typed request to the node in this process.
    fn count(&self, method: Method) {
        if let Some(node) = self.shared.nodes.active() {
            node.transport.count(method);
        }
    }

    /// Opens a websocket to the active node, within its rate limit.
    pub(crate) async fn subscribe(&self, query: Query) -> Result<Socket, SocketError> {
        let node = self.shared.nodes.active().ok_or(SocketError::Closed)?;
        Socket::subscribe(node, query).await
    }

    /// Lists the nodes that are in cooldown, each as its redacted URL followed by the reason.
    pub fn passed_over(&self) -> Vec<String> {
        self.shared.nodes.passed_over()
    }

    /// Returns the request counts so far, as (redacted URL, RPC method, count).
    pub fn requests(&self) -> Vec<(String, &'static str, u64)> {
        self.shared.nodes.requests()
    }

    /// Records that the chain was rolled back to `height`, so that queries stop waiting for a later state.
    pub fn set_back_to(&self, height: u64) {
        self.shared.highest_seen.store(height, Ordering::Relaxed);
    }

    pub(super) async fn ask<T: DeserializeOwned>(
        &self,
        lane: Lane,
        call: &Call,
    ) -> Result<T, ChainError> {
        let ask = |node: Arc<Endpoint>| async move { node.ask::<T>(lane, call).await };
        self.shared.nodes.any(lane, ask).await
    }

    /// Records that the chain has reached `height`, and returns the highest height seen.
    fn observe_height(&self, height: u64) -> u64 {
        let before = self
            .shared
            .highest_seen
            .fetch_max(height, Ordering::Relaxed);
        before.max(height)
    }

    /// Like [`Node::block`], but waits a few seconds for the block. Use it for a height that a node has reported, because
    /// nodes report a block before they have executed it.
    pub async fn wait_for_block(&self, height: u64) -> Result<Option<BlockView>, ChainError> {
        let (attempts, interval) = BLOCK_POLLS;
        for _ in 0..attempts {
            if let Some(block) = self.block(height).await? {
                return Ok(Some(block));
            }
            SystemClock.sleep(interval).await;
        }
        Ok(None)
    }

    /// Returns the active node's status, and how much history it can serve.
    pub async fn describe_node(&self) -> Result<(Status, Retention), ChainError> {
        let answer: StatusResponse = self.ask(self.lane, &Call::new(status::Request)).await?;
        Ok((answer.status(), answer.retention()))
    }

    /// Sends a protobuf ABCI query to the application and decodes the response.
    pub async fn query<Q: Message, R: Message + Default>(
        &self,
        path: &str,
        request: &Q,
    ) -> Result<R, ChainError> {
        let answer = self.query_bytes(path, request.encode_to_vec()).await?;
        R::decode(answer.as_slice()).map_err(|error| ChainError::Decode {
            what: path.to_owned(),
            reason: error.to_string(),
        })
    }

    /// Boxed, so that the retry and failover code is compiled once, and not for each type of query in each crate.
    fn query_bytes<'a>(
        &'a self,
        path: &'a str,
        request: Vec<u8>,
    ) -> BoxFuture<'a, Result<Vec<u8>, ChainError>> {
        Box::pin(async move {
            if let Some(node) = self.in_process()
                && let Some(answer) = node.query(path, &request).await
            {
                self.count(Method::AbciQuery);
                return answer.map_err(|refusal| ChainError::Refused {
                    path: path.to_owned(),
                    refusal,
                });
            }
            let request = abci_query::Request::new(Some(path.to_owned()), request, None, false);
            let call = &Call::new(request);
            let highest_seen = self.shared.highest_seen.load(Ordering::Relaxed);
            let timeout = if self.shared.nodes.are_several() {
                LAG_TIMEOUTS.1
            } else {
                LAG_TIMEOUTS.0
            };
            let ask = |node: Arc<Endpoint>| async move {
                node.query_at_least(self.lane, call, highest_seen, timeout)
                    .await
            };
            let answer = self.shared.nodes.any(self.lane, ask).await?;
            answer.into_value().map_err(|refusal| ChainError::Refused {
                path: path.to_owned(),
                refusal,
            })
        })
    }
}

impl Node for Client {
    async fn status(&self) -> Result<Status, ChainError> {
        if let Some((_, status)) = self.in_process_status() {
            self.observe_height(status.height);
            return Ok(status);
        }
        let nodes = &self.shared.nodes;
        let ask =
            |node: Arc<Endpoint>| async move { node.status_of(self.lane, self.chain_id()).await };
        let mut status = nodes.any(self.lane, ask).await?;
        if status.catching_up && nodes.are_several() && nodes.compare().await {
            status = nodes.any(self.lane, ask).await?;
        }
        for _ in 1..STATUS_ATTEMPTS {
            if status.height >= self.observe_height(status.height) {
                break;
            }
            // One URL may be a load balancer for several nodes.
            let again = nodes.any(self.lane, ask).await?;
            if again.height > status.height {
                status = again;
            }
        }
        self.cache().set_head(&status, nodes.now());
        Ok(status)
    }

    async fn account(&self, address: &str) -> Result<Option<Account>, ChainError> {
        self.account_of(address).await
    }

    async fn simulate(&self, tx: Vec<u8>) -> Result<Simulation, ChainError> {
        const PATH: &str = "/cosmos.tx.v1beta1.Service/Simulate";
        #[expect(
            deprecated,
            reason = "the field `tx` is deprecated, but has to be named all the same"
        )]
        let request = SimulateRequest {
            tx: None,
            tx_bytes: tx,
        };
        let answer = self.query(PATH, &request).await;
        let answer: SimulateResponse = answer.map_err(explain_missing_simulation)?;
        let gas = answer.gas_info.ok_or_else(|| ChainError::Decode {
            what: PATH.to_owned(),
            reason: "it has no gas estimate".to_owned(),
        })?;
        let events = answer.result.unwrap_or_default().events.into_iter();
        let events = events.map(|event| Event {
            kind: event.r#type,
            attributes: event
                .attributes
                .into_iter()
                .map(|entry| (entry.key, entry.value))
                .collect(),
        });
        Ok(Simulation {
            gas: gas.gas_used,
            events: events.collect(),
        })
    }

    async fn broadcast(&self, tx: Vec<u8>) -> Result<TxHash, ChainError> {
        let hash = TxHash::of(&tx);
        let call = &Call::new(tx_sync::Request::new(tx));
        let ask = |node: Arc<Endpoint>| async move { node.broadcast(call).await };
        let Some(refusal) = self.shared.nodes.once(ask).await? else {
            return Ok(hash);
        };
        Err(ChainError::Refused {
            path: format!("transaction {hash}"),
            refusal,
        })
    }

    async fn transaction(&self, hash: TxHash) -> Result<Option<TxResult>, ChainError> {
        let request = tx::Request {
            hash: tendermint::Hash::Sha256(*hash.as_bytes()),
            prove: false,
        };
        match self.ask::<TxResponse>(self.lane, &Call::new(request)).await {
            Ok(found) => {
                let height = found.height.0;
                self.observe_height(height);
                Ok(Some(found.tx_result.into_result(hash, height)))
            }
            Err(error) if error.is_unknown_tx() => Ok(None),
            Err(error) if error.is_unindexed() || error.is_unknown_method() => Ok(None),
            Err(error) => Err(error),
        }
    }

    async fn block(&self, height: u64) -> Result<Option<BlockView>, ChainError> {
        if let Some((node, status)) = self.in_process_status() {
            if height > status.height {
                return Ok(None);
            }
            if let Some(block) = node.block(height).await {
                self.count(Method::Block);
                self.observe_height(height);
                return Ok(Some(block));
            }
        }
        let is_background = self.lane == Lane::Background;
        if is_background && let Some(block) = self.cache().block(height) {
            return Ok(Some(block));
        }
        let lane = if is_background {
            self.lane
        } else {
            Lane::Blocks
        };
        let block = self.fetch_block(lane, height).await?;
        if let Some(block) = &block {
            self.observe_height(height);
            if !is_background {
                self.cache().insert(block);
            }
        }
        Ok(block)
    }
}

/// The SDK registers its transaction service only if gRPC or the REST API is enabled, even for queries over RPC.
fn explain_missing_simulation(mut error: ChainError) -> ChainError {
    if let ChainError::Refused { refusal, .. } = &mut error
        && refusal.log.starts_with("unknown query path")
    {
        refusal.log.push_str(
            ". The node can't simulate transactions while both gRPC and the REST API are off: \
             set enable = true under [grpc] in its app.toml, and restart it",
        );
    }
    error
}
