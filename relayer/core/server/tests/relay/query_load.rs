//! The relayer sends its node few queries, and one group can't hold up the queries about another.

use std::sync::Arc;

use faults::{Fault, Gate, Proxy, Rule};
use folkmoot_engine::Signers;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Choice, Status};
use harness::builders::{account, charter, member, signer};
use harness::joint::JointGroup;
use harness::proxied::ProxiedChain;
use harness::world::World;

#[tokio::test]
async fn a_start_reads_only_what_has_changed_since_the_last() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    let id = behind.decided(&["Bob"], &behind.south).await;
    // Any query to north would now get a garbled response.
    let exchanged = Rule::of(Fault::Exchanged).about(&behind.north);
    behind.proxy.set(exchanged);
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.south, id).await, Status::Executed);
    let (status, health) = behind.ready(&relay).await;
    assert_eq!(status, 200, "{health}");
    let detail = health["groups"]["detail"].as_str().unwrap();
    assert!(detail.contains("2 groups are followed"), "{health}");
    behind.proxy.clear();

    // North's cached state works as well as a fresh read.
    let id = behind.decided(&["Ann"], &behind.north).await;
    let world = &behind.world;
    for name in ["Eve", "Eli"] {
        world
            .cast(&relay, name, &behind.north, id, Choice::Yes)
            .await;
    }
    relay.settle().await.unwrap();
    assert_eq!(behind.status(&behind.north, id).await, Status::Executed);
}

#[tokio::test]
async fn a_group_that_answers_slowly_delays_no_other() {
    let behind = ProxiedChain::new().await;
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let gate = Gate::default();
    let held = Rule::of(Fault::Held(gate.clone())).about(&behind.north);
    behind.proxy.set(held);
    let world = &behind.world;
    world.propose("Ann", &behind.north, "A tent", vec![]).await;
    relay.nudge().await.unwrap();
    gate.reached(1).await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    let is_executed = async || behind.status(&behind.south, id).await == Status::Executed;
    world.until("south goes on", is_executed).await;
    gate.open();
    relay.settle().await.unwrap();
}

#[tokio::test]
async fn ballots_whose_group_answers_slowly_delay_no_other() {
    let behind = ProxiedChain::new().await;
    let (world, north) = (&behind.world, &behind.north);
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let relay = behind.relay().await;
    let mute = Rule::of(Fault::Status(403)).only(&["broadcast_tx_sync"]);
    behind.proxy.set(mute);
    world.cast(&relay, "Eve", north, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    behind.proxy.clear();
    let gate = Gate::default();
    behind
        .proxy
        .set(Rule::of(Fault::Held(gate.clone())).about(north));
    let _relay = behind.relay().await;
    gate.reached(1).await;
    let id = behind.decided(&["Bob"], &behind.south).await;
    let is_executed = async || behind.status(&behind.south, id).await == Status::Executed;
    world.until("south goes on", is_executed).await;
}

#[tokio::test]
async fn a_change_of_members_does_not_cost_a_query_for_each_open_proposal() {
    let behind = ProxiedChain::new().await;
    let (world, north) = (&behind.world, &behind.north);
    for _ in 0..30 {
        world.propose("Ann", north, "A tent", vec![]).await;
    }
    let relay = behind.relay().await;
    relay.settle().await.unwrap();
    let before = behind.proxy.requests()["abci_query"];
    let address = world.address("caterer");
    let change = ExecuteMsg::NamePayOut { address };
    world.call("Ann", north, &change).await.unwrap();
    relay.settle().await.unwrap();
    let queries = behind.proxy.requests()["abci_query"] - before;
    assert!((1..10).contains(&queries), "{queries} queries");
}

#[tokio::test]
async fn a_roll_up_takes_six_requests() {
    let venture = JointGroup::new().await;
    let (world, north) = (&venture.world, &venture.north);
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![proxy.url()];
    let mut signers = Signers::default();
    let groups = [
        ("north", north),
        ("south", &venture.south),
        ("joint", &venture.joint),
    ];
    for (name, group) in groups {
        let own = account(&format!("{name}'s relayer"));
        signers = signers.with_group(group, Arc::new(own));
    }
    let relay = world.relayer_signing(&config, signers).await;
    let joint = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    let mirror = venture.mirror(north, joint).await.proposal;
    world.vote("Ann", north, mirror, Choice::Yes).await;
    let mut ballots = Vec::new();
    for name in ["Eve", "Eli"] {
        ballots.push(world.ballot(name, north, mirror, Choice::Yes).await);
    }
    let cast = ExecuteMsg::CastBallots {
        proposal: mirror,
        ballots,
    };
    relay.settle().await.unwrap();
    // Ignore requests for blocks, which are read regardless of their content.
    let asked = || {
        let of_blocks = ["block", "block_results", "status"];
        let mut requests = proxy.requests();
        requests.retain(|method, _| !of_blocks.contains(&method.as_str()));
        requests
    };
    let before = asked();
    world.call("founder", north, &cast).await.unwrap();
    relay.settle().await.unwrap();
    assert!(venture.mirror(north, joint).await.roll_up.is_some());
    let after = asked();
    let spent = after.values().sum::<u64>() - before.values().sum::<u64>();
    assert!(spent <= 6, "{spent} requests: {before:?}, {after:?}");
    assert_eq!(after.get("tx"), None, "nobody asks for a transaction");
}

#[tokio::test]
async fn a_crowd_of_voters_shares_queries_and_each_seat_still_counts_once() {
    let names: Vec<String> = (0..60).map(|number| format!("Voter {number}")).collect();
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let mut seats = vec![member("Ann")];
    seats.extend(names.iter().map(|name| signer(name)));
    let north = world.create_group("north", charter(3), seats).await;
    let id = world.propose("Ann", &north, "A tent", vec![]).await;
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![proxy.url()];
    let relay = world.relayer_from(&config, &[("north", &north)]).await;
    relay.settle().await.unwrap();
    let vote_elsewhere = async |name: &str| {
        let ballots = vec![world.ballot(name, &north, id, Choice::No).await];
        let cast = ExecuteMsg::CastBallots {
            proposal: id,
            ballots,
        };
        world.call("founder", &north, &cast).await.unwrap();
    };
    let vote_here = async |name: &str, choice| {
        let ballot = world.ballot(name, &north, id, choice).await;
        let body = serde_json::to_value(ballot).unwrap();
        world.submit(&relay, &north, id, &body).await
    };
    vote_elsewhere("Voter 58").await;

    let mut ballots = Vec::new();
    for (name, choice) in names[..50].iter().zip([Choice::Yes, Choice::No].repeat(25)) {
        ballots.push(world.ballot(name, &north, id, choice).await);
    }
    let batch = serde_json::json!({ "ballots": ballots });
    let before = proxy.requests()["abci_query"];
    assert_eq!(world.submit(&relay, &north, id, &batch).await.0, 202);
    let queries = proxy.requests()["abci_query"] - before;
    assert!(queries < 20, "{queries} queries for 50 ballots");
    relay.settle().await.unwrap();

    for name in ["Voter 58", "Voter 20"] {
        let (_, answer) = vote_here(name, Choice::Abstain).await;
        assert_eq!(answer["type"], "/problems/already-voted", "{name}");
    }
    // This vote is newer than the page, so the contract may have to be the one that refuses the second ballot.
    vote_elsewhere("Voter 59").await;
    let (_, answer) = vote_here("Voter 59", Choice::Yes).await;
    match answer["receipt"].as_str() {
        Some(receipt) => assert_eq!(
            world.final_receipt(&relay, receipt).await["state"],
            "refused"
        ),
        None => assert_eq!(answer["type"], "/problems/already-voted"),
    }
    let seats = world.proposal(&north, id).await.tally.seats;
    assert_eq!((seats.yes, seats.no, seats.abstain), (25, 27, 0));
}
