//! A client for CosmWasm chains. It knows nothing about groups.
//!
//! - [`Client`] queries nodes, with failover and rate limiting.
//! - [`Writer`] signs, broadcasts and retries the transactions of one account.
//! - [`BlockReader`] reads blocks in order, and [`KnownBlocks`] detects rollbacks.
//! - [`keystore`] stores encrypted keys.
//!
//! The reader and the writer are generic over [`Node`], so tests can run them against a node that misreports, stalls
//! and loses responses, as well as against a real one.

mod blocks;
pub mod clock;
mod error;
mod fee_grant;
mod gas;
pub mod in_process;
pub mod keystore;
mod node;
mod node_url;
pub mod read_rule;
mod rpc;
mod signer;
mod text;
mod tx;
mod types;
mod writer;

pub use blocks::UnsavedBlocks;
pub use blocks::{BlockFeed, BlockReader, BlockSubscription, KnownBlocks, LagTimer, PollConfig};
pub use error::{ChainError, Refusal};
pub use fee_grant::{FeeGrant, GrantPeriod};
pub use gas::{FeeMarket, GasPrice, GasPriceError, is_denom};
pub use node::Node;
pub use node_url::connection_failure;
pub use node_url::no_scheme;
pub use rpc::{Access, Lane, UploadRules, set_token_source, token_for};
pub use rpc::{Client, Page, from_value_lenient, http};
pub use signer::{COSMOS_PATH, LocalSigner, Signer, SignerError};
pub(crate) use signer::{derive, derive_accounts, key_of_hex};
pub use text::{folded, read_text};
pub use tx::{
    Draft, Signed, TxOutcome, coin, execute, gzipped, instantiate, instantiate2, migrate, send,
    store_code, tx_outcome,
};
pub use types::{
    Account, BlockView, Checksum, CodeInfo, ContractInfo, Event, Retention, Simulation, Status,
    TxHash, TxHashError, TxResult, attribute,
};
pub use writer::{
    BroadcastHook, Gas, GasPriceTooHigh, Included, Job, PendingTx, Prices, SimulationCheck,
    WriteError, Writer, WriterConfig,
};

#[cfg(test)]
mod fake_node;
