//! The relayer's REST API.
//!
//! On the public address, members submit signed ballots and orders and look up their receipts. The handlers pass these to
//! [`folkmoot_engine::intake`]. On a second address, the operator reads probes and metrics.

pub mod access;
mod ballots;
mod followed_site;
mod links;
mod metrics;
pub(crate) mod middleware;
mod openapi;
mod orders;
mod probes;
mod problem;
mod receipts;
mod routes;
mod state;

pub use followed_site::FollowedSite;
pub use middleware::BodyLimit;
pub use problem::{ApiError, PROBLEM_JSON, no_such_method};
pub use routes::{cors, logged, openapi};
pub(crate) use routes::{serve, serve_operator};
pub use state::Api;

/// The maximum size of a request body, in bytes. It fits more than 100 ballots with reasons.
pub const MAX_BODY: usize = 64 * 1024;
