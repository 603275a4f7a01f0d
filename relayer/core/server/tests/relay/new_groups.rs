//! A running relayer takes on another group.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_engine::faults::{FaultPoint, Faults};
use folkmoot_rules::Choice;
use futures::future::BoxFuture;
use harness::builders::account;
use tokio::sync::{Mutex, Notify};

use super::ballots::group;

/// Stops the scheduler at its next block, for as long as a test holds the lock.
#[derive(Default)]
struct SchedulerPause {
    lock: Mutex<()>,
    has_begun: Notify,
}

impl Faults for SchedulerPause {
    fn reach(&self, point: FaultPoint) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if point == FaultPoint::BlockRead && self.lock.try_lock().is_err() {
                self.has_begun.notify_one();
                drop(self.lock.lock().await);
            }
        })
    }
}

#[tokio::test]
async fn a_ballot_counts_even_if_it_arrives_before_the_scheduler_knows_its_group() {
    let (world, north, id) = group(false).await;
    let pause = Arc::new(SchedulerPause::default());
    let relay = world.relay_with("relay.db", &[], pause.clone()).await;
    relay.settle().await.unwrap();
    let paused = pause.lock.lock().await;
    world.advance(1).await;
    relay.nudge().await.unwrap();
    pause.has_begun.notified().await;

    let signer = Arc::new(account("north's relayer"));
    relay.operate(&north, signer).await.unwrap();
    let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;

    // The sweep for orphaned ballots runs every minute.
    let after_two_sweeps = world.clock.now() + 150;
    let has_passed = async || world.clock.now() >= after_two_sweeps;
    world.until("two sweeps have passed", has_passed).await;
    drop(paused);
    relay.settle().await.unwrap();
    let found = world.final_receipt(&relay, &receipt).await;
    assert_eq!(found["state"], "carried", "{found}");
    assert_eq!(world.proposal(&north, id).await.tally.seats.yes, 1);
}
