//! JSON for the results of transactions and queries.

use cosmwasm_std::Event;
use serde_json::{Value, json};

use super::node::updated_params;
use super::{base64, hash};
use crate::chain::block::{Block, TxRecord};
use crate::chain::error::AbciError;
use crate::chain::machine::TxResult;
use crate::rpc::with_field;

fn event(event: &Event) -> Value {
    let attributes = event
        .attributes
        .iter()
        .map(|attribute| json!({"key": attribute.key, "value": attribute.value, "index": true}));
    with_field(
        json!({"type": event.ty}),
        "attributes",
        attributes.collect(),
    )
}

fn data(bytes: &[u8]) -> Value {
    match bytes {
        [] => Value::Null,
        bytes => Value::from(base64(bytes)),
    }
}

pub fn tx_result(result: &TxResult) -> Value {
    let fields = json!({
        "code": result.code,
        "data": data(&result.data),
        "log": result.log,
        "info": "",
        "gas_wanted": result.gas_wanted.to_string(),
        "gas_used": result.gas_used.to_string(),
        "codespace": result.codespace,
    });
    with_field(fields, "events", result.events.iter().map(event).collect())
}

/// The empty result of a transaction that was not executed.
pub(crate) fn no_result() -> Value {
    tx_result(&TxResult {
        code: 0,
        codespace: String::new(),
        log: String::new(),
        data: Vec::new(),
        gas_wanted: 0,
        gas_used: 0,
        events: Vec::new(),
    })
}

/// The result of `tx`.
pub fn tx(record: &TxRecord) -> Value {
    let fields = json!({
        "hash": hash(&record.hash),
        "height": record.height.to_string(),
        "index": record.index,
        "tx": base64(&record.bytes),
    });
    with_field(fields, "tx_result", tx_result(&record.result))
}

/// A client can't compute the hash of a hidden transaction, which has no bytes.
fn result_in_block(record: &TxRecord) -> Value {
    let result = tx_result(&record.result);
    if record.bytes.is_empty() {
        return with_field(result, "hidden_tx", hash(&record.hash).into());
    }
    result
}

/// The result of `block_results`.
pub fn block_results(block: &Block) -> Value {
    let results = match block.txs.as_slice() {
        [] => Value::Null,
        txs => txs.iter().map(|tx| result_in_block(tx)).collect(),
    };
    let fields = json!({
        "height": block.height.to_string(),
        "finalize_block_events": [],
        "validator_updates": null,
        "consensus_param_updates": updated_params(),
        "app_hash": base64(&block.app_hash),
    });
    with_field(fields, "txs_results", results)
}

/// The response to an accepted broadcast.
pub fn broadcast(tx_hash: &[u8]) -> Value {
    json!({"code": 0, "data": "", "log": "", "codespace": "", "hash": hash(tx_hash)})
}

/// The response to a broadcast that was rejected before execution.
pub fn refused(tx_hash: &[u8], error: &AbciError) -> Value {
    json!({
        "code": error.code(),
        "data": "",
        "log": error.log(),
        "codespace": error.codespace(),
        "hash": hash(tx_hash),
    })
}

/// The `check_tx` part of a response.
pub fn check_tx(gas_wanted: u64, result: Result<u64, &AbciError>) -> Value {
    json!({
        "code": result.err().map_or(0, AbciError::code),
        "data": if result.is_ok() { json!("") } else { Value::Null },
        "log": result.err().map_or("", AbciError::log),
        "info": "",
        "gas_wanted": gas_wanted.to_string(),
        "gas_used": result.unwrap_or_default().to_string(),
        "events": [],
        "codespace": result.err().map_or("", AbciError::codespace),
    })
}

/// The result of `abci_query`. An application error is reported here, not as a JSON-RPC error.
pub fn query(height: u64, key: &[u8], result: &Result<Vec<u8>, AbciError>) -> Value {
    let error = result.as_ref().err();
    json!({
        "response": {
            "code": error.map_or(0, AbciError::code),
            "log": error.map_or("", AbciError::log),
            "info": "",
            "index": "0",
            "key": data(key),
            // An empty value is `""`, not null.
            "value": result.as_ref().map_or(Value::Null, |value| base64(value).into()),
            "proofOps": null,
            "height": height.to_string(),
            "codespace": error.map_or("", AbciError::codespace),
        },
    })
}
