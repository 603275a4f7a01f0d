//! A running relayer follows its configuration, and the accounts that each group's rules name.

use folkmoot_daemon::config::{Config, Fees};
use folkmoot_daemon::relay::Relay;
use folkmoot_rules::{Choice, ProposalId};
use harness::builders::{charter, member, signer};
use harness::joint::JointGroup;
use harness::world::{DAY, World};
use serde_json::json;

const HOUR: u64 = 3_600;

async fn group_with_proposal() -> (World, String, ProposalId) {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let seats = vec![member("Ann"), signer("Eve"), signer("Eli"), signer("Eno")];
    let north = world.create_group("north", charter(3), seats).await;
    let id = world.propose("Ann", &north, "A tent", vec![]).await;
    (world, north, id)
}

async fn settled_relay(world: &World, config: &Config, groups: &[(&str, &str)]) -> Relay {
    let relay = world.relay_from(config, groups).await;
    relay.settle().await.unwrap();
    relay
}

/// Submits a member's yes, and returns the relayer's status.
async fn offer_ballot(world: &World, relay: &Relay, by: &str, group: &str, id: ProposalId) -> u16 {
    let ballot = world.ballot(by, group, id, Choice::Yes).await;
    world.submit(relay, group, id, &json!(ballot)).await.0
}

#[tokio::test]
async fn a_group_is_served_once_it_is_added_and_until_it_is_removed() {
    let (world, north, id) = group_with_proposal().await;
    let config = world.config("relay.db");
    let relay = settled_relay(&world, &config, &[]).await;
    let reloader = relay.reloader(&config);
    assert_eq!(offer_ballot(&world, &relay, "Eve", &north, id).await, 404);

    reloader
        .apply(&config, World::signers(&[("north", &north)]))
        .await
        .unwrap();
    relay.settle().await.unwrap();
    let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
    assert_eq!(
        world.final_receipt(&relay, &receipt).await["state"],
        "carried"
    );
    assert_eq!(world.transactions("north's relayer").await, 1);

    reloader.apply(&config, World::signers(&[])).await.unwrap();
    relay.settle().await.unwrap();
    assert_eq!(offer_ballot(&world, &relay, "Eli", &north, id).await, 404);
    world.ready(&relay).await;
}

#[tokio::test]
async fn a_raised_budget_applies_at_once() {
    let (world, north, id) = group_with_proposal().await;
    let groups = [("north", north.as_str())];
    world.set_gas_price("0.025").await;
    let mut config = world.config("relay.db");
    config.fees = Fees {
        budget: Some(1_000),
        ..Fees::at("0.025ustake".parse().unwrap())
    };
    let relay = settled_relay(&world, &config, &groups).await;
    let reloader = relay.reloader(&config);
    assert_eq!(offer_ballot(&world, &relay, "Eve", &north, id).await, 503);
    config.fees.budget = None;
    reloader
        .apply(&config, World::signers(&groups))
        .await
        .unwrap();
    assert_eq!(offer_ballot(&world, &relay, "Eve", &north, id).await, 202);
}

#[tokio::test]
async fn a_replaced_key_signs_the_next_vote() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let config = world.config("relay.db");
    let with_old_key = [("north", venture.south.as_str()), ("joint", &venture.joint)];
    let relay = settled_relay(world, &config, &with_old_key).await;
    let id = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    venture.south_agrees(id).await;
    relay.settle().await.unwrap();
    assert_eq!(venture.mirror(&venture.south, id).await.roll_up, None);

    let signers = World::signers(&venture.groups());
    relay
        .reloader(&config)
        .apply(&config, signers)
        .await
        .unwrap();
    relay.settle().await.unwrap();
    let roll_up = venture.mirror(&venture.south, id).await.roll_up;
    assert!(roll_up.unwrap().by_group_account);
}

#[tokio::test]
async fn a_relayer_that_the_rules_do_not_name_steps_in_after_half_of_the_buffer() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let groups = [("joint", venture.south.as_str()), ("joint", &venture.joint)];
    let relay = settled_relay(world, &world.config("relay.db"), &groups).await;
    let id = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    venture.south_agrees(id).await;
    let roll_up_after = async |seconds| {
        world.advance(seconds).await;
        relay.settle().await.unwrap();
        venture.mirror(&venture.south, id).await.roll_up
    };
    assert_eq!(roll_up_after(4 * DAY).await, None);
    assert!(!roll_up_after(DAY + HOUR).await.unwrap().by_group_account);
}
