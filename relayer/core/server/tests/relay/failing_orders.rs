//! Orders that can't be submitted don't delay other orders, and cost little.

use std::time::Duration;

use faults::{Fault, Gate, Proxy, Rule};
use folkmoot_engine::metrics::JobLabels;
use folkmoot_group::msg::Text;
use folkmoot_server::{Config, Relayer};
use harness::builders::{charter, signer};
use harness::world::World;
use serde_json::json;

use super::orders::proposes;

/// Two groups that Eve belongs to, on a chain behind a proxy.
struct TwoGroups {
    world: World,
    proxy: Proxy,
    config: Config,
    north: String,
    south: String,
}

impl TwoGroups {
    async fn new() -> Self {
        let world =
            World::with(&["founder", "carrier", "north's relayer", "south's relayer"]).await;
        let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
        let mut config = world.relayer_config("relay.db");
        config.engine.nodes = vec![proxy.url()];
        Self {
            north: world
                .create_group("north", charter(3), vec![signer("Eve")])
                .await,
            south: world
                .create_group("south", charter(3), vec![signer("Eve")])
                .await,
            world,
            proxy,
            config,
        }
    }

    async fn relay(&self) -> Relayer {
        let groups = [("north", self.north.as_str()), ("south", &self.south)];
        let relay = self.world.relayer_from(&self.config, &groups).await;
        relay.settle().await.unwrap();
        relay
    }

    async fn order(&self, relay: &Relayer, group: &str) -> String {
        proposes(
            &self.world,
            relay,
            group,
            "Eve",
            json!({ "title": "A tent" }),
        )
        .await
    }

    /// Submits an order to `north` whose transaction is recorded, but never reaches the node. Returns the receipt.
    async fn held_order(&self, relay: &Relayer) -> String {
        let gate = Gate::default();
        let held = Rule::of(Fault::Held(gate.clone()));
        self.proxy.set(held.only(&["broadcast_tx_sync"]).times(1));
        let receipt = self.order(relay, &self.north).await;
        gate.reached(1).await;
        receipt
    }

    async fn assert_submitted(&self, relay: &Relayer, receipt: &str) {
        let found = self.world.final_receipt(relay, receipt).await;
        assert_eq!(found["state"], "carried", "{found}");
    }
}

#[tokio::test]
async fn an_order_that_needs_too_much_gas_is_refused_and_the_next_is_relayed() {
    let mut two = TwoGroups::new().await;
    two.config.engine.fees.max_gas = 600_000;
    let relay = two.relay().await;
    let long = json!({ "title": "A book", "text": Text::Stored("word".repeat(5_000)) });
    let dear = proposes(&two.world, &relay, &two.north, "Eve", long).await;
    let cheap = two.order(&relay, &two.north).await;
    two.assert_submitted(&relay, &cheap).await;
    let found = two.world.final_receipt(&relay, &dear).await;
    assert!(
        found["reason"].as_str().unwrap().contains("max_gas"),
        "{found}"
    );
}

#[tokio::test]
async fn an_order_in_flight_delays_no_other_group_and_counts_as_pending() {
    let two = TwoGroups::new().await;
    let relay = two.relay().await;
    let held = two.held_order(&relay).await;
    let other = two.order(&relay, &two.south).await;
    two.assert_submitted(&relay, &other).await;
    assert_eq!(two.world.receipt(&relay, &held).await["state"], "received");
    let kind = "carry_orders".to_owned();
    let undone = &relay.metrics().jobs_undone;
    assert!(undone.get_or_create(&JobLabels { kind }).get() > 0);
}

#[tokio::test]
async fn an_order_is_relayed_even_if_no_block_reports_its_outcome() {
    let two = TwoGroups::new().await;
    let relay = two.relay().await;
    let receipt = two.held_order(&relay).await;
    drop(relay);
    for _ in 0..25 {
        two.world.advance(6).await;
    }
    let below = two.proxy.height().await.unwrap();
    two.proxy.set(Fault::Pruned { below });
    two.assert_submitted(&two.relay().await, &receipt).await;
}

#[tokio::test]
async fn an_order_that_fails_in_its_block_waits_longer_each_time() {
    let two = TwoGroups::new().await;
    let (world, relay) = (&two.world, two.relay().await);
    two.proxy.set(Fault::Underestimated);
    let receipt = two.order(&relay, &two.north).await;
    for _ in 0..180 {
        world.clock.advance(Duration::from_secs(10));
        relay.settle().await.unwrap();
    }
    let paid = world.transactions("north's relayer").await;
    assert!((1..=3).contains(&paid), "{paid} in half an hour");
    two.proxy.clear();
    world.clock.advance(Duration::from_secs(1_800));
    two.assert_submitted(&relay, &receipt).await;
}
