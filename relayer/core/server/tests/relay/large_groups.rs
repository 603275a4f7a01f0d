//! The relayer reads and saves only what has changed in a large group.

use faults::Proxy;
use folkmoot_group::action::Action;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::Choice;
use folkmoot_store::{SqlStore, Store};
use harness::builders::{ethereum, signer};
use harness::large_group::{SEAT_PAGES, VOTERS, large_group, pass, voter};
use serde_json::json;

#[tokio::test]
async fn votes_and_a_new_member_leave_the_other_seats_alone_even_across_a_restart() {
    let (world, group) = large_group().await;
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![proxy.url()];
    let groups = [("club", group.as_str())];
    let relay = world.relayer_from(&config, &groups).await;
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();

    // A trailing space marks each saved chunk until the relayer writes that chunk again.
    let store = SqlStore::open(&world.file("relay.db")).await.unwrap();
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
    let relay = world.relayer_from(&config, &groups).await;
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
