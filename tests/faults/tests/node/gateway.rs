//! Transport faults, which arise between the client and the node: in gateways, API keys and connections.

use std::time::{Duration, Instant};

use faults::{Fault, Gate, Proxy, Rule};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::stage::{Stage, at, by_hash};

pub async fn nothing_is_changed_without_a_fault(stage: &Stage) {
    let sent = stage.sent().await;
    let path = format!("/block?height={}", sent.height);
    for seen in [
        stage.seen.get(&path).await.unwrap(),
        stage.seen.call("block", &at(sent.height)).await.unwrap(),
        stage.seen.call("tx", &by_hash(&sent.hash)).await.unwrap(),
        stage.seen.call("no_such_method", &json!({})).await.unwrap(),
        stage.seen.post("no JSON").await.unwrap(),
        stage
            .seen
            .post(r#"[{"jsonrpc":"2.0","id":1,"method":"health"},{"jsonrpc":"2.0","id":2,"method":"health"}]"#)
            .await
            .unwrap(),
    ] {
        assert!(seen["http"].is_u64(), "{seen}");
    }
    for (method, params) in [
        ("block", at(sent.height)),
        ("block_results", at(sent.height)),
        ("tx", by_hash(&sent.hash)),
        ("no_such_method", json!({})),
        ("block", json!({"height": 1})),
        ("block", json!([sent.height.to_string()])),
    ] {
        let (seen, real) = tokio::join!(
            stage.seen.call(method, &params),
            stage.real.call(method, &params)
        );
        assert_eq!(seen.unwrap(), real.unwrap(), "{method} {params}");
    }
    let requests = stage.proxy.requests();
    assert_eq!(requests["block"], 5, "{requests:?}");
    assert_eq!(requests["tx"], 2, "{requests:?}");
    assert_eq!(requests["batch"], 1, "{requests:?}");
    assert_eq!(requests["unknown"], 1, "{requests:?}");
}

pub async fn statuses_come_with_their_usual_bodies(stage: &Stage) {
    for (status, is_json, body) in [
        (401, false, json!("unauthorized")),
        (403, true, json!({"error": "api key expired"})),
        (429, true, json!({"message": "API rate limit exceeded"})),
        (500, false, json!("<html><h1>500</h1><hr>nginx</html>")),
        (502, false, json!("<html><h1>502</h1><hr>nginx</html>")),
    ] {
        stage.proxy.clear();
        stage.proxy.set(Fault::Status(status));
        let expected = json!({"http": status, "json": is_json, "body": body});
        let seen = stage.seen.call("status", &json!({})).await.unwrap();
        assert_eq!(seen, expected);
        assert_eq!(stage.seen.get("/status").await.unwrap(), expected);
    }
    stage.proxy.clear();
    stage.proxy.set(Fault::Status(429));
    let answer = folkmoot_outbound::tls::http_client()
        .build()
        .unwrap()
        .get(stage.proxy.url())
        .send()
        .await
        .unwrap();
    assert_eq!(answer.headers()["retry-after"], "3600");
    stage.proxy.clear();
    let spoilt = stage.proxy.spoilt();
    stage.proxy.set(Fault::Limited { a_second: 0 });
    let seen = stage.seen.call("status", &json!({})).await.unwrap();
    assert_eq!(seen["http"], 429);
    assert_eq!(stage.proxy.spoilt(), spoilt + 1);
    let answer = folkmoot_outbound::tls::http_client()
        .build()
        .unwrap()
        .get(stage.proxy.url())
        .send()
        .await
        .unwrap();
    assert_eq!(answer.headers()["retry-after"], "1");
    stage.proxy.clear();
    let seen = stage.seen.call("status", &json!({})).await.unwrap();
    assert_eq!(seen["http"], 200);
}

pub async fn pages_and_error_bodies_come_as_good_answers(stage: &Stage) {
    stage.proxy.set(Fault::Html);
    let seen = stage.seen.call("status", &json!({})).await.unwrap();
    assert_eq!((&seen["http"], &seen["json"]), (&json!(200), &json!(false)));
    let page = seen["body"].as_str().unwrap();
    assert!(page.starts_with("<!doctype html>"), "{page}");

    stage.proxy.clear();
    stage.proxy.set(Fault::ErrorBody);
    let seen = stage.seen.call("abci_info", &json!({})).await.unwrap();
    let error =
        json!({"code": -32603, "message": "Internal error", "data": "upstream request failed"});
    let body = json!({"jsonrpc": "2.0", "id": 1, "error": error});
    assert_eq!(seen, json!({"http": 200, "json": true, "body": body}));

    stage.proxy.clear();
    stage.proxy.set(Fault::Closed);
    let sent = stage.seen.broadcast("broadcast_tx_sync", b"a transaction");
    let error = &sent.await.unwrap()["body"]["error"];
    let said = "endpoint is closed while node is catching up";
    assert_eq!(
        (&error["code"], &error["data"]),
        (&json!(-32603), &json!(said))
    );
    let seen = stage.seen.call("status", &json!({})).await.unwrap();
    assert_eq!(seen["body"]["error"], json!(null));

    stage.proxy.clear();
    stage.proxy.set(Fault::OtherJson);
    let seen = stage.seen.call("abci_info", &json!({})).await.unwrap();
    let body = json!({"error": "no upstream", "path": "/"});
    assert_eq!(seen, json!({"http": 200, "json": true, "body": body}));
}

pub async fn a_node_that_is_gone_has_seen_nothing(stage: &Stage) {
    let tx = stage.gift().await;
    stage.proxy.set(Fault::Gone);
    assert!(stage.seen.call("status", &json!({})).await.is_err());
    let sent = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    assert!(sent.is_err(), "{sent:?}");
    stage.proxy.clear();
    // The transaction never arrived, so its sequence number is still unused.
    let sent = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    assert_eq!(sent.unwrap()["body"]["result"]["code"], 0);
}

pub async fn a_cut_answer_is_half_and_its_request_arrived(stage: &Stage) {
    stage.proxy.set(Fault::Cut);
    let client = folkmoot_outbound::tls::http_client().build().unwrap();
    let ask = json!({"jsonrpc": "2.0", "id": 1, "method": "status"});
    let mut answer = client
        .post(stage.proxy.url())
        .json(&ask)
        .send()
        .await
        .unwrap();
    assert_eq!(answer.status(), 200);
    let length = answer.content_length().unwrap();
    let mut body = Vec::new();
    let ended = loop {
        match answer.chunk().await {
            Ok(Some(part)) => body.extend(part),
            ended => break ended,
        }
    };
    assert!(ended.is_err());
    assert_eq!(body.len() as u64, length / 2);
    assert!(serde_json::from_slice::<Value>(&body).is_err());

    let tx = stage.gift().await;
    let hash = hex::encode_upper(Sha256::digest(&tx));
    let sent = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    assert!(sent.is_err(), "{sent:?}");
    stage.real.included(&hash).await.unwrap();
}

pub async fn what_arrives_twice_happens_once(stage: &Stage) {
    stage.proxy.set(Fault::Twice);
    let tx = stage.gift().await;
    let answer = stage.seen.broadcast("broadcast_tx_sync", &tx).await;
    let answer = answer.unwrap().to_string();
    assert!(answer.contains("tx already exists in cache"), "{answer}");
    let hash = hex::encode_upper(Sha256::digest(&tx));
    let found = stage.real.included(&hash).await.unwrap();
    assert_eq!(found["body"]["result"]["tx_result"]["code"], 0, "{found}");
}

pub async fn a_held_answer_comes_when_its_gate_opens(stage: &Stage) {
    let gate = Gate::default();
    stage
        .proxy
        .set(Rule::of(Fault::Held(gate.clone())).only(&["status"]));
    stage.proxy.set(Rule::of(Fault::Html).only(&["status"]));
    let nothing = json!({});
    let held = stage.seen.call("status", &nothing);
    tokio::pin!(held);
    tokio::select! {
        seen = &mut held => panic!("{seen:?} came through a closed gate"),
        () = gate.reached(1) => {}
    }
    // Other methods aren't held.
    stage.see("abci_info", &json!({})).await;
    tokio::select! {
        biased;
        seen = &mut held => panic!("{seen:?} came through a closed gate"),
        () = std::future::ready(()) => {}
    }
    gate.open();
    assert_eq!(held.await.unwrap()["json"], false);
    stage.proxy.clear();
    stage.proxy.set(Fault::Held(gate));
    stage.see("status", &json!({})).await;
}

pub async fn a_late_answer_is_late(stage: &Stage) {
    let late = Duration::from_millis(20);
    stage.proxy.set(Fault::Late(late));
    let from = Instant::now();
    stage.see("status", &json!({})).await;
    assert!(from.elapsed() >= late);
}

pub async fn a_fault_shows_with_its_methods_and_so_many_times(stage: &Stage) {
    let rule = Rule::of(Fault::Status(500)).only(&["status", "health"]);
    stage.proxy.set(rule.times(3));
    let mut seen = Vec::new();
    for method in [
        "abci_info",
        "status",
        "status",
        "health",
        "health",
        "status",
    ] {
        let answer = stage.seen.call(method, &json!({})).await.unwrap();
        seen.push(answer["http"].as_u64().unwrap());
    }
    assert_eq!(seen, [200, 500, 500, 500, 200, 200]);
}

pub async fn chance_is_the_same_from_the_same_seed(stage: &Stage) {
    let draws = async |seed| {
        let proxy = Proxy::seeded(&stage.real.rpc, seed).await.unwrap();
        proxy.set(Rule::of(Fault::Status(503)).odds(0.25));
        let client = folkmoot_outbound::tls::http_client().build().unwrap();
        let mut drawn = Vec::new();
        for nth in 0..200 {
            // Requests for other methods must not affect the random choices.
            if (seed + nth) % 3 == 0 {
                let _ = client
                    .get(format!("{}/abci_info", proxy.url()))
                    .send()
                    .await;
            }
            let answer = client.get(format!("{}/health", proxy.url())).send().await;
            drawn.push(answer.unwrap().status().as_u16() == 503);
        }
        drawn
    };
    let (first, again, other) = (draws(7).await, draws(7).await, draws(8).await);
    assert_eq!(first, again);
    assert_ne!(first, other);
    for drawn in [first, other] {
        let share = drawn.iter().filter(|shows| **shows).count();
        assert!((30..=70).contains(&share), "{share} of 200");
    }
    assert_eq!(stage.proxy.requests().get("health"), None);
}
