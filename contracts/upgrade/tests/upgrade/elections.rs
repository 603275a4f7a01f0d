//! A group of each release adopts bylaws after its upgrade, and elects a member through the ballot box.

use cosmwasm_std::{Addr, Empty};
use cw_multi_test::{ContractWrapper, Executor};
use folkmoot_ballot_box::contract as ballot_box;
use serde_json::{Value, json};

use crate::chain::Chain;
use crate::recording::recordings;

struct Group {
    chain: Chain,
    address: Addr,
}

impl Group {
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

    fn propose(&mut self, action: Value) -> Value {
        self.send(
            1,
            json!({"propose": {"proposal": {"title": "Next", "actions": [action]}}}),
        );
        self.ask(json!({"group": {}}))["proposals"].clone()
    }

    fn execute_at_deadline(&mut self, proposal: &Value) {
        let view = self.ask(json!({"proposal_view": {"proposal": proposal}}));
        self.wait(view["deadline"].as_u64().unwrap() - self.chain.0.block_info().time.seconds());
        self.send(1, json!({"execute": {"proposal": proposal}}));
    }
}

#[test]
fn upgraded_groups_hold_an_election() {
    for release in ["26a1be1", "f30740b"] {
        let all = recordings(release);
        let recording = all
            .iter()
            .find(|one| one.name.starts_with("roles::proposing::"))
            .unwrap();
        let (mut chain, address) = (Chain::load(recording), recording.groups[0].clone());
        chain.convert(&address).unwrap();
        chain.upgrade(&address, chain.code_of(&address)).unwrap();
        let code = ContractWrapper::new(
            ballot_box::execute,
            ballot_box::instantiate,
            ballot_box::query,
        );
        let code = chain.0.store_code(Box::new(code));
        let ballot_box =
            chain
                .0
                .instantiate_contract(code, address.clone(), &Empty {}, &[], "box", None);
        let mut group = Group { chain, address };

        let adoption = group.propose(json!({"adopt_bylaws": {
            "ballot_box": ballot_box.unwrap(), "notice": 60, "notice_for": [], "counting": 60, "secret_for": [],
            "secret_elections": false, "secret_upstream": false, "max_proxies": 2, "recusal": true,
            "min_support": {"numerator": 1, "denominator": 4},
        }}));
        for seat in 1..=3 {
            group.send(
                seat,
                json!({"vote": {"proposal": adoption, "choice": "yes"}}),
            );
        }
        group.execute_at_deadline(&adoption);

        let election =
            group.propose(json!({"elect": {"role": "planner", "places": 1, "method": "approval"}}));
        let request =
            |request: Value| json!({"ballot_box": {"proposal": election, "request": request}});
        group.send(2, request(json!({"stand": ""})));
        group.wait(60);
        for seat in 1..=3 {
            group.send(
                seat,
                request(json!({"vote": {"seat": seat, "revision": 1, "candidates": [2]}})),
            );
        }
        group.execute_at_deadline(&election);
        assert_eq!(
            group.ask(json!({"roles": {}}))[0]["holders"][0]["seat"],
            2,
            "{release}"
        );
    }
}
