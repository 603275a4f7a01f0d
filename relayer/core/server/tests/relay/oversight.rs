//! Oversight: the relayer notifies the oversight group of decisions, requests its approval, and returns its answer.

use folkmoot_group::action::{Action, Ground};
use folkmoot_group::charter::{Refer, Round, Stage};
use folkmoot_group::msg::{ExecuteMsg, NoticeView, QueryMsg};
use folkmoot_rules::{Choice, Fallback, ProposalId, Resolving, ReviewMode, Rule, Seconds, Status};
use harness::builders::{charter, member, spend};
use harness::world::{DAY, World};

const WEEK: Seconds = Seconds::days(7);

/// Ann's group, `cell`, and Bob's oversight group, `house`, which reviews its decisions.
pub(super) struct Oversight {
    pub world: World,
    pub cell: String,
    pub house: String,
}

impl Oversight {
    pub(super) async fn new(mode: ReviewMode) -> Self {
        let names = [
            "founder",
            "carrier",
            "Ann",
            "Bob",
            "cell's relayer",
            "house's relayer",
        ];
        let world = World::with(&names).await;
        let cell = world
            .create_group("cell", charter(3), vec![member("Ann")])
            .await;
        let house = world
            .create_group("house", charter(3), vec![member("Bob")])
            .await;
        world.contribute(&cell, 100).await;
        let oversight = Self { world, cell, house };
        let (cell, house) = (oversight.cell.clone(), oversight.house.clone());
        let appoint = Action::AppointHouse {
            group: house.clone(),
            response_time: WEEK,
        };
        oversight.decides("Ann", &cell, appoint).await;
        let agree = Action::BecomeHouse {
            group: cell.clone(),
            response_time: WEEK,
        };
        oversight.decides("Bob", &house, agree).await;
        let mut next = charter(3);
        if mode == ReviewMode::Escalate {
            let round = Round {
                resolving: Some(Resolving {
                    period: Seconds::days(2),
                    fallback: Fallback::Escalate,
                }),
                ..Round::new(Rule::consensus(), Seconds::days(3))
            };
            next.procedures[0].stages = vec![Stage::Decide(round)];
        }
        next.procedures[0].stages.push(Stage::Refer(Refer {
            house,
            mode,
            window: Seconds::days(14),
            min_height_delta: 0,
        }));
        let amend = Action::AmendCharter {
            version: 1,
            charter: Box::new(next),
        };
        oversight.decides("Ann", &cell, amend).await;
        oversight
    }

    /// Has one member propose, pass and execute an action.
    async fn decides(&self, who: &str, group: &str, action: Action) {
        let world = &self.world;
        let id = world.propose(who, group, "A decision", vec![action]).await;
        world.vote(who, group, id, Choice::Yes).await;
        let execute = ExecuteMsg::Execute { proposal: id };
        world.call(who, group, &execute).await.unwrap();
        assert_eq!(world.proposal(group, id).await.status, Status::Executed);
    }

    async fn notice(&self, proposal: ProposalId) -> Option<NoticeView> {
        let query = QueryMsg::Notice {
            group: self.cell.clone(),
            proposal,
        };
        let client = self.world.contract(&self.house).client();
        client.smart(&self.house, &query).await.unwrap()
    }

    pub(super) async fn passes_a_spend(&self) -> ProposalId {
        let world = &self.world;
        let pay = vec![spend(&world.address("Bob"), 10)];
        let id = world.propose("Ann", &self.cell, "Pay Bob", pay).await;
        world.vote("Ann", &self.cell, id, Choice::Yes).await;
        id
    }
}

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

impl Oversight {
    /// Has Bob propose a veto of one of the cell's decisions.
    pub(super) async fn vetoes(&self, proposal: ProposalId) -> ProposalId {
        let veto = Action::Veto {
            group: self.cell.clone(),
            proposal,
            ground: Ground::BreachOfAgreement,
        };
        let world = &self.world;
        world
            .propose("Bob", &self.house, "Stop it", vec![veto])
            .await
    }

    async fn held_by(&self, proposal: ProposalId) -> Option<ProposalId> {
        self.notice(proposal).await.expect("a notice").veto
    }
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
