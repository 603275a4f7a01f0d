//! Failover between nodes of one chain. The client moves to the next node at once, and backs off from those that fail.

use std::sync::Arc;
use std::time::Duration;

use faults::{Fault, Gate, Proxy, Rule};
use folkmoot_chain::clock::ManualClock;
use folkmoot_chain::{ChainError, Client, Node};
use folkmoot_localnet::{Config, Handle, spawn};
use futures::future::try_join_all;
use serde_json::json;

/// As long as the longest backoff from a node.
const LONG: Duration = Duration::from_secs(600);

/// One chain behind two proxies, which act as two nodes.
struct Two {
    chain: Handle,
    first: Proxy,
    second: Proxy,
    clock: Arc<ManualClock>,
    client: Client,
}

impl Two {
    async fn new() -> Self {
        let chain = spawn(Config::default()).await.unwrap();
        let first = Proxy::before(&chain.rpc_url()).await.unwrap();
        let second = Proxy::before(&chain.rpc_url()).await.unwrap();
        let clock = Arc::new(ManualClock::at(1_000));
        let urls = [first.url(), second.url()];
        let client = Client::connect_by(&urls, clock.clone()).await.unwrap();
        let two = Self {
            chain,
            first,
            second,
            clock,
            client,
        };
        two.mine(3).await;
        assert_eq!(
            two.client.status().await.unwrap().height,
            two.height().await
        );
        assert_eq!(two.client.node_url(), two.first.url());
        two
    }

    async fn mine(&self, blocks: u64) {
        let call = json!({"jsonrpc": "2.0", "id": 1, "method": "folkmoot_mine", "params": {"blocks": blocks}});
        let http = folkmoot_outbound::tls::http_client()
            .build()
            .unwrap()
            .post(self.chain.rpc_url());
        let answer: serde_json::Value =
            http.json(&call).send().await.unwrap().json().await.unwrap();
        assert!(answer.get("error").is_none(), "{answer}");
    }

    async fn height(&self) -> u64 {
        self.second.height().await.unwrap()
    }

    /// Returns the number of requests that the first node has received.
    fn asked(&self) -> u64 {
        self.first.requests().values().sum()
    }
}

/// Returns the faults that make a node fail every kind of request.
fn useless() -> Vec<Fault> {
    let mut faults: Vec<Fault> = [401, 403, 404, 429, 500, 502, 503]
        .map(Fault::Status)
        .into();
    faults.extend([
        Fault::Html,
        Fault::ErrorBody,
        Fault::OtherJson,
        Fault::Cut,
        Fault::Gone,
    ]);
    faults
}

#[tokio::test]
async fn failover_is_immediate_and_backs_off_from_the_failing_node() {
    for fault in useless() {
        let two = Two::new().await;
        two.first.set(fault.clone());
        let block = two.client.block(2).await;
        assert_eq!(block.unwrap().unwrap().height, 2, "{fault:?}");
        assert_eq!(two.client.node_url(), two.second.url(), "{fault:?}");
        let told = two.client.passed_over().concat();
        assert!(told.contains(&two.first.url()), "{fault:?}: {told}");

        let before = two.asked();
        for _ in 0..5 {
            two.client.balance("nobody", "ustake").await.unwrap_err();
            two.client.status().await.unwrap();
        }
        assert_eq!(two.asked(), before, "{fault:?}");
        for _ in 0..60 {
            two.clock.advance(Duration::from_secs(10));
            two.client.status().await.unwrap();
        }
        let more = two.asked() - before;
        let expected = match fault {
            // This node asks for a pause of an hour.
            Fault::Status(429) => 1..=1,
            _ => 3..=20,
        };
        assert!(expected.contains(&more), "{fault:?}: {more} in 10 minutes");

        two.first.clear();
        two.clock.advance(LONG);
        two.client.status().await.unwrap();
        assert_eq!(two.client.node_url(), two.first.url(), "{fault:?}");
        assert!(two.client.passed_over().is_empty(), "{fault:?}");
    }
}

#[tokio::test]
async fn the_highest_node_is_used() {
    let lagging = |at: u64| {
        [
            Fault::Stalled { at },
            Fault::Behind { blocks: 4 },
            Fault::CatchingUp { blocks: 4 },
            Fault::CatchingUp { blocks: 0 },
            Fault::OtherChain {
                id: "elsewhere-1".to_owned(),
            },
        ]
    };
    for which in 0..5 {
        let two = Two::new().await;
        let fault = lagging(two.height().await)[which].clone();
        two.first.set(fault.clone());
        two.mine(4).await;
        two.clock.advance(Duration::from_secs(30));
        let status = two.client.status().await.unwrap();
        assert_eq!(status.height, two.height().await, "{fault:?}");
        assert!(!status.catching_up, "{fault:?}");
        let block = two.client.block(status.height).await.unwrap();
        assert!(block.is_some(), "{fault:?}");
        assert_eq!(two.client.node_url(), two.second.url(), "{fault:?}");
    }
}

#[tokio::test]
async fn a_silent_node_is_not_waited_for() {
    let two = Two::new().await;
    let gate = Gate::default();
    two.first
        .set(Rule::of(Fault::Held(gate.clone())).only(&["block"]));
    let asked = async { two.client.block(1).await.unwrap().unwrap() };
    let patience = async {
        gate.reached(1).await;
        two.clock.advance(Duration::from_secs(10));
    };
    let (block, ()) = tokio::join!(asked, patience);
    assert_eq!(block.height, 1);
    gate.open();
}

#[tokio::test]
async fn data_missing_on_one_node_is_fetched_from_another() {
    let two = Two::new().await;
    two.first.set(Fault::Pruned { below: 3 });
    assert!(two.client.block(2).await.unwrap().is_some());
    two.first.clear();
    two.first.set(Fault::DiscardsResults);
    assert!(two.client.block(2).await.unwrap().is_some());
    // The first node is still preferred for other requests.
    assert_eq!(two.client.node_url(), two.first.url());
    two.second.set(Fault::NoResults { heights: 1..=9 });
    let error = two.client.block(2).await.unwrap_err();
    assert!(
        matches!(error, ChainError::Pruned { height: 2, .. }),
        "{error}"
    );
}

#[tokio::test]
async fn briefly_missing_block_results_are_requested_again() {
    let two = Two::new().await;
    for proxy in [&two.first, &two.second] {
        proxy.set(Rule::of(Fault::NoResults { heights: 1..=9 }).times(1));
    }
    assert!(two.client.block(2).await.unwrap().is_some());
}

#[tokio::test]
async fn a_transaction_goes_to_another_node_only_if_the_first_has_not_let_it_in() {
    let two = Two::new().await;
    let sent = |proxy: &Proxy| proxy.requests().get("broadcast_tx_sync").copied();
    two.first.set(Fault::Cut);
    let error = two.client.broadcast(b"none".to_vec()).await.unwrap_err();
    assert!(matches!(error, ChainError::Transport { .. }), "{error}");
    assert_eq!((sent(&two.first), sent(&two.second)), (Some(1), None));
    assert_eq!(two.client.node_url(), two.second.url());

    for fault in [Fault::Status(403), Fault::Closed] {
        let two = Two::new().await;
        two.first.set(fault.clone());
        let error = two.client.broadcast(b"none".to_vec()).await.unwrap_err();
        assert!(
            matches!(error, ChainError::Refused { .. }),
            "{fault:?}: {error}"
        );
        assert_eq!((sent(&two.first), sent(&two.second)), (Some(1), Some(1)));
    }
}

#[tokio::test]
async fn the_only_node_is_asked_whatever_it_says_unless_its_quota_is_spent() {
    let chain = spawn(Config::default()).await.unwrap();
    for fault in useless() {
        let may_be_limit = matches!(fault, Fault::Status(503));
        let is_limit = matches!(fault, Fault::Status(429));
        let node = Proxy::before(&chain.rpc_url()).await.unwrap();
        let clock = Arc::new(ManualClock::at(1_000));
        let client = Client::connect_by(&[node.url()], clock.clone())
            .await
            .unwrap();
        client.status().await.unwrap();
        node.set(fault.clone());
        if may_be_limit {
            // The first request is repeated until it is clear that the node is down.
            client.status().await.unwrap_err();
        }
        let before: u64 = node.requests().values().sum();
        for _ in 0..10 {
            client.status().await.unwrap_err();
        }
        let asked = node.requests().values().sum::<u64>() - before;
        assert_eq!(asked, if is_limit { 1 } else { 10 }, "{fault:?}");
        node.clear();
        if is_limit {
            clock.advance(LONG);
        }
        client.status().await.unwrap();
    }
}

#[tokio::test]
async fn a_node_that_blocks_the_client_is_left_alone_for_as_long_as_it_asks() {
    let chain = spawn(Config::default()).await.unwrap();
    let node = Proxy::before(&chain.rpc_url()).await.unwrap();
    let clock = Arc::new(ManualClock::at(1_000));
    let client = Client::connect_by(&[node.url()], clock.clone())
        .await
        .unwrap();
    node.set(Fault::Blocking {
        requests: 0,
        period: Duration::from_secs(10),
        seconds: 30,
    });
    client.status().await.unwrap_err();
    node.clear();
    clock.advance(Duration::from_secs(29));
    client.status().await.unwrap_err();
    clock.advance(Duration::from_secs(1));
    client.status().await.unwrap();
}

#[tokio::test]
async fn a_method_that_one_gateway_does_not_offer_is_sent_to_another_node() {
    let two = Two::new().await;
    let methods = ["block_results", "broadcast_tx_sync"];
    two.first.set(Rule::of(Fault::UnknownMethod).only(&methods));
    assert!(two.client.block(2).await.unwrap().is_some());
    let error = two.client.broadcast(b"none".to_vec()).await.unwrap_err();
    assert!(matches!(error, ChainError::Refused { .. }), "{error}");
    assert_eq!(two.client.node_url(), two.first.url());
}

#[tokio::test]
async fn only_the_request_that_exceeded_a_rate_limit_is_repeated() {
    let chain = spawn(Config::default()).await.unwrap();
    let node = Proxy::before(&chain.rpc_url()).await.unwrap();
    let client = Client::connect(&node.url()).await.unwrap();
    let height = client.status().await.unwrap().height;
    let limit = Rule::of(Fault::Limited { a_second: 0 });
    node.set(limit.only(&["block_results"]).times(1));

    assert!(client.block(height).await.unwrap().is_some());
    let requests = node.requests();
    assert_eq!((requests["block"], requests["block_results"]), (1, 2));
    assert_eq!(client.passed_over(), Vec::<String>::new());
}

#[tokio::test]
async fn a_transaction_soon_goes_to_another_node_if_the_first_keeps_limiting_it() {
    let two = Two::new().await;
    two.first.set(Fault::Limited { a_second: 0 });
    let error = two.client.broadcast(b"none".to_vec()).await.unwrap_err();
    assert!(matches!(error, ChainError::Refused { .. }), "{error}");

    let sent = |proxy: &Proxy| proxy.requests()["broadcast_tx_sync"];
    // Each attempt is followed by a pause of a second, and failover times out after five.
    assert!(sent(&two.first) < 5, "{}", sent(&two.first));
    assert_eq!(sent(&two.second), 1);
}

#[tokio::test]
async fn a_limit_that_nginx_signals_with_503_fails_no_request() {
    let chain = spawn(Config::default()).await.unwrap();
    let node = Proxy::before(&chain.rpc_url()).await.unwrap();
    let client = Client::connect(&node.url()).await.unwrap();
    node.set(Fault::Nginx { a_second: 10 });

    try_join_all((0..16).map(|_| client.codes())).await.unwrap();
    assert!(node.spoilt() > 0, "the limit was never reached");
}

#[tokio::test]
async fn a_transaction_that_got_a_503_is_never_reported_as_rejected() {
    let chain = spawn(Config::default()).await.unwrap();
    let node = Proxy::before(&chain.rpc_url()).await.unwrap();
    let client = Client::connect(&node.url()).await.unwrap();
    node.set(
        Rule::of(Fault::Status(503))
            .only(&["broadcast_tx_sync"])
            .times(1),
    );

    // A gateway may have passed on the first copy, which would explain why the second is rejected.
    let error = client.broadcast(b"none".to_vec()).await.unwrap_err();
    assert!(matches!(error, ChainError::Transport { .. }), "{error}");
    assert_eq!(node.requests()["broadcast_tx_sync"], 2);
}

#[tokio::test]
async fn waiting_for_a_rate_limit_does_not_count_towards_the_failover_timeout() {
    let two = Two::new().await;
    two.first
        .set(Rule::of(Fault::Limited { a_second: 0 }).times(1));
    let time_passes = async {
        while two.first.spoilt() == 0 {
            tokio::task::yield_now().await;
        }
        // The client pauses for a second once it has the refusal.
        tokio::time::sleep(Duration::from_millis(400)).await;
        two.clock.advance(Duration::from_secs(6));
    };
    let (sent, ()) = tokio::join!(two.client.broadcast(b"none".to_vec()), time_passes);
    let error = sent.unwrap_err();
    assert!(matches!(error, ChainError::Refused { .. }), "{error}");
}

#[tokio::test]
async fn unknown_types_of_keys_and_evidence_do_no_harm() {
    let two = Two::new().await;
    let expected = two.client.block(2).await.unwrap();
    two.first.set(Fault::NewerNode);

    let client = Client::connect(&two.first.url()).await.unwrap();
    assert_eq!(client.block(2).await.unwrap(), expected);
}

#[tokio::test]
async fn a_clock_set_back_leaves_no_node_out() {
    let two = Two::new().await;
    two.first.set(Fault::Html);
    two.client.status().await.unwrap();
    assert_eq!(two.client.node_url(), two.second.url());
    two.first.clear();
    two.clock.set(Duration::from_secs(10));
    two.client.status().await.unwrap();
    assert_eq!(two.client.node_url(), two.first.url());
}
