//! An election that an earlier release's wasm began keeps its rules when a site upgrades, and the next one gets today's.

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Addr, Api, Order, Storage};
use cw_multi_test::{App, ContractWrapper, Executor, next_block};
use folkmoot_ballot_box::contract as ballot_box;
use folkmoot_embedded::earlier_releases;
use folkmoot_group::charter::{CharterSpec, Round};
use folkmoot_group::contract as group;
use folkmoot_rules::{Rule, Seconds};
use serde_json::{Value, json};

const PERIOD: Seconds = Seconds::days(1);

struct Electorate {
    app: App,
    group: Addr,
    ballot_box: Addr,
}

fn account(seat: u32) -> Addr {
    let bytes = format!("{seat:020}").into_bytes();
    MockApi::default().addr_humanize(&bytes.into()).unwrap()
}

impl Electorate {
    /// Founds a group on the contracts of release 0.1.`patch`.
    fn released(patch: usize, rule: Rule) -> Self {
        let mut app = App::default();
        for code in &earlier_releases()[patch][..2] {
            app.store_code((code.contract)());
        }
        let mut charter = json!(CharterSpec::simple(rule, PERIOD));
        let role =
            |name| json!({"name": name, "duties": "Meet", "commitment": "Monthly", "places": 3});
        charter["roles"] = json!(["board", "auditors"].map(role));
        let seats: Vec<_> = (1..=5)
            .map(|seat| {
                let keys = json!({"wallets": [{"cosmos": account(seat)}], "signatures": 1});
                json!({"name": "Member", "holder": {"keys": keys}})
            })
            .collect();
        let founding =
            json!({"name": "Club", "charter": charter, "seats": seats, "founded": false});
        let group = app.instantiate_contract(1, account(1), &founding, &[], "club", None);
        let ballot_box = app.instantiate_contract(2, account(1), &json!({}), &[], "box", None);
        let mut club = Self {
            app,
            group: group.unwrap(),
            ballot_box: ballot_box.unwrap(),
        };
        let bylaws = json!({
            "ballot_box": club.ballot_box, "notice": PERIOD, "notice_for": [], "counting": 60, "secret_for": [],
            "secret_elections": false, "secret_upstream": false, "max_proxies": 2, "recusal": true,
            "min_support": {"numerator": 1, "denominator": 10},
        });
        club.send(1, &json!({"set_bylaws": bylaws}));
        club.send(1, &json!({"found": {}}));
        club
    }

    /// Runs today's code on the same storage, as a site does.
    fn upgrade(&mut self) {
        let mut app = App::default();
        let code = ContractWrapper::new(group::execute, group::instantiate, group::query);
        app.store_code(Box::new(code.with_reply(group::reply)));
        let code = ContractWrapper::new(
            ballot_box::execute,
            ballot_box::instantiate,
            ballot_box::query,
        );
        app.store_code(Box::new(code));
        for (key, value) in self.app.storage().range(None, None, Order::Ascending) {
            app.storage_mut().set(&key, &value);
        }
        app.set_block(self.app.block_info());
        self.app = app;
    }

    fn send(&mut self, seat: u32, message: &Value) {
        self.app.update_block(next_block);
        self.app
            .execute_contract(account(seat), self.group.clone(), message, &[])
            .unwrap();
    }

    fn request(&mut self, seat: u32, proposal: u64, request: &Value) {
        self.send(
            seat,
            &json!({"ballot_box": {"proposal": proposal, "request": request}}),
        );
    }

    fn wait(&mut self) {
        self.app
            .update_block(|block| block.time = block.time.plus_seconds(PERIOD.0));
    }

    /// Lets the board make general decisions, by the first proposal.
    fn give_powers(&mut self) {
        let round = Round::new(Rule::majority(), PERIOD);
        let rules = json!([
            {"name": "board", "office": "board", "topics": ["statement"], "round": round},
            {"name": "recall", "topics": ["recall"], "round": round},
        ]);
        let change = json!({"special_rules": {"from": {}, "to": {"rules": rules}}});
        let actions = json!([{"change_rules": {"version": 1, "changes": [change]}}]);
        self.send(
            1,
            &json!({"propose": {"proposal": {"title": "Powers", "actions": actions}}}),
        );
        for seat in 1..=5 {
            self.send(seat, &json!({"vote": {"proposal": 1, "choice": "yes"}}));
        }
        self.send(1, &json!({"execute": {"proposal": 1}}));
    }

    fn call(&mut self, proposal: u64, role: &str, method: &str) {
        let actions = json!([{"elect": {"role": role, "places": 3, "method": method}}]);
        self.send(
            1,
            &json!({"propose": {"proposal": {"title": "Election", "actions": actions}}}),
        );
        for seat in [1, 2, 4, 5] {
            self.request(seat, proposal, &json!({"stand": ""}));
        }
        self.wait();
    }

    /// Three members support member 1, and the other two support themselves.
    fn vote(&mut self, proposal: u64) {
        for (seat, candidate) in (1..).zip([1, 1, 1, 4, 5]) {
            let ballot = json!({"vote": {"seat": seat, "revision": 1, "candidates": [candidate]}});
            self.request(seat, proposal, &ballot);
        }
        self.wait();
    }

    fn seat_winners(&mut self, proposal: u64) -> Value {
        self.send(1, &json!({"execute": {"proposal": proposal}}));
        let query = json!({"seating": {"proposal": proposal}});
        let mut seating: Value = self
            .app
            .wrap()
            .query_wasm_smart(&self.group, &query)
            .unwrap();
        seating["seated"].take()
    }
}

#[test]
fn an_election_keeps_the_rules_that_it_began_under() {
    for (method, has_closed) in [("approval", false), ("scottish_stv", true)] {
        let mut club = Electorate::released(1, Rule::majority());
        club.call(1, "board", method);
        if has_closed {
            club.vote(1);
        }
        club.upgrade();
        if !has_closed {
            club.vote(1);
        }
        assert_eq!(club.seat_winners(1), json!([1, 4, 5]), "{method}");

        club.call(2, "auditors", method);
        club.vote(2);
        assert_eq!(club.seat_winners(2), json!([1]), "{method}");
    }
}

#[test]
fn a_boards_open_election_keeps_its_minimum_support_and_the_next_needs_only_a_majority() {
    let mut club = Electorate::released(2, Rule::two_thirds());
    club.give_powers();
    club.call(2, "board", "approval");
    club.request(
        1,
        2,
        &json!({"vote": {"seat": 1, "revision": 1, "candidates": [2]}}),
    );
    club.upgrade();
    for (seat, candidates) in (2..).zip([[1, 2], [1, 2], [1, 2], [4, 5]]) {
        let ballot = json!({"vote": {"seat": seat, "revision": 1, "candidates": candidates}});
        club.request(seat, 2, &ballot);
    }
    club.wait();
    assert_eq!(club.seat_winners(2), json!([2]));

    club.send(2, &json!({"resign": {"role": "board"}}));
    club.call(3, "board", "approval");
    club.vote(3);
    assert_eq!(club.seat_winners(3), json!([1]));
}
