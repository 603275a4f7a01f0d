//! The relayer doesn't keep paying for a transaction that is bound to fail.

use std::time::Duration;

use folkmoot_chain::{Node, Signer};
use folkmoot_rules::{Choice, ProposalId, Status};
use folkmoot_server::Relayer;
use folkmoot_store::{JobFilter, JobState, PageRequest};
use harness::builders::{account, charter, member, spend};
use harness::joint::JointGroup;
use harness::world::{DAY, GENESIS, World};

const HOUR: u64 = 3_600;

/// Ann's group, which has passed a payment that exceeds its balance.
struct Underfunded {
    world: World,
    north: String,
    id: ProposalId,
}

impl Underfunded {
    async fn new() -> Self {
        let names = ["founder", "carrier", "Ann", "caterer", "north's relayer"];
        let world = World::with(&names).await;
        let north = world
            .create_group("north", charter(3), vec![member("Ann")])
            .await;
        let actions = vec![spend(&world.address("caterer"), 700)];
        let id = world.propose("Ann", &north, "A tent", actions).await;
        world.vote("Ann", &north, id, Choice::Yes).await;
        Self { world, north, id }
    }

    async fn relay(&self) -> Relayer {
        self.world.relay(&[("north", &self.north)]).await
    }

    async fn status(&self) -> Status {
        self.world.proposal(&self.north, self.id).await.status
    }

    /// Returns the number of transactions that the group's account has paid for.
    async fn paid(&self) -> u64 {
        self.world.transactions("north's relayer").await
    }
}

/// Advances the chain's and the relayer's clocks, and runs the jobs that become due.
async fn pass(world: &World, relay: &Relayer, seconds: u64) {
    world.advance(seconds).await;
    world.clock.advance(Duration::from_secs(seconds));
    relay.settle().await.unwrap();
}

#[tokio::test]
async fn an_execution_that_fails_for_a_month_costs_little_and_is_done_once_it_can_be() {
    let fixture = Underfunded::new().await;
    let world = &fixture.world;
    let relay = fixture.relay().await;
    relay.settle().await.unwrap();
    assert_eq!(fixture.status().await, Status::ExecutionFailed);
    for _ in 0..12 {
        pass(world, &relay, 5 * 60).await;
    }
    for _ in 0..28 {
        pass(world, &relay, DAY).await;
    }
    let paid = fixture.paid().await;
    assert!(paid <= 2, "{paid} transactions for nothing");
    // A plain bank transfer emits no event from the group's contract.
    world.send(&fixture.north, 700).await;
    let height = world.client.status().await.unwrap().height;
    relay.settle().await.unwrap();
    assert_eq!(fixture.status().await, Status::Executed);
    let now = world.client.status().await.unwrap().height;
    assert!(now <= height + 2, "{} blocks later", now - height);
    assert_eq!(fixture.paid().await, paid + 1);
}

#[tokio::test]
async fn a_restart_does_not_pay_for_failed_transactions_again() {
    let fixture = Underfunded::new().await;
    let relay = fixture.relay().await;
    relay.settle().await.unwrap();
    let paid = fixture.paid().await;
    relay.stop().await.unwrap();
    for _ in 0..5 {
        let relay = fixture.relay().await;
        relay.settle().await.unwrap();
        relay.stop().await.unwrap();
    }
    assert_eq!(fixture.paid().await, paid);
}

#[tokio::test]
async fn an_expired_job_is_closed() {
    let fixture = Underfunded::new().await;
    let relay = fixture.relay().await;
    relay.settle().await.unwrap();
    pass(&fixture.world, &relay, 31 * DAY).await;
    assert_eq!(fixture.status().await, Status::Expired);
    pass(&fixture.world, &relay, HOUR).await;
    let store = relay.store();
    let mut book = store.begin().await.unwrap();
    let all = JobFilter::default();
    let jobs = book.jobs().list(&all, PageRequest::first(10)).await;
    let jobs = jobs.unwrap().items;
    assert_eq!(jobs.len(), 1, "{jobs:?}");
    assert_eq!(jobs[0].state, JobState::Missed);
    let reason = jobs[0].last_error.as_deref().unwrap();
    assert!(reason.contains("expired"), "{reason}");
}

/// South has passed its sunset date and rejects the fan-out. North is still asked.
#[tokio::test]
async fn a_neighbours_rejection_causes_no_paid_retries() {
    let mut ending = charter(3);
    ending.sunset = Some(GENESIS + 10 * DAY);
    ending.heir = Some(account("caterer").address("wasm").unwrap());
    let venture = JointGroup::by(charter(3), ending, charter(7)).await;
    let world = &venture.world;
    world.advance(10 * DAY).await;
    let relay = venture.relay().await;
    let id = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(&venture.joint, id).await.asked.seats, 1);
    let before = world.transactions("joint's relayer").await;
    assert!(before <= 2, "{before}");
    for _ in 0..24 {
        pass(world, &relay, HOUR / 4).await;
    }
    assert_eq!(world.transactions("joint's relayer").await, before);
}
