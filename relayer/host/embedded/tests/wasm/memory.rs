//! The group's wasm never frees memory, and wasmd gives a call 32 MiB. A relayer can split a batch, but not the calls in
//! these tests, so each must stay below half of that limit. All groups here have a charter of nearly the largest size.

use std::cell::Cell;
use std::rc::Rc;

use cosmwasm_std::testing::MockApi;
use cosmwasm_std::{Addr, Api, coin};
use cw_multi_test::{App, AppBuilder, Executor, no_init};
use folkmoot_embedded::GROUP_WASM;
use folkmoot_group::charter::{CharterSpec, Covers, Procedure, Round};
use folkmoot_group::limits::*;
use folkmoot_rules::{Rule, Seconds};
use serde_json::{Value, json};

use crate::interpreter::Interpreted;

const MIB: usize = 1 << 20;
const PERIOD: Seconds = Seconds::days(30);
const LEAD: Seconds = Seconds::days(1);

/// A group in which Ann's vote decides, and which runs the committed wasm.
struct Scene {
    app: App,
    ann: Addr,
    group: Addr,
    proposals: u64,
    peak_bytes: Rc<Cell<usize>>,
}

fn padded(number: usize, bytes: usize) -> String {
    format!("x{number:x>width$}", width = bytes - 1)
}

fn large_charter() -> Value {
    let mut charter = CharterSpec::simple(Rule::majority(), PERIOD);
    for number in 1..MAX_PROCEDURES {
        let limits =
            (0..MAX_COINS).map(|denom| coin(1_000 * number as u128, padded(denom, MAX_DENOM)));
        let round = Round::new(Rule::majority(), PERIOD);
        let covers = Covers::SpendsAbove(limits.collect());
        charter
            .procedures
            .insert(0, Procedure::new(padded(number, MAX_NAME), covers, round));
    }
    let role = |number| json!({"name": padded(number, MAX_NAME), "duties": padded(0, MAX_DUTIES), "commitment": padded(0, MAX_COMMITMENT), "places": MAX_PLACES});
    let mut charter = json!(charter);
    charter["roles"] = (0..MAX_ROLES).map(role).collect();
    charter["weighting"]["basis"] = json!("fixed");
    charter
}

fn account(number: usize) -> Addr {
    let bytes = format!("{number:020}").into_bytes();
    MockApi::default().addr_humanize(&bytes.into()).unwrap()
}

fn person(number: usize) -> Value {
    let holder = json!({"keys": {"wallets": [{"cosmos": account(number)}], "signatures": 1}});
    json!({"name": padded(number, MAX_NAME), "holder": holder, "weight": if number == 0 { 10_000 } else { 2 }})
}

fn club_seat(club: &Addr) -> Value {
    json!({"name": padded(0, MAX_NAME), "holder": {"group": {"address": club, "lead_time": LEAD}}})
}

impl Scene {
    /// Instantiates the group, which the test must still found.
    fn new() -> Self {
        let mut app = AppBuilder::new().build(no_init);
        let wasm = Interpreted::new(GROUP_WASM);
        let peak_bytes = wasm.peak_bytes.clone();
        let code = app.store_code(Box::new(wasm));
        let ann = account(0);
        let founding = json!({"name": "Large", "charter": large_charter(), "seats": [person(0)], "founded": false});
        let group = app
            .instantiate_contract(code, ann.clone(), &founding, &[], "group", None)
            .unwrap();
        Self {
            app,
            ann,
            group,
            proposals: 0,
            peak_bytes,
        }
    }

    fn club(&mut self) -> Addr {
        let charter = CharterSpec::simple(Rule::majority(), LEAD);
        let founding =
            json!({"name": "Club", "charter": charter, "seats": [person(0)], "founded": true});
        self.app
            .instantiate_contract(1, self.ann.clone(), &founding, &[], "club", None)
            .unwrap()
    }

    fn send_to(&mut self, group: &Addr, message: &Value) {
        self.app.update_block(cw_multi_test::next_block);
        self.app
            .execute_contract(self.ann.clone(), group.clone(), message, &[])
            .unwrap();
    }

    fn send(&mut self, message: &Value) {
        self.send_to(&self.group.clone(), message);
    }

    fn found(&mut self, seats: &[Value]) {
        for batch in seats.chunks(10) {
            self.send(&json!({"add_seats": {"seats": batch}}));
        }
        self.send(&json!({"found": {}}));
    }

    fn decide_in(&mut self, group: &Addr, proposal: u64, actions: &Value) {
        let text = json!({"stored": "x".repeat(MAX_TEXT)});
        self.send_to(group, &json!({"propose": {"proposal": {"title": "Decide", "text": text, "actions": actions}}}));
        self.pass(group, proposal);
    }

    fn pass(&mut self, group: &Addr, proposal: u64) {
        self.send_to(
            group,
            &json!({"vote": {"proposal": proposal, "choice": "yes"}}),
        );
        self.send_to(group, &json!({"execute": {"proposal": proposal}}));
        let query = json!({"proposal_view": {"proposal": proposal}});
        let view: Value = self.app.wrap().query_wasm_smart(group, &query).unwrap();
        assert_eq!(view["status"], "executed", "{}", view["failure"]);
    }

    fn decide(&mut self, what: &str, actions: impl IntoIterator<Item = Value>) {
        self.proposals += 1;
        self.decide_in(
            &self.group.clone(),
            self.proposals,
            &actions.into_iter().collect(),
        );
        self.check(what);
    }

    fn check(&self, what: &str) {
        let peak = self.peak_bytes.take();
        println!("{:5.1} MiB to {what}", peak as f64 / MIB as f64);
        assert!(
            (1..16 * MIB).contains(&peak),
            "it takes {peak} bytes to {what}"
        );
    }
}

#[test]
fn the_largest_decisions_about_members_fit_in_memory() {
    let mut scene = Scene::new();
    let members = MAX_REWEIGHED_SEATS as usize;
    scene.found(&(1..members).map(person).collect::<Vec<_>>());
    let seats = 2..2 + MAX_ACTIONS;
    let appoint = |seat| json!({"appoint": {"seat": seat, "role": padded(0, MAX_NAME)}});
    scene.decide("appoint 20 members", seats.clone().map(appoint));
    let replace = |seat| json!({"change_seat": {"seat": seat, "revision": 1, "holder": person(members + seat)["holder"]}});
    scene.decide("replace 20 members", seats.clone().map(replace));
    scene.decide(
        "remove 20 members",
        seats
            .clone()
            .map(|seat| json!({"remove_seat": {"seat": seat}})),
    );

    let mut charter = large_charter();
    charter["weighting"]["basis"] = json!("equal");
    let admissions = seats
        .skip(1)
        .map(|seat| json!({"admit_seat": {"seat": person(members + seat)}}));
    let amendment = json!({"amend_charter": {"version": 1, "charter": charter}});
    scene.decide(
        "admit 19 members and reweigh all",
        admissions.chain([amendment]),
    );
}

#[test]
fn merging_the_most_rule_changes_fits_in_memory() {
    let mut scene = Scene::new();
    scene.found(&[]);
    let role = |number| json!({"role": {"name": padded(number, MAX_NAME), "duties": padded(1, MAX_DUTIES)}});
    let mut changes: Vec<_> = (0..MAX_ROLES).map(role).collect();
    for set in [
        json!({"period": 100}),
        json!({"early_finish": false}),
        json!({"revoting": true}),
        json!({"proposers": "representatives"}),
    ] {
        let change = |number| json!({"procedure": {"name": padded(number, MAX_NAME), "set": set}});
        changes.extend((1..MAX_PROCEDURES).map(change));
    }
    let action = json!({"change_rules": {"version": 1, "changes": changes}});
    scene.send(&json!({"propose": {"proposal": {"title": "The same", "actions": [action]}}}));
    scene.proposals += 1;
    scene.decide("change 96 rules", [action]);
    scene.pass(&scene.group.clone(), 1);
    scene.check("merge 96 changes that another decision has made");
}

#[test]
fn filling_the_largest_federation_fits_in_memory() {
    let mut scene = Scene::new();
    let seats: Vec<_> = (0..MAX_GROUP_SEATS)
        .map(|_| club_seat(&scene.club()))
        .collect();
    let (last, first) = seats.split_at(MAX_ACTIONS);
    // Ann decides before any of the clubs has joined.
    scene.send(&json!({"set_up": {"wait_until": 0}}));
    scene.found(first);
    scene.decide(
        "admit the last 20 of 200 groups",
        last.iter()
            .map(|seat| json!({"admit_seat": {"seat": seat}})),
    );
}

#[test]
fn ending_a_venture_with_a_long_history_fits_in_memory() {
    let mut scene = Scene::new();
    let clubs: Vec<_> = (0..MAX_PARTNERS_AT_ONCE).map(|_| scene.club()).collect();
    scene.found(&clubs.iter().map(club_seat).collect::<Vec<_>>());
    for club in &clubs {
        scene.decide_in(
            club,
            1,
            &json!([{"join": {"group": scene.group, "lead_time": LEAD}}]),
        );
    }
    let terms = json!({"denom": "books~EUR", "account_holder": clubs[0], "shares": []});
    scene.decide("start the books", [json!({"start_books": terms})]);
    // Proposals that ran out of time must be judged again, under the charter that they opened with.
    for _ in 0..MAX_PAGE {
        scene.proposals += 1;
        scene.send(&json!({"propose": {"proposal": {"title": "Ignored", "actions": [{"appoint": {"seat": 1}}]}}}));
    }
    scene
        .app
        .update_block(|block| block.time = block.time.plus_seconds(PERIOD.0));
    scene.decide(
        "amend the charter",
        [json!({"amend_charter": {"version": 1, "charter": large_charter()}})],
    );
    scene.decide(
        "close a venture of 20 partners",
        [json!({"close_venture": {}})],
    );

    scene.send(&json!({"leave": {}}));
    let group = scene.group.clone();
    let coins = vec![coin(1, "ustake")];
    scene
        .app
        .init_modules(|router, _, storage| router.bank.init_balance(storage, &group, coins))
        .unwrap();
    scene.send(&json!({"wind_up": {"denoms": ["ustake"]}}));
    scene.check("wind up");
}
