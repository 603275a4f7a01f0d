//! The relayer's REST API, with one file for each endpoint.
//!
//! On the public address, members submit signed ballots and orders and look up their receipts. On a second address, the
//! operator reads probes and metrics. The API decides nothing: it validates with the contract's own rules, and the contract
//! validates again.

mod admission;
mod ballots;
mod endpoint;
mod json;
mod local_client;
mod lookup;
mod metrics;
mod middleware;
mod orders;
mod probes;
mod problem;
mod proof;
mod query_cache;
mod receipts;
mod routes;
mod service;
mod signable;
mod signatures;
mod state;
mod transactions;

pub use folkmoot_protocol::intake::ReceiptProof;
pub(crate) use local_client::LocalClient;
pub(crate) use middleware::acceptor;
pub use problem::Problem;
pub use proof::SignedReceipt;
pub use routes::openapi;
pub(crate) use routes::{serve, serve_operator};
pub(crate) use state::AppState;

/// The maximum size of a request body, in bytes. It fits more than 100 ballots with reasons.
pub const MAX_BODY: usize = 64 * 1024;
