//! When the chain loses blocks, members who hold a receipt don't have to do anything.

use std::time::Duration;

use folkmoot_rules::Choice;
use folkmoot_server::Relayer;
use harness::world::{DAY, World};
use serde_json::json;

use super::ballots::group;
use super::orders::proposes;

/// Gives the relayer time to detect the rollback.
async fn wait_for_detection(world: &World, relay: &Relayer) {
    for _ in 0..3 {
        world.clock.advance(Duration::from_secs(10));
        relay.settle().await.unwrap();
    }
}

#[tokio::test]
async fn submissions_in_rolled_back_blocks_are_relayed_again() {
    let (world, north, id) = group(false).await;
    let relay = world.relay(&[("north", &north)]).await;
    relay.settle().await.unwrap();
    let snapshot = world.snapshot().await;
    let ballot = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
    let order = proposes(&world, &relay, &north, "Eli", json!({ "title": "A grill" })).await;
    for receipt in [&ballot, &order] {
        world.final_receipt(&relay, receipt).await;
    }
    relay.settle().await.unwrap();
    world.roll_back(snapshot).await;
    wait_for_detection(&world, &relay).await;
    for receipt in [&ballot, &order] {
        assert_eq!(
            world.final_receipt(&relay, receipt).await["state"],
            "carried"
        );
    }
    assert_eq!(world.proposal(&north, id).await.tally.seats.yes, 1);
    assert_eq!(world.contract(&north).group().await.unwrap().proposals, 2);
}

#[tokio::test]
async fn submissions_before_the_rolled_back_blocks_are_not_paid_for_again() {
    let (world, north, id) = group(true).await;
    let relay = world.relay(&[("north", &north)]).await;
    let view = world.proposal(&north, id).await;
    let order = proposes(&world, &relay, &north, "Eli", json!({ "title": "A grill" })).await;
    world.final_receipt(&relay, &order).await;
    let mut receipts = vec![order];
    for (revision, choice) in [(1, Choice::Yes), (2, Choice::No)] {
        let ballot = world.ballot_on(&view, "Eve", &north, choice, revision, view.deadline);
        let (_, answer) = world.submit(&relay, &north, id, &json!(ballot)).await;
        receipts.push(answer["receipt"].as_str().unwrap().to_owned());
        relay.settle().await.unwrap();
    }
    let snapshot = world.snapshot().await;
    let paid = world.transactions("north's relayer").await;
    world.advance(60).await;
    relay.settle().await.unwrap();
    world.roll_back(snapshot).await;
    wait_for_detection(&world, &relay).await;
    for receipt in &receipts {
        let found = world.final_receipt(&relay, receipt).await;
        assert_eq!(found["state"], "carried", "{found}");
    }
    assert_eq!(world.transactions("north's relayer").await, paid);
}

#[tokio::test]
async fn a_ballot_whose_proposal_was_lost_ends_when_it_has_expired() {
    let (world, north, _) = group(false).await;
    let relay = world.relay(&[("north", &north)]).await;
    let snapshot = world.snapshot().await;
    let id = world.propose("Ann", &north, "A boat", vec![]).await;
    let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    world.roll_back(snapshot).await;
    wait_for_detection(&world, &relay).await;
    world.advance(4 * DAY).await;
    let found = world.final_receipt(&relay, &receipt).await;
    assert_eq!(found["state"], "refused", "{found}");
}

#[tokio::test]
async fn a_lost_ballot_that_has_since_expired_is_not_reported_as_relayed() {
    let (world, north, id) = group(false).await;
    let relay = world.relay(&[("north", &north)]).await;
    let snapshot = world.snapshot().await;
    let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    for _ in 0..25 {
        world.advance(6).await;
    }
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    world.roll_back(snapshot).await;
    for _ in 0..32 {
        world.advance(DAY / 8).await;
    }
    let relay = world.relay(&[("north", &north)]).await;
    wait_for_detection(&world, &relay).await;
    assert_eq!(
        world.final_receipt(&relay, &receipt).await["state"],
        "refused"
    );
}
