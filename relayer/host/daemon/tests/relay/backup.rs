//! Backing up a running relayer, and restoring it on another machine.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_engine::faults::NoFaults;
use folkmoot_rules::{Choice, Status};
use harness::backup;
use harness::builders::spend;
use harness::joint::JointGroup;

#[tokio::test]
async fn a_restored_relayer_repeats_nothing_and_knows_each_receipt() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let folder = world.folder.path();
    let (file, old, new) = (
        folder.join("relay.tar"),
        folder.join("old"),
        folder.join("new"),
    );
    std::fs::create_dir(&old).unwrap();
    let relay = venture
        .relay_with("old/folkmoot.sqlite", Arc::new(NoFaults))
        .await;
    let caterer = world.address("caterer");
    let before = world.balance(&caterer).await;
    let id = venture.propose(vec![spend(&caterer, 500)]).await;
    relay.settle().await.unwrap();
    let north = venture.mirror(&venture.north, id).await.proposal;
    let south = venture.mirror(&venture.south, id).await.proposal;
    let mut receipts = Vec::new();
    for name in ["Eve", "Eli", "Eno"] {
        receipts.push(
            world
                .cast(&relay, name, &venture.north, north, Choice::Yes)
                .await,
        );
    }
    backup::save(&file, &old).await.unwrap();
    let refused = backup::save(&file, &old).await.unwrap_err().to_string();
    assert!(refused.contains("already exists"), "{refused}");

    // The backup misses everything from here on: the other group's ballots, its vote and the payment.
    for name in ["Sam", "Sue", "Sid"] {
        world
            .cast(&relay, name, &venture.south, south, Choice::Yes)
            .await;
    }
    relay.settle().await.unwrap();
    assert_eq!(world.balance(&caterer).await, before + 500);
    drop(relay);

    backup::restore(&file, &new).await.unwrap();
    let refused = backup::restore(&file, &new).await.unwrap_err().to_string();
    assert!(refused.contains("is not empty"), "{refused}");
    let relay = venture
        .relay_with("new/folkmoot.sqlite", Arc::new(NoFaults))
        .await;
    for _ in 0..2 {
        relay.settle().await.unwrap();
        world.clock.advance(Duration::from_secs(120));
    }
    for receipt in &receipts {
        let found = world.receipt(&relay, receipt).await;
        assert_eq!(found["state"], "carried", "{found}");
    }
    assert_eq!(
        world.proposal(&venture.joint, id).await.status,
        Status::Executed
    );
    assert_eq!(world.balance(&caterer).await, before + 500);
    for (event, times) in world.event_counts().await {
        let once = [
            "wasm-ballot_cast",
            "wasm-signal_counted",
            "wasm-rolled_up",
            "wasm-proposal_executed",
        ];
        let counts = once.iter().any(|kind| event.starts_with(kind));
        assert!(!counts || times == 1, "{event} happened {times} times");
    }
}
