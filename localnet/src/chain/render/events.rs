//! Notifications for WebSocket subscribers.

use std::sync::Arc;

use serde_json::{Value, json};

use super::node::updated_params;
use super::{base64, blocks, hash, results};
use crate::chain::block::{Block, TxRecord};
use crate::rpc::{Notification, with_field};

type Attributes = Vec<(String, String)>;

fn of_event(name: &str) -> Attributes {
    vec![("tm.event".to_owned(), name.to_owned())]
}

/// The attributes that a subscription query can match: a transaction's hash, height and event attributes.
pub fn attributes(tx: &TxRecord) -> Attributes {
    let mut found = vec![
        ("tx.hash".to_owned(), hash(&tx.hash)),
        ("tx.height".to_owned(), tx.height.to_string()),
    ];
    for event in &tx.result.events {
        for attribute in &event.attributes {
            let key = format!("{}.{}", event.ty, attribute.key);
            found.push((key, attribute.value.clone()));
        }
    }
    found
}

/// The `Tx` event.
pub(crate) fn tx_event(tx: Arc<TxRecord>) -> Notification {
    let mut all = of_event("Tx");
    all.extend(attributes(&tx));
    Notification {
        kind: "tendermint/event/Tx",
        render: Box::new(move || tx_data(&tx)),
        attributes: all,
    }
}

fn tx_data(tx: &TxRecord) -> Value {
    let mut data = json!({
        "height": tx.height.to_string(),
        "index": tx.index,
        "tx": base64(&tx.bytes),
    });
    data["result"] = results::tx_result(&tx.result);
    omit_zero_values(&mut data);
    omit_zero_values(&mut data["result"]);
    with_field(json!({}), "TxResult", data)
}

/// CometBFT omits zeros and empty strings, but only in the `Tx` event.
fn omit_zero_values(value: &mut Value) {
    if let Value::Object(fields) = value {
        fields.retain(|_, value| *value != json!(0) && *value != json!("") && !value.is_null());
    }
}

/// The `NewBlock` event.
pub(crate) fn new_block(block: Arc<Block>) -> Notification {
    Notification {
        kind: "tendermint/event/NewBlock",
        render: Box::new(move || block_data(&block)),
        attributes: of_event("NewBlock"),
    }
}

fn block_data(block: &Block) -> Value {
    let mut result = json!({
        "events": [],
        "validator_updates": [],
        "consensus_param_updates": updated_params(),
        "app_hash": base64(&block.app_hash),
    });
    if !block.txs.is_empty() {
        let txs = block.txs.iter();
        result["tx_results"] = txs.map(|tx| results::tx_result(&tx.result)).collect();
    }
    with_field(blocks::block(block), "result_finalize_block", result)
}

/// The `NewBlockHeader` event.
pub(crate) fn new_header(block: Arc<Block>) -> Notification {
    Notification {
        kind: "tendermint/event/NewBlockHeader",
        render: Box::new(move || json!({"header": blocks::header(&block)})),
        attributes: of_event("NewBlockHeader"),
    }
}
