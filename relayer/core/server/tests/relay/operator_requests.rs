//! A running relayer picks up the requests that an operator writes to its database.

use std::time::Duration;

use folkmoot_rules::{Choice, Status};
use folkmoot_store::{JobState, SqlStore, Store};
use harness::builders::{charter, member, spend};
use harness::world::World;

/// The maximum number of times to poll the relayer.
const MAX_POLLS: usize = 1_000;

#[tokio::test]
async fn a_job_is_left_alone_until_the_operator_wants_it_done() {
    let names = ["founder", "carrier", "Ann", "caterer", "north's relayer"];
    let world = World::with(&names).await;
    let north = world
        .create_group("north", charter(3), vec![member("Ann")])
        .await;
    world.contribute(&north, 1_000).await;
    let key = format!("{}/{north}/1/execute", world.chain.chain_id());
    let store = SqlStore::open(&world.file("relay.db")).await.unwrap();
    let mut book = store.begin().await.unwrap();
    assert!(book.skips().skip(&key, 1).await.unwrap());
    book.save().await.unwrap();

    let relay = world.relay(&[("north", &north)]).await;
    let actions = vec![spend(&world.address("caterer"), 500)];
    let id = world.propose("Ann", &north, "Lunch", actions).await;
    world.vote("Ann", &north, id, Choice::Yes).await;
    relay.settle().await.unwrap();
    assert_ne!(world.proposal(&north, id).await.status, Status::Executed);

    let mut book = store.begin().await.unwrap();
    assert!(book.skips().take_up(&key).await.unwrap());
    book.save().await.unwrap();
    for _ in 0..MAX_POLLS {
        world.clock.advance(Duration::from_secs(1));
        relay.settle().await.unwrap();
        if world.proposal(&north, id).await.status == Status::Executed {
            break;
        }
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    relay.settle().await.unwrap();
    let mut book = store.begin().await.unwrap();
    let entry = book.jobs().lookup(&key).await.unwrap().unwrap();
    assert_eq!(entry.state, JobState::Done);
    book.cancel().await.unwrap();
    let figures = relay.metrics().text().unwrap();
    assert!(figures.contains("folkmoot_blocks_behind 0"), "{figures}");
}
