//! Bylaws, elections and secret ballots, with the real ballot box and real encryption.

mod attempts;
mod boards;
mod changes;
mod elections;
mod formalities;
mod motions;
mod promises;
mod recusal;
mod seating;
mod secret_ballots;
mod support;
mod tellers;
mod turnout;

use std::cell::Cell;

use cosmwasm_std::{Addr, Checksum, Empty};
use cw_multi_test::{ContractWrapper, Executor};
use folkmoot_api::ballot_box::{
    BallotContent, BoxBallot, BoxQuery, CeremonyView, Request, VoteView, ceremony_id,
};
use folkmoot_api::bylaws::{Bylaws, BylawsView, Formalities, Tellers};
use folkmoot_ballot_box::contract;
use folkmoot_encryption::{Ceremony, Marks, Question, Teller, TellerCode};
use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::charter::{Delegating, Role};
use folkmoot_group::msg::{ExecuteMsg, ProposalId, QueryMsg, SeatId, SeatSpec, SignedOrder};
use folkmoot_group::wallet::Holder;
use folkmoot_rules::{Ratio, Seconds};
use serde::de::DeserializeOwned;

use crate::world::orders::{KINDS, Key};
use crate::world::roles::role;
use crate::world::{CharterBuilder, Group, Person, Proposal, World, charter, spec, wasm};

const YES: &[bool] = &[true, false];
const NO: &[bool] = &[false, true];
const ABSTAIN: &[bool] = &[false, false];

/// Returns bylaws under which statements need notice, and nothing is secret.
pub fn bylaws(ballot_box: &Addr) -> Bylaws {
    Bylaws {
        ballot_box: ballot_box.to_string(),
        notice: Seconds::days(10),
        notice_for: vec![ActionKind::Statement],
        counting: Seconds::days(2),
        secret_for: vec![],
        secret_elections: false,
        secret_upstream: false,
        secret_on_demand: None,
        min_support: Ratio::new(1, 4).unwrap(),
        max_proxies: 2,
        recusal: false,
    }
}

fn secret_statements(bylaws: &mut Bylaws) {
    bylaws.secret_for = vec![ActionKind::Statement];
}

fn seats(numbers: impl IntoIterator<Item = u32>) -> Vec<SeatId> {
    numbers.into_iter().map(SeatId).collect()
}

fn appoint_tellers(numbers: impl IntoIterator<Item = u32>, threshold: u8) -> Action {
    let seats = seats(numbers);
    Action::AppointTellers(Tellers { seats, threshold })
}

pub fn ballot_box(world: &World, admin: Option<&Addr>) -> Addr {
    let code = ContractWrapper::new(contract::execute, contract::instantiate, contract::query);
    let code = wasm::beside_if_asked("wasm/folkmoot_ballot_box.wasm", Box::new(code));
    let (host, admin) = (world.account("host"), admin.map(Addr::to_string));
    world.app(|app| {
        let code = app.store_code(code);
        app.instantiate_contract(code, host, &Empty {}, &[], "box", admin)
            .unwrap()
    })
}

/// A group with a board of three. Each member has an account for transactions and a key for orders.
struct Coop {
    world: World,
    group: Group,
    ballot_box: Addr,
    people: Vec<Person>,
    orders: Cell<u64>,
}

fn key(seat: u32) -> Key {
    Key::new(KINDS[seat as usize % KINDS.len()], &seat.to_string())
}

impl Coop {
    fn new(members: usize, change: impl FnOnce(&mut Bylaws)) -> Self {
        Self::with_charter(charter(), members, change)
    }

    fn with_charter(
        charter: CharterBuilder,
        members: usize,
        change: impl FnOnce(&mut Bylaws),
    ) -> Self {
        let world = World::new();
        Self::on(&world, &ballot_box(&world, None), charter, members, change)
    }

    fn on(
        world: &World,
        ballot_box: &Addr,
        charter: CharterBuilder,
        members: usize,
        change: impl FnOnce(&mut Bylaws),
    ) -> Self {
        let people = world.crowd("member", members);
        let specs = (1..).zip(&people).map(|(seat, person)| SeatSpec {
            holder: Holder::Keys {
                wallets: vec![person.wallet(), key(seat).wallet()],
                signatures: 1,
            },
            weight: Some(seat.into()),
            ..person.seat()
        });
        let board = Role {
            places: 3,
            ..role("board")
        };
        let charter = charter.role(board).delegation(Delegating::InVotes);
        let founding = world
            .group("Co-op")
            .seats(specs)
            .charter(&charter)
            .unfinished();
        let (founder, group) = (founding.founder(), founding.found());
        let mut bylaws = bylaws(ballot_box);
        change(&mut bylaws);
        for msg in [ExecuteMsg::SetBylaws(bylaws.into()), ExecuteMsg::Found {}] {
            world.attempt(&founder, &group.address, &msg).ok();
        }
        Self {
            world: world.clone(),
            group,
            ballot_box: ballot_box.clone(),
            people,
            orders: Cell::new(0),
        }
    }

    /// Appoints members 1 to 5 as tellers, any three of whom can count, and holds their key ceremony.
    fn with_tellers(self) -> Self {
        let appointment = self.decides(appoint_tellers(1..=5, 3));
        for step in 1..=3 {
            for seat in 1..=5 {
                self.accepts(
                    &appointment,
                    seat,
                    self.key_step(appointment.id, seat, step),
                );
            }
        }
        self
    }

    fn member(&self, seat: u32) -> &Person {
        &self.people[seat as usize - 1]
    }

    fn decides(&self, action: Action) -> Proposal {
        self.group
            .decides(&Vec::from_iter(&self.people), "A decision", vec![action])
    }

    fn proposes(&self, actions: Vec<Action>) -> Proposal {
        self.member(1).proposes(&self.group, "A proposal", actions)
    }

    #[track_caller]
    fn cannot_propose(&self, actions: Vec<Action>, reason: &str) {
        self.member(1)
            .tries_to_propose(&self.group, spec("A proposal", actions))
            .refused(reason);
    }

    fn bylaws(&self) -> BylawsView {
        self.group.ask(&QueryMsg::Bylaws {})
    }

    fn formalities(&self, proposal: &Proposal) -> Formalities {
        self.group.ask(&QueryMsg::Formalities {
            proposal: proposal.id,
        })
    }

    fn starts_voting(&self, proposal: &Proposal) {
        self.world.advance_to(self.formalities(proposal).opens_at);
    }

    fn ends_voting(&self, proposal: &Proposal) {
        self.world.advance_to(self.formalities(proposal).closes_at);
    }

    fn ask<T: DeserializeOwned>(&self, query: impl FnOnce(String) -> BoxQuery) -> T {
        let query = query(self.group.address.to_string());
        self.world
            .app(|app| app.wrap().query_wasm_smart(&self.ballot_box, &query))
            .unwrap()
    }

    fn vote(&self, proposal: &Proposal) -> VoteView {
        self.ask(|group| BoxQuery::Vote {
            group,
            proposal: proposal.id,
        })
    }

    fn order(&self, proposal: &Proposal, seat: u32, request: Request) -> SignedOrder {
        let act = ExecuteMsg::BallotBox {
            proposal: proposal.id,
            request,
        };
        self.orders.set(self.orders.get() + 1);
        self.group
            .order(seat, self.orders.get(), act)
            .signed_by(&[&key(seat)])
    }

    #[track_caller]
    fn accepts(&self, proposal: &Proposal, seat: u32, request: Request) {
        assert_eq!(
            self.group
                .carry_orders(vec![self.order(proposal, seat, request)]),
            []
        );
    }

    #[track_caller]
    fn refuses(&self, proposal: &Proposal, seat: u32, request: Request, reason: &str) {
        self.group
            .refuses_order(self.order(proposal, seat, request), reason);
    }

    /// Returns the secrets of the teller in one of the first seats, and the ceremony so far.
    fn teller(&self, proposal: ProposalId, seat: u32) -> (Teller, CeremonyView) {
        let view: CeremonyView = self.ask(|group| BoxQuery::Ceremony { group, proposal });
        let id = ceremony_id(
            self.ballot_box.as_str(),
            self.group.address.as_str(),
            proposal,
            &view.tellers,
        );
        let ceremony =
            Ceremony::new(id, view.tellers.seats.len() as u8, view.tellers.threshold).unwrap();
        let code = TellerCode::from_entropy([seat as u8; 16]);
        (Teller::new(&code, &ceremony, seat as u8 - 1).unwrap(), view)
    }

    fn key_step(&self, appointment: ProposalId, seat: u32, step: u8) -> Request {
        let (teller, view) = self.teller(appointment, seat);
        let data = match step {
            1 => teller.commitment(),
            2 => teller.dealing(&view.data_of(1)).unwrap(),
            _ => teller.confirmation(&view.data_of(2)).unwrap(),
        };
        Request::KeyStep {
            step,
            data: data.into(),
        }
    }

    fn encrypt(&self, proposal: &Proposal, seat: u32, revision: u32, choice: &[bool]) -> Vec<u8> {
        let asked = self.vote(proposal).question.unwrap();
        let question =
            Question::new(asked.id(), &asked.key, asked.marks(), asked.max_marks).unwrap();
        let seed = Checksum::generate(format!("{seat} {revision}").as_bytes());
        question
            .encrypt(seat, revision, choice, seed.as_slice().try_into().unwrap())
            .unwrap()
    }

    fn secret_vote(
        &self,
        proposal: &Proposal,
        seat: u32,
        revision: u32,
        choice: &[bool],
    ) -> Request {
        secret_vote(
            seat,
            revision,
            &self.encrypt(proposal, seat, revision, choice),
        )
    }

    /// Casts the ballots of the first members in one batch.
    fn votes_in_secret(&self, proposal: &Proposal, choices: &[&[bool]]) {
        let order = |(seat, choice): (u32, &&[bool])| {
            self.order(proposal, seat, self.secret_vote(proposal, seat, 1, choice))
        };
        assert_eq!(
            self.group
                .carry_orders((1..).zip(choices).map(order).collect()),
            []
        );
    }

    /// Makes a teller's share of the sum of the first `ballots` ballots.
    fn share_of(&self, proposal: &Proposal, seat: u32, ballots: u32) -> Request {
        let vote = self.vote(proposal);
        let mut sum = Marks::zero(vote.question.unwrap().marks());
        let ballots: Vec<BoxBallot> = self.ask(|group| BoxQuery::Ballots {
            group,
            proposal: proposal.id,
            start_after: None,
            limit: Some(ballots),
        });
        for ballot in ballots {
            let BallotContent::Secret(marks) = ballot.content else {
                panic!("an open ballot")
            };
            sum += &Marks::from_bytes(&marks).unwrap();
        }
        let (teller, view) = self.teller(vote.formalities.tellers.unwrap(), seat);
        Request::Share(teller.share(&view.data_of(2), &sum).unwrap().into())
    }

    fn share(&self, proposal: &Proposal, seat: u32) -> Request {
        self.share_of(proposal, seat, 100)
    }

    fn counts(&self, proposal: &Proposal) {
        self.ends_voting(proposal);
        for seat in [5, 1, 3] {
            self.accepts(proposal, seat, self.share(proposal, seat));
        }
    }
}

fn secret_vote(seat: u32, revision: u32, ballot: &[u8]) -> Request {
    Request::SecretVote {
        seat: SeatId(seat),
        revision,
        ballot: ballot.into(),
    }
}
