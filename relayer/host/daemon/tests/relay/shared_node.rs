//! A relayer with the web app, whose engine and journal share somebody else's node.

use std::sync::Arc;

use faults::{Fault, Gate, Rule};
use folkmoot_daemon::relay::{Environment, Relay, Signers, start};
use folkmoot_group::msg::ExecuteMsg;
use harness::builders::account;
use harness::proxied::ProxiedChain;

async fn relay_with_pages(behind: &ProxiedChain) -> Relay {
    let mut config = behind.world.config("relay.db");
    config.nodes = vec![behind.proxy.url()];
    config.pages = Some(Default::default());
    let signers = Signers::default()
        .with_group(&behind.north, Arc::new(account("north's relayer")))
        .with_group(&behind.south, Arc::new(account("south's relayer")));
    let clock = behind.world.clock.clone();
    start(&config, signers, Environment::new(clock))
        .await
        .unwrap()
}

async fn catch_up(relay: &Relay) {
    relay.settle().await.unwrap();
    relay.refresh_pages().await.unwrap();
}

fn calls(behind: &ProxiedChain, method: &str) -> u64 {
    behind.proxy.requests().get(method).copied().unwrap_or(0)
}

async fn assert_pages_answer(behind: &ProxiedChain, relay: &Relay) {
    for group in [&behind.north, &behind.south] {
        let path = format!("/api/v1/groups/{group}/proposals");
        let (status, answer) = behind.world.get(relay, &path).await;
        assert_eq!(status, 200, "{answer}");
    }
}

/// Starts a relayer on a chain that is long enough to be searched. Returns the number of queries and searches that it sent.
async fn first_start(fault: Option<Rule>) -> u64 {
    let behind = ProxiedChain::new().await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    let world = &behind.world;
    let execute = ExecuteMsg::Execute { proposal: id };
    world.call("Bob", &behind.south, &execute).await.unwrap();
    world.propose("Ann", &behind.north, "A tent", vec![]).await;
    behind.mine(50).await;
    if let Some(fault) = fault {
        behind.proxy.set(fault);
    }
    let relay = relay_with_pages(&behind).await;
    catch_up(&relay).await;
    let sent = calls(&behind, "abci_query") + calls(&behind, "tx_search");
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
    assert_pages_answer(&behind, &relay).await;
    sent
}

#[tokio::test]
async fn a_first_start_takes_at_most_fifteen_calls_for_each_group() {
    let sent = first_start(None).await;
    assert!(sent <= 2 * 15, "{sent} calls for two groups");
}

#[tokio::test]
async fn a_refused_batch_is_replaced_by_single_queries() {
    for (code, log) in [(9, "unknown variant `batch`"), (11, "out of gas")] {
        let log = log.to_owned();
        let refusal = Rule::of(Fault::Refused { code, log }).about(r#"{"batch":"#);
        let sent = first_start(Some(refusal)).await;
        assert!(sent > 2 * 30, "{sent} calls for two groups");
    }
}

#[tokio::test]
async fn each_new_block_is_fetched_once() {
    let behind = ProxiedChain::new().await;
    let relay = relay_with_pages(&behind).await;
    catch_up(&relay).await;
    let before = calls(&behind, "block_results");

    behind.mine(5).await;
    catch_up(&relay).await;
    assert_eq!(calls(&behind, "block_results") - before, 5);
    let height = behind.proxy.height().await.unwrap();
    assert_eq!(relay.metrics().journal_height.get(), height.cast_signed());
}

#[tokio::test]
async fn without_an_index_all_new_groups_are_read_in_one_pass() {
    let behind = ProxiedChain::new().await;
    behind.mine(50).await;
    behind.proxy.set(Fault::NoIndex);
    let relay = relay_with_pages(&behind).await;
    catch_up(&relay).await;

    assert_pages_answer(&behind, &relay).await;
    let height = behind.proxy.height().await.unwrap();
    let read = calls(&behind, "block_results");
    // The journal also reads the last two blocks to find its starting point.
    assert!((50..=height + 2).contains(&read), "{read} of {height}");
}

#[tokio::test]
async fn the_journal_sends_batches_unless_the_node_refuses_them() {
    let behind = ProxiedChain::new().await;
    let relay = relay_with_pages(&behind).await;
    catch_up(&relay).await;
    // The two groups share a request for each step: identity, code, state and balances.
    assert!(calls(&behind, "batch") >= 4);

    let behind = ProxiedChain::new().await;
    behind.proxy.set(Fault::NoBatches);
    let relay = relay_with_pages(&behind).await;
    catch_up(&relay).await;
    assert_pages_answer(&behind, &relay).await;
    assert_eq!(calls(&behind, "batch"), 1);
}

#[tokio::test]
async fn a_relayer_is_ready_only_once_its_pages_answer() {
    let behind = ProxiedChain::new().await;
    let gate = Gate::default();
    // Only the journal asks for a group's documents.
    let held = Rule::of(Fault::Held(gate.clone())).about("documents");
    behind.proxy.set(held);
    let relay = relay_with_pages(&behind).await;
    relay.settle().await.unwrap();
    gate.reached(1).await;

    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 503, "{health}");
    let detail = health["groups"]["detail"].as_str().unwrap();
    assert!(detail.contains("has read 0 of 2 groups"), "{health}");

    gate.open();
    catch_up(&relay).await;
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
    assert_pages_answer(&behind, &relay).await;
}
