//! Faulty nodes and unreadable groups. The relayer reports what it can't read, and continues its other work.

use std::sync::Arc;
use std::time::Duration;

use faults::{Fault, Gate, Rule};
use folkmoot_chain::{Client, Node};
use folkmoot_engine::Signers;
use folkmoot_group::charter::{CharterSpec, Stage};
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, Fallback, Resolving, Seconds, Status};
use folkmoot_server::Relayer;
use harness::builders::{DAY, account, charter, ethereum, member, spend};
use harness::proxied::ProxiedChain;

/// Shorter than the timeout of a request, which would also end the wait.
const STOP_LIMIT: Duration = Duration::from_secs(10);

#[tokio::test]
async fn a_group_that_can_not_be_read_delays_no_other() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let exchanged = Rule::of(Fault::Exchanged).about(&behind.north);
    behind.proxy.set(exchanged);
    let unread = behind
        .world
        .propose("Ann", &behind.north, "A tent", vec![])
        .await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);

    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 503, "{health}");
    let detail = health["groups"]["detail"].as_str().unwrap();
    assert!(
        detail.contains(&behind.north) && !detail.contains(&behind.south),
        "{health}"
    );

    behind.proxy.clear();
    behind.wait_for_retry(&relay).await;
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
    let receipt = behind
        .world
        .cast(&relay, "Eve", &behind.north, unread, Choice::Yes)
        .await;
    relay.settle().await.unwrap();
    let receipt = behind.world.receipt(&relay, &receipt).await;
    assert_eq!(receipt["state"], "carried", "{receipt}");
}

#[tokio::test]
async fn a_group_that_can_not_be_read_at_the_start_delays_no_other() {
    let behind = ProxiedChain::new().await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    behind
        .proxy
        .set(Rule::of(Fault::Exchanged).about(&behind.north));
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);

    // A ballot is rejected because the group is unreadable, not because it is unknown.
    let (world, north) = (&behind.world, &behind.north);
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let ballot = world.ballot("Eve", north, id, Choice::Yes).await;
    let body = serde_json::to_value(ballot).unwrap();
    let (status, problem) = world.submit(&relay, north, id, &body).await;
    assert_eq!(status, 503, "{problem}");
    assert_eq!(problem["type"], "/problems/group-unreadable", "{problem}");
}

#[tokio::test]
async fn a_group_with_unknown_fields_is_read() {
    let behind = ProxiedChain::new().await;
    behind.proxy.set(Fault::Newer);
    let relay = behind.relay().await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
    assert_eq!(behind.ready(&relay).await.0, 200);
}

#[tokio::test]
async fn a_proposal_of_an_unknown_kind_is_ignored() {
    let behind = ProxiedChain::new().await;
    let south = &behind.south;
    let newer = behind.decided(&["Bob"], south).await;
    let unheard = Fault::Unheard { proposal: newer.0 };
    behind.proxy.set(Rule::of(unheard).about(south));
    let relay = behind.relay().await;
    let id = behind.decided(&["Bob"], south).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(south, id).await, Status::Executed);
    assert_ne!(behind.status(south, newer).await, Status::Executed);
    let (status, health) = behind.ready(&relay).await;
    let detail = health["groups"]["detail"].as_str().unwrap();
    let is_named = detail.contains(&format!("{newer} of {south}"));
    assert!(status == 200 && is_named, "{health}");

    // Once the relayer can parse the proposal, it executes it.
    behind.proxy.clear();
    behind.mine(100).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(south, newer).await, Status::Executed);
}

#[tokio::test]
async fn a_first_read_that_is_refused_is_tried_again() {
    let behind = ProxiedChain::new().await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    let refused = Fault::Refused {
        code: 11,
        log: "out of gas in location: wasm contract".to_owned(),
    };
    // The batch is refused, and so is the first single query.
    behind
        .proxy
        .set(Rule::of(refused).about(&behind.south).times(2));
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_ne!(behind.status(&behind.south, id).await, Status::Executed);
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 503, "{health}");
    let detail = health["groups"]["detail"].as_str().unwrap();
    assert!(detail.contains("out of gas"), "{health}");
    behind.wait_for_retry(&relay).await;
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
    assert_eq!(behind.ready(&relay).await.0, 200);
}

#[tokio::test]
async fn a_receipted_ballot_outlives_a_first_read_that_fails() {
    let behind = ProxiedChain::new().await;
    let (world, north) = (&behind.world, &behind.north);
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let gate = Gate::default();
    let held = Fault::Held(gate.clone());
    behind
        .proxy
        .set(Rule::of(held).only(&["broadcast_tx_sync"]));
    let receipt = world.cast(&relay, "Eve", north, id, Choice::Yes).await;
    gate.reached(1).await;
    drop(relay);

    behind.proxy.clear();
    behind.proxy.set(Rule::of(Fault::Exchanged).about(north));
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(world.receipt(&relay, &receipt).await["state"], "received");

    behind.proxy.clear();
    behind.wait_for_retry(&relay).await;
    let receipt = world.receipt(&relay, &receipt).await;
    assert_eq!(receipt["state"], "carried", "{receipt}");
}

#[tokio::test]
async fn the_relayer_is_not_ready_after_a_rollback() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.ready(&relay).await.0, 200);
    let from = behind.proxy.height().await.unwrap();
    let to = from - 3;
    behind.proxy.set(Fault::Rollback { from, to });
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 503, "{health}");
    let detail = health["chain"]["detail"].as_str().unwrap();
    for figure in [from, to] {
        assert!(detail.contains(&figure.to_string()), "{health}");
    }
    behind.proxy.clear();
    assert_eq!(behind.ready(&relay).await.0, 200);
}

/// Checks that the relayer discards what it read before a rollback, and executes a payment that passes afterwards.
async fn assert_recovers(behind: &ProxiedChain, relay: &Relayer) {
    let id = behind.decided(&["Bob"], &behind.south).await;
    for _ in 0..6 {
        behind.world.clock.advance(Duration::from_secs(5));
        relay.settle().await.unwrap();
    }
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
    let (status, health) = behind.ready(relay).await;
    let detail = health["chain"]["detail"].as_str().unwrap();
    assert!(status == 503 && detail.contains("rolled back"), "{health}");
    behind.wait_for_retry(relay).await;
    assert_eq!(behind.ready(relay).await.0, 200);
}

#[tokio::test]
async fn the_chain_is_read_again_after_a_rollback() {
    // Lose fewer blocks than a transaction's timeout, because the chain behind the proxy keeps its real height.
    for lost in [1, 3, 10] {
        let behind = ProxiedChain::new().await;
        behind.mine(40).await;
        let relay = behind.relay().await;
        relay.settle().await.unwrap();
        let from = behind.proxy.height().await.unwrap();
        let to = from - lost;
        behind.proxy.set(Fault::Rollback { from, to });
        assert_recovers(&behind, &relay).await;
    }
}

#[tokio::test]
async fn a_replaced_chain_is_detected_after_a_restart() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    behind.mine(1).await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    // By the time the relayer restarts, the new chain has grown past the old height.
    let from = behind.proxy.height().await.unwrap();
    let to = from - 3;
    behind.proxy.set(Fault::Rollback { from, to });
    // The decision is made at heights that the relayer has already read on the old chain.
    let id = behind.decided(&["Bob"], &behind.south).await;
    behind.mine(5).await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
    let (status, health) = behind.ready(&relay).await;
    let detail = health["chain"]["detail"].as_str().unwrap();
    assert!(status == 503 && detail.contains("rolled back"), "{health}");
}

#[tokio::test]
async fn a_chain_that_makes_no_blocks_any_more_is_not_ready() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    for _ in 0..6 {
        behind.mine(1).await;
        behind.world.clock.advance(Duration::from_secs(6));
        relay.settle().await.unwrap();
    }
    assert_eq!(behind.ready(&relay).await.0, 200);
    behind.world.clock.advance(Duration::from_secs(25));
    let (status, health) = behind.ready(&relay).await;
    let detail = health["chain"]["detail"].as_str().unwrap();
    assert!(status == 503 && detail.contains("has stalled"), "{health}");
}

#[tokio::test]
async fn a_chain_that_waits_for_transactions_is_ready() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    behind.world.clock.advance(Duration::from_secs(3_600));
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
}

#[tokio::test]
async fn a_new_relayer_starts_at_the_head_and_a_lagging_one_skips_blocks() {
    let behind = ProxiedChain::new().await;
    behind.mine(600).await;
    let first = behind.decided(&["Bob"], &behind.south).await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, first).await, Status::Executed);
    relay.stop().await.unwrap();

    behind.mine(600).await;
    let second = behind.decided(&["Bob"], &behind.south).await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, second).await, Status::Executed);
    let read = relay.metrics().blocks_read.get();
    assert!(read < 20, "{read} blocks were read");
}

#[tokio::test]
async fn a_change_without_an_event_is_found_within_a_hundred_blocks() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    behind.proxy.set(Fault::Eventless);
    let id = behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    assert_ne!(behind.status(&behind.south, id).await, Status::Executed);
    behind.mine(100).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
}

#[tokio::test]
async fn without_any_results_the_groups_are_read_at_a_bounded_rate() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    behind.proxy.set(Fault::DiscardsResults);
    for _ in 0..5 {
        behind.mine(1).await;
        relay.settle().await.unwrap();
    }
    let asked = || behind.proxy.requests()["abci_query"];
    let before = asked();
    for _ in 0..20 {
        behind.mine(1).await;
        relay.settle().await.unwrap();
    }
    assert_eq!(asked(), before, "the groups were read for every block");
    let (status, health) = behind.ready(&relay).await;
    let detail = health["chain"]["detail"].as_str().unwrap();
    assert!(
        status == 200 && detail.contains("blocks can't be read"),
        "{health}"
    );
    let id = behind.decided(&["Bob"], &behind.south).await;
    behind.wait_for_retry(&relay).await;
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
}

#[tokio::test]
async fn a_node_that_catches_up_is_not_ready() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    behind.proxy.set(Fault::CatchingUp { blocks: 0 });
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 503, "{health}");
    let detail = health["node"]["detail"].as_str().unwrap();
    assert!(detail.contains("catching up"), "{health}");
    // A node that lags is not mistaken for a rollback.
    behind.proxy.clear();
    behind.proxy.set(Fault::CatchingUp { blocks: 3 });
    for _ in 0..2 {
        behind.wait_for_retry(&relay).await;
    }
    behind.proxy.clear();
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
}

#[tokio::test]
async fn blocks_with_missing_results_are_skipped() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let height = behind.world.client.status().await.unwrap().height;
    let heights = height + 1..=height + 3;
    behind.proxy.set(Fault::NoResults { heights });
    let first = behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, first).await, Status::Executed);
    // Later blocks are read as usual.
    let second = behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, second).await, Status::Executed);
}

#[tokio::test]
async fn unparsable_blocks_are_skipped() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let height = behind.world.client.status().await.unwrap().height;
    let heights = height + 1..=height + 1;
    behind.proxy.set(Fault::Unparsable { heights });
    let id = behind.decided(&["Bob"], &behind.south).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
}

#[tokio::test]
async fn a_nodes_key_is_shown_to_nobody() {
    let behind = ProxiedChain::new().await;
    let node = behind.proxy.url().replace("//", "//operator:PASSWORD@") + "/v1/API-KEY";
    let relay = behind.relay_at(&[&node]).await;
    relay.settle().await.unwrap();
    for fault in [
        Fault::Status(403),
        Fault::Status(500),
        Fault::ErrorBody,
        Fault::Html,
        Fault::Gone,
        Fault::OtherChain {
            id: "elsewhere".to_owned(),
        },
    ] {
        behind.proxy.clear();
        behind.proxy.set(fault.clone());
        let (_, health) = behind.ready(&relay).await;
        let told = health.to_string();
        assert!(
            !told.contains("API-KEY") && !told.contains("PASSWORD"),
            "{fault:?}: {told}"
        );
    }
}

#[tokio::test]
async fn another_node_is_used_and_the_bad_one_is_named() {
    let behind = ProxiedChain::new().await;
    let bad = behind.proxy.url();
    let good = behind.world.chain.rpc_url();
    let relay = behind
        .relay_at(&[&format!("{bad}/v1/API-KEY"), &good])
        .await;
    relay.settle().await.unwrap();
    for fault in [Fault::Status(403), Fault::Html, Fault::ErrorBody] {
        behind.proxy.clear();
        behind.wait_for_retry(&relay).await;
        behind.proxy.set(fault.clone());
        let id = behind.decided(&["Bob"], &behind.south).await;
        relay.settle().await.unwrap();
        let status = behind.status(&behind.south, id).await;
        assert_eq!(status, Status::Executed, "{fault:?}");
        let (status, health) = behind.ready(&relay).await;
        assert_eq!(status, 200, "{fault:?}: {health}");
        let detail = health["node"]["detail"].as_str().unwrap();
        let is_named = detail.contains(&format!("skipping node {bad}:"));
        assert!(is_named && !detail.contains("API-KEY"), "{health}");
    }
}

#[tokio::test]
async fn a_stale_answer_is_not_believed() {
    let behind = ProxiedChain::new().await;
    let (world, south) = (&behind.world, &behind.south);
    let relay = behind.relay().await;
    let actions = vec![spend(&world.address("caterer"), 500)];
    let id = world.propose("Bob", south, "Lunch", actions).await;
    relay.settle().await.unwrap();
    let at = behind.proxy.height().await.unwrap();
    let stale = Rule::of(Fault::Stalled { at }).only(&["abci_query"]);
    behind.proxy.set(stale.times(1));
    world.vote("Bob", south, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(south, id).await, Status::Executed);
}

#[tokio::test]
async fn a_login_page_is_not_mistaken_for_a_newer_kind_of_proposal() {
    let behind = ProxiedChain::new().await;
    let (world, south) = (&behind.world, &behind.south);
    let relay = behind.relay().await;
    let actions = vec![spend(&world.address("caterer"), 500)];
    let id = world.propose("Bob", south, "Lunch", actions).await;
    relay.settle().await.unwrap();
    let page = Rule::of(Fault::Html).only(&["abci_query"]);
    behind.proxy.set(page.about(south).times(1));
    world.vote("Bob", south, id, Choice::Yes).await;
    let time_passes = async {
        loop {
            world.clock.advance(Duration::from_secs(1));
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    };
    tokio::select! {
        settled = relay.settle() => settled.unwrap(),
        () = time_passes => {}
    }
    assert_eq!(behind.status(south, id).await, Status::Executed);
}

#[tokio::test]
async fn an_unreadable_status_is_reported_as_a_node_fault() {
    let behind = ProxiedChain::new().await;
    let client = Client::connect(&behind.proxy.url()).await.unwrap();
    behind.proxy.set(Fault::OtherJson);
    let error = client.status().await.unwrap_err();
    assert!(error.is_retry(), "{error}");
}

#[tokio::test]
async fn a_relayer_works_through_a_rate_limit_that_nobody_has_told_it() {
    let behind = ProxiedChain::new().await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    behind.proxy.set(Fault::Limited { a_second: 10 });
    let relay = behind.relay().await;
    // A relayer that gave up on a request would wait for ever, because its clock is stopped.
    let settled = tokio::time::timeout(Duration::from_secs(120), relay.settle()).await;
    settled.expect("it never finished its work").unwrap();

    assert!(behind.proxy.spoilt() > 0, "the limit was never reached");
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
}

#[tokio::test]
async fn a_relayer_stops_while_it_waits_for_the_node_between_two_blocks() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let id = behind.decided(&["Bob"], &behind.south).await;
    // The relayer asks for the status after it has read the first of these blocks.
    let gate = Gate::default();
    let held = Rule::of(Fault::Held(gate.clone()));
    behind.proxy.set(held.only(&["status"]));
    relay.nudge().await.unwrap();
    gate.reached(1).await;

    let stopped = tokio::time::timeout(STOP_LIMIT, relay.stop()).await;
    stopped.expect("it ignored the request to stop").unwrap();

    // The next start reads the interrupted block again.
    behind.proxy.clear();
    gate.open();
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
}

#[tokio::test]
async fn a_withdrawn_objection_is_retried_after_the_node_has_refused_it() {
    let behind = ProxiedChain::new().await;
    let world = &behind.world;
    let mut rules = CharterSpec::simple(folkmoot_rules::Rule::consensus(), Seconds::days(3));
    let Stage::Decide(round) = &mut rules.procedures[0].stages[0] else {
        panic!("a simple charter starts with a vote");
    };
    round.resolving = Some(Resolving {
        period: Seconds::days(2),
        fallback: Fallback::Drop,
    });
    rules.upstream = charter(3).upstream;
    // Ann objects from her account, and withdraws with a signed ballot.
    let mut ann = member("Ann");
    ann.holder = Holder::person(vec![
        Wallet::Cosmos(world.address("Ann")),
        Wallet::Ethereum(ethereum("Ann").address()),
    ]);
    let group = world
        .create_group("west", rules, vec![ann, member("Bob")])
        .await;
    let proposal = world.propose("Bob", &group, "A tent", vec![]).await;
    world.vote("Bob", &group, proposal, Choice::Yes).await;
    let objection = ExecuteMsg::Vote {
        proposal,
        choice: Choice::Block,
        reason: Some("It is too small".to_owned()),
    };
    world.call("Ann", &group, &objection).await.unwrap();
    world.advance(3 * DAY).await;
    let view = world.proposal(&group, proposal).await;
    assert!(matches!(view.status, Status::Resolving { .. }), "{view:?}");

    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![behind.proxy.url()];
    let signers = Signers::default().with_group(&group, Arc::new(account("west's relayer")));
    let relay = world.relayer_signing(&config, signers).await;
    relay.settle().await.unwrap();
    let out_of_gas = Fault::Refused {
        code: 11,
        log: "out of gas in location: wasm contract".to_owned(),
    };
    behind.proxy.set(Rule::of(out_of_gas).about("cast_ballots"));
    let withdrawal = world.ballot_on(&view, "Ann", &group, Choice::Yes, 2, view.deadline);
    let body = serde_json::to_value(withdrawal).unwrap();
    let (status, answer) = world.submit(&relay, &group, proposal, &body).await;
    assert_eq!(status, 202, "{answer}");
    relay.settle().await.unwrap();
    assert!(behind.proxy.spoilt() > 0, "nothing was refused");

    behind.proxy.clear();
    behind.wait_for_retry(&relay).await;
    let receipt = answer["receipt"].as_str().unwrap();
    let receipt = world.receipt(&relay, receipt).await;
    assert_eq!(receipt["state"], "carried", "{receipt}");
}

#[tokio::test]
async fn a_failed_request_for_a_block_counts_as_a_failure_of_the_node() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    behind.proxy.set(Rule::of(Fault::Gone).only(&["block"]));

    let is_counted = async || relay.metrics().node_failures.get() > 0;
    behind.world.until("a failure counts", is_counted).await;
}
