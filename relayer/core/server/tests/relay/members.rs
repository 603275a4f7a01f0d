//! Members joining and leaving, and changes in their weight.

use std::time::Duration;

use folkmoot_engine::metrics::JobLabels;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Basis, CharterSpec, Round, Stage};
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, ProposalView, Text};
use folkmoot_rules::{Choice, Fallback, ProposalId, Resolving, Rule, Seconds, Status};
use folkmoot_server::Relayer;
use harness::builders::{charter, member, signer};
use harness::joint::JointGroup;
use harness::world::{DAY, World};

#[tokio::test]
async fn a_seat_that_left_is_not_waited_for() {
    let venture = JointGroup::new().await;
    let (world, south) = (&venture.world, &venture.south);
    let relay = venture.relay().await;
    let id = world.propose("Bob", south, "A boat", vec![]).await;
    for name in ["Sam", "Sue"] {
        world.cast(&relay, name, south, id, Choice::Yes).await;
    }
    relay.settle().await.unwrap();
    let view = world.proposal(south, id).await;
    assert_eq!(
        view.status,
        Status::Open,
        "Bob and Sid could still make a tie"
    );
    world
        .call("Bob", south, &ExecuteMsg::Leave {})
        .await
        .unwrap();
    relay.settle().await.unwrap();
    let view = world.proposal(south, id).await;
    assert_eq!(view.tally.seats.not_cast, 1);
    assert_eq!(view.status, Status::Executed);
}

#[tokio::test]
async fn group_seat_weights_follow_membership_after_the_notice_period() {
    let mut joint = charter(7);
    joint.weighting.basis = Basis::ByMembers;
    let venture = JointGroup::by(charter(3), charter(3), joint).await;
    let (world, south) = (&venture.world, &venture.south);
    let relay = venture.relay().await;
    let weight = async || {
        let seat = world
            .contract(&venture.joint)
            .seat_of(south)
            .await
            .unwrap()
            .unwrap();
        (seat.weight, seat.announced_weight.map(|rise| rise.weight))
    };
    relay.settle().await.unwrap();
    assert_eq!(weight().await, (4, None));

    let admit = Action::AdmitSeat {
        seat: signer("Sol"),
    };
    let id = world.propose("Bob", south, "Sol comes", vec![admit]).await;
    world.vote("Bob", south, id, Choice::Yes).await;
    for name in ["Sam", "Sue"] {
        world.cast(&relay, name, south, id, Choice::Yes).await;
    }
    relay.settle().await.unwrap();
    assert_eq!(weight().await, (4, Some(5)), "a rise is announced");
    world.advance(7 * DAY).await;
    relay.settle().await.unwrap();
    assert_eq!(weight().await, (5, None));

    world
        .call("Bob", south, &ExecuteMsg::Leave {})
        .await
        .unwrap();
    relay.settle().await.unwrap();
    assert_eq!(weight().await, (4, None), "a fall holds at once");
}

/// A group of Ann, Bob and Cat. They decide by consensus, allow two days to resolve blocks, and fall back on a
/// majority.
struct Fixture {
    world: World,
    group: String,
}

impl Fixture {
    async fn new() -> Self {
        let names = [
            "founder",
            "carrier",
            "Ann",
            "Bob",
            "Cat",
            "circle's relayer",
        ];
        let world = World::with(&names).await;
        let seats = ["Ann", "Bob", "Cat"].map(member).to_vec();
        let group = world.create_group("circle", by_consensus(), seats).await;
        Self { world, group }
    }

    async fn relay(&self) -> Relayer {
        self.world.relay(&[("circle", &self.group)]).await
    }

    async fn view(&self, proposal: ProposalId) -> ProposalView {
        self.world.proposal(&self.group, proposal).await
    }

    async fn send(&self, by: &str, message: ExecuteMsg) {
        self.world.call(by, &self.group, &message).await.unwrap();
    }

    async fn vote(&self, by: &str, proposal: ProposalId, choice: Choice) {
        let reason = (choice == Choice::Block).then(|| "no".to_owned());
        let vote = ExecuteMsg::Vote {
            proposal,
            choice,
            reason,
        };
        self.send(by, vote).await;
    }

    /// Opens a proposal that only Cat blocks, and waits until the relayer has moved it on to resolving.
    async fn blocked(&self, relay: &Relayer) -> ProposalId {
        let id = self
            .world
            .propose("Ann", &self.group, "A boat", vec![])
            .await;
        for (name, choice) in [
            ("Cat", Choice::Block),
            ("Ann", Choice::Yes),
            ("Bob", Choice::Yes),
        ] {
            self.vote(name, id, choice).await;
        }
        settles(relay).await;
        let status = self.view(id).await.status;
        assert!(matches!(status, Status::Resolving { .. }), "{status:?}");
        id
    }
}

fn by_consensus() -> CharterSpec {
    let mut charter = charter(3);
    for procedure in &mut charter.procedures {
        procedure.stages = vec![Stage::Decide(Round {
            resolving: Some(Resolving {
                period: Seconds(2 * DAY),
                fallback: Fallback::Rule {
                    rule: Rule::majority(),
                    period: Seconds(2 * DAY),
                },
            }),
            ..Round::new(Rule::consensus(), Seconds(3 * DAY))
        })];
    }
    charter
}

/// Settles with a timeout. A job that reports success without doing its work would be rescheduled in an endless loop.
async fn settles(relay: &Relayer) {
    let settled = tokio::time::timeout(Duration::from_mins(1), relay.settle()).await;
    settled.expect("the relayer runs hot").unwrap();
}

fn counted_absent(relay: &Relayer) -> u64 {
    let kind = "count_absent".to_owned();
    let done = &relay.metrics().jobs_done;
    done.get_or_create(&JobLabels { kind }).get()
}

#[tokio::test]
async fn a_seat_whose_ballot_lapsed_and_that_left_is_counted_once() {
    let fixture = Fixture::new().await;
    let relay = fixture.relay().await;
    let id = fixture.blocked(&relay).await;
    let spec = ProposalSpec {
        title: "A smaller boat".to_owned(),
        text: Text::None,
        actions: vec![],
        parties: vec![],
    };
    let amend = ExecuteMsg::Amend { proposal: id, spec };
    fixture.send("Ann", amend).await;
    fixture.send("Cat", ExecuteMsg::Leave {}).await;
    for name in ["Ann", "Bob"] {
        fixture.vote(name, id, Choice::Yes).await;
    }
    settles(&relay).await;
    let view = fixture.view(id).await;
    assert_eq!(view.tally.seats.not_cast, 1);
    assert_eq!((view.version, view.status), (2, Status::Executed));
    assert_eq!(counted_absent(&relay), 1);
}

#[tokio::test]
async fn a_seat_that_leaves_in_the_fallback_round_is_counted_once() {
    let fixture = Fixture::new().await;
    let relay = fixture.relay().await;
    let id = fixture.blocked(&relay).await;
    fixture.world.advance(2 * DAY).await;
    fixture.send("Cat", ExecuteMsg::Leave {}).await;
    fixture.vote("Ann", id, Choice::Yes).await;
    fixture.vote("Bob", id, Choice::No).await;
    settles(&relay).await;
    let view = fixture.view(id).await;
    assert_eq!(view.tally.seats.not_cast, 1);
    assert_eq!(counted_absent(&relay), 1);
}
