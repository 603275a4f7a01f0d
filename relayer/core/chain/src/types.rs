//! Plain data types for blocks, transactions, accounts and contracts.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use thiserror::Error;

/// A node's view of the latest block.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Status {
    /// The id of the node's chain.
    pub chain_id: String,
    /// The latest block's height.
    pub height: u64,
    /// The latest block's hash, in upper-case hexadecimal.
    pub hash: String,
    /// The latest block's time, in Unix seconds.
    pub time: u64,
    /// Whether the node is still syncing, so that its latest block isn't the chain's.
    pub catching_up: bool,
    /// Whether this is the embedded chain, which may produce blocks only on demand. Real chains produce them
    /// continuously.
    pub is_embedded: bool,
}

/// How much history a node can serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    /// The height of the oldest block that the node still has.
    pub earliest: u64,
    /// Whether the node indexes transactions.
    pub is_indexed: bool,
}

impl Status {
    /// Whether the node's height says nothing about the chain's yet, so that a low height is no sign of a rollback.
    ///
    /// A network that waits for its validators reports height 0, whichever height it will start at.
    pub(crate) fn is_starting(&self) -> bool {
        self.catching_up || self.height == 0
    }

    /// Whether the node has finished starting and still lacks the block at `height`.
    pub fn is_below(&self, height: u64) -> bool {
        !self.is_starting() && self.height < height
    }
}

/// An account's number and sequence, both of which a signature covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Account {
    /// The account number, which never changes.
    pub number: u64,
    /// The sequence of the account's next transaction.
    pub sequence: u64,
}

/// A transaction's SHA-256 hash, displayed in upper-case hexadecimal.
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct TxHash([u8; 32]);

/// The error for text that isn't a valid transaction hash.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("transaction hash {0} is not 64 hexadecimal digits")]
pub struct TxHashError(String);

impl TxHash {
    /// Hashes the bytes of a signed transaction.
    pub fn of(tx: &[u8]) -> Self {
        Self(Sha256::digest(tx).into())
    }

    /// Returns the raw digest.
    pub fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

impl From<[u8; 32]> for TxHash {
    fn from(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }
}

impl fmt::Display for TxHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hex::encode_upper(self.0))
    }
}

impl fmt::Debug for TxHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for TxHash {
    type Err = TxHashError;

    fn from_str(text: &str) -> Result<Self, TxHashError> {
        let mut bytes = [0; 32];
        hex::decode_to_slice(text, &mut bytes)
            .map_err(|_| TxHashError(text.chars().take(80).collect()))?;
        Ok(Self(bytes))
    }
}

impl TryFrom<String> for TxHash {
    type Error = TxHashError;

    fn try_from(text: String) -> Result<Self, TxHashError> {
        text.parse()
    }
}

impl From<TxHash> for String {
    fn from(hash: TxHash) -> Self {
        hash.to_string()
    }
}

/// An ABCI event, emitted by a transaction or a block.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The event type, such as `wasm` or `transfer`.
    pub kind: String,
    /// The key-value pairs, in order. A key may repeat.
    pub attributes: Vec<(String, String)>,
}

impl Event {
    /// Returns the value of the first attribute with this key.
    pub fn attribute(&self, key: &str) -> Option<&str> {
        self.attributes
            .iter()
            .find_map(|(found, value)| (found == key).then_some(value.as_str()))
    }
}

/// Returns the first value of `key` among the events of type `kind`.
pub fn attribute<'a>(events: &'a [Event], kind: &str, key: &str) -> Option<&'a str> {
    events
        .iter()
        .filter(|event| event.kind == kind)
        .find_map(|event| event.attribute(key))
}

/// The result of a transaction that was included in a block.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TxResult {
    /// The hash that identifies the transaction.
    pub hash: TxHash,
    /// The height of the block that includes it.
    pub height: u64,
    /// The ABCI result code, which is 0 on success.
    pub code: u32,
    /// The module that defines a non-zero code.
    pub codespace: String,
    /// The chain's log, which holds the error message on failure.
    pub log: String,
    /// The gas limit.
    pub gas_wanted: u64,
    /// The gas actually consumed.
    pub gas_used: u64,
    /// The events, in the order emitted.
    pub events: Vec<Event>,
    /// The responses to the messages, as an encoded `TxMsgData`.
    #[serde(skip)]
    pub data: Vec<u8>,
}

/// A block with the results of its transactions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BlockView {
    /// The block height, starting at 1.
    pub height: u64,
    /// The block time, in Unix seconds.
    pub time: u64,
    /// The block hash, in upper-case hexadecimal.
    pub hash: String,
    /// The previous block's hash, or an empty string for the first block.
    pub parent: String,
    /// All transactions in order, including failed ones.
    pub txs: Vec<TxResult>,
    /// Events emitted outside transactions by the chain's own modules, such as governance or a scheduler.
    pub events: Vec<Event>,
}

impl BlockView {
    /// Whether this block can come directly after the block with this hash.
    ///
    /// A chain that starts from exported state continues at the next height, and its first block has no parent.
    pub fn follows(&self, hash: &str) -> bool {
        self.parent.is_empty() || self.parent == hash
    }
}

/// The result of simulating a transaction against the current state.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Simulation {
    /// The gas consumed, without any safety margin.
    pub gas: u64,
    /// The events that the transaction would emit.
    pub events: Vec<Event>,
}

/// A contract's on-chain metadata.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ContractInfo {
    /// The contract's bech32 address.
    pub address: String,
    /// The id of the code that the contract currently runs.
    pub code_id: u64,
    /// The address that instantiated the contract.
    pub creator: String,
    /// The address that may migrate the contract, or `None` if nobody can.
    pub admin: Option<String>,
    /// The human-readable label given at instantiation.
    pub label: String,
    /// The height of the instantiation, if the chain reports it.
    pub created: Option<u64>,
}

/// The SHA-256 checksum of a contract's wasm code.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Checksum(pub [u8; 32]);

impl fmt::Display for Checksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hex::encode(self.0))
    }
}

impl fmt::Debug for Checksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for Checksum {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Checksum {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let bytes = hex::FromHex::from_hex(String::deserialize(deserializer)?);
        bytes.map(Self).map_err(serde::de::Error::custom)
    }
}

/// A stored code's on-chain metadata.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeInfo {
    /// The id that the chain assigned on upload.
    pub id: u64,
    /// The address that uploaded the code.
    pub creator: String,
    /// The checksum of the uncompressed wasm.
    pub checksum: Checksum,
}
