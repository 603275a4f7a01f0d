//! The relayer reads and saves only what has changed in a large group.

use faults::Proxy;
use folkmoot_api::charter::{Basis, Delegating};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, SeatSpec};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_store::{SqlStore, Store};
use harness::builders::{charter, ethereum, member, signer};
use harness::world::World;
use serde_json::json;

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

#[tokio::test]
async fn votes_and_a_new_member_leave_the_other_seats_alone_even_across_a_restart() {
    let (world, group) = large_group().await;
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    let mut config = world.config("relay.db");
    config.nodes = vec![proxy.url()];
    let groups = [("club", group.as_str())];
    let relay = world.relay_from(&config, &groups).await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();

    // A trailing space marks each saved chunk until the relayer writes that chunk again.
    let store = SqlStore::open(&config.database).await.unwrap();
    let mut transaction = store.begin().await.unwrap();
    let chunks = transaction.groups().seats(&group).await.unwrap();
    for (number, chunk) in (0..).zip(&chunks) {
        let mut table = transaction.groups();
        let marked = format!("{chunk} ");
        table.keep_seats(&group, number, &marked).await.unwrap();
    }
    transaction.save().await.unwrap();

    let queries = || proxy.requests()["abci_query"];
    let before = queries();
    let relay = world.relay_from(&config, &groups).await;
    relay.settle().await.unwrap();
    let at_start = queries() - before;
    assert!(at_start < SEAT_PAGES, "{at_start} queries");
    let admit = Action::AdmitSeat {
        seat: signer("Dee"),
    };
    pass(&world, &group, vec![admit]).await;
    relay.settle().await.unwrap();
    let before = queries();
    world
        .call("Cy", &group, &ExecuteMsg::Leave {})
        .await
        .unwrap();
    relay.settle().await.unwrap();
    let for_leaving = queries() - before;
    assert!(for_leaving < SEAT_PAGES, "{for_leaving} queries");

    let proposal = world.propose("Ann", &group, "A tent", vec![]).await;
    for name in ["Dee", &voter(VOTERS - 1)] {
        let receipt = world
            .cast(&relay, name, &group, proposal, Choice::Yes)
            .await;
        assert_eq!(
            world.final_receipt(&relay, &receipt).await["state"],
            "carried"
        );
    }
    for (wallet, status) in [
        (ethereum(&voter(0)).address(), 200),
        (world.address("Cy"), 403),
    ] {
        let wanted = json!({ "wallet": wallet, "choice": "yes" });
        let (found, form) = world.ballot_form(&relay, &group, proposal, &wanted).await;
        assert_eq!(found, status, "{form}");
    }
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();

    let mut transaction = store.read().await.unwrap();
    let chunks = transaction.groups().seats(&group).await.unwrap();
    let written = (0..chunks.len()).filter(|number| !chunks[*number].ends_with(' '));
    assert_eq!(
        written.collect::<Vec<_>>(),
        [0, 45],
        "the chunks of Cy and Dee"
    );
}
