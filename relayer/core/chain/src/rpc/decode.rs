//! A node's responses, with only the fields that we use. A new field or type of key elsewhere can't make them unreadable.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::de::Error;
use serde::{Deserialize, Deserializer};
use tendermint::Time;

use crate::{BlockView, ChainError, Event, Refusal, Retention, Status, TxHash, TxResult};

/// The moniker of the embedded chain's node.
const EMBEDDED: &str = "folkmoot-localnet";

/// An integer, with or without quotes. A negative one, such as -1 for unlimited gas, becomes 0.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Number(pub u64);

impl<'de> Deserialize<'de> for Number {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(untagged)]
        enum Written {
            Bare(i64),
            Quoted(String),
        }
        let signed = match Written::deserialize(deserializer)? {
            Written::Bare(number) => number,
            Written::Quoted(text) => text.parse().map_err(D::Error::custom)?,
        };
        Ok(Self(u64::try_from(signed).unwrap_or(0)))
    }
}

/// Bytes in base64.
#[derive(Debug, Default)]
pub(super) struct Bytes(pub Vec<u8>);

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text: String = or_default(deserializer)?;
        let bytes = BASE64_STANDARD.decode(text);
        bytes.map(Self).map_err(D::Error::custom)
    }
}

/// Go writes an empty list or text as `null`.
fn or_default<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de> + Default,
{
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

fn unix_seconds(time: Time) -> u64 {
    u64::try_from(time.unix_timestamp()).unwrap_or(0)
}

#[derive(Deserialize)]
pub(super) struct StatusResponse {
    node_info: NodeInfo,
    sync_info: SyncInfo,
}

#[derive(Deserialize)]
struct NodeInfo {
    network: String,
    #[serde(default)]
    moniker: String,
    #[serde(default)]
    other: OtherInfo,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OtherInfo {
    tx_index: String,
}

#[derive(Deserialize)]
struct SyncInfo {
    latest_block_height: Number,
    latest_block_hash: String,
    latest_block_time: Time,
    #[serde(default)]
    earliest_block_height: Number,
    catching_up: bool,
}

impl StatusResponse {
    pub(super) fn status(&self) -> Status {
        Status {
            chain_id: self.node_info.network.clone(),
            height: self.sync_info.latest_block_height.0,
            hash: self.sync_info.latest_block_hash.to_ascii_uppercase(),
            time: unix_seconds(self.sync_info.latest_block_time),
            catching_up: self.sync_info.catching_up,
            is_embedded: self.node_info.moniker == EMBEDDED,
        }
    }

    pub(super) fn retention(&self) -> Retention {
        Retention {
            earliest: self.sync_info.earliest_block_height.0,
            is_indexed: self.node_info.other.tx_index == "on",
        }
    }
}

/// An answer that the node passes on from its application.
#[derive(Deserialize)]
pub(super) struct Abci<T> {
    pub response: T,
}

#[derive(Deserialize)]
pub(super) struct AbciInfo {
    #[serde(default)]
    pub last_block_height: Number,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct AbciQuery {
    code: u32,
    codespace: String,
    log: String,
    value: Bytes,
    pub height: Number,
}

impl AbciQuery {
    pub(super) fn into_value(self) -> Result<Vec<u8>, Refusal> {
        if self.code == 0 {
            return Ok(self.value.0);
        }
        Err(Refusal {
            code: self.code,
            codespace: self.codespace,
            log: self.log,
        })
    }
}

#[derive(Deserialize)]
pub(super) struct BroadcastResponse {
    code: u32,
    #[serde(default)]
    codespace: String,
    #[serde(default)]
    log: String,
}

impl BroadcastResponse {
    /// Returns `None` if the transaction is in the mempool, perhaps from an earlier broadcast.
    pub(super) fn into_refusal(self) -> Option<Refusal> {
        const ALREADY_IN_MEMPOOL: u32 = 19;
        let refusal = Refusal {
            code: self.code,
            codespace: self.codespace,
            log: self.log,
        };
        (refusal.code != 0 && !refusal.is_sdk(ALREADY_IN_MEMPOOL)).then_some(refusal)
    }
}

#[derive(Deserialize)]
pub(super) struct SearchResponse {
    #[serde(deserialize_with = "or_default")]
    pub txs: Vec<SearchHit>,
    pub total_count: Number,
}

#[derive(Deserialize)]
pub(super) struct SearchHit {
    pub height: Number,
}

#[derive(Deserialize)]
pub(super) struct TxResponse {
    pub height: Number,
    pub tx_result: Execution,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Execution {
    code: u32,
    codespace: String,
    log: String,
    gas_wanted: Number,
    gas_used: Number,
    #[serde(deserialize_with = "or_default")]
    events: Vec<EmittedEvent>,
    data: Bytes,
    /// A site names a transaction by its hash if the caller may not read it. The block then has no bytes for it.
    hidden_tx: Option<TxHash>,
}

impl Execution {
    pub(super) fn into_result(self, hash: TxHash, height: u64) -> TxResult {
        TxResult {
            hash,
            height,
            code: self.code,
            codespace: self.codespace,
            log: self.log,
            gas_wanted: self.gas_wanted.0,
            gas_used: self.gas_used.0,
            events: self
                .events
                .into_iter()
                .map(EmittedEvent::into_event)
                .collect(),
            data: self.data.0,
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct EmittedEvent {
    r#type: String,
    #[serde(deserialize_with = "or_default")]
    attributes: Vec<Attribute>,
}

#[derive(Deserialize)]
struct Attribute {
    key: Option<String>,
    value: Option<String>,
}

impl EmittedEvent {
    fn into_event(self) -> Event {
        let pair = |Attribute { key, value }| (key.unwrap_or_default(), value.unwrap_or_default());
        Event {
            kind: self.r#type,
            attributes: self.attributes.into_iter().map(pair).collect(),
        }
    }
}

#[derive(Deserialize)]
pub(super) struct BlockResponse {
    block_id: BlockId,
    block: Block,
}

#[derive(Default, Deserialize)]
struct BlockId {
    hash: String,
}

#[derive(Deserialize)]
struct Block {
    header: Header,
    data: BlockData,
}

#[derive(Deserialize)]
struct Header {
    chain_id: String,
    height: Number,
    time: Time,
    #[serde(default, deserialize_with = "or_default")]
    last_block_id: BlockId,
}

#[derive(Deserialize)]
struct BlockData {
    txs: Option<Vec<Bytes>>,
}

#[derive(Deserialize)]
pub(super) struct ResultsResponse {
    #[expect(
        dead_code,
        reason = "without a required field, any object would pass for an empty block"
    )]
    height: Number,
    txs_results: Option<Vec<Execution>>,
    /// Before CometBFT 0.38, block events came in this list and the next.
    begin_block_events: Option<Vec<EmittedEvent>>,
    end_block_events: Option<Vec<EmittedEvent>>,
    finalize_block_events: Option<Vec<EmittedEvent>>,
}

impl BlockResponse {
    pub(super) fn chain_id(&self) -> &str {
        &self.block.header.chain_id
    }

    /// Joins the block that was requested at `height` with its results.
    pub(super) fn into_view(
        self,
        height: u64,
        results: ResultsResponse,
    ) -> Result<BlockView, ChainError> {
        let Block { header, data } = self.block;
        let txs = data.txs.unwrap_or_default();
        let executions = results.txs_results.unwrap_or_default();
        let unreadable = |reason: String| ChainError::Decode {
            what: format!("block {height}"),
            reason,
        };
        if header.height.0 != height {
            return Err(unreadable(format!("it is block {}", header.height.0)));
        }
        if txs.len() != executions.len() {
            let (txs, results) = (txs.len(), executions.len());
            return Err(unreadable(format!(
                "it has {txs} transactions and {results} results"
            )));
        }
        let txs = txs.iter().zip(executions);
        let txs = txs.map(|(tx, execution)| {
            let hidden = execution.hidden_tx.filter(|_| tx.0.is_empty());
            execution.into_result(hidden.unwrap_or_else(|| TxHash::of(&tx.0)), height)
        });
        let lists = [
            results.begin_block_events,
            results.end_block_events,
            results.finalize_block_events,
        ];
        let events = lists.into_iter().flatten().flatten();
        Ok(BlockView {
            height,
            time: unix_seconds(header.time),
            hash: self.block_id.hash.to_ascii_uppercase(),
            parent: header.last_block_id.hash.to_ascii_uppercase(),
            txs: txs.collect(),
            events: events.map(EmittedEvent::into_event).collect(),
        })
    }
}
