//! Searches the blocks, the relayer's databases and its log for a voter's choice.

use std::fs::File;
use std::path::Path;

use cosmwasm_std::Binary;
use serde_json::{Value, json};

use super::coop::Coop;
use crate::cli::harness::Daemon;
use crate::cli::relay::command;

/// Returns every transaction and its events as text.
fn blocks(coop: &Coop) -> String {
    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let node = coop.net.started["rpc"].as_str().unwrap();
        let http = harness::http::client();
        let call = async |method: &str, params: Value| {
            let request = json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params });
            let response = http.post(node).json(&request).send().await.unwrap();
            let body: Value = response.json().await.unwrap();
            body.get("result").unwrap().clone()
        };
        let status = call("status", json!({})).await;
        let last = status["sync_info"]["latest_block_height"].as_str().unwrap();
        let mut parts = Vec::new();
        for height in 1..=last.parse::<u64>().unwrap() {
            let params = json!({ "height": height.to_string() });
            let block = call("block", params.clone()).await;
            for transaction in block["block"]["data"]["txs"].as_array().unwrap() {
                let bytes = Binary::from_base64(transaction.as_str().unwrap()).unwrap();
                parts.push(String::from_utf8_lossy(&bytes).into_owned());
            }
            parts.push(call("block_results", params).await.to_string());
        }
        parts.concat()
    })
}

/// Returns the content of every file under a path as text.
fn files(path: &Path) -> String {
    match path.read_dir() {
        Ok(entries) => entries.map(|entry| files(&entry.unwrap().path())).collect(),
        Err(_) => String::from_utf8_lossy(&std::fs::read(path).unwrap()).into_owned(),
    }
}

/// Rules and tallies also have the word, but not as a choice.
fn has_abstention(text: &str) -> bool {
    let mut letters = text.to_ascii_lowercase();
    letters.retain(|letter| letter.is_ascii_alphabetic());
    ["choiceabstain", "choicevalueabstain", "selectionabstain"]
        .iter()
        .any(|form| letters.contains(form))
}

#[test]
fn no_database_log_or_transaction_holds_a_secret_choice() {
    let coop = Coop::with_tellers(&json!({ "secret_for": ["statement"] }));
    let folder = coop.net.folder.path();
    // Sam sends his ballot to the node, and Bob to the relayer.
    let abstain = |proposal: u64| {
        let mut relay = command(&coop.net, &["relay", "--json"]);
        let log = File::create(folder.join("relay.log")).unwrap();
        relay.env("FOLKMOOT_LOG", "debug").stderr(log);
        let (relay, started) = Daemon::start(relay);
        let (vote, api) = (
            format!("vote G {proposal} abstain"),
            started["api"].as_str().unwrap(),
        );
        coop.run(1, &vote).text();
        coop.as_bob(&format!("{vote} --relayer {api}")).text();
        relay.stop();
        [blocks(&coop), files(folder)]
    };

    coop.run(1, "propose G --title Move").text();
    for text in abstain(3) {
        assert!(text.contains("secret_vote") && !has_abstention(&text));
    }
    let log = coop.read("relay.log").to_lowercase();
    assert!(!log.is_empty() && !log.contains("abstain"), "{log}");

    // The same search finds the choice in an open vote.
    coop.run(1, "teller appoint G Sam Cy Eve").text();
    assert_eq!(abstain(4).map(|text| has_abstention(&text)), [true; 2]);
}
