//! A cooperative with bylaws, its relayer and its journal. Members are identified by their seat numbers.

use std::num::NonZeroU32;
use std::ops::RangeInclusive;
use std::sync::Arc;

use faults::Proxy;
use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::ballot_box::{BallotContent, Request, ceremony_id};
use folkmoot_api::bylaws::{Bylaws, Election, Method, Tellers};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::Client;
use folkmoot_encryption::{Ceremony, Marks, Question, Teller, TellerCode};
use folkmoot_journal::{Follower, Group, Proposal, SqlStore};
use folkmoot_presets::{Preset, Setting};
use folkmoot_protocol::reader::BoxReader;
use folkmoot_rules::{Choice, ProposalId, SeatId};
use folkmoot_server::Relayer;
use harness::builders::{ethereum, signer};
use harness::world::{DAY, World};
use serde_json::{Value, json};

use super::deployment::{create_group_with_bylaws, deploy_box};
use crate::relay::orders::{form, sign, submit};

pub struct Cooperative {
    pub world: World,
    pub relay: Relayer,
    pub group: String,
    /// Counts the journal's requests.
    pub proxy: Proxy,
    pub journal: Follower,
    ballot_box: String,
    members: u32,
}

pub fn name(seat: u32) -> String {
    format!("Member {seat}")
}

impl Cooperative {
    /// Founds a consumer cooperative: 7 days of notice, 7 of voting, 3 of counting, and a quorum of a quarter.
    pub async fn founded(members: u32, adjust: fn(&mut Bylaws)) -> Self {
        let world = World::with(&["founder", "carrier", "shop's relayer"]).await;
        let ballot_box = deploy_box(&world).await;
        let preset: Preset = "consumer-cooperative".parse().unwrap();
        let charter = preset.charter(&Setting::default());
        let mut bylaws = preset.bylaws(&Setting::default(), &ballot_box).unwrap();
        adjust(&mut bylaws);
        let seats = (1..=members).map(|seat| signer(&name(seat))).collect();
        let group = create_group_with_bylaws(&world, "shop", charter, seats, &bylaws).await;
        let mut config = world.relayer_config("relay.db");
        // All members share one network address here.
        config.limits.max_requests_per_minute = NonZeroU32::MAX;
        let relay = world.relayer_from(&config, &[("shop", &group)]).await;
        relay.settle().await.unwrap();
        let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
        let journal = open_journal(&world, &proxy).await;
        Self {
            world,
            relay,
            group,
            proxy,
            journal,
            ballot_box,
            members,
        }
    }

    pub async fn advance(&self, seconds: u64) {
        self.world.advance(seconds).await;
        self.relay.settle().await.unwrap();
    }

    /// Signs an order, or returns the problem with its form.
    pub async fn sign(&self, seat: u32, act: Value) -> Result<Value, Value> {
        let wanted = json!({ "wallet": ethereum(&name(seat)).address(), "act": act });
        let (status, form) = form(&self.world, &self.relay, &self.group, &wanted).await;
        if status != 200 {
            return Err(form);
        }
        let mut order = form["order"].clone();
        order["signatures"] = json!([sign(&form, &name(seat))]);
        Ok(order)
    }

    /// Submits an order, and returns its receipt once the relayer is idle.
    pub async fn try_order(&self, seat: u32, act: Value) -> Value {
        let order = self.sign(seat, act).await.unwrap();
        let (status, answer) = submit(&self.world, &self.relay, &self.group, &order).await;
        assert_eq!(status, 202, "{answer}");
        self.relay.settle().await.unwrap();
        let receipt = answer["receipt"].as_str().unwrap();
        self.world.receipt(&self.relay, receipt).await
    }

    pub async fn order(&self, seat: u32, act: Value) {
        let receipt = self.try_order(seat, act).await;
        assert_eq!(receipt["state"], "carried", "{receipt}");
    }

    pub async fn request(&self, seat: u32, proposal: ProposalId, request: Request) {
        self.order(seat, act(proposal, request)).await;
    }

    /// Submits a request from each seat at once, so that the relayer batches them.
    pub async fn request_all(
        &self,
        seats: RangeInclusive<u32>,
        id: ProposalId,
        request: fn(u32) -> Request,
    ) {
        let mut orders = Vec::new();
        for seat in seats {
            orders.push(self.sign(seat, act(id, request(seat))).await.unwrap());
        }
        for batch in orders.chunks(20) {
            let body = json!({ "orders": batch });
            let (status, answer) = submit(&self.world, &self.relay, &self.group, &body).await;
            assert_eq!(status, 202, "{answer}");
        }
        self.relay.settle().await.unwrap();
    }

    pub async fn propose(&self, action: Action) -> ProposalId {
        let proposal = json!({ "title": "A motion", "text": "none", "actions": [action] });
        self.order(1, json!({ "propose": { "proposal": proposal } }))
            .await;
        let group = self.world.contract(&self.group).group().await.unwrap();
        ProposalId(group.proposals)
    }

    pub async fn call_election(&self, method: Method) -> ProposalId {
        let election = Election {
            role: "chair".to_owned(),
            places: 1,
            method,
            outgoing: Vec::new(),
        };
        self.propose(Action::Elect(Box::new(election))).await
    }

    /// Returns the type of the problem with which the relayer refuses an ordinary ballot.
    pub async fn open_ballot_problem(&self, seat: u32, id: ProposalId) -> Value {
        let Self {
            world,
            relay,
            group,
            ..
        } = self;
        let ballot = world.ballot(&name(seat), group, id, Choice::Yes).await;
        world.submit(relay, group, id, &json!(ballot)).await.1["type"].take()
    }

    async fn approve(&self, id: ProposalId) {
        for seat in 1..=self.members / 2 + 1 {
            self.world
                .cast(&self.relay, &name(seat), &self.group, id, Choice::Yes)
                .await;
        }
        self.relay.settle().await.unwrap();
    }

    /// Amends the bylaws, by an open vote after a notice period.
    pub async fn require_notice_for(&mut self, kind: ActionKind) {
        let mut bylaws = self.model().await.bylaws().unwrap().bylaws.clone().unwrap();
        bylaws.notice_for.push(kind);
        let id = self
            .propose(Action::AdoptBylaws(Box::new(bylaws.clone())))
            .await;
        self.advance(7 * DAY).await;
        self.approve(id).await;
        self.advance(14 * DAY).await;
        assert_eq!(self.model().await.bylaws().unwrap().bylaws, Some(bylaws));
    }

    /// Appoints members 1 to 3 as tellers, who take each step of the ceremony when their inbox asks for it.
    pub async fn appoint_tellers(&mut self) -> Vec<Teller> {
        let appointed = Tellers {
            seats: [1, 2, 3].map(SeatId).into(),
            threshold: 2,
        };
        let id = self
            .propose(Action::AppointTellers(appointed.clone()))
            .await;
        self.approve(id).await;
        let ceremony = ceremony_id(&self.ballot_box, &self.group, id, &appointed);
        let ceremony = Ceremony::new(ceremony, 3, 2).unwrap();
        let teller =
            |index| Teller::new(&TellerCode::from_entropy([index; 16]), &ceremony, index).unwrap();
        let tellers: Vec<Teller> = (0..3).map(teller).collect();
        for step in 1..=3 {
            for (seat, teller) in (1..).zip(&tellers) {
                assert_eq!(self.inbox(seat).await, ["key-step"]);
                assert_eq!(self.inbox(1).await.is_empty(), seat > 1);
                let group = self.model().await;
                let earlier = group.ceremony().unwrap().data_of(step - 1);
                let data = match step {
                    1 => teller.commitment(),
                    2 => teller.dealing(&earlier).unwrap(),
                    _ => teller.confirmation(&earlier).unwrap(),
                };
                let data = data.into();
                self.request(seat, id, Request::KeyStep { step, data })
                    .await;
            }
        }
        assert!(self.model().await.bylaws().unwrap().key_ready);
        tellers
    }

    /// Encrypts a seat's first ballot, with one mark set.
    pub async fn secret_ballot(&self, seat: u32, id: ProposalId, mark: u8) -> Request {
        let asked = self.reader().vote(id).await.unwrap().question.unwrap();
        let question = Question::new(asked.id(), &asked.key, asked.marks(), asked.max_marks);
        let choice: Vec<bool> = (0..asked.marks()).map(|one| one == mark).collect();
        let mut seed = [0; 32];
        seed[..4].copy_from_slice(&seat.to_be_bytes());
        let ballot = question.unwrap().encrypt(seat, 1, &choice, seed).unwrap();
        Request::SecretVote {
            seat: SeatId(seat),
            revision: 1,
            ballot: ballot.into(),
        }
    }

    pub async fn count(&mut self, seat: u32, teller: &Teller, id: ProposalId) {
        assert_eq!(self.inbox(seat).await, ["count"]);
        let question = self.reader().vote(id).await.unwrap().question.unwrap();
        let mut sum = Marks::zero(question.marks());
        for ballot in self.reader().ballots(id).await.unwrap() {
            if let BallotContent::Secret(marks) = ballot.content {
                sum += &Marks::from_bytes(&marks).unwrap();
            }
        }
        let group = self.model().await;
        let share = teller.share(&group.ceremony().unwrap().data_of(2), &sum);
        self.request(seat, id, Request::Share(share.unwrap().into()))
            .await;
        assert!(self.inbox(seat).await.is_empty());
    }

    fn reader(&self) -> BoxReader<'_> {
        BoxReader::new(&self.world.client, &self.ballot_box, &self.group)
    }

    pub async fn model(&mut self) -> Arc<Group> {
        let groups = [self.group.clone()].into();
        self.journal.catch_up(&groups).await.unwrap();
        self.journal.model().groups.pop_first().unwrap().1
    }

    pub async fn proposal(&mut self, id: ProposalId) -> Proposal {
        self.model().await.proposal(id).unwrap().clone()
    }

    pub async fn inbox(&mut self, seat: u32) -> Vec<&'static str> {
        let group = self.model().await;
        let wallets = group.state.seats.get(SeatId(seat)).unwrap().holder.keys();
        let model = self.journal.model();
        model
            .inbox(wallets[0])
            .iter()
            .map(|item| item.topic.as_str())
            .collect()
    }

    /// Checks that the journal's rows match the chain, and that they load again.
    pub async fn assert_consistent(&mut self) {
        let report = self.journal.check(&[self.group.clone()].into()).await;
        assert_eq!(report.unwrap().differences, []);
        let reopened = open_journal(&self.world, &self.proxy).await.model();
        let state = self.model().await.state.clone();
        assert_eq!(reopened.groups[&self.group].state, state);
    }
}

pub fn act(proposal: ProposalId, request: Request) -> Value {
    json!(ExecuteMsg::BallotBox { proposal, request })
}

async fn open_journal(world: &World, proxy: &Proxy) -> Follower {
    let store = SqlStore::open(&world.folder.path().join("journal")).await;
    let client = Client::connect(&proxy.url()).await.unwrap();
    Follower::open(Arc::new(store.unwrap()), client, 4)
        .await
        .unwrap()
}
