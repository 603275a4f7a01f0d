//! A typed client over the JSON-RPC of a chain's nodes.

use std::num::NonZeroU32;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use cosmos_sdk_proto::cosmos::tx::v1beta1::{SimulateRequest, SimulateResponse};
use prost::Message;
use tendermint::block::Height as BlockHeight;
use tendermint_rpc::Order;
use tendermint_rpc::SimpleRequest;
use tendermint_rpc::endpoint::{
    abci_info, abci_query, block, block_results, broadcast::tx_sync, tx, tx_search,
};
use tendermint_rpc::query::Query;

use super::node_at::NodeAt;
use super::nodes::Nodes;
use super::turns::Lane;
use super::{
    Account, BlockView, ChainError, Event, Node, Refusal, Simulation, Status, TxHash, TxResult,
    decode,
};
use crate::clock::{Clock, SystemClock};

/// How long an application that lags is waited for: of the only node, and where another one can be asked.
const LAG: (Duration, Duration) = (Duration::from_secs(5), Duration::from_millis(300));
/// How often a node is asked where the chain stands, if its answer is older than what was told before.
const LOOKS: u32 = 3;

/// A client of one chain, over one or several of its nodes. The first of the highest is used; one that fails is passed
/// over at once and tried again later. Cloning it shares the connections.
#[derive(Debug, Clone)]
pub struct Client {
    shared: Arc<Shared>,
    lane: Lane,
}

#[derive(Debug)]
struct Shared {
    nodes: Nodes,
    /// The highest height that was told: nothing is answered out of an older state.
    told: AtomicU64,
}

impl Client {
    /// Connects to one node.
    pub async fn connect(url: &str) -> Result<Self, ChainError> {
        Self::connect_any(&[url]).await
    }

    /// Connects to these nodes, by the system's clock.
    pub async fn connect_any<S: AsRef<str>>(urls: &[S]) -> Result<Self, ChainError> {
        Self::connect_by(urls, Arc::new(SystemClock)).await
    }

    /// Connects to these nodes. The chain is the one that the first which answers belongs to; another chain's node in the
    /// list is found out when it is first needed. The clock tells how long a node is passed over.
    pub async fn connect_by<S: AsRef<str>>(
        urls: &[S],
        clock: Arc<dyn Clock>,
    ) -> Result<Self, ChainError> {
        Self::connect_within(urls, None, clock).await
    }

    /// The same, with a limit of requests that each node gets a second: a public node refuses more.
    pub async fn connect_within<S: AsRef<str>>(
        urls: &[S],
        most_a_second: Option<NonZeroU32>,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, ChainError> {
        let nodes: Vec<Arc<NodeAt>> = urls
            .iter()
            .map(|url| NodeAt::of(url.as_ref(), most_a_second).map(Arc::new))
            .collect::<Result<_, _>>()?;
        let mut reasons = Vec::new();
        for (index, node) in nodes.iter().enumerate() {
            match node.status().await {
                Ok(status) => {
                    let shared = Shared {
                        nodes: Nodes::new(status.chain_id, nodes, index, clock),
                        told: AtomicU64::new(0),
                    };
                    return Ok(Self {
                        shared: Arc::new(shared),
                        lane: Lane::Reads,
                    });
                }
                Err(error) => reasons.push(error.to_string()),
            }
        }
        Err(ChainError::NoNode {
            count: urls.len(),
            reason: match reasons.is_empty() {
                true => "there is none".to_owned(),
                false => reasons.join("; "),
            },
        })
    }

    /// The same client for writers: its requests don't queue behind those of others.
    #[must_use]
    pub fn for_writing(&self) -> Self {
        self.in_lane(Lane::Writes)
    }

    fn in_lane(&self, lane: Lane) -> Self {
        let shared = Arc::clone(&self.shared);
        Self { shared, lane }
    }

    /// The chain's id.
    pub fn chain_id(&self) -> &str {
        self.shared.nodes.chain_id()
    }

    /// The address of the node in use, as it was given: it may hold a provider's key, so it is shown to nobody.
    pub fn node_url(&self) -> &str {
        self.shared.nodes.active().map_or("", NodeAt::url)
    }

    /// The scheme, host and port of the node in use, for people and logs.
    pub fn node_host(&self) -> &str {
        self.shared.nodes.active().map_or("", NodeAt::shown)
    }

    /// Waits until the node in use takes another request, for one that is not asked by this client, and gives its address.
    pub(super) async fn turn(&self) -> &str {
        match self.shared.nodes.active() {
            Some(node) => {
                node.turn().await;
                node.url()
            }
            None => "",
        }
    }

    /// The nodes that are passed over just now, each by scheme, host and port, with the reason.
    pub fn passed_over(&self) -> Vec<String> {
        self.shared.nodes.passed_over()
    }

    /// How often each node was asked so far: its scheme, host and port, the method, the number.
    pub fn requests(&self) -> Vec<(String, &'static str, u64)> {
        self.shared.nodes.requests()
    }

    /// The chain was set back to this height: what was told of greater ones holds no more.
    pub fn set_back_to(&self, height: u64) {
        self.shared.told.store(height, Ordering::Relaxed);
    }

    async fn ask<R: SimpleRequest + Clone>(&self, request: R) -> Result<R::Output, ChainError> {
        let ask = |node: Arc<NodeAt>| {
            let request = request.clone();
            async move { node.ask(request).await }
        };
        self.shared.nodes.any(self.lane, ask).await
    }

    /// That the chain has this height. Says the highest that was told.
    fn learn(&self, height: u64) -> u64 {
        let before = self.shared.told.fetch_max(height, Ordering::Relaxed);
        before.max(height)
    }

    /// Whether the application has a block's state.
    async fn has_applied(&self, height: u64) -> Result<bool, ChainError> {
        let info = self.ask(abci_info::Request {}).await?.response;
        Ok(info.last_block_height.value() >= height)
    }

    /// Asks the application: protobuf in, protobuf out.
    pub async fn query<Q: Message, R: Message + Default>(
        &self,
        path: &str,
        request: &Q,
    ) -> Result<R, ChainError> {
        let request =
            abci_query::Request::new(Some(path.to_owned()), request.encode_to_vec(), None, false);
        let told = self.shared.told.load(Ordering::Relaxed);
        let patience = match self.shared.nodes.are_several() {
            true => LAG.1,
            false => LAG.0,
        };
        let ask = |node: Arc<NodeAt>| {
            let request = request.clone();
            async move { node.fresh(request, told, patience).await }
        };
        let answer = self.shared.nodes.any(self.lane, ask).await?;
        if answer.code.is_err() {
            return Err(ChainError::Refused {
                path: path.to_owned(),
                refusal: Refusal {
                    code: answer.code.value(),
                    codespace: answer.codespace,
                    log: answer.log,
                },
            });
        }
        R::decode(answer.value.as_slice()).map_err(|error| ChainError::Decode {
            what: path.to_owned(),
            reason: error.to_string(),
        })
    }

    /// The heights within a stretch that have a transaction with this attribute, such as `transfer.recipient`, in order. None
    /// where no node keeps an index.
    ///
    /// # Errors
    /// No node answers.
    pub async fn heights_with(
        &self,
        attribute: &str,
        value: &str,
        stretch: &RangeInclusive<u64>,
    ) -> Result<Option<Vec<u64>>, ChainError> {
        /// Each comes whole, with all its events.
        const PAGE: u8 = 30;
        let mut heights: Vec<u64> = Vec::new();
        loop {
            let from = heights
                .last()
                .map_or(*stretch.start(), |last| last.saturating_add(1));
            let query = Query::eq(attribute, value)
                .and_gte("tx.height", from)
                .and_lte("tx.height", *stretch.end());
            let found = match self
                .ask(tx_search::Request::new(
                    query,
                    false,
                    1,
                    PAGE,
                    Order::Ascending,
                ))
                .await
            {
                Err(error) if error.is_unindexed() => return Ok(None),
                found => found?.txs,
            };
            let before = heights.len();
            heights.extend(
                found
                    .iter()
                    .map(|tx| tx.height.value())
                    .filter(|height| (from..=*stretch.end()).contains(height)),
            );
            if heights.len() - before < PAGE.into() {
                heights.dedup();
                return Ok(Some(heights));
            }
        }
    }

    /// The number of transactions that [`Client::heights_with`] would have to fetch.
    ///
    /// # Errors
    /// No node answers, or none keeps an index.
    pub async fn count_with(
        &self,
        attribute: &str,
        value: &str,
        stretch: &RangeInclusive<u64>,
    ) -> Result<u64, ChainError> {
        let query = Query::eq(attribute, value)
            .and_gte("tx.height", *stretch.start())
            .and_lte("tx.height", *stretch.end());
        let request = tx_search::Request::new(query, false, 1, 1, Order::Ascending);
        Ok(self.ask(request).await?.total_count.into())
    }
}

impl Node for Client {
    async fn status(&self) -> Result<Status, ChainError> {
        let nodes = &self.shared.nodes;
        let ask =
            |node: Arc<NodeAt>| async move { node.status_of(self.shared.nodes.chain_id()).await };
        let mut status = nodes.any(self.lane, ask).await?;
        if status.catching_up && nodes.are_several() && nodes.compare().await {
            status = nodes.any(self.lane, ask).await?;
        }
        for _ in 1..LOOKS {
            if status.height >= self.learn(status.height) {
                break;
            }
            // behind one address may be several nodes
            let again = nodes.any(self.lane, ask).await?;
            if again.height > status.height {
                status = again;
            }
        }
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
            reason: "it names no gas".to_owned(),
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
        let request = tx_sync::Request::new(tx);
        let ask = |node: Arc<NodeAt>| {
            let request = request.clone();
            async move { node.ask(request).await }
        };
        let answer = match self.shared.nodes.once(ask).await {
            Ok(answer) => answer,
            Err(error) if error.is_known_tx() => return Ok(hash),
            Err(error) => return Err(error),
        };
        let refusal = Refusal {
            code: answer.code.value(),
            codespace: answer.codespace,
            log: answer.log,
        };
        // 19: the very same waits already
        if refusal.code == 0 || refusal.is_sdk(19) {
            return Ok(hash);
        }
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
        match self.ask(request).await {
            Ok(found) => {
                let height = found.height.value();
                self.learn(height);
                decode::result(hash, height, found.tx_result).map(Some)
            }
            Err(error) if error.is_unknown_tx() || error.is_unindexed() => Ok(None),
            Err(error) => Err(error),
        }
    }

    async fn block(&self, height: u64) -> Result<Option<BlockView>, ChainError> {
        let asked = BlockHeight::try_from(height).map_err(|error| ChainError::Encode {
            what: format!("height {height}"),
            reason: error.to_string(),
        })?;
        let blocks = self.in_lane(Lane::Blocks);
        let found = match blocks.ask(block::Request::new(asked)).await {
            Ok(found) => found,
            Err(error) => return absent(self.node_host(), height, error),
        };
        let chain = found.block.header.chain_id.as_str();
        if chain != self.chain_id() {
            return Err(ChainError::OtherChain {
                node: self.node_host().to_owned(),
                expected: self.chain_id().to_owned(),
                found: chain.to_owned(),
            });
        }
        let ask = || blocks.ask(block_results::Request::new(asked));
        let results = match ask().await {
            // they are written before the application has the block: by now they are there, or won't come any more
            Err(error) if error.is_without_results() && self.has_applied(height).await? => ask()
                .await
                .map_err(|error| match error.is_without_results() {
                    true => ChainError::Pruned {
                        node: self.node_host().to_owned(),
                        height,
                        reason: error.to_string(),
                    },
                    false => error,
                }),
            results => results,
        };
        let results = match results {
            Ok(results) => results,
            Err(error) => return absent(self.node_host(), height, error),
        };
        self.learn(height);
        decode::block(height, &found, results).map(Some)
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

/// What it means that a node gives no block: none yet, none any more, or an error.
fn absent(node: &str, height: u64, error: ChainError) -> Result<Option<BlockView>, ChainError> {
    if error.is_future_block() || error.is_without_results() {
        return Ok(None);
    }
    if error.is_pruned() {
        return Err(ChainError::Pruned {
            node: node.to_owned(),
            height,
            reason: error.to_string(),
        });
    }
    Err(error)
}
