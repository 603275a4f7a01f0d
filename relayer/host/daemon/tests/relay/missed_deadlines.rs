//! Jobs that miss their deadline, whether or not the relayer was running.

use std::sync::Arc;

use faults::{Fault, Proxy, Rule};
use folkmoot_daemon::relay::Relay;
use folkmoot_engine::faults::NoFaults;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ProposalId, Status};
use folkmoot_store::{JobFilter, JobState, PageRequest};
use harness::builders::spend;
use harness::world::DAY;
use serde_json::json;

use super::orders;
use super::venture::Venture;

/// Returns the reasons of the missed jobs of one kind, in alphabetical order.
pub(super) async fn failures(relay: &Relay, kind: &str) -> Vec<String> {
    let filter = JobFilter {
        state: Some(JobState::Missed),
        kind: Some(kind.to_owned()),
        ..JobFilter::default()
    };
    let mut store = relay.store().read().await.unwrap();
    let page = store.jobs().list(&filter, PageRequest::first(10)).await;
    store.cancel().await.unwrap();
    let jobs = page.unwrap().items.into_iter();
    let mut reasons: Vec<String> = jobs.filter_map(|job| job.last_error).collect();
    reasons.sort();
    reasons
}

fn counter(relay: &Relay, name: &str, labels: &str) -> u64 {
    let metrics = relay.metrics().text().unwrap();
    let start = format!("folkmoot_{name}_total{{{labels}}} ");
    let value = metrics.lines().find_map(|line| line.strip_prefix(&start));
    value.map_or(0, |value| value.parse().unwrap())
}

fn times_missed(relay: &Relay, group: &str, kind: &str) -> u64 {
    let labels = format!("group=\"{group}\",kind=\"{kind}\"");
    counter(relay, "duties_missed", &labels)
}

async fn settled_relay(venture: &Venture) -> Relay {
    let relay = venture.relay().await;
    relay.settle().await.unwrap();
    relay
}

/// Opens a joint proposal, and stops the relayer once both groups are asked.
async fn asked_and_stopped(venture: &Venture) -> ProposalId {
    let id = venture.propose(vec![]).await;
    settled_relay(venture).await.stop().await.unwrap();
    id
}

#[tokio::test]
async fn a_late_vote_is_reported_once_and_is_not_counted_as_done() {
    let venture = Venture::new().await;
    let world = &venture.world;
    let id = asked_and_stopped(&venture).await;
    let mirror = venture.mirror(&venture.south, id).await.proposal;
    world.vote("Bob", &venture.south, mirror, Choice::Yes).await;
    let mut ballots = Vec::new();
    for name in ["Sam", "Sue"] {
        ballots.push(
            world
                .ballot(name, &venture.south, mirror, Choice::Yes)
                .await,
        );
    }
    let cast = ExecuteMsg::CastBallots {
        proposal: mirror,
        ballots,
    };
    world.call("founder", &venture.south, &cast).await.unwrap();
    world.advance(8 * DAY).await;

    let relay = settled_relay(&venture).await;
    let reasons = failures(&relay, "roll_up").await;
    let signer = world.address("south's relayer");
    let late = format!(
        "south voted yes in joint #{id}: not counted because it missed the deadline, signed by {signer}"
    );
    assert_eq!(reasons.get(1), Some(&late), "{reasons:?}");
    assert_eq!(times_missed(&relay, &venture.south, "roll_up"), 1);
    assert_eq!(counter(&relay, "duties_done", "kind=\"roll_up\""), 0);
    relay.stop().await.unwrap();

    world.advance(40 * DAY).await;
    let relay = settled_relay(&venture).await;
    assert_eq!(failures(&relay, "roll_up").await, reasons);
    assert_eq!(times_missed(&relay, &venture.south, "roll_up"), 0);
}

#[tokio::test]
async fn a_late_vote_that_somebody_else_submitted_is_reported_without_the_old_database() {
    let venture = Venture::new().await;
    let world = &venture.world;
    let id = asked_and_stopped(&venture).await;
    for group in [&venture.north, &venture.south] {
        world.advance(4 * DAY).await;
        let mirror = venture.mirror(group, id).await.proposal;
        let roll_up = ExecuteMsg::RollUp { mirror };
        world.call("founder", group, &roll_up).await.unwrap();
    }
    let relay = venture.relay_with("new.db", Arc::new(NoFaults)).await;
    relay.settle().await.unwrap();
    let late = format!(
        "south cast no vote in joint #{id}: not counted because it missed the deadline, signed by another account"
    );
    assert_eq!(failures(&relay, "roll_up").await, [late]);
}

#[tokio::test]
async fn a_vote_that_an_empty_account_loses_stays_missed() {
    let venture = Venture::new().await;
    let world = &venture.world;
    let id = asked_and_stopped(&venture).await;
    world.send_all("south's relayer", "caterer").await;
    world.set_gas_price("0.01").await;
    let mut config = world.config("relay.db");
    config.fees.gas_price = "0.01ustake".parse().unwrap();
    let relay = world
        .relay_from(&config, &[("south", &venture.south)])
        .await;
    relay.settle().await.unwrap();
    for days in [4, 4, 1] {
        world.advance(days * DAY).await;
        relay.settle().await.unwrap();
    }
    let reasons = failures(&relay, "roll_up").await;
    let lost = format!(
        "the vote of south in joint #{id} was not submitted before the deadline; the last attempt failed: "
    );
    assert!(
        reasons.len() == 1 && reasons[0].starts_with(&lost),
        "{reasons:?}"
    );
    assert_eq!(times_missed(&relay, &venture.south, "roll_up"), 1);
}

#[tokio::test]
async fn a_missed_fan_out_names_every_group_that_was_not_asked() {
    // After two days the joint proposal is still open, and after eight it is over.
    for days in [2, 8] {
        let venture = Venture::new().await;
        settled_relay(&venture).await.stop().await.unwrap();
        let id = venture.propose(vec![]).await;
        venture.world.advance(days * DAY).await;
        let relay = settled_relay(&venture).await;
        let lost =
            format!("north, south lost the vote in joint #{id}: not asked before the deadline");
        assert_eq!(failures(&relay, "fan_out").await, [lost], "{days} days");
        assert_eq!(times_missed(&relay, &venture.joint, "fan_out"), 1);
    }
}

#[tokio::test]
async fn a_decision_that_expires_during_an_outage_is_reported() {
    let venture = Venture::new().await;
    let (world, north) = (&venture.world, &venture.north);
    settled_relay(&venture).await.stop().await.unwrap();
    let payment = vec![spend(&world.address("caterer"), 700)];
    let id = world.propose("Ann", north, "A tent", payment).await;
    world.vote("Ann", north, id, Choice::Yes).await;
    let ballots = vec![
        world.ballot("Eve", north, id, Choice::Yes).await,
        world.ballot("Eli", north, id, Choice::Yes).await,
    ];
    let cast = ExecuteMsg::CastBallots {
        proposal: id,
        ballots,
    };
    world.call("founder", north, &cast).await.unwrap();
    world.advance(100 * DAY).await;
    assert_eq!(world.proposal(north, id).await.status, Status::Expired);

    let relay = settled_relay(&venture).await;
    let lost = format!("north #{id} passed, but expired: not executed before the deadline");
    assert_eq!(failures(&relay, "execute").await, [lost]);
}

#[tokio::test]
async fn ballots_that_miss_the_deadline_are_reported() {
    let venture = Venture::new().await;
    let (world, north) = (&venture.world, &venture.north);
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let mut config = world.config("relay.db");
    config.skip.insert(format!("{north}/{id}/carry_ballots"));
    let relay = world.relay_from(&config, &[("north", north)]).await;
    relay.settle().await.unwrap();
    for name in ["Eve", "Eli"] {
        world.cast(&relay, name, north, id, Choice::Yes).await;
    }
    relay.stop().await.unwrap();
    world.advance(4 * DAY).await;

    let relay = settled_relay(&venture).await;
    let lost = format!("north #{id} lost 2 of its ballots: not submitted before the deadline");
    assert_eq!(failures(&relay, "carry_ballots").await, [lost]);
}

#[tokio::test]
async fn a_signed_action_that_expires_is_reported() {
    let venture = Venture::new().await;
    let (world, north) = (&venture.world, &venture.north);
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    proxy.set(Rule::of(Fault::Status(403)).only(&["broadcast_tx_sync"]));
    let mut config = world.config("relay.db");
    config.nodes = vec![proxy.url()];
    let relay = world.relay_from(&config, &[("north", north)]).await;
    relay.settle().await.unwrap();
    let proposal = json!({ "title": "A tent" });
    let receipt = orders::proposes(world, &relay, north, "Eve", proposal).await;
    drop(relay);
    world.advance(40 * DAY).await;

    let relay = settled_relay(&venture).await;
    assert_eq!(
        world.final_receipt(&relay, &receipt).await["state"],
        "refused"
    );
    let lost = "north lost a signed action of member 2: not submitted before the deadline";
    assert_eq!(failures(&relay, "carry_orders").await, [lost]);
}
