//! Faults on the websocket.

use conformance::socket::Socket;
use faults::{Fault, Rule};
use serde_json::{Value, json};

use super::stage::Stage;

fn is_block(message: &Value) -> bool {
    message["result"]["data"]["type"] == "tendermint/event/NewBlock"
}

pub async fn blocks_are_announced_unless_the_node_stalls(stage: &Stage) {
    let mut socket = Socket::connect(&stage.proxy.url()).await.unwrap();
    let ask = json!({
        "jsonrpc": "2.0", "id": 1, "method": "subscribe", "params": {"query": "tm.event='NewBlock'"},
    });
    socket.send(&ask.to_string()).await.unwrap();
    socket.next(|message| message["id"] == 1).await.unwrap();
    stage.blocks(1).await;
    socket.next(is_block).await.unwrap();
    socket.ping().await.unwrap();
    assert_eq!(stage.proxy.requests()["websocket"], 1);

    let at = stage.proxy.height().await.unwrap();
    stage.proxy.set(Fault::Stalled { at });
    stage.blocks(2).await;
    // The node's reply would follow the block events, and it doesn't arrive either.
    let health = json!({"jsonrpc": "2.0", "id": 2, "method": "health"});
    socket.send(&health.to_string()).await.unwrap();
    let heard = socket.silence(|message| message["id"] == 2).await;
    assert_eq!(heard, Value::Null);
}

pub async fn a_socket_is_refused(stage: &Stage) {
    stage
        .proxy
        .set(Rule::of(Fault::Status(404)).only(&["websocket"]));
    let refused = Socket::connect(&stage.proxy.url()).await.err().unwrap();
    assert!(format!("{refused:#}").contains("404"), "{refused:#}");
    stage.see("status", &json!({})).await;
    stage.proxy.clear();
    stage.proxy.set(Rule::of(Fault::Gone).only(&["websocket"]));
    assert!(Socket::connect(&stage.proxy.url()).await.is_err());
    stage.proxy.clear();
    Socket::connect(&stage.proxy.url()).await.unwrap();
}
