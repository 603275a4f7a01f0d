//! Runs the example on the embedded chain.

#[expect(dead_code, reason = "the test takes the place of `main`")]
#[path = "../../examples/roll_up.rs"]
mod roll_up;

use folkmoot_rules::Choice;
use harness::builders::{DENOM, account, ethereum, spend};
use harness::joint::JointGroup;
use serde_json::json;

#[tokio::test]
async fn the_example_takes_wallets_votes_over_http_and_casts_the_upstream_vote() {
    let groups = JointGroup::new().await;
    let JointGroup { world, north, .. } = &groups;
    let (node, key) = (world.chain.rpc_url(), account("north's relayer"));
    let gas_price = format!("0{DENOM}").parse().unwrap();
    let (database, clock) = (world.file("example.db"), world.clock.clone());
    let starting = roll_up::start(&node, north, gas_price, key, database, clock);
    let relay = starting.await.unwrap();

    let payment = spend(&world.address("caterer"), 400);
    let joint = groups.propose(vec![payment]).await;
    relay.settle().await.unwrap();
    let mirror = groups.mirror(north, joint).await;
    assert!(mirror.roll_up.is_none());

    world.vote("Ann", north, mirror.proposal, Choice::Yes).await;
    for name in ["Eve", "Eli"] {
        let wanted = json!({ "wallet": ethereum(name).address(), "choice": "yes" });
        let (status, form) = world
            .ballot_form(&relay, north, mirror.proposal, &wanted)
            .await;
        assert_eq!(status, 200, "{form}");
        let receipt = world
            .cast(&relay, name, north, mirror.proposal, Choice::Yes)
            .await;
        let receipt = world.final_receipt(&relay, &receipt).await;
        assert_eq!(receipt["state"], "carried", "{receipt}");
    }
    relay.settle().await.unwrap();

    let tally = world.proposal(&groups.joint, joint).await.tally;
    assert_eq!(tally.seats.yes, 1, "{tally:?}");
    assert!(groups.mirror(north, joint).await.roll_up.is_some());
    relay.stop().await.unwrap();
}
