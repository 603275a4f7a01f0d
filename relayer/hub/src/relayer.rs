//! The interface to the relayer that hosts the hub.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_chain::Signer;
use folkmoot_commons::{Refusal, Rule};
use serde_json::Value;

/// The services that the hub needs from the relayer that hosts it.
#[async_trait]
pub trait Relayer: Send + Sync {
    /// Returns the key of a group's account. A server writes for the cooperatives whose keys it has.
    fn signer(&self, group: &str) -> Option<Arc<dyn Signer>>;

    /// Posts to the relayer's REST API, at a path below `/api/v1/`.
    async fn post(&self, path: &str, body: Value) -> Result<Value, Refusal>;

    /// Reads from the relayer's REST API. The default implementation finds nothing.
    async fn get(&self, path: &str) -> Result<Value, Refusal> {
        Err(Rule::Unknown.because(format!("there is nothing at {path}")))
    }
}
