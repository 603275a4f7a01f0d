//! Runs the engine's example on the embedded chain.

#[expect(dead_code, reason = "the test takes the place of `main`")]
#[path = "../../../../core/engine/examples/roll_up.rs"]
mod example;

use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::Choice;
use harness::builders::{DENOM, account, spend};

use super::venture::Venture;

#[tokio::test]
async fn the_engine_alone_casts_a_groups_upstream_vote() {
    let venture = Venture::new().await;
    let world = &venture.world;
    let node = world.chain.rpc_url();
    let gas_price = format!("0{DENOM}").parse().unwrap();
    let key = account("north's relayer");
    let started = example::start(&node, &venture.north, gas_price, key, world.clock.clone());
    let (engine, tasks) = started.await.unwrap();

    let payment = spend(&world.address("caterer"), 400);
    let joint = venture.propose(vec![payment]).await;
    engine.settle().await.unwrap();
    let mirror = venture.mirror(&venture.north, joint).await;
    assert!(mirror.roll_up.is_none());

    let mut ballots = Vec::new();
    for name in ["Eve", "Eli", "Eno"] {
        let ballot = world.ballot(name, &venture.north, mirror.proposal, Choice::Yes);
        ballots.push(ballot.await);
    }
    let cast = ExecuteMsg::CastBallots {
        proposal: mirror.proposal,
        ballots,
    };
    world.call("founder", &venture.north, &cast).await.unwrap();
    world
        .vote("Ann", &venture.north, mirror.proposal, Choice::Yes)
        .await;
    engine.settle().await.unwrap();

    let tally = world.proposal(&venture.joint, joint).await.tally;
    assert_eq!(tally.seats.yes, 1, "{tally:?}");
    let mirror = venture.mirror(&venture.north, joint).await;
    assert!(mirror.roll_up.is_some());

    engine.stop_token().cancel();
    tasks.run().await.unwrap();
}
