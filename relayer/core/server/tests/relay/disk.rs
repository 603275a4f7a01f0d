//! The relayer's database on a full disk, and when a second relayer opens it.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use faults::Disk;
use folkmoot_chain::clock::Clock;
use folkmoot_engine::Signers;
use folkmoot_engine::faults::NoFaults;
use folkmoot_rules::Choice;
use folkmoot_server::start;
use harness::builders::{account, charter, member, signer};
use harness::joint::JointGroup;
use harness::world::{DAY, World};
use serde_json::Value;

use super::polling::{eventually, pause};

/// Longer than the scheduler's delay between retries.
const RETRY_DELAY: Duration = Duration::from_secs(60);

/// Mounts a small disk for the database `small/relay.db` in the world's folder. Returns `None` if mounting isn't
/// possible.
#[expect(
    clippy::print_stderr,
    reason = "who runs the tests has to know what was skipped"
)]
fn disk(folder: &Path) -> Option<Disk> {
    let small = folder.join("small");
    std::fs::create_dir(&small).unwrap();
    let disk = Disk::at(&small, "1m");
    if disk.is_none() {
        eprintln!("skipped: no disk can be mounted here");
    }
    disk
}

#[tokio::test]
async fn a_full_disk_stops_no_vote_and_heals_by_itself() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let Some(disk) = disk(world.folder.path()) else {
        return;
    };
    let relay = venture
        .relay_with("small/relay.db", Arc::new(NoFaults))
        .await;
    let id = venture.propose(vec![]).await;
    relay.settle().await.unwrap();
    let mirror = venture.mirror(&venture.north, id).await;
    let ready = async || world.get(&relay, "/readyz").await;
    assert_eq!(ready().await.0, 200);

    disk.fill().unwrap();
    let (status, health) = ready().await;
    assert_eq!(status, 503, "{health}");
    let detail = health["database"]["detail"].as_str().unwrap().to_owned();
    assert!(
        detail.contains("full") && detail.contains("room"),
        "{detail}"
    );
    let ballot = world
        .ballot("Eno", &venture.north, mirror.proposal, Choice::Yes)
        .await;
    let ballot = serde_json::to_value(ballot).unwrap();
    let submit = async || -> (u16, Value) {
        let group = &venture.north;
        world.submit(&relay, group, mirror.proposal, &ballot).await
    };
    let (status, problem) = submit().await;
    assert_eq!(
        (status, &problem["type"]),
        (503, &"/problems/book-closed".into())
    );

    // The members vote by transaction instead. The relayer rolls up the result, although it can't record the job.
    world
        .vote("Ann", &venture.north, mirror.proposal, Choice::Yes)
        .await;
    let mut ballots = Vec::new();
    for name in ["Eve", "Eli"] {
        let ballot = world.ballot(name, &venture.north, mirror.proposal, Choice::Yes);
        ballots.push(ballot.await);
    }
    let proposal = mirror.proposal;
    let cast = folkmoot_group::msg::ExecuteMsg::CastBallots { proposal, ballots };
    world.call("founder", &venture.north, &cast).await.unwrap();
    while world.proposal(&venture.joint, id).await.tally.seats.yes == 0 {
        world.clock.advance(RETRY_DELAY);
        relay.nudge().await.unwrap();
        pause().await;
    }

    disk.free().unwrap();
    // Moving the clock times out any read that is under way, and its retry then waits for the clock to move again.
    eventually("the relayer has caught up", async || {
        world.clock.advance(RETRY_DELAY);
        let settled = tokio::time::timeout(Duration::from_secs(2), relay.settle()).await;
        settled.map(Result::unwrap).is_ok()
    })
    .await;
    assert_eq!(ready().await.0, 200);
    let second = venture.mirror(&venture.south, id).await.proposal;
    for name in ["Sam", "Sue", "Sid"] {
        let receipt = world
            .cast(&relay, name, &venture.south, second, Choice::Yes)
            .await;
        relay.settle().await.unwrap();
        let receipt = world.receipt(&relay, &receipt).await;
        assert_eq!(receipt["state"], "carried", "{name}: {receipt}");
    }
}

#[tokio::test]
async fn a_second_relayer_reports_which_process_holds_the_database() {
    let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
    let north = world
        .create_group("north", charter(3), vec![member("Ann")])
        .await;
    let relay = world.relay(&[("north", &north)]).await;
    let signers = Signers::default().with_carrier(Arc::new(account("carrier")));
    let config = world.relayer_config("relay.db");
    let second = start(
        &config,
        signers.clone(),
        world.clock.clone(),
        Arc::new(NoFaults),
    )
    .await;
    let error = second.unwrap_err().to_string();
    let process = format!("process {}", std::process::id());
    assert!(
        error.contains("relay.db") && error.contains(&process),
        "{error}"
    );
    relay.stop().await.unwrap();
    world.relayer_signing(&config, signers).await;
}

#[tokio::test]
async fn a_receipt_is_known_for_ninety_days_after_its_ballot() {
    for behind in [0, 365 * DAY] {
        let world = World::with(&["founder", "carrier", "Ann", "north's relayer"]).await;
        let seats = vec![member("Ann"), signer("Eve"), signer("Eli")];
        let north = world.create_group("north", charter(3), seats).await;
        let id = world.propose("Ann", &north, "A tent", vec![]).await;
        let relay = world.relay(&[("north", &north)]).await;
        relay.settle().await.unwrap();
        let start = world.clock.now();
        world.clock.set(Duration::from_secs(start - behind));
        let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
        relay.settle().await.unwrap();
        world.clock.set(Duration::from_secs(start));
        let path = format!("/api/v1/receipts/{receipt}");
        let mut days = 0;
        while world.get(&relay, &path).await.0 == 200 {
            world.clock.advance(Duration::from_secs(DAY));
            world.advance(DAY).await;
            relay.settle().await.unwrap();
            days += 1;
            assert!(days < 1_000, "it is never forgotten");
        }
        let clock = format!("a clock {behind} s behind");
        assert!(days > 90, "{clock}: it was forgotten after {days} days");
    }
}
