//! Transactions as Rust clients sign and send them.

use tendermint_rpc::client::Client;

use crate::common::contract::{Ask, Do};
use crate::common::{self, Draft, Net, attribute, execute, send};

#[tokio::test]
async fn coins_move_and_fees_are_paid() {
    let net = Net::start().await;
    let (ann, ben) = (net.person(0), net.person(1));
    let before = net.balance(&ann.address).await;
    let done = net
        .succeed(&ann, Draft::of(&send(&ann, &ben.address, 1_000)).fee(25))
        .await;
    assert_eq!(net.balance(&ann.address).await, before - 1_025);
    assert_eq!(net.balance(&ben.address).await, before + 1_000);
    assert_eq!(net.account(&ann.address).await.sequence, 1);
    assert_eq!(attribute(&done, "tx", "fee").unwrap(), "25ustake");
    assert_eq!(
        attribute(&done, "message", "action").unwrap(),
        "/cosmos.bank.v1beta1.MsgSend"
    );
}

#[tokio::test]
async fn a_contract_can_be_instantiated_executed_and_queried() {
    let net = Net::start().await;
    let ann = net.person(0);
    let counter = net.counter(&ann, 5).await;
    let done = net
        .succeed(
            &ann,
            Draft::of(&execute(&ann, &counter, &Do::Increment { by: 2 })),
        )
        .await;
    assert_eq!(net.smart::<u64>(&counter, &Ask::Count {}).await, 7);
    assert_eq!(attribute(&done, "wasm", "count").unwrap(), "7");
    assert_eq!(attribute(&done, "wasm-counted", "by").unwrap(), ann.address);
    let found = net.client.tx(done.hash, false).await.unwrap();
    assert_eq!(found.tx_result, done.tx_result);
    assert_eq!((found.height, found.index), (done.height, 0));
}

#[tokio::test]
async fn a_browser_wallet_simulates_and_sends_by_rest() {
    let net = Net::start().await;
    let (ann, ben) = (net.person(0), net.person(1));
    let before = net.balance(&ben.address).await;
    let tx = net
        .sign(&ann, Draft::of(&send(&ann, &ben.address, 7)))
        .await;
    let body = format!(
        r#"{{"tx_bytes":"{}","mode":"BROADCAST_MODE_SYNC"}}"#,
        cosmwasm_std::to_base64(tx)
    );
    for (path, body, status, part) in [
        ("simulate", body.as_str(), 200, "gas_used"),
        ("txs", &body, 200, "\"code\":0"),
        ("txs", "{}", 400, "no tx_bytes"),
    ] {
        let request = format!(
            "POST /cosmos/tx/v1beta1/{path} HTTP/1.1\r\nhost: node\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        let answer = common::http(&net.handle, request).await;
        assert!(answer.0 == status && answer.1.contains(part), "{answer:?}");
    }
    assert_eq!(net.balance(&ben.address).await, before + 7);
}
