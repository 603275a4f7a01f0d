//! A persistent, public chain: its file, its limits on unknown accounts, and its export.

use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::path::Path;
use std::time::Duration;

use cosmwasm_std::Binary;
use folkmoot_localnet::{ChainFile, Config, Hosted, ReplayError, dev_accounts, replay, spawn};
use serde_json::json;
use tendermint_rpc::Order;
use tendermint_rpc::client::Client;
use tendermint_rpc::query::Query;

use crate::common::contract::{Ask, Do, Init};
use crate::common::{self, Draft, Net, Person, config, execute, instantiate, send};

fn kept_in(path: &Path) -> Config {
    Config {
        state: Some(path.to_owned()),
        ..config()
    }
}

async fn increment(net: &Net, person: &Person, counter: &str) {
    let message = execute(person, counter, &Do::Increment { by: 1 });
    net.succeed(person, Draft::of(&message)).await;
}

async fn height(net: &Net) -> u64 {
    let status = net.client.status().await.expect("the chain answers");
    status.sync_info.latest_block_height.value()
}

/// Starts a hosted chain. Returns it with its operator and a person who has no account yet.
async fn hosted(path: &Path) -> (Net, Person, Person) {
    let accounts = dev_accounts(7, 2, "wasm").expect("two accounts");
    let config = Config {
        hosted: Some(Hosted {
            operators: vec![(accounts[0].address.clone(), 1_000_000_000)],
        }),
        accounts: 0,
        ..kept_in(path)
    };
    let net = Net::with(config).await;
    (net, Person::of(&accounts[0]), Person::of(&accounts[1]))
}

#[tokio::test]
async fn a_block_is_saved_before_its_sender_gets_the_response() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("chain");
    let net = Net::with(kept_in(&path)).await;
    assert_eq!(net.handle.resumed_at(), None);
    let ann = net.person(0);
    let counter = net.counter(&ann, 7).await;
    increment(&net, &ann, &counter).await;
    // Copy the files as a power cut would leave them.
    let copy = folder.path().join("copy");
    std::fs::copy(&path, &copy).unwrap();
    std::fs::copy(
        path.with_file_name("chain-wal"),
        copy.with_file_name("copy-wal"),
    )
    .unwrap();
    let after_crash = Net::with(kept_in(&copy)).await;
    assert_eq!(after_crash.handle.resumed_at(), Some(3));
    assert_eq!(after_crash.smart::<u64>(&counter, &Ask::Count {}).await, 8);
}

#[tokio::test]
async fn a_json_chain_file_is_converted_and_its_original_kept() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("chain.json");
    let net = Net::start().await;
    let ann = net.person(0);
    let counter = net.counter(&ann, 7).await;
    let tip = net.client.latest_block().await.unwrap().block_id;
    net.own("folkmoot_save", json!({"path": path})).await;
    let original = std::fs::read(&path).unwrap();

    let net = Net::with(kept_in(&path)).await;
    assert_eq!(net.client.latest_block().await.unwrap().block_id, tip);
    increment(&net, &ann, &counter).await;
    assert_eq!(ChainFile::open(&path).unwrap().height(), 3);
    let kept = std::fs::read(folder.path().join("chain.json.format-1")).unwrap();
    assert_eq!(kept, original);
}

#[tokio::test]
async fn a_path_that_cannot_hold_the_chain_is_refused_at_the_start() {
    let folder = tempfile::tempdir().unwrap();
    let minutes = folder.path().join("minutes.txt");
    std::fs::write(&minutes, "my minutes").unwrap();
    let in_use = folder.path().join("in-use");
    let _running = Net::with(kept_in(&in_use)).await;
    for (path, reason) in [
        (folder.path().join("nowhere/chain"), "nowhere/chain"),
        (minutes.clone(), "minutes.txt"),
        (in_use, "another chain is running on it"),
    ] {
        let error = spawn(kept_in(&path)).await.err().unwrap().to_string();
        assert!(error.contains(reason), "{error}");
    }
    assert_eq!(std::fs::read_to_string(&minutes).unwrap(), "my minutes");
}

#[tokio::test]
async fn saving_replaces_only_a_saved_chain() {
    let folder = tempfile::tempdir().unwrap();
    let (own, saved) = (folder.path().join("own"), folder.path().join("a.json"));
    let net = Net::with(kept_in(&own)).await;
    let neighbour = folder.path().join("a.partial");
    std::fs::write(&neighbour, "my minutes").unwrap();
    for path in [&saved, &saved, &own] {
        net.own("folkmoot_save", json!({"path": path})).await;
    }
    let request =
        json!({"jsonrpc": "2.0", "id": 1, "method": "folkmoot_save", "params": [neighbour]});
    let answer = common::post(&net.handle, &request).await;
    assert!(answer.to_string().contains("not a saved chain"), "{answer}");
    assert_eq!(std::fs::read_to_string(&neighbour).unwrap(), "my minutes");
    assert_eq!(ChainFile::open(&own).unwrap().height(), 1);
}

#[tokio::test]
async fn a_web_page_can_read_but_not_control_the_chain() {
    let net = Net::start().await;
    let get = async |path: &str, headers: &str| {
        let request = format!("GET /{path} HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n");
        common::http(&net.handle, request).await
    };
    for headers in [
        "Host: 127.0.0.1\r\nOrigin: https://other.example",
        "Host: 127.0.0.1\r\nOrigin: null",
        "Host: localhost\r\nSec-Fetch-Site: cross-site",
        "Host: rebound.example\r\nUser-Agent: Mozilla/5.0",
    ] {
        let (_, body) = get("folkmoot_mine", headers).await;
        assert!(
            body.contains("a web page may not control"),
            "{headers}: {body}"
        );
        assert_eq!(get("status", headers).await.0, 200);
    }
    assert_eq!(height(&net).await, 1);
    assert_eq!(get("folkmoot_mine", "Host: 127.0.0.1").await.0, 200);
    assert_eq!(height(&net).await, 2);
}

#[tokio::test]
async fn a_quiet_chain_makes_idle_blocks_that_survive_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let config = kept_in(&folder.path().join("chain"));
    let net = Net::with(Config {
        idle_blocks: Some(Duration::from_millis(1)),
        ..config.clone()
    })
    .await;
    while height(&net).await < 10 {
        tokio::task::yield_now().await;
    }
    let ninth = net.client.block(9_u32).await.unwrap().block_id;
    net.handle.shutdown().await.unwrap();
    let net = Net::with(config).await;
    assert_eq!(net.client.block(9_u32).await.unwrap().block_id, ninth);
}

#[tokio::test]
async fn an_upgrade_sees_each_contract_and_changes_nothing_if_it_fails() {
    let folder = tempfile::tempdir().unwrap();
    let mut config = kept_in(&folder.path().join("chain"));
    let net = Net::with(config.clone()).await;
    let counter = net.counter(&net.person(0), 7).await;
    let before: Vec<Binary> = net.smart(&counter, &Ask::Keys {}).await;
    net.handle.shutdown().await.unwrap();

    config.upgrade = Some(|storage| {
        storage.set(b"half", b"done");
        Err("no way".to_owned())
    });
    let failed = spawn(config.clone()).await;
    let error = failed.err().unwrap().to_string();
    assert!(error.contains(&format!("{counter}: no way")), "{error}");
    config.upgrade = Some(|storage| {
        storage.set(b"upgraded", b"yes");
        Ok(true)
    });
    let net = Net::with(config).await;
    let after: Vec<Binary> = net.smart(&counter, &Ask::Keys {}).await;
    assert_eq!(after, [before, vec![b"upgraded".into()]].concat());
}

#[tokio::test]
async fn code_of_an_earlier_release_runs_as_the_later_native_contract() {
    let folder = tempfile::tempdir().unwrap();
    let mut config = kept_in(&folder.path().join("chain"));
    let net = Net::with(config.clone()).await;
    let counter = net.counter(&net.person(0), 7).await;
    net.handle.shutdown().await.unwrap();
    config.codes[0].version = "1.10.0".to_owned();
    let net = Net::with(config).await;
    assert_eq!(net.smart::<u64>(&counter, &Ask::Count {}).await, 7);
}

#[tokio::test]
async fn a_hosted_chain_refuses_control_methods() {
    let folder = tempfile::tempdir().unwrap();
    let (net, ..) = hosted(&folder.path().join("chain")).await;
    let path = folder.path().join("saved");
    for (method, params) in [
        ("folkmoot_advance_time", json!([60])),
        ("folkmoot_mine", json!([1])),
        ("folkmoot_snapshot", json!([])),
        ("folkmoot_revert", json!([1])),
        ("folkmoot_set_gas_price", json!(["1"])),
        ("folkmoot_save", json!([path])),
        ("folkmoot_load", json!([path])),
    ] {
        let request = json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params});
        let answer = common::post(&net.handle, &request).await;
        assert_eq!(answer["error"]["code"], -32601, "{method}: {answer}");
    }
    assert!(net.handle.accounts().is_empty());
}

#[tokio::test]
async fn on_a_hosted_chain_others_create_no_contract_and_have_a_daily_quota() {
    let folder = tempfile::tempdir().unwrap();
    let (net, operator, member) = hosted(&folder.path().join("chain")).await;
    let counter = net.counter(&operator, 0).await;
    let gift = send(&operator, &member.address, 1_000_000);
    net.succeed(&operator, Draft::of(&gift)).await;

    let founding = instantiate(&member, 1, &Init::default(), None);
    let refused = net.send(&member, Draft::of(&founding)).await;
    assert!(
        refused.log.contains("only this site's operator"),
        "{refused:?}"
    );

    let store = |person, key: u8| {
        let (key, bytes) = (key.to_string(), 400_000);
        Draft::of(&execute(person, &counter, &Do::Store { key, bytes })).gas(20_000_000)
    };
    for key in 0..3 {
        net.succeed(&member, store(&member, key)).await;
    }
    let refused = net.send(&member, store(&member, 3)).await;
    assert!(refused.log.contains("1000000 bytes a day"), "{refused:?}");
    net.succeed(&operator, store(&operator, 3)).await;
}

#[tokio::test]
async fn an_export_replays_to_the_same_hashes_and_a_changed_one_does_not() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("chain");
    let (net, operator, _) = hosted(&path).await;
    let counter = net.counter(&operator, 0).await;
    increment(&net, &operator, &counter).await;
    increment(&net, &operator, &counter).await;
    let tip = net.client.latest_block().await.unwrap();
    let (top, hash) = (tip.block.header.height.value(), tip.block_id.hash);
    let mut export = Vec::new();
    ChainFile::open(&path).unwrap().export(&mut export).unwrap();
    let run = |export: &[u8]| replay(export, &[config().codes], &BTreeSet::from([top]));

    let found = run(&export).unwrap();
    assert_eq!(found.blocks[&top].hash, hash.as_bytes());
    assert_eq!((found.height, found.transactions), (top, 3));
    assert_eq!(found.operators, [operator.address]);

    let mut text = String::new();
    let mut decoder = flate2::read::GzDecoder::new(export.as_slice());
    decoder.read_to_string(&mut text).unwrap();
    let without = |index: usize| {
        let mut lines: Vec<&str> = text.lines().collect();
        lines.remove(index);
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), Default::default());
        encoder.write_all(lines.join("\n").as_bytes()).unwrap();
        run(&encoder.finish().unwrap()).unwrap_err()
    };
    assert!(matches!(
        without(4),
        ReplayError::Diverged { height: 4, .. }
    ));
    assert!(matches!(without(5), ReplayError::Malformed(_)));
    let cut_short = run(&export[..export.len() / 2]).unwrap_err();
    assert!(matches!(cut_short, ReplayError::Malformed(_)));
}

#[tokio::test]
async fn payments_to_an_address_are_found_among_more_transactions_than_a_search_reads() {
    let folder = tempfile::tempdir().unwrap();
    let (net, operator, stranger) = hosted(&folder.path().join("chain")).await;
    let paid = Draft::of(&send(&operator, &stranger.address, 5));
    let paid = net.run(&operator, paid).await;
    for _ in 0..2_000 {
        let other = Draft::of(&send(&operator, &operator.address, 1));
        assert!(net.send(&operator, other).await.code.is_ok());
    }
    let search = async |key: &str| {
        let query = Query::eq(key, stranger.address.as_str());
        (net.client.tx_search(query, false, 1, 10, Order::Ascending)).await
    };
    let found = search("transfer.recipient").await.unwrap();
    assert_eq!((found.total_count, found.txs[0].hash), (1, paid.hash));
    let refused = search("transfer.sender").await.unwrap_err().to_string();
    assert!(refused.contains("more than 2000 transactions"), "{refused}");
}
