//! The relayer's REST API.
//!
//! On the public address, members submit signed ballots and orders and look up their receipts. The handlers pass these to
//! [`folkmoot_engine::intake`]. On a second address, the operator reads probes and metrics.

mod arrivals;
mod ballot_boxes;
mod ballots;
mod followed_site;
mod former_address;
mod group_code;
mod links;
mod local_client;
mod metrics;
pub(crate) mod middleware;
mod openapi;
mod orders;
mod probes;
mod problem;
mod proposals;
mod read_access;
mod receipts;
mod routes;
mod state;

use folkmoot_http::ApiError;
pub(crate) use followed_site::FollowedSite;
pub(crate) use local_client::LocalClient;
pub(crate) use middleware::acceptor;
pub use routes::openapi;
pub(crate) use routes::{serve, serve_operator};
pub(crate) use state::AppState;

/// The maximum size of a request body, in bytes. It fits more than 100 ballots with reasons.
pub const MAX_BODY: usize = 64 * 1024;
