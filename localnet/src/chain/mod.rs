//! The chain: an actor that owns the application, and the way to it.
//!
//! A transaction is decoded and its signatures are checked where the request is handled
//! (`client`), then the actor executes it (`actor`, `machine`) against the state (`store`) with the
//! modules (`auth`, `bank`, `wasm`) and puts it into a block (`ledger`). Replies wait in the
//! `outbox` until the `database` has committed and the `syncer` has synced it. What clients are
//! shown is written in `render` and `query`.

mod actor;
mod address;
mod api;
mod auth;
mod bank;
mod block;
mod calls;
mod client;
mod clock;
mod coins;
mod command;
mod database;
mod deliver;
mod error;
mod export;
mod feegrant;
mod file;
mod gas;
mod genesis;
mod json_file;
mod ledger;
mod machine;
mod making;
mod outbox;
mod public;
mod query;
mod render;
mod replay;
mod search;
mod snapshot;
mod start;
mod store;
mod syncer;
mod tx;
mod unwinding;
mod wasm;

pub use client::ChainClient;
pub use database::FileError;
pub use file::ChainFile;
pub use public::PublicClient;
pub use replay::{Replay, ReplayError, ReplayedBlock, replay};
pub use start::{StartError, start};
