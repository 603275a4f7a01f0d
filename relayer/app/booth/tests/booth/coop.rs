//! A group of eight members and a ballot box, in `cw-multi-test`.

use cosmwasm_std::{Addr, Empty, WasmMsg, from_json};
use cw_multi_test::{App, AppResponse, ContractWrapper, Executor};
use folkmoot_api::ballot_box::{BoxBallot, BoxQuery, Forwarded, Request, VoteView};
use folkmoot_api::charter::{CharterSpec, Delegating};
use folkmoot_api::msg::{
    DelegationView, ExecuteMsg, GroupView, OrderPlace, ProposalId, ProposalView, SeatId, SeatView,
    SignedOrder, Subject, WeightView,
};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_booth::{
    BallotPaper, CeremonyRecord, Delegation, Member, Memory, Prepared, RECORD_VERSION, Record,
    RecordedBallot, Result, Selection, encrypt, key_step, next_revision, share,
};
use folkmoot_rules::{Rule, Seconds};
use serde::de::DeserializeOwned;
use serde_json::{Value, from_value, json};

use crate::keys::{Key, code};

const NAME: &str = "Panadería Co-op";
const MEMBERS: [&str; 8] = [
    "Ana", "Ben", "Chloe", "Dev", "Elena", "Femi", "Grace", "Hugo",
];
const APPOINTMENT: ProposalId = ProposalId(1);
/// The length of the notice, voting and counting periods.
const PERIOD: u64 = 10 * 86_400;

pub fn seats(numbers: &[u32]) -> Vec<SeatId> {
    numbers.iter().copied().map(SeatId).collect()
}

/// Each member has an account for transactions, and a [`Key`] for orders. Members 1 to 3 are the tellers.
pub struct Coop {
    pub app: App,
    group: Addr,
    ballot_box: Addr,
    /// The latest proposal, which the methods act on.
    proposal: ProposalId,
    published: Vec<Forwarded>,
    board: Vec<u32>,
    /// The same for every teller.
    pub memory: Memory,
}

fn account(seat: u32) -> Wallet {
    Key(1_003 + 4 * seat).wallet()
}

fn founding() -> Value {
    let mut charter = CharterSpec::simple(Rule::majority(), Seconds(PERIOD));
    charter.roles = from_value(json!([{"name": "board", "places": 2}])).unwrap();
    charter.delegation = Delegating::InVotes;
    let seats = (1..).zip(MEMBERS).map(|(seat, name)| json!({"name": name, "holder": Holder::person(vec![Key(seat).wallet(), account(seat)])}));
    json!({"name": NAME, "charter": charter, "seats": seats.collect::<Vec<_>>()})
}

impl Coop {
    fn deploy() -> Self {
        use {folkmoot_ballot_box::contract as ballot_box, folkmoot_group::contract as group};
        let (mut app, founder) = (App::default(), Addr::unchecked(account(1).key()));
        let code = ContractWrapper::new(
            ballot_box::execute,
            ballot_box::instantiate,
            ballot_box::query,
        );
        let code = app.store_code(Box::new(code));
        let ballot_box = app
            .instantiate_contract(code, founder.clone(), &Empty {}, &[], "box", None)
            .unwrap();
        let code = ContractWrapper::new(group::execute, group::instantiate, group::query)
            .with_reply(group::reply);
        let code = app.store_code(Box::new(code));
        let group = app
            .instantiate_contract(
                code,
                founder.clone(),
                &founding(),
                &[],
                "group",
                Some(founder.to_string()),
            )
            .unwrap();
        let seal = WasmMsg::UpdateAdmin {
            contract_addr: group.to_string(),
            admin: group.to_string(),
        };
        app.execute(founder, seal.into()).unwrap();
        Self {
            app,
            group,
            ballot_box,
            proposal: APPOINTMENT,
            published: Vec::new(),
            board: Vec::new(),
            memory: Memory::default(),
        }
    }

    /// Founds the group and appoints the tellers, who have no key yet.
    pub fn new(secret_elections: bool) -> Self {
        let mut coop = Self::deploy();
        let bylaws = json!({
            "ballot_box": coop.ballot_box, "notice": PERIOD, "notice_for": [], "counting": PERIOD,
            "secret_for": ["statement"], "secret_elections": secret_elections, "secret_upstream": false,
            "min_support": {"numerator": 1, "denominator": 4}, "max_proxies": 2, "recusal": false,
        });
        coop.send(1, json!({"set_bylaws": bylaws}));
        coop.send(1, json!({"found": {}}));
        coop.propose(
            "Appoint tellers",
            json!([{"appoint_tellers": {"seats": [1, 2, 3], "threshold": 2}}]),
        );
        coop.pass();
        coop
    }

    fn pass(&mut self) {
        for seat in 1..=5 {
            self.send(
                seat,
                json!({"vote": {"proposal": self.proposal, "choice": "yes"}}),
            );
        }
        self.end_period();
        self.send(1, json!({"execute": {"proposal": self.proposal}}));
    }

    pub fn appoint_to_board(&mut self, seat: u32) {
        self.propose(
            "Appoint a director",
            json!([{"appoint": {"seat": seat, "role": "board"}}]),
        );
        self.pass();
        self.board.push(seat);
    }

    /// Completes the ceremony. Member 8 delegates to member 1.
    pub fn with_key() -> Self {
        let mut coop = Self::new(true);
        for seat in [1, 2, 3].repeat(3) {
            coop.take_step(seat);
        }
        coop.send(
            8,
            json!({"delegate": {"to": 1, "until": coop.now() + 9 * PERIOD}}),
        );
        coop
    }

    /// Opens a secret vote, in which the first members vote Yes.
    pub fn voting(voters: u32) -> Self {
        let mut coop = Self::with_key();
        coop.propose("Buy a second oven", json!([]));
        for seat in 1..=voters {
            coop.vote(seat, seat, &Selection::Yes);
        }
        coop
    }

    pub fn now(&self) -> u64 {
        self.app.block_info().time.seconds()
    }

    pub fn end_period(&mut self) {
        self.app
            .update_block(|block| block.time = block.time.plus_seconds(PERIOD));
    }

    pub fn send(&mut self, seat: u32, msg: Value) -> AppResponse {
        let sender = Addr::unchecked(account(seat).key());
        let response = self
            .app
            .execute_contract(sender, self.group.clone(), &msg, &[])
            .unwrap();
        self.app.update_block(|block| block.height += 1);
        response
    }

    fn propose(&mut self, title: &str, actions: Value) {
        self.send(
            1,
            json!({"propose": {"proposal": {"title": title, "actions": actions}}}),
        );
        self.proposal = ProposalId(self.ask::<GroupView>(json!({"group": {}})).proposals);
    }

    /// Opens an election to two places, and waits for voting to start.
    pub fn elect(&mut self, method: Value, candidates: &[u32]) {
        self.propose(
            "Elect the board",
            json!([{"elect": {"role": "board", "places": 2, "method": method, "outgoing": self.board}}]),
        );
        for seat in candidates {
            self.request(*seat, Request::Stand(String::new()));
        }
        self.end_period();
    }

    pub fn request(&mut self, seat: u32, request: Request) {
        self.order(
            seat,
            ExecuteMsg::BallotBox {
                proposal: self.proposal,
                request,
            },
        );
    }

    pub fn order(&mut self, seat: u32, act: ExecuteMsg) {
        let block = self.app.block_info();
        let view = (act.ordered().unwrap().subject != Subject::None).then(|| self.view());
        let (title, content_hash) = view.map(|view| (view.title, view.content_hash)).unzip();
        let mut order = SignedOrder {
            seat: SeatId(seat),
            act: act.into(),
            content_hash,
            number: u64::MAX - block.height,
            expires: self.now() + 60,
            signatures: Vec::new(),
        };
        let place = OrderPlace {
            chain: &block.chain_id,
            group: self.group.as_str(),
            group_name: NAME,
            subject: &title.unwrap_or_default(),
        };
        order.signatures.push(Key(seat).sign(&order, &place));
        let events = self
            .send(1, json!({"carry_orders": {"orders": [order]}}))
            .events;
        assert!(
            format!("{events:?}").contains("order_carried"),
            "{events:?}"
        );
        let attributes = events.iter().flat_map(|event| &event.attributes);
        let requests = attributes.filter(|one| one.key == "request");
        self.published
            .extend(requests.map(|one| from_json::<Forwarded>(&one.value).unwrap()));
    }

    pub fn take_step(&mut self, seat: u32) {
        self.submit(key_step(&self.ceremony(), SeatId(seat), &code(seat), &self.memory).unwrap());
    }

    /// Returns the tracking code.
    pub fn vote(&mut self, seat: u32, cast_by: u32, selection: &Selection) -> String {
        let ballot = encrypt(&self.paper(seat, cast_by), selection, [seat as u8; 32]).unwrap();
        self.request(cast_by, ballot.request);
        ballot.tracking_code
    }

    pub fn share(&self, teller: u32, record: &Record) -> Result<Prepared> {
        share(record, &code(teller), &self.memory, self.now())
    }

    /// Ends the voting period, and counts without teller 2.
    pub fn count(&mut self) -> Record {
        self.end_period();
        for teller in [3, 1] {
            self.submit(self.share(teller, &self.record()).unwrap());
        }
        self.record()
    }

    pub fn submit(&mut self, prepared: Prepared) {
        self.memory = from_value(json!(prepared.memory)).unwrap();
        self.request(prepared.seat.0, prepared.request);
    }

    fn ask<T: DeserializeOwned>(&self, query: Value) -> T {
        self.app
            .wrap()
            .query_wasm_smart(&self.group, &query)
            .unwrap()
    }

    fn ask_box<T: DeserializeOwned>(&self, name: &str, proposal: ProposalId) -> Option<T> {
        let query: BoxQuery =
            from_value(json!({name: {"group": self.group, "proposal": proposal}})).unwrap();
        self.app
            .wrap()
            .query_wasm_smart(&self.ballot_box, &query)
            .ok()
    }

    fn view(&self) -> ProposalView {
        self.ask(json!({"proposal_view": {"proposal": self.proposal}}))
    }

    fn ballots(&self) -> Vec<BoxBallot> {
        self.ask_box("ballots", self.proposal).unwrap()
    }

    pub fn ceremony(&self) -> CeremonyRecord {
        let seats: Vec<SeatView> = self.ask(json!({"seats": {}}));
        CeremonyRecord {
            ballot_box: self.ballot_box.to_string(),
            group: self.group.to_string(),
            group_name: NAME.into(),
            proposal: APPOINTMENT,
            view: self.ask_box("ceremony", APPOINTMENT).unwrap(),
            members: seats.into_iter().map(Member::from).collect(),
        }
    }

    pub fn paper(&self, seat: u32, cast_by: u32) -> BallotPaper {
        let vote: VoteView = self.ask_box("vote", self.proposal).unwrap();
        BallotPaper {
            group_name: NAME.into(),
            title: self.view().title,
            names: Vec::new(),
            question: vote.question.unwrap(),
            ceremony: self.ceremony(),
            seat: SeatId(seat),
            revision: next_revision(
                self.ballots().iter().find(|ballot| ballot.seat == seat),
                SeatId(cast_by),
            ),
        }
    }

    pub fn record(&self) -> Record {
        let (proposal, mut ceremony) = (self.proposal, self.ceremony());
        let vote: VoteView = self.ask_box("vote", proposal).unwrap();
        let delegations: Vec<DelegationView> = self.ask(json!({"delegations": {}}));
        let mut electorate = std::mem::take(&mut ceremony.members);
        electorate.retain(|member| {
            self.ask::<WeightView>(json!({"weight": {"proposal": proposal, "seat": member.seat}}))
                .weight
                > 0
        });
        Record {
            version: RECORD_VERSION,
            chain: self.app.block_info().chain_id,
            time: self.now(),
            group: self.group.to_string(),
            group_name: NAME.into(),
            proposal,
            title: self.view().title,
            display_title: None,
            ceremony: vote.question.is_some().then_some(ceremony),
            vote,
            electorate,
            delegations: delegations
                .iter()
                .map(|one| Delegation {
                    seat: one.seat,
                    to: one.to,
                })
                .collect(),
            ballots: self
                .ballots()
                .into_iter()
                .map(|ballot| RecordedBallot::new(ballot, &self.published))
                .collect(),
            result: self.ask_box("winners", proposal),
        }
    }
}
