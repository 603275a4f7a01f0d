//! Crash recovery: the relayer dies between any two steps, and restarts with or without its database.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use folkmoot_engine::faults::{FaultPoint, Faults, NoFaults};
use folkmoot_rules::{Choice, Status};
use folkmoot_server::Relayer;
use folkmoot_store::JobState;
use futures::future::BoxFuture;
use harness::builders::spend;
use harness::joint::JointGroup;
use harness::world::World;
use test_support::effort::cases;
use tokio::sync::Notify;

/// Longer than the relayer's first retry delay.
const RETRY_DELAY: Duration = Duration::from_secs(120);

/// Simulates a crash the nth time that the relayer reaches a fault point.
struct Crash {
    point: FaultPoint,
    left: AtomicU32,
    crashed: Notify,
}

impl Faults for Crash {
    fn reach(&self, point: FaultPoint) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if point == self.point && self.left.fetch_sub(1, Ordering::SeqCst) == 1 {
                self.crashed.notify_one();
                std::future::pending::<()>().await;
            }
        })
    }
}

/// Whether the relayer's database survives the crash.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Database {
    Kept,
    Lost,
}

/// A relayer that is restarted when it crashes.
struct RestartingRelay<'a> {
    venture: &'a JointGroup,
    relay: Option<Relayer>,
    crash: Arc<Crash>,
    memory: Database,
    deaths: u32,
}

impl<'a> RestartingRelay<'a> {
    async fn start(venture: &'a JointGroup, point: FaultPoint, nth: u32, memory: Database) -> Self {
        let crash = Arc::new(Crash {
            point,
            left: AtomicU32::new(nth),
            crashed: Notify::new(),
        });
        Self {
            relay: Some(venture.relay_with("first.db", crash.clone()).await),
            venture,
            crash,
            memory,
            deaths: 0,
        }
    }

    /// Runs `act`. If the relayer crashes meanwhile, restarts it and runs `act` again.
    async fn run_with_restarts<T>(&mut self, act: impl AsyncFn(&Relayer) -> T) -> T {
        loop {
            let relay = self.relay.as_ref().unwrap();
            tokio::select! {
                done = act(relay) => return done,
                () = self.crash.crashed.notified() => {}
            }
            self.deaths += 1;
            self.relay = None;
            let database = match self.memory {
                Database::Kept => "first.db",
                Database::Lost => "second.db",
            };
            let again = self.venture.relay_with(database, Arc::new(NoFaults)).await;
            self.relay = Some(again);
        }
    }

    /// Runs until no work is left. A transaction from the crashed relayer may have used the account's sequence first,
    /// so this also waits out the new relayer's retry delay.
    async fn settles(&mut self) {
        self.run_with_restarts(async |relay| relay.settle().await.unwrap())
            .await;
        if self.deaths > 0 {
            self.venture.world.clock.advance(RETRY_DELAY);
            self.run_with_restarts(async |relay| relay.settle().await.unwrap())
                .await;
        }
    }
}

/// Runs a joint decision with a crash, and checks that the outcome is unaffected. Returns the number of crashes.
async fn play(point: FaultPoint, nth: u32, memory: Database) -> u32 {
    let venture = JointGroup::new().await;
    let (world, joint) = (&venture.world, &venture.joint);
    let caterer = world.address("caterer");
    let before = world.balance(&caterer).await;
    let mut relay = RestartingRelay::start(&venture, point, nth, memory).await;
    let id = venture.propose(vec![spend(&caterer, 500)]).await;
    relay.settles().await;

    let mut receipts: Vec<String> = Vec::new();
    let groups = [
        (&venture.north, ["Eve", "Eli", "Eno"]),
        (&venture.south, ["Sam", "Sue", "Sid"]),
    ];
    for (group, people) in groups {
        let mirror = venture.mirror(group, id).await.proposal;
        let deaths = relay.deaths;
        let first = receipts.len();
        for name in people {
            let cast =
                async |relay: &Relayer| world.cast(relay, name, group, mirror, Choice::Yes).await;
            receipts.push(relay.run_with_restarts(cast).await);
        }
        relay.settles().await;
        let waits = venture.mirror(group, id).await.roll_up.is_none();
        if memory == Database::Lost && relay.deaths > deaths && waits {
            // Pending ballots exist only in the database. Submitting one again gives the same receipt.
            for (name, receipt) in people.iter().zip(&receipts[first..]) {
                let living = relay.relay.as_ref().unwrap();
                let again = world.cast(living, name, group, mirror, Choice::Yes).await;
                assert_eq!(&again, receipt, "{point:?} {nth}");
            }
        }
    }
    relay.settles().await;

    for receipt in &receipts {
        let path = format!("/api/v1/receipts/{receipt}");
        let (status, found) = relay
            .run_with_restarts(async |relay| world.get(relay, &path).await)
            .await;
        let forgotten = memory == Database::Lost && status == 404;
        assert!(
            found["state"] == "carried" || forgotten,
            "{point:?} {nth}: {found}"
        );
    }
    relay.settles().await;

    let view = world.proposal(joint, id).await;
    assert_eq!(view.status, Status::Executed, "{point:?} {nth}");
    assert_eq!(world.balance(&caterer).await, before + 500);
    assert_nothing_happened_twice(world, &format!("{point:?} {nth}")).await;
    for group in [&venture.north, &venture.south] {
        let roll_up = venture.mirror(group, id).await.roll_up.unwrap();
        assert!(roll_up.by_group_account);
    }
    if memory == Database::Kept {
        let recorded = super::decisions::roll_ups(relay.relay.as_ref().unwrap()).await;
        assert_eq!(recorded.len(), 2, "{point:?} {nth}: {recorded:?}");
        let mut store = relay.relay.as_ref().unwrap().store().read().await.unwrap();
        let planned = store.jobs().count(JobState::Planned).await.unwrap();
        assert_eq!(
            planned, 0,
            "{point:?} {nth}: a finished job is still planned"
        );
    }
    relay.deaths
}

async fn assert_nothing_happened_twice(world: &World, case: &str) {
    let once = [
        "wasm-ballot_cast",
        "wasm-signal_counted",
        "wasm-rolled_up",
        "wasm-mirror_opened",
        "wasm-proposal_executed",
    ];
    for (event, times) in world.event_counts().await {
        let counts = once.iter().any(|kind| event.starts_with(kind));
        assert!(
            !counts || times == 1,
            "{case}: {event} happened {times} times"
        );
    }
}

/// Crashes at each of the first few times that `point` is reached, with and without losing the database.
async fn survives(point: FaultPoint) {
    let crashes = [
        (1, Database::Kept),
        (2, Database::Lost),
        (1, Database::Lost),
        (2, Database::Kept),
        (4, Database::Kept),
    ];
    for &(nth, memory) in cases(&crashes[..2], &crashes) {
        let deaths = play(point, nth, memory).await;
        assert!(
            deaths == 1 || nth > 2,
            "{point:?} was not reached {nth} times"
        );
    }
}

#[tokio::test]
async fn a_crash_after_storing_a_ballot_changes_nothing() {
    survives(FaultPoint::BallotKept).await;
}

#[tokio::test]
async fn a_crash_after_claiming_jobs_changes_nothing() {
    survives(FaultPoint::Claimed).await;
}

#[tokio::test]
async fn a_crash_between_signing_and_sending_changes_nothing() {
    survives(FaultPoint::Signed).await;
}

#[tokio::test]
async fn a_crash_after_a_transaction_is_included_changes_nothing() {
    survives(FaultPoint::Included).await;
}

#[tokio::test]
async fn a_crash_before_a_job_is_marked_done_changes_nothing() {
    survives(FaultPoint::Performed).await;
}

#[tokio::test]
async fn a_crash_after_reading_a_block_changes_nothing() {
    survives(FaultPoint::BlockRead).await;
}
