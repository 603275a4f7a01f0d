//! Unreachable nodes, locked databases, and two relayers running at once.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Node;
use folkmoot_chain::clock::SystemClock;
use folkmoot_engine::Signers;
use folkmoot_engine::faults::NoFaults;
use folkmoot_rules::{Choice, Status};
use folkmoot_server::start;
use folkmoot_store::{SqlStore, Store};
use harness::builders::{account, charter, member, spend};
use harness::joint::JointGroup;
use harness::world::World;
use tokio::sync::Semaphore;

use super::receipts::Gate;

#[tokio::test]
async fn two_relayers_of_the_same_groups_do_everything_once() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let gate = Arc::new(Gate(Semaphore::new(Semaphore::MAX_PERMITS)));
    let one = venture.relay_with("one.db", gate.clone()).await;
    let two = venture.relay_with("two.db", gate.clone()).await;
    let caterer = world.address("caterer");
    let before = world.balance(&caterer).await;
    let id = venture.propose(vec![spend(&caterer, 500)]).await;
    let settle = async || {
        for _ in 0..3 {
            let (first, second) = tokio::join!(one.settle(), two.settle());
            first.unwrap();
            second.unwrap();
            // Let the relayer that lost the race retry.
            world.clock.advance(Duration::from_secs(120));
        }
    };
    settle().await;
    // Neither relayer may decide a vote before the other has all its ballots.
    let permits = gate.0.forget_permits(Semaphore::MAX_PERMITS);
    for (group, people) in [
        (&venture.north, ["Eve", "Eli", "Eno"]),
        (&venture.south, ["Sam", "Sue", "Sid"]),
    ] {
        let mirror = venture.mirror(group, id).await.proposal;
        for name in people {
            world.cast(&one, name, group, mirror, Choice::Yes).await;
            world.cast(&two, name, group, mirror, Choice::Yes).await;
        }
    }
    gate.0.add_permits(permits);
    settle().await;
    let view = world.proposal(&venture.joint, id).await;
    assert_eq!(view.status, Status::Executed);
    assert_eq!(view.tally.seats.yes, 2);
    assert_eq!(world.balance(&caterer).await, before + 500);
    for relay in [&one, &two] {
        for group in [&venture.north, &venture.south] {
            let mirror = venture.mirror(group, id).await.proposal;
            for name in ["Eve", "Eli", "Eno", "Sam", "Sue", "Sid"] {
                let own = (group == &venture.north) == name.starts_with('E');
                if own {
                    let receipt = world.cast(relay, name, group, mirror, Choice::Yes).await;
                    let receipt = world.receipt(relay, &receipt).await;
                    assert_eq!(receipt["state"], "carried", "{name}: {receipt}");
                }
            }
        }
    }
}

#[tokio::test]
async fn a_locked_database_is_waited_for() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let relay = venture.relay().await;
    relay.settle().await.unwrap();
    let other = SqlStore::open(&world.folder.path().join("relay.db"))
        .await
        .unwrap();
    let lock = other.begin().await.unwrap();
    let id = venture.propose(vec![]).await;
    let settled = relay.settle();
    tokio::pin!(settled);
    tokio::select! {
        _ = &mut settled => panic!("it settled without its database"),
        () = async { for _ in 0..50 { world.client.status().await.unwrap(); } } => {}
    }
    lock.cancel().await.unwrap();
    settled.await.unwrap();
    assert_eq!(world.proposal(&venture.joint, id).await.asked.seats, 2);
}

#[tokio::test]
async fn a_node_that_is_gone_is_waited_for() {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let north = world
        .create_group("north", charter(3), vec![member("Ann")])
        .await;
    let signers = Signers::default().with_group(&north, Arc::new(account("north's relayer")));
    let clock = Arc::new(SystemClock);
    let relay = start(
        &world.relayer_config("relay.db"),
        signers.clone(),
        clock.clone(),
        Arc::new(NoFaults),
    )
    .await
    .unwrap();
    relay.settle().await.unwrap();
    let id = world.propose("Ann", &north, "A tent", vec![]).await;
    world.vote("Ann", &north, id, Choice::Yes).await;

    let world = world.stopped().await.start().await;
    relay.settle().await.unwrap();
    // An attempt that failed while the node was down is retried after a delay.
    let is_executed = async || world.proposal(&north, id).await.status == Status::Executed;
    world.until("it is executed", is_executed).await;
    drop(relay);

    // This time the node is already down when the relayer starts.
    let id = world.propose("Ann", &north, "Another", vec![]).await;
    world.vote("Ann", &north, id, Choice::Yes).await;
    let config = world.relayer_config("relay.db");
    let stopped = world.stopped().await;
    let starting = start(&config, signers, clock, Arc::new(NoFaults));
    tokio::pin!(starting);
    tokio::select! {
        _ = &mut starting => panic!("it started without a node"),
        () = async { for _ in 0..200 { tokio::task::yield_now().await; } } => {}
    }
    let world = stopped.start().await;
    let relay = starting.await.unwrap();
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(&north, id).await.status, Status::Executed);
}
