//! The fixture for faulty nodes.

use std::time::Duration;

use faults::Proxy;
use folkmoot_rules::{Choice, ProposalId, Status};
use folkmoot_server::Relayer;
use serde_json::{Value, json};

use crate::builders::{charter, member, signer, spend};
use crate::world::World;

/// Longer than the first few retry delays after a failed read.
const RETRY_DELAY: Duration = Duration::from_secs(60);

/// Two unrelated groups, on a chain behind a proxy that injects faults.
pub struct ProxiedChain {
    pub world: World,
    pub proxy: Proxy,
    pub north: String,
    pub south: String,
}

impl ProxiedChain {
    pub async fn new() -> Self {
        let names = [
            "founder",
            "carrier",
            "Ann",
            "Bob",
            "caterer",
            "north's relayer",
            "south's relayer",
            "west's relayer",
        ];
        let world = World::with(&names).await;
        let seats = vec![member("Ann"), signer("Eve"), signer("Eli")];
        let north = world.create_group("north", charter(3), seats).await;
        let south = world
            .create_group("south", charter(3), vec![member("Bob")])
            .await;
        for group in [&north, &south] {
            world.contribute(group, 10_000).await;
        }
        let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
        Self {
            world,
            proxy,
            north,
            south,
        }
    }

    pub async fn relay(&self) -> Relayer {
        self.relay_at(&[&self.proxy.url()]).await
    }

    /// Starts a relayer for both groups that connects to these nodes.
    pub async fn relay_at(&self, nodes: &[&str]) -> Relayer {
        let mut config = self.world.relayer_config("relay.db");
        config.engine.nodes = nodes.iter().map(|&node| node.to_owned()).collect();
        let groups = [("north", self.north.as_str()), ("south", &self.south)];
        self.world.relayer_from(&config, &groups).await
    }

    /// Has the members `by` pass a payment in `group`, without executing it.
    pub async fn decided(&self, by: &[&str], group: &str) -> ProposalId {
        let caterer = self.world.address("caterer");
        let actions = vec![spend(&caterer, 500)];
        let id = self.world.propose(by[0], group, "Lunch", actions).await;
        for voter in by {
            self.world.vote(voter, group, id, Choice::Yes).await;
        }
        id
    }

    /// Produces empty blocks.
    pub async fn mine(&self, blocks: u64) {
        let call = json!({
            "jsonrpc": "2.0", "id": 1, "method": "folkmoot_mine", "params": { "blocks": blocks },
        });
        let answer = self.world.http.post(self.world.chain.rpc_url()).json(&call);
        let answer: Value = answer.send().await.unwrap().json().await.unwrap();
        assert!(answer.get("error").is_none(), "{answer}");
    }

    pub async fn status(&self, group: &str, id: ProposalId) -> Status {
        self.world.proposal(group, id).await.status
    }

    pub async fn ready(&self, relay: &Relayer) -> (u16, Value) {
        self.world.get(relay, "/readyz").await
    }

    /// Advances the relayer's clock until it retries failed reads.
    pub async fn wait_for_retry(&self, relay: &Relayer) {
        self.world.clock.advance(RETRY_DELAY);
        relay.settle().await.unwrap();
    }
}
