//! The relayer returns the partners' money when a joint venture ends without a decision.

use cosmwasm_std::coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{BooksTerms, EntryStep, ShareRequest, VentureStage};
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposalSpec, SeatSpec, Standing, Text};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{Choice, Seconds};
use folkmoot_server::Relayer;
use harness::builders::{charter, member};
use harness::world::{DAY, World};

const USD: &str = "books~USD";
const LEAD: Seconds = Seconds::days(3);

/// North has joined with all of its 400 cents. South, which puts in nothing, hasn't decided.
struct Forming {
    world: World,
    relay: Relayer,
    north: String,
    south: String,
    venture: String,
}

fn partner(address: &str) -> SeatSpec {
    SeatSpec {
        name: "A club".into(),
        holder: Holder::Group {
            address: address.into(),
            lead_time: LEAD,
        },
        standing: Standing::Core,
        weight: None,
    }
}

impl Forming {
    async fn new() -> Self {
        let names = [
            "founder",
            "carrier",
            "Ann",
            "Bob",
            "Sam",
            "Sue",
            "Sid",
            "Sal",
            "north's relayer",
            "south's relayer",
            "venture's relayer",
        ];
        let world = World::with(&names).await;
        let north = world
            .create_group("north", charter(3), ["Ann", "Bob"].map(member).into())
            .await;
        let south = world
            .create_group(
                "south",
                charter(3),
                ["Sam", "Sue", "Sid", "Sal"].map(member).into(),
            )
            .await;
        let dues = Entry {
            amount: coin(400, USD),
            reference: "Dues".into(),
            reversal: false,
        };
        world
            .call("Ann", &north, &ExecuteMsg::RecordEntry(dues.clone()))
            .await
            .unwrap();
        world
            .call("Bob", &north, &ExecuteMsg::ConfirmEntry(dues))
            .await
            .unwrap();

        let mut rules = charter(7);
        rules.sunset = Some(world.now().await + 100 * DAY);
        rules.heir = Some(north.clone());
        let venture = world
            .instantiate_group(
                "venture",
                rules,
                vec![partner(&north), partner(&south)],
                false,
            )
            .await;
        let terms = BooksTerms::new(USD, &north, vec![ShareRequest::new(&north, 400)]);
        let agree_by = world.now().await + 30 * DAY;
        for message in [
            ExecuteMsg::SetVentureTerms { terms, agree_by },
            ExecuteMsg::Found {},
        ] {
            world.call("founder", &venture, &message).await.unwrap();
        }
        let relay = world.relay(&[("north", &north), ("south", &south)]).await;
        let forming = Self {
            world,
            relay,
            north,
            south,
            venture,
        };
        let share = Action::PayShare {
            group: forming.venture.clone(),
            amount: coin(400, USD),
        };
        forming
            .votes(
                &forming.north,
                Some(share),
                &[("Ann", Choice::Yes), ("Bob", Choice::Yes)],
            )
            .await;
        assert_eq!(forming.norths_cents().await, "0");
        forming
    }

    async fn votes(&self, group: &str, share: Option<Action>, ballots: &[(&str, Choice)]) {
        let mut actions = vec![Action::Join {
            group: self.venture.clone(),
            lead_time: LEAD,
        }];
        actions.extend(share);
        let proposal = self
            .world
            .propose(ballots[0].0, group, "Join", actions)
            .await;
        for (name, choice) in ballots {
            self.world.vote(name, group, proposal, *choice).await;
        }
        self.relay.settle().await.unwrap();
    }

    async fn approves_newest(&self, group: &str, voters: &[&str]) {
        let view = self.world.contract(group).group().await.unwrap();
        for name in voters {
            self.world
                .vote(name, group, ProposalId(view.proposals), Choice::Yes)
                .await;
        }
        self.relay.settle().await.unwrap();
    }

    async fn norths_cents(&self) -> String {
        let sums = self
            .world
            .contract(&self.north)
            .treasury_view()
            .await
            .unwrap()
            .sums;
        let books = sums.iter().find(|sum| sum.balance.denom == USD).unwrap();
        books.balance.amount.to_string()
    }

    async fn waits(&self, days: u64) {
        assert_eq!(self.norths_cents().await, "0");
        self.world.advance(days * DAY).await;
        self.relay.settle().await.unwrap();
    }

    async fn has_ended_as(self, stage: VentureStage) {
        let books = self
            .world
            .contract(&self.venture)
            .joint_books()
            .await
            .unwrap();
        assert_eq!(books.unwrap().stage, stage);
        assert_eq!(self.norths_cents().await, "400");
        self.relay.stop().await.unwrap();
    }
}

#[tokio::test]
async fn a_venture_is_called_off_as_soon_as_a_refusal_is_certain() {
    let forming = Forming::new().await;
    forming
        .votes(
            &forming.south,
            None,
            &[("Sam", Choice::No), ("Sue", Choice::No)],
        )
        .await;
    forming.has_ended_as(VentureStage::CalledOff {}).await;
}

#[tokio::test]
async fn a_venture_is_called_off_when_a_vote_ends_in_a_tie() {
    let forming = Forming::new().await;
    forming
        .votes(
            &forming.south,
            None,
            &[("Sam", Choice::Yes), ("Sue", Choice::No)],
        )
        .await;
    forming.waits(3).await;
    forming.has_ended_as(VentureStage::CalledOff {}).await;
}

#[tokio::test]
async fn a_venture_is_called_off_at_its_deadline() {
    let forming = Forming::new().await;
    forming.waits(29).await;
    forming.waits(1).await;
    forming.has_ended_as(VentureStage::CalledOff {}).await;
}

#[tokio::test]
async fn a_venture_is_closed_at_its_end_date() {
    let forming = Forming::new().await;
    let ballots = ["Sam", "Sue", "Sid"].map(|name| (name, Choice::Yes));
    forming.votes(&forming.south, None, &ballots).await;
    forming.waits(99).await;
    forming.waits(1).await;
    forming.has_ended_as(VentureStage::Closed {}).await;
}

#[tokio::test]
async fn a_leaver_is_settled_with_as_soon_as_a_waiting_payment_expires() {
    let forming = Forming::new().await;
    let Forming {
        world,
        north,
        south,
        venture,
        ..
    } = &forming;
    let ballots = ["Sam", "Sue", "Sid"].map(|name| (name, Choice::Yes));
    forming.votes(south, None, &ballots).await;
    let entry = Entry {
        amount: coin(90, USD),
        reference: "Tickets".into(),
        reversal: false,
    };
    for (name, group, step) in [
        ("Ann", north, EntryStep::Record),
        ("Sam", south, EntryStep::Confirm),
    ] {
        let message = ExecuteMsg::JointEntry {
            path: vec![venture.clone()],
            step,
            entry: entry.clone(),
        };
        world.call(name, group, &message).await.unwrap();
    }
    // The second action always fails, so the decision waits until it expires.
    let payment = Action::Spend {
        to: world.address("Sal"),
        amount: vec![coin(90, USD)],
        cycle: None,
    };
    let proposal = Box::new(ProposalSpec {
        title: "Catering".into(),
        text: Text::None,
        actions: vec![payment, Action::ConfirmEntry(entry.into())],
        parties: vec![],
    });
    let upstream = Action::ProposeUpstream {
        group: venture.clone(),
        proposal,
    };
    world.propose("Ann", north, "Ask", vec![upstream]).await;
    forming.approves_newest(north, &["Ann", "Bob"]).await;
    // Each club now votes on the joint proposal.
    forming.approves_newest(north, &["Ann", "Bob"]).await;
    forming.approves_newest(south, &["Sam", "Sue", "Sid"]).await;
    let leave = Action::Leave {
        group: venture.clone(),
    };
    world.propose("Ann", north, "Leave", vec![leave]).await;
    forming.approves_newest(north, &["Ann", "Bob"]).await;

    forming.waits(20).await;
    forming.waits(20).await;
    forming.has_ended_as(VentureStage::Running {}).await;
}
