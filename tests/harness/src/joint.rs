//! The fixture for joint decisions: two groups and their joint group.

use std::sync::Arc;

use folkmoot_engine::faults::{Faults, NoFaults};
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, ProposalView, SeatSpec, Standing, Text};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Choice, ProposalId, Seconds};
use folkmoot_server::Relayer;

use crate::builders::{charter, member, signer};
use crate::world::{DAY, World};

/// The groups `north` and `south`, which hold the two seats of `joint`.
///
/// North has Ann, with a Cosmos account, and Eve, Eli and Eno, with Ethereum wallets. South likewise has Bob, and Sam,
/// Sue and Sid.
pub struct JointGroup {
    pub world: World,
    pub north: String,
    pub south: String,
    pub joint: String,
}

const NAMES: [&str; 8] = [
    "founder",
    "carrier",
    "Ann",
    "Bob",
    "north's relayer",
    "south's relayer",
    "joint's relayer",
    "caterer",
];

impl JointGroup {
    pub async fn new() -> Self {
        Self::by(charter(3), charter(3), charter(7)).await
    }

    pub async fn by(north: CharterSpec, south: CharterSpec, joint: CharterSpec) -> Self {
        let world = World::with(&NAMES).await;
        let people = [member("Ann"), signer("Eve"), signer("Eli"), signer("Eno")];
        let north = world.create_group("north", north, people.to_vec()).await;
        let people = [member("Bob"), signer("Sam"), signer("Sue"), signer("Sid")];
        let south = world.create_group("south", south, people.to_vec()).await;
        let group = |name: &str, address: &str| SeatSpec {
            name: name.to_owned(),
            holder: Holder::Group {
                address: address.to_owned(),
                lead_time: Seconds(3 * DAY),
            },
            standing: Standing::Core,
            weight: None,
        };
        let seats = vec![group("north", &north), group("south", &south)];
        let joint = world.create_group("joint", joint, seats).await;
        let groups = Self {
            world,
            north,
            south,
            joint,
        };
        groups
            .link("Ann", ["Eve", "Eli", "Eno"], &groups.north)
            .await;
        groups
            .link("Bob", ["Sam", "Sue", "Sid"], &groups.south)
            .await;
        groups.world.contribute(&groups.joint, 10_000).await;
        groups
    }

    /// Has `group` pass and execute a proposal to join the joint group.
    async fn link(&self, opener: &str, others: [&str; 3], group: &str) {
        let world = &self.world;
        let join = Action::Join {
            group: self.joint.clone(),
            lead_time: Seconds(3 * DAY),
        };
        let proposal = world.propose(opener, group, "Join", vec![join]).await;
        world.vote(opener, group, proposal, Choice::Yes).await;
        let mut ballots = Vec::new();
        for name in &others[..2] {
            ballots.push(world.ballot(name, group, proposal, Choice::Yes).await);
        }
        let cast = ExecuteMsg::CastBallots { proposal, ballots };
        world.call("founder", group, &cast).await.unwrap();
        let execute = ExecuteMsg::Execute { proposal };
        world.call("founder", group, &execute).await.unwrap();
    }

    /// Starts a relayer for all three groups.
    pub async fn relay(&self) -> Relayer {
        self.relay_with("relay.db", Arc::new(NoFaults)).await
    }

    pub async fn relay_with(&self, database: &str, faults: Arc<dyn Faults>) -> Relayer {
        self.world
            .relay_with(database, &self.groups(), faults)
            .await
    }

    /// Returns the names and addresses of all three groups.
    pub fn groups(&self) -> [(&str, &str); 3] {
        [
            ("north", &self.north),
            ("south", &self.south),
            ("joint", &self.joint),
        ]
    }

    /// Has south decide yes on a joint proposal, without the relayer, and without rolling its vote up.
    pub async fn south_agrees(&self, joint: ProposalId) {
        let world = &self.world;
        let proposal = self.mirror(&self.south, joint).await.proposal;
        world.vote("Bob", &self.south, proposal, Choice::Yes).await;
        let mut ballots = Vec::new();
        for name in ["Sam", "Sue"] {
            ballots.push(world.ballot(name, &self.south, proposal, Choice::Yes).await);
        }
        let cast = ExecuteMsg::CastBallots { proposal, ballots };
        world.call("founder", &self.south, &cast).await.unwrap();
    }

    /// Has north vote to open a proposal in the joint group. Returns the joint proposal's number.
    pub async fn propose(&self, actions: Vec<Action>) -> ProposalId {
        let world = &self.world;
        let upstream = Action::ProposeUpstream {
            group: self.joint.clone(),
            proposal: Box::new(ProposalSpec {
                title: "The barbecue".to_owned(),
                text: Text::None,
                actions,
                parties: vec![],
            }),
        };
        let id = world
            .propose("Ann", &self.north, "Propose above", vec![upstream])
            .await;
        world.vote("Ann", &self.north, id, Choice::Yes).await;
        let mut ballots = Vec::new();
        for name in ["Eve", "Eli"] {
            ballots.push(world.ballot(name, &self.north, id, Choice::Yes).await);
        }
        let cast = ExecuteMsg::CastBallots {
            proposal: id,
            ballots,
        };
        world.call("founder", &self.north, &cast).await.unwrap();
        let execute = ExecuteMsg::Execute { proposal: id };
        // A running relayer may be faster.
        if let Err(error) = world.call("founder", &self.north, &execute).await {
            assert!(format!("{error:?}").contains("is executed:"), "{error:?}");
        }
        ProposalId(world.contract(&self.joint).group().await.unwrap().proposals)
    }

    /// Returns a group's mirror of a joint proposal.
    pub async fn mirror(&self, group: &str, joint: ProposalId) -> ProposalView {
        let contract = self.world.contract(group);
        let found = contract.mirror_of(&self.joint, joint).await.unwrap();
        found.expect("the group was asked")
    }
}
