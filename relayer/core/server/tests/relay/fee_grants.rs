//! Fee grants that are limited, have expired or were revoked.

use std::time::Duration;

use folkmoot_rules::Choice;
use folkmoot_server::Relayer;
use harness::joint::JointGroup;
use harness::world::DAY;

use super::budgets::{HOUR, has_receipt, offer_ballot, paying_config, settled_relay};
use super::missed_deadlines::failures;

/// Starts a relayer whose fees the caterer pays. The account `unusual` needs its grant from the caller.
async fn granted_relay(venture: &JointGroup, unusual: &str) -> Relayer {
    let world = &venture.world;
    for name in [
        "carrier",
        "north's relayer",
        "south's relayer",
        "joint's relayer",
    ] {
        if name != unusual {
            world.grant_fees("caterer", name).await;
        }
    }
    let mut config = paying_config(world, None).await;
    config.engine.fees.granter = Some(world.address("caterer"));
    let relay = settled_relay(world, &config, &venture.groups()).await;
    world.clock.advance(Duration::from_secs(10));
    relay
}

#[tokio::test]
async fn a_grant_that_can_not_pay_gives_no_receipt_and_stops_no_other_group() {
    for (limit, lasts, words) in [
        (Some(3_000), None, "has 3000ustake left"),
        (None, Some(HOUR), "fee grant"),
    ] {
        let venture = JointGroup::new().await;
        let JointGroup {
            world,
            north,
            south,
            ..
        } = &venture;
        let now = world.now().await;
        let expires = lasts.map(|seconds| now + seconds);
        world
            .grant_fees_within("caterer", "north's relayer", limit, expires)
            .await;
        let relay = granted_relay(&venture, "north's relayer").await;
        world.advance(2 * HOUR).await;
        let id = world.propose("Ann", north, "A tent", vec![]).await;
        relay.settle().await.unwrap();
        let answer = offer_ballot(world, &relay, "Eve", north, id).await;
        let detail = answer.1["detail"].to_string();
        assert!(
            !has_receipt(&answer) && detail.contains(words),
            "{answer:?}"
        );

        let id = world.propose("Bob", south, "A tent", vec![]).await;
        let receipt = world.cast(&relay, "Sam", south, id, Choice::Yes).await;
        assert_eq!(
            world.final_receipt(&relay, &receipt).await["state"],
            "carried"
        );
        let (status, health) = world.get(&relay, "/readyz").await;
        assert!(
            status == 200 && health["warnings"].to_string().contains(words),
            "{health}"
        );
    }
}

#[tokio::test]
async fn the_carrier_asks_the_partners_of_a_joint_group_that_has_no_grant() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let relay = granted_relay(&venture, "joint's relayer").await;
    let id = venture.propose(vec![]).await;
    let are_asked = async || world.proposal(&venture.joint, id).await.asked.seats == 2;
    relay.settle().await.unwrap();
    world.until("both partners are asked", are_asked).await;
}

#[tokio::test]
async fn the_carrier_submits_the_vote_of_a_group_that_loses_its_grant() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let relay = granted_relay(&venture, "nobody").await;
    let id = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    world.revoke_fees("caterer", "south's relayer").await;
    venture.south_agrees(id).await;
    relay.settle().await.unwrap();
    let roll_up = async || venture.mirror(&venture.south, id).await.roll_up;
    assert_eq!(
        roll_up().await,
        None,
        "the operator has time to renew the grant"
    );

    world.advance(5 * DAY + HOUR).await;
    world
        .until("south's vote arrives", async || roll_up().await.is_some())
        .await;
    assert!(!roll_up().await.unwrap().by_group_account);
    world.advance(3 * DAY).await;
    relay.settle().await.unwrap();
    assert!(failures(&relay, "roll_up").await.is_empty());
}
