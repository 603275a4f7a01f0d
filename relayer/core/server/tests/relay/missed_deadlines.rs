//! Jobs that miss their deadline, whether or not the relayer was running.

use std::sync::Arc;

use faults::{Fault, Proxy, Rule};
use folkmoot_engine::faults::NoFaults;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_journal::{Follower, SqlStore};
use folkmoot_rules::{Choice, ProposalId, Seconds, Status};
use folkmoot_server::Relayer;
use folkmoot_store::{JobFilter, JobState, PageRequest};
use harness::builders::{charter, spend};
use harness::joint::JointGroup;
use harness::world::DAY;
use serde_json::json;
use tokio::sync::Semaphore;

use super::receipts::Gate;
use super::{ballots, orders};

/// Returns the reasons of the missed jobs of one kind, in alphabetical order.
pub(super) async fn failures(relay: &Relayer, kind: &str) -> Vec<String> {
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

fn counter(relay: &Relayer, name: &str, labels: &str) -> u64 {
    let metrics = relay.metrics().text().unwrap();
    let start = format!("folkmoot_{name}_total{{{labels}}} ");
    let value = metrics.lines().find_map(|line| line.strip_prefix(&start));
    value.map_or(0, |value| value.parse().unwrap())
}

fn times_missed(relay: &Relayer, group: &str, kind: &str) -> u64 {
    let labels = format!("group=\"{group}\",kind=\"{kind}\"");
    counter(relay, "duties_missed", &labels)
}

async fn settled_relay(venture: &JointGroup) -> Relayer {
    let relay = venture.relay().await;
    relay.settle().await.unwrap();
    relay
}

/// Opens a joint proposal, and stops the relayer once both groups are asked.
async fn asked_and_stopped(venture: &JointGroup) -> ProposalId {
    let id = venture.propose(vec![]).await;
    settled_relay(venture).await.stop().await.unwrap();
    id
}

/// The report of south's yes, if north casts no vote.
fn loss_of_south(id: ProposalId) -> String {
    format!(
        "joint #{id} lost the vote of south (yes): not submitted before the deadline; the proposal had no quorum, but \
         would have passed with that vote"
    )
}

#[tokio::test]
async fn a_late_vote_is_reported_with_its_effect_and_a_restart_keeps_the_alert() {
    let venture = JointGroup::new().await;
    let id = asked_and_stopped(&venture).await;
    venture.south_agrees(id).await;
    for days in [8, 40] {
        venture.world.advance(days * DAY).await;
        let relay = settled_relay(&venture).await;
        assert_eq!(failures(&relay, "roll_up").await, [loss_of_south(id)]);
        assert_eq!(times_missed(&relay, &venture.south, "roll_up"), 1);
        assert_eq!(times_missed(&relay, &venture.north, "roll_up"), 0);
        assert_eq!(counter(&relay, "duties_done", "kind=\"roll_up\""), 0);
        relay.stop().await.unwrap();
    }
}

#[tokio::test]
async fn a_late_vote_that_somebody_else_submitted_is_reported_without_the_old_database() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let id = asked_and_stopped(&venture).await;
    venture.south_agrees(id).await;
    for group in [&venture.north, &venture.south] {
        world.advance(4 * DAY).await;
        let mirror = venture.mirror(group, id).await.proposal;
        let roll_up = ExecuteMsg::RollUp { mirror };
        world.call("founder", group, &roll_up).await.unwrap();
    }
    let relay = venture.relay_with("new.db", Arc::new(NoFaults)).await;
    relay.settle().await.unwrap();
    assert_eq!(failures(&relay, "roll_up").await, [loss_of_south(id)]);
}

#[tokio::test]
async fn a_vote_that_empty_accounts_lose_stays_missed() {
    let venture = JointGroup::new().await;
    let world = &venture.world;
    let id = asked_and_stopped(&venture).await;
    venture.south_agrees(id).await;
    for name in ["south's relayer", "carrier"] {
        world.send_all(name, "caterer").await;
    }
    world.set_gas_price("0.01").await;
    let mut config = world.relayer_config("relay.db");
    config.engine.fees.gas_price = "0.01ustake".parse().unwrap();
    let relay = world
        .relayer_from(&config, &[("south", &venture.south)])
        .await;
    relay.settle().await.unwrap();
    for days in [4, 4, 1] {
        world.advance(days * DAY).await;
        relay.settle().await.unwrap();
    }
    let reasons = failures(&relay, "roll_up").await;
    let lost = format!("{}; the last attempt failed: ", loss_of_south(id));
    assert!(
        reasons.len() == 1 && reasons[0].starts_with(&lost),
        "{reasons:?}"
    );
    assert_eq!(times_missed(&relay, &venture.south, "roll_up"), 1);
}

#[tokio::test]
async fn after_a_joint_decision_nobody_is_asked_to_vote_and_no_vote_is_lost() {
    let unanimous = CharterSpec::simple(folkmoot_rules::Rule::majority_of_all(), Seconds(7 * DAY));
    let venture = JointGroup::by(charter(3), charter(3), unanimous).await;
    let JointGroup {
        world,
        north,
        south,
        joint,
    } = &venture;
    let id = asked_and_stopped(&venture).await;
    let store = SqlStore::open(&world.folder.path().join("journal")).await;
    let journal = Follower::open(Arc::new(store.unwrap()), world.client.clone(), 4).await;
    let mut journal = journal.unwrap();
    let groups = [north, south, joint].map(String::clone).into();
    let mut items_for_bob = async || {
        journal.catch_up(&groups).await.unwrap();
        journal.model().inbox(&world.address("Bob")).len()
    };
    assert_eq!(items_for_bob().await, 1);

    let relay = settled_relay(&venture).await;
    let mirror = venture.mirror(north, id).await.proposal;
    for name in ["Eve", "Eli", "Eno"] {
        world.cast(&relay, name, north, mirror, Choice::No).await;
    }
    relay.settle().await.unwrap();
    relay.stop().await.unwrap();
    let end = ExecuteMsg::MoveOn { proposal: id };
    world.call("founder", joint, &end).await.unwrap();
    assert_eq!(items_for_bob().await, 0);

    venture.south_agrees(id).await;
    world.advance(8 * DAY).await;
    let relay = settled_relay(&venture).await;
    assert!(failures(&relay, "roll_up").await.is_empty());
}

#[tokio::test]
async fn a_missed_fan_out_names_every_group_that_was_not_asked() {
    // After two days the joint proposal is still open, and after eight it is over.
    for days in [2, 8] {
        let venture = JointGroup::new().await;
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
    let venture = JointGroup::new().await;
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
    let venture = JointGroup::new().await;
    let (world, north) = (&venture.world, &venture.north);
    let id = world.propose("Ann", north, "A tent", vec![]).await;
    let mut config = world.relayer_config("relay.db");
    config
        .engine
        .skip
        .insert(format!("{north}/{id}/carry_ballots"));
    let relay = world.relayer_from(&config, &[("north", north)]).await;
    relay.settle().await.unwrap();
    for name in ["Eve", "Eli"] {
        world.cast(&relay, name, north, id, Choice::Yes).await;
    }
    relay.stop().await.unwrap();
    world.advance(4 * DAY).await;

    let relay = settled_relay(&venture).await;
    let lost = format!(
        "north #{id} lost 2 of its ballots: not submitted before the deadline; the proposal had no quorum, but would \
         have passed with those votes"
    );
    assert_eq!(failures(&relay, "carry_ballots").await, [lost]);
}

#[tokio::test]
async fn a_ballot_whose_deadline_passes_during_its_job_is_reported() {
    let (world, north, id) = ballots::group(false).await;
    let gate = Arc::new(Gate(Semaphore::new(0)));
    let relay = world
        .relay_with("relay.db", &[("north", &north)], gate.clone())
        .await;
    relay.settle().await.unwrap();
    let receipt = world.cast(&relay, "Eve", &north, id, Choice::Yes).await;
    relay.nudge().await.unwrap();
    world.advance(4 * DAY).await;
    gate.0.add_permits(100);
    assert_eq!(
        world.final_receipt(&relay, &receipt).await["state"],
        "refused"
    );
    relay.settle().await.unwrap();
    let lost = format!(
        "north #{id} lost 1 of its ballots: not submitted before the deadline; the proposal had no quorum, and that \
         vote would not have changed that"
    );
    assert_eq!(failures(&relay, "carry_ballots").await, [lost]);
}

#[tokio::test]
async fn a_signed_action_that_expires_is_reported() {
    let venture = JointGroup::new().await;
    let (world, north) = (&venture.world, &venture.north);
    let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
    proxy.set(Rule::of(Fault::Status(403)).only(&["broadcast_tx_sync"]));
    let mut config = world.relayer_config("relay.db");
    config.engine.nodes = vec![proxy.url()];
    let relay = world.relayer_from(&config, &[("north", north)]).await;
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
