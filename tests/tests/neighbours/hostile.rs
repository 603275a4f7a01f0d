//! Helpers for controlling the hostile contract in `tests/neighbours`.

use serde::Serialize;
use serde_json::Value;

use super::chain::{Chain, Done, Person};

/// A handle to a contract that misbehaves on demand.
pub struct Hostile<'a> {
    chain: &'a Chain,
    pub address: String,
}

impl Chain {
    /// Instantiates a hostile contract, which accepts everything until it is configured.
    pub async fn hostile(&self, by: &Person) -> Hostile<'_> {
        Hostile {
            chain: self,
            address: self.contract(by, "hostile", &serde_json::json!({})).await,
        }
    }
}

impl Hostile<'_> {
    /// Sets how the contract responds to the message or query named `on`.
    pub async fn behaves(&self, by: &Person, on: &str, how: &Value) {
        let msg = serde_json::json!({"behave": {"on": on, "how": how}});
        self.chain.call(by, &self.address, &msg).await.ok();
    }

    /// Makes the contract send `messages`.
    pub async fn sends(&self, by: &Person, messages: &[Value]) -> Done {
        let msg = serde_json::json!({"send": {"messages": messages}});
        self.chain.call(by, &self.address, &msg).await
    }
}

/// Builds the `CosmosMsg` JSON for a call to `contract`.
pub fn message(contract: &str, msg: &impl Serialize) -> Value {
    serde_json::json!({"wasm": {"execute": {
        "contract_addr": contract, "msg": base64(msg), "funds": [],
    }}})
}

/// Encodes a message as base64 JSON, the form in which contracts embed it.
pub fn base64(msg: &impl Serialize) -> String {
    cosmwasm_std::to_json_binary(msg).unwrap().to_base64()
}
