//! The JSON-RPC client: queries, failover between nodes, and rate limiting.

mod batch;
mod block;
mod block_cache;
mod client;
mod credentials;
mod decode;
mod endpoint;
mod failover;
mod http;
mod lanes;
mod lenient_json;
mod pagination;
mod permissions;
mod prefetched;
mod queries;
mod search;
mod throttle;
mod transport;
pub(crate) mod websocket;

pub use client::Client;
pub use credentials::{set_token_source, token_for};
pub use http::http;
pub use lanes::Lane;
pub use lenient_json::from_value_lenient;
pub use pagination::Page;
pub use permissions::{Access, UploadRules};
