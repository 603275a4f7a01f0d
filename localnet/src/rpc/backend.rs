//! The interface between the transport and the chain.

use std::future::Future;
use std::sync::Arc;

use axum::http::Extensions;
use serde_json::Value;
use tokio::sync::broadcast;

use super::error::RpcError;
use super::method::Method;

/// Handles RPC calls and publishes events.
pub trait Backend: Sized + Send + Sync + 'static {
    /// Returns the backend for the caller of one HTTP request, or `None` if the request doesn't say who that is.
    fn for_request(&self, extensions: &Extensions) -> Option<Self>;

    fn call(&self, method: Method) -> impl Future<Output = Result<Value, RpcError>> + Send;

    /// Subscribes to all future events.
    fn notifications(&self) -> broadcast::Receiver<Arc<Notification>>;
}

/// An event, which is sent to the subscribers whose query matches it.
pub struct Notification {
    /// CometBFT's type name for the data, such as `tendermint/event/Tx`.
    pub kind: &'static str,
    /// Builds the data lazily, because it is large and most events match no subscription.
    pub render: Box<dyn Fn() -> Value + Send + Sync>,
    /// The pairs that queries match against, in order. Keys are composite, such as `tm.event`.
    pub attributes: Vec<(String, String)>,
}
