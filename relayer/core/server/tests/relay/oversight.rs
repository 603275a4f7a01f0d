//! Oversight: the relayer notifies the oversight group of decisions, requests its approval, and returns its answer.

use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{Choice, ReviewMode, Status};
use harness::builders::spend;
use harness::oversight::Oversight;
use harness::world::DAY;

/// The oversight group is notified at once. If it doesn't object, the proposal is executed when the review period ends.
#[tokio::test]
async fn a_house_is_notified_and_an_unopposed_proposal_is_executed() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let world = &oversight.world;
    let relay = world.relay(&[("cell", &oversight.cell)]).await;
    let id = oversight.passes_a_spend().await;
    relay.settle().await.unwrap();
    let notice = oversight.notice(id).await.expect("a notice");
    let status = world.proposal(&oversight.cell, id).await.status;
    let until = notice.ends.at;
    assert_eq!(status, Status::Referred { until });
    world.advance(13 * DAY).await;
    relay.settle().await.unwrap();
    assert_eq!(world.proposal(&oversight.cell, id).await.status, status);
    world.advance(2 * DAY).await;
    relay.settle().await.unwrap();
    let status = world.proposal(&oversight.cell, id).await.status;
    assert_eq!(status, Status::Executed);
}

/// A relayer that serves only the oversight group also sends the notice, because it follows the groups under review.
#[tokio::test]
async fn a_house_discovers_the_groups_that_it_oversees() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let world = &oversight.world;
    let relay = world.relay(&[("house", &oversight.house)]).await;
    relay.settle().await.unwrap();
    let id = oversight.passes_a_spend().await;
    relay.settle().await.unwrap();
    assert!(oversight.notice(id).await.is_some());
}

/// The relayer requests ratification in time, returns the approval and executes the proposal.
#[tokio::test]
async fn ratification_is_requested_and_relayed_back() {
    let oversight = Oversight::new(ReviewMode::Ratify).await;
    let world = &oversight.world;
    let relay = world
        .relay(&[("cell", &oversight.cell), ("house", &oversight.house)])
        .await;
    let id = oversight.passes_a_spend().await;
    relay.settle().await.unwrap();
    let mirror = oversight.notice(id).await.unwrap().mirror.unwrap();
    world
        .vote("Bob", &oversight.house, mirror, Choice::Yes)
        .await;
    relay.settle().await.unwrap();
    let told = world.proposal(&oversight.house, mirror).await.roll_up;
    assert!(told.unwrap().by_group_account);
    let status = world.proposal(&oversight.cell, id).await.status;
    assert_eq!(status, Status::Executed);
}

/// A proposal that is still blocked when resolving ends is escalated, and proceeds if the oversight group approves.
#[tokio::test]
async fn a_blocked_proposal_is_escalated_and_the_answer_is_relayed_back() {
    let oversight = Oversight::new(ReviewMode::Escalate).await;
    let Oversight { world, cell, house } = &oversight;
    let relay = world.relay(&[("cell", cell), ("house", house)]).await;
    let pay = vec![spend(&world.address("Bob"), 10)];
    let id = world.propose("Ann", cell, "Pay Bob", pay).await;
    let block = ExecuteMsg::Vote {
        proposal: id,
        choice: Choice::Block,
        reason: Some("I am not sure".to_owned()),
    };
    world.call("Ann", cell, &block).await.unwrap();
    // Everyone has voted, so the relayer ends the round.
    relay.settle().await.unwrap();
    let resolving = world.proposal(cell, id).await.status;
    assert!(matches!(resolving, Status::Resolving { .. }), "{resolving}");
    assert!(oversight.notice(id).await.is_none());
    world.advance(2 * DAY).await;
    relay.settle().await.unwrap();
    let mirror = oversight.notice(id).await.unwrap().mirror.unwrap();
    world.vote("Bob", house, mirror, Choice::Yes).await;
    relay.settle().await.unwrap();
    let status = world.proposal(cell, id).await.status;
    assert_eq!(status, Status::Executed);
}

/// A veto without support fails at its deadline. The relayer reports that to the reviewed group, so that it stops
/// waiting.
#[tokio::test]
async fn a_veto_that_failed_is_reported() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let world = &oversight.world;
    let relay = world.relay(&[("house", &oversight.house)]).await;
    relay.settle().await.unwrap();
    let id = oversight.passes_a_spend().await;
    relay.settle().await.unwrap();
    let veto = oversight.vetoes(id).await;
    relay.settle().await.unwrap();
    assert_eq!(oversight.held_by(id).await, Some(veto));
    world.advance(3 * DAY).await;
    relay.settle().await.unwrap();
    assert_eq!(oversight.held_by(id).await, None);
}

/// A relayer with no earlier state finds a veto that failed while it wasn't running.
#[tokio::test]
async fn a_veto_that_failed_is_reported_after_a_restart() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let world = &oversight.world;
    let id = oversight.passes_a_spend().await;
    let refer = ExecuteMsg::Refer { proposal: id };
    world.call("Ann", &oversight.cell, &refer).await.unwrap();
    let veto = oversight.vetoes(id).await;
    world.advance(4 * DAY).await;
    assert_eq!(oversight.held_by(id).await, Some(veto));
    let relay = world.relay(&[("house", &oversight.house)]).await;
    relay.settle().await.unwrap();
    assert_eq!(oversight.held_by(id).await, None);
}

#[tokio::test]
async fn a_decision_that_lapses_before_its_referral_is_reported() {
    let oversight = Oversight::new(ReviewMode::Optimistic).await;
    let world = &oversight.world;
    let id = oversight.passes_a_spend().await;
    world.advance(60 * DAY).await;
    assert_eq!(
        world.proposal(&oversight.cell, id).await.status,
        Status::Lapsed
    );
    let relay = world.relay(&[("cell", &oversight.cell)]).await;
    relay.settle().await.unwrap();
    let lost =
        format!("cell #{id} has lapsed: not sent to its oversight group before the deadline");
    assert_eq!(
        super::missed_deadlines::failures(&relay, "refer").await,
        [lost]
    );
}
