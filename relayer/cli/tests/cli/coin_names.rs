//! Commands show and read a coin by the name that its chain publishes.

use base64::prelude::{BASE64_STANDARD, Engine};
use cosmos_sdk_proto::cosmos::bank::v1beta1::{DenomUnit, Metadata, QueryDenomsMetadataResponse};
use cosmos_sdk_proto::traits::Message;
use faults::Proxy;
use serde_json::{Value, json};

use super::harness::{Net, assert_has};

const USDC: &str = "ibc/498A0751C798A0D9A389AA3691123DADA57DAA4FE165D5C75894505B876BA6E4";

/// Answers only the query for the coins' names, because the embedded chain has one coin and no name for it.
fn publish_usdc(request: &Value) -> Option<Value> {
    if request["params"]["path"] != "/cosmos.bank.v1beta1.Query/DenomsMetadata" {
        return None;
    }
    let usdc = Metadata {
        base: USDC.to_owned(),
        display: "usdc".to_owned(),
        symbol: "USDC".to_owned(),
        denom_units: vec![DenomUnit {
            denom: "usdc".to_owned(),
            exponent: 6,
            aliases: Vec::new(),
        }],
        ..Metadata::default()
    };
    let answer = QueryDenomsMetadataResponse {
        metadatas: vec![usdc],
        pagination: None,
    };
    let response = json!({
        "code": 0, "log": "", "info": "", "index": "0", "key": null, "proofOps": null, "codespace": "",
        "height": "1000", "value": BASE64_STANDARD.encode(answer.encode_to_vec()),
    });
    Some(json!({ "jsonrpc": "2.0", "id": request["id"], "result": { "response": response } }))
}

#[tokio::test(flavor = "multi_thread")]
async fn an_ibc_coin_is_written_and_shown_by_the_chains_name_for_it() {
    let net = Net::start();
    let group = net.create_group("Club", &[format!("Joe={}", net.address(0))], &[]);
    let proxy = Proxy::before(net.started["rpc"].as_str().unwrap()).await;
    let proxy = proxy.unwrap();
    proxy.take_shortcut(|request| std::future::ready(publish_usdc(&request)));
    let node = format!("--node={}", proxy.url());

    let propose = [
        "propose",
        &group,
        "--title=T",
        "--spend=Joe:12.5USDC",
        &node,
    ];
    assert_has(&net.text(0, &propose), &["pay 12.50 USDC to"]);
    let shown = net.json(0, &["group", "show", &group, "--proposal=1", &node]);
    let amount = &shown["content"]["actions"][0]["spend"]["amount"];
    assert_eq!(*amount, json!([{ "denom": USDC, "amount": "12500000" }]));
}
