//! The chain: an actor that owns the state, and clients that send it commands.
//!
//! `actor::client` decodes a transaction and verifies its signatures in the request's task. The `actor` then has the
//! `machine` execute it against the `store`, using the `auth`, `bank`, `feegrant` and `wasm` modules, and appends a
//! block. Replies wait in the outbox until `persistence` has committed the block and synced it to disk. `render` and
//! `query` build the responses.

mod actor;
mod address;
mod auth;
mod bank;
mod block;
mod clock;
mod coins;
mod deliver;
mod error;
mod feegrant;
mod gas;
mod genesis;
mod host_api;
mod machine;
mod panic_recovery;
mod persistence;
mod query;
mod render;
mod search;
mod store;
mod tx;
mod visibility;
mod wasm;

pub use actor::client::ChainClient;
pub(crate) use actor::public_client::PublicClient;
pub use actor::start::{StartError, start};
pub use persistence::chain_file::ChainFile;
pub use persistence::checkpoint::Checkpoint;
pub use persistence::database::FileError;
pub use persistence::replay::{Call, Replay, ReplayError, ReplayedBlock, replay};
