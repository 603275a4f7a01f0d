//! A relayer that implements only the untyped methods.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_chain::Signer;
use folkmoot_commons::{Refusal, Rule};
use folkmoot_hub::Relayer;
use folkmoot_hub::internal::to_refusal;
use folkmoot_protocol::intake::ReceiptState;
use serde_json::{Value, json};

struct OnlyJson;

#[async_trait]
impl Relayer for OnlyJson {
    fn signer(&self, _: &str) -> Option<Arc<dyn Signer>> {
        None
    }

    async fn get(&self, path: &str) -> Result<Value, Refusal> {
        match path {
            "receipts/r1" => Ok(json!({ "receipt": "r1", "state": "carried" })),
            _ => Err(Rule::OutOfTurn.because(path)),
        }
    }
}

#[tokio::test]
async fn the_default_service_uses_the_untyped_methods_and_keeps_their_errors() {
    let relayer: &dyn Relayer = &OnlyJson;
    let service = relayer.service();
    let receipt = service.receipt("r1").await.unwrap();
    assert_eq!(receipt.state, ReceiptState::Carried);
    let refusal = to_refusal(service.receipt("r2").await.unwrap_err());
    assert!(matches!(refusal.rule, Rule::OutOfTurn));
    assert_eq!(refusal.detail, "receipts/r2");
}
