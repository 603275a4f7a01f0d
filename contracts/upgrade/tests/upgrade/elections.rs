//! A group of each release adopts bylaws after its upgrade, and elects a member by open and by secret ballot.

use cosmwasm_std::{Addr, Empty, HexBinary};
use cw_multi_test::Executor;
use folkmoot_api::ballot_box::{Request, VoteView, ceremony_id};
use folkmoot_api::msg::{OrderPlace, SeatId, SignedOrder, WalletSignature};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_encryption::{Ceremony, Marks, Question, Teller, TellerCode};
use k256::ecdsa::SigningKey;
use serde_json::{Value, from_value, json};

use crate::chain::Chain;
use crate::recording::recordings;

struct Group {
    chain: Chain,
    address: Addr,
    ballot_box: Addr,
}

fn wallet(key: &SigningKey) -> Wallet {
    let public = key.verifying_key().to_encoded_point(false);
    let address = folkmoot_rules::ethereum_address(public.as_bytes()).unwrap();
    Wallet::Ethereum(format!("0x{}", HexBinary::from(&address[..])))
}

impl Group {
    /// Upgrades a recorded group with three voters, who then adopt bylaws.
    fn upgraded(release: &str, secret_elections: bool) -> Self {
        let all = recordings(release);
        let recording = all
            .iter()
            .find(|one| one.name.starts_with("roles::proposing::"))
            .unwrap();
        let (mut chain, address) = (Chain::load(recording), recording.groups[0].clone());
        chain.convert(&address).unwrap();
        chain.upgrade(&address, chain.code_of(&address)).unwrap();
        let code = chain.store_box_code();
        let ballot_box =
            chain
                .0
                .instantiate_contract(code, address.clone(), &Empty {}, &[], "box", None);
        let mut group = Self {
            chain,
            address,
            ballot_box: ballot_box.unwrap(),
        };
        group.decide(json!([{"adopt_bylaws": {
            "ballot_box": group.ballot_box, "notice": 60, "notice_for": [], "counting": 60, "secret_for": [],
            "secret_elections": secret_elections, "secret_upstream": false, "max_proxies": 2, "recusal": true,
            "min_support": {"numerator": 1, "denominator": 4},
        }}]));
        group
    }

    fn ask(&self, query: Value) -> Value {
        self.chain
            .0
            .wrap()
            .query_wasm_smart(&self.address, &query)
            .unwrap()
    }

    /// Sends a member's message in a new block, one second later.
    fn send(&mut self, seat: u32, msg: Value) {
        let holder = &self.ask(json!({"seat": {"seat": seat}}))["holder"];
        let sender = Addr::unchecked(holder["keys"]["wallets"][0]["cosmos"].as_str().unwrap());
        self.wait(1);
        self.chain
            .0
            .execute_contract(sender, self.address.clone(), &msg, &[])
            .unwrap();
    }

    fn wait(&mut self, seconds: u64) {
        self.chain.0.update_block(|block| {
            block.height += 1;
            block.time = block.time.plus_seconds(seconds);
        });
    }

    fn propose(&mut self, actions: Value) -> Value {
        self.send(
            1,
            json!({"propose": {"proposal": {"title": "Next", "actions": actions}}}),
        );
        self.ask(json!({"group": {}}))["proposals"].clone()
    }

    fn execute_at_deadline(&mut self, proposal: &Value) {
        let view = self.ask(json!({"proposal_view": {"proposal": proposal}}));
        self.wait(view["deadline"].as_u64().unwrap() - self.chain.0.block_info().time.seconds());
        self.send(1, json!({"execute": {"proposal": proposal}}));
    }

    fn decide(&mut self, actions: Value) -> Value {
        let proposal = self.propose(actions);
        for seat in 1..=3 {
            self.send(
                seat,
                json!({"vote": {"proposal": proposal, "choice": "yes"}}),
            );
        }
        self.execute_at_deadline(&proposal);
        proposal
    }

    fn request(&mut self, seat: u32, proposal: &Value, request: Request) {
        self.send(
            seat,
            json!({"ballot_box": {"proposal": proposal, "request": request}}),
        );
    }

    /// Calls an election in which member 2 stands, and waits for voting to start.
    fn call_election(&mut self) -> Value {
        let election = self
            .propose(json!([{"elect": {"role": "planner", "places": 1, "method": "approval"}}]));
        self.request(2, &election, Request::Stand(String::new()));
        self.wait(60);
        election
    }

    fn planner(&self) -> Value {
        self.ask(json!({"roles": {}}))[0]["holders"][0]["seat"].take()
    }

    /// Appoints members 1 to 3, who set up their key. Also returns their dealings.
    fn appoint_tellers(&mut self) -> ([Teller; 3], Vec<Vec<u8>>) {
        let appointed = json!({"seats": [1, 2, 3], "threshold": 2});
        let proposal = self.decide(json!([{"appoint_tellers": appointed}]));
        let id = ceremony_id(
            self.ballot_box.as_str(),
            self.address.as_str(),
            from_value(proposal.clone()).unwrap(),
            &from_value(appointed).unwrap(),
        );
        let ceremony = Ceremony::new(id, 3, 2).unwrap();
        let tellers = [0, 1, 2].map(|index| {
            Teller::new(&TellerCode::from_entropy([index; 16]), &ceremony, index).unwrap()
        });
        let commitments: Vec<_> = tellers.iter().map(Teller::commitment).collect();
        let dealings: Vec<_> = tellers
            .iter()
            .map(|one| one.dealing(&commitments).unwrap())
            .collect();
        let confirmations = tellers
            .iter()
            .map(|one| one.confirmation(&dealings).unwrap());
        for (step, all) in (1..).zip([commitments, dealings.clone(), confirmations.collect()]) {
            for (seat, data) in (1..).zip(all) {
                let data = data.into();
                self.request(seat, &proposal, Request::KeyStep { step, data });
            }
        }
        (tellers, dealings)
    }

    fn cast_secret(&mut self, seat: u32, key: &SigningKey, proposal: &Value, ballot: Vec<u8>) {
        let view = self.ask(json!({"proposal_view": {"proposal": proposal}}));
        let request = Request::SecretVote {
            seat: SeatId(seat),
            revision: 1,
            ballot: ballot.into(),
        };
        let mut order: SignedOrder = from_value(json!({
            "seat": seat, "act": {"ballot_box": {"proposal": proposal, "request": request}},
            "content_hash": view["content_hash"], "number": 1, "expires": view["deadline"], "signatures": [],
        })).unwrap();
        let (block, group) = (self.chain.0.block_info(), self.ask(json!({"group": {}})));
        let place = OrderPlace {
            chain: &block.chain_id,
            group: self.address.as_str(),
            group_name: group["name"].as_str().unwrap(),
            subject: "Next",
        };
        let act = order.act_json().unwrap();
        let digest = order.fields(&act, &place).unwrap().eip712_digest();
        let (rs, recovery) = key.sign_prehash_recoverable(&digest).unwrap();
        let signature = [&rs.to_bytes()[..], &[27 + recovery.to_byte()]].concat();
        order.signatures.push(WalletSignature {
            wallet: wallet(key),
            signature: signature.into(),
        });
        self.send(1, json!({"carry_orders": {"orders": [order]}}));
    }

    fn vote(&self, proposal: &Value) -> VoteView {
        let query = json!({"vote": {"group": self.address, "proposal": proposal}});
        let querier = self.chain.0.wrap();
        querier.query_wasm_smart(&self.ballot_box, &query).unwrap()
    }
}

#[test]
fn upgraded_groups_hold_an_election() {
    for release in ["26a1be1", "f30740b"] {
        let mut group = Group::upgraded(release, false);
        let election = group.call_election();
        for seat in 1..=3 {
            let vote = Request::Vote {
                seat: SeatId(seat),
                revision: 1,
                candidates: vec![SeatId(2)],
            };
            group.request(seat, &election, vote);
        }
        group.execute_at_deadline(&election);
        assert_eq!(group.planner(), 2, "{release}");
    }
}

#[test]
fn upgraded_groups_hold_a_secret_election() {
    for release in ["26a1be1", "f30740b"] {
        let mut group = Group::upgraded(release, true);
        let (tellers, dealings) = group.appoint_tellers();
        // A secret vote needs five signed ballots.
        let keys = [1, 2, 3, 4, 5].map(|byte| SigningKey::from_slice(&[byte; 32]).unwrap());
        let first = group.ask(json!({"seats": {}})).as_array().unwrap().len() + 1;
        let admit = |key| json!({"admit_seat": {"seat": {"name": "New", "holder": Holder::person(vec![wallet(key)])}}});
        group.decide(keys.iter().map(admit).collect());

        let election = group.call_election();
        let asked = group.vote(&election).question.unwrap();
        let question = Question::new(asked.id(), &asked.key, 1, 1).unwrap();
        let mut sum = Marks::zero(1);
        for (seat, key) in (u32::try_from(first).unwrap()..).zip(&keys) {
            let ballot = question
                .encrypt(seat, 1, &[*key != keys[0]], key.to_bytes().into())
                .unwrap();
            sum += &question.verify(seat, 1, &ballot).unwrap();
            group.cast_secret(seat, key, &election, ballot);
        }
        group.wait(asked.closes_at - group.chain.0.block_info().time.seconds());
        for (seat, teller) in (1..=2).zip(&tellers) {
            let share = teller.share(&dealings, &sum).unwrap();
            group.request(seat, &election, Request::Share(share.into()));
        }
        assert_eq!(group.vote(&election).totals, [4], "{release}");
        group.send(1, json!({"execute": {"proposal": election}}));
        assert_eq!(group.planner(), 2, "{release}");
    }
}
