//! CometBFT's RPC transport: JSON-RPC over POST, URIs over GET, and a WebSocket.
//!
//! This module does not depend on the chain. It parses a request into a [`Method`] and passes it to a [`Backend`],
//! which returns JSON and publishes [`Notification`]s for subscribers.

mod backend;
mod envelope;
mod error;
mod http;
mod method;
mod origin;
mod params;
mod password;
mod query;
mod rest;
mod server;
mod state;
mod subscriptions;
mod uri;
mod websocket;

pub use backend::{Backend, Notification};
pub(crate) use envelope::Request;
pub(crate) use envelope::with_field;
pub use error::RpcError;
pub(crate) use http::answer;
pub use method::Method;
pub use origin::Source;
pub use params::{Count, Hex, Number, Page, TxBytes, page_size};
pub use password::Password;
pub use query::Query;
pub use server::{public_routes, serve};
