//! An embedded chain that unmodified CosmWasm clients can use as if it were a CometBFT 0.38 node with wasmd.
//!
//! ```no_run
//! # async fn example() -> Result<(), folkmoot_localnet::Error> {
//! use folkmoot_localnet::{Config, spawn};
//!
//! let chain = spawn(Config::default()).await?;
//! println!("{} runs at {}", chain.chain_id(), chain.rpc_url());
//! chain.shutdown().await?;
//! # Ok(()) }
//! ```
//!
//! The chain runs in this process and starts in milliseconds. It checks signed transactions as the SDK does, produces a
//! block per transaction or at an interval, and can skip time and revert to snapshots. It runs no wasm: the native
//! contracts in [`Config::codes`] run in place of their wasm files. Gas is a deterministic estimate.
//!
//! With [`Config::state`] it keeps every block in a SQLite file, and with [`Config::hosted`] it is
//! safe to expose to the internet.
//!
//! The `rpc` module is the transport, and does not depend on `chain`. Neither module knows about groups.

mod accounts;
mod chain;
mod config;
mod filter;
mod node;
mod rpc;
mod supervisor;

pub use accounts::{DevAccount, WalletError, dev_accounts};
pub use chain::{
    Call, ChainFile, Checkpoint, FileError, Replay, ReplayError, ReplayedBlock, replay,
};
pub use config::{BlockMode, Clock, Config, Hosted, NativeCode, Upgrade};
pub use filter::{TxContent, TxPart};
pub use node::{Caller, Code, Error, Handle, spawn};
pub use supervisor::{BlockTime, Supervisor, Trial};
