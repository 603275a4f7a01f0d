//! The fixture for a group of thousands.

use folkmoot_group::action::Action;
use folkmoot_group::charter::{Basis, Delegating};
use folkmoot_group::msg::{ExecuteMsg, SeatSpec};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, ProposalId};

use crate::builders::{charter, member, signer};
use crate::world::World;

/// The number of members who can sign ballots. They have the seats from 4 on.
pub const VOTERS: usize = 130;
/// Reading all seats takes this many queries.
pub const SEAT_PAGES: u64 = 30;

pub fn voter(number: usize) -> String {
    format!("Voter {number}")
}

/// Creates a group of 2,933: Ann, Bea and Cy, the voters, and members who never act. Ann has a majority of the votes.
pub async fn large_group() -> (World, String) {
    let world = World::with(&["founder", "carrier", "club's relayer", "Ann", "Bea", "Cy"]).await;
    let mut rules = charter(30);
    rules.weighting.basis = Basis::Fixed;
    rules.delegation = Delegating::InVotes;
    let mut seats = Vec::from(["Ann", "Bea", "Cy"].map(member));
    seats[0].weight = Some(10_000);
    seats.extend((0..VOTERS).map(|number| signer(&voter(number))));
    let silent = signer("Silent");
    seats.extend((1..=2_800).map(|number| SeatSpec {
        holder: Holder::person(vec![Wallet::Ethereum(format!("0x{number:040}"))]),
        ..silent.clone()
    }));
    let mut batches = seats.chunks(100).map(<[_]>::to_vec);
    let first = batches.next().unwrap();
    let group = world.instantiate_group("club", rules, first, false).await;
    let rest = batches.map(|seats| ExecuteMsg::AddSeats { seats });
    for message in rest.chain([ExecuteMsg::Found {}]) {
        world.call("founder", &group, &message).await.unwrap();
    }
    (world, group)
}

/// Has Ann pass a proposal, without executing it.
pub async fn pass(world: &World, group: &str, actions: Vec<Action>) -> ProposalId {
    let proposal = world.propose("Ann", group, "A change", actions).await;
    world.vote("Ann", group, proposal, Choice::Yes).await;
    proposal
}
