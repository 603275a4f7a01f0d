//! Names the Rust items that the user docs show. Every other item may change in any release.

#![expect(unused_imports, reason = "naming an item is the check")]

// docs/integrating/contract.md
use folkmoot_api::msg::{ExecuteMsg, InstantiateMsg, QueryMsg, SignedOrder};
// docs/integrating/verify-a-vote.md
use folkmoot_audit::read_record;
use folkmoot_booth::{encrypt, verify};
// docs/integrating/commons-api.md
use folkmoot_client::Client;
use folkmoot_protocol::intake::Service;
// docs/integrating/signing.md
use folkmoot_rules::{BallotFields, OrderFields, content_hash, outcome};
use serde_json::json;

#[test]
fn the_documented_items_exist_and_a_message_lists_its_payments() {
    let _ = (<dyn Service>::group_order_form, <dyn Service>::submit_order);
    let spend = json!({ "spend": { "to": "wasm1payee", "amount": [{ "denom": "ustake", "amount": "5" }] } });
    let message = json!({ "propose": { "proposal": { "title": "Flour", "actions": [spend] } } });
    let message: ExecuteMsg = serde_json::from_value(message).unwrap();
    assert_eq!(message.payments(), ["5ustake to wasm1payee"]);
}
