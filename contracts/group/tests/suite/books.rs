//! The books: income takes two members, payments take a decision, and nothing in them ever becomes a coin.

use cosmwasm_std::{Coin, coin};
use folkmoot_group::action::Action;
use folkmoot_group::books::{Entry, PendingEntry, TREASURER_ROLE};
use folkmoot_group::charter::Allowance;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg};
use folkmoot_rules::Seconds;

use crate::world::orders::{KINDS, Key};
use crate::world::roles::{appoint, role};
use crate::world::{Attempt, Group, Person, World, charter, money, spec, units};

const EUR: &str = "books~EUR";

struct Coop {
    world: World,
    group: Group,
    ann: Person,
    ben: Person,
}

fn income(cents: u128) -> Entry {
    Entry {
        amount: coin(cents, EUR),
        reference: format!("Dues of {cents}"),
        reversal: false,
    }
}

impl Coop {
    fn new() -> Self {
        let world = World::new();
        let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
        let mut treasurer = role(TREASURER_ROLE);
        treasurer.allowance = Some(Allowance {
            amount: coin(5_000, EUR),
            period: Seconds::days(30),
        });
        let founding = world.group("Co-op").people([&ann, &ben]);
        let group = founding.charter(&charter().role(treasurer)).found();
        Self {
            world,
            group,
            ann,
            ben,
        }
    }

    fn records(&self, person: &Person, entry: &Entry) -> Attempt {
        let entry = entry.clone();
        person.sends(&self.group, &ExecuteMsg::RecordEntry(entry))
    }

    fn confirms(&self, person: &Person, entry: &Entry) -> Attempt {
        let entry = entry.clone();
        person.sends(&self.group, &ExecuteMsg::ConfirmEntry(entry))
    }

    fn with_income(self, cents: u128) -> Self {
        self.records(&self.ann, &income(cents)).ok();
        self.confirms(&self.ben, &income(cents)).ok();
        self
    }

    fn balance(&self) -> u128 {
        self.group.sum_of(EUR).map_or(0, |sum| units(&sum.balance))
    }

    fn pay(&self, amount: Vec<Coin>) -> Action {
        Action::Spend {
            to: self.world.account("The grocer").into(),
            amount,
            cycle: None,
        }
    }
}

#[test]
fn income_counts_once_a_second_member_has_confirmed_exactly_what_was_recorded() {
    let (coop, dues) = (Coop::new(), income(3_000));
    coop.records(&coop.ann, &dues).ok();
    coop.records(&coop.ann, &dues).refused("already waiting");
    coop.confirms(&coop.ann, &dues).refused("another member");
    let amount = coin(30_000, EUR);
    let larger = Entry {
        amount,
        ..income(3_000)
    };
    coop.confirms(&coop.ben, &larger).refused("no such entry");
    assert_eq!(coop.balance(), 0);
    coop.confirms(&coop.ben, &dues).ok();
    coop.confirms(&coop.ben, &dues).refused("no such entry");
    assert_eq!(coop.balance(), 3_000);

    let entry = income(1);
    coop.records(&coop.ann, &entry).ok();
    let discard = ExecuteMsg::DiscardEntry(entry);
    coop.ben.sends(&coop.group, &discard).ok();
    let pending: Vec<PendingEntry> = coop.group.ask(&QueryMsg::PendingEntries {});
    assert_eq!((pending, coop.balance()), (vec![], 3_000));
}

#[test]
fn a_reversal_corrects_income_but_cannot_overdraw_the_books() {
    let coop = Coop::new().with_income(3_000);
    let reversal = |cents| Entry {
        reversal: true,
        ..income(cents)
    };
    coop.records(&coop.ann, &reversal(3_001)).ok();
    coop.confirms(&coop.ben, &reversal(3_001)).refused("3000");
    coop.records(&coop.ann, &reversal(1_000)).ok();
    coop.confirms(&coop.ben, &reversal(1_000)).ok();
    assert_eq!(coop.balance(), 2_000);
}

#[test]
fn a_treasurer_alone_records_and_pays_within_the_allowance() {
    let coop = Coop::new().with_income(6_000);
    let (group, ann, ben) = (&coop.group, &coop.ann, &coop.ben);
    group.decides(&[ann, ben], "Elect", vec![appoint(2, TREASURER_ROLE)]);
    coop.records(ann, &income(1)).refused(TREASURER_ROLE);
    coop.records(ben, &income(1)).ok();
    let spend = |cents| ExecuteMsg::SpendAllowance {
        role: TREASURER_ROLE.into(),
        to: coop.world.account("The grocer").into(),
        amount: coin(cents, EUR),
        reason: "Flour".into(),
    };
    ben.sends(group, &spend(5_001))
        .refused("may spend 5000books~EUR");
    ben.sends(group, &spend(5_000)).ok();
    assert_eq!(coop.balance(), 1_000);
}

#[test]
fn a_payment_lowers_the_books_and_sends_only_real_coins() {
    let coop = Coop::new().with_income(3_000);
    let (group, voters) = (&coop.group, [&coop.ann, &coop.ben]);
    group.receives(500);
    let pay = |cents| coop.pay(vec![coin(cents, EUR)]);
    group.can_not_do(
        &voters,
        vec![pay(2_000), pay(1_001)],
        "has 1000 books~EUR, 1001",
    );
    group.decides(&voters, "Flour", vec![pay(1_000)]);
    let both = [vec![coin(500, EUR)], money(200)].concat();
    group.decides(&voters, "Yeast", vec![coop.pay(both)]);
    let grocer = coop.world.account("The grocer");
    let balances = (coop.balance(), group.balance(), coop.world.balance(&grocer));
    assert_eq!(balances, (1_500, 300, 200));
}

#[test]
fn the_books_never_become_coins_and_coins_never_enter_the_books() {
    let coop = Coop::new().with_income(3_000);
    let other = coop.world.group("Other").people([&coop.ann]).found();
    let (group, amount) = (other.address.to_string(), vec![coin(100, EUR)]);
    let stake = Action::Stake {
        group: group.clone(),
        amount: amount.clone(),
    };
    let cycle = None;
    for action in [
        stake,
        Action::Contribute {
            group,
            amount,
            cycle,
        },
    ] {
        let attempt = coop
            .ann
            .tries_to_propose(&coop.group, spec("Move", vec![action]));
        attempt.refused("exists only in this group's books");
    }
    let amount = money(100).remove(0);
    let coins = Entry {
        amount,
        ..income(1)
    };
    coop.records(&coop.ann, &coins).refused("such as books~EUR");

    for member in [&coop.ann, &coop.ben] {
        member.leaves(&coop.group).ok();
    }
    let wind_up = ExecuteMsg::WindUp { denoms: vec![] };
    assert!(coop.ann.sends(&coop.group, &wind_up).outcome().is_err());
    assert_eq!(coop.group.claims(), vec![]);
}

#[test]
fn a_denomination_that_looks_like_two_amounts_is_refused() {
    let coop = Coop::new();
    let amount = coin(1, "books~X,500000books~EUR");
    let entry = Entry {
        amount,
        ..income(1)
    };
    coop.records(&coop.ann, &entry)
        .refused("a denomination such as");
}

#[test]
fn a_refused_order_does_not_act_on_a_later_entry() {
    let world = World::new();
    let ann = world.cosmos("Ann");
    let key = Key::new(KINDS[0], "Ben");
    let group = world.group("Co-op").seats([ann.seat(), key.seat()]).found();
    let acts = [ExecuteMsg::ConfirmEntry, ExecuteMsg::DiscardEntry];
    for (number, act) in (1..).zip(acts) {
        let entry = income(u128::from(number));
        let order = group
            .order(2, number, act(entry.clone()))
            .signed_by(&[&key]);
        assert_eq!(group.carry_orders(vec![order.clone()]).len(), 1);
        ann.sends(&group, &ExecuteMsg::RecordEntry(entry)).ok();
        group.refuses_order(order, "cancelled");
    }
}

#[test]
fn a_refused_record_does_not_come_back_after_its_twin_is_confirmed() {
    let world = World::new();
    let [ann, cleo] = ["Ann", "Cleo"].map(|name| world.cosmos(name));
    let key = Key::new(KINDS[0], "Ben");
    let group = world
        .group("Co-op")
        .seats([ann.seat(), key.seat(), cleo.seat()])
        .found();
    let record = ExecuteMsg::RecordEntry(income(500));
    ann.sends(&group, &record).ok();
    let order = group.order(2, 1, record).signed_by(&[&key]);
    assert_eq!(group.carry_orders(vec![order.clone()]).len(), 1);
    cleo.sends(&group, &ExecuteMsg::ConfirmEntry(income(500)))
        .ok();
    group.refuses_order(order, "cancelled");
}

#[test]
fn an_action_that_needs_coins_is_refused_when_it_is_proposed() {
    let coop = Coop::new();
    let group = coop.world.account("a parent").to_string();
    for action in [
        Action::Pledge {
            group: group.clone(),
            amount: coin(1, EUR),
        },
        Action::TakeStake {
            group,
            amount: coin(1, EUR),
        },
    ] {
        let attempt = coop
            .ann
            .tries_to_propose(&coop.group, spec("A round", vec![action]));
        attempt.refused("exists only in this group's books");
    }
}

#[test]
fn the_books_do_not_change_after_the_end_date() {
    let world = World::new();
    let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
    let sunset = Seconds::days(100).after(world.now());
    let rules = charter().with(|charter| {
        charter.sunset = Some(sunset);
        charter.heir = Some(world.account("heir").into());
    });
    let group = world
        .group("Co-op")
        .people([&ann, &ben])
        .charter(&rules)
        .found();
    ann.sends(&group, &ExecuteMsg::RecordEntry(income(500)))
        .ok();
    world.advance_to(sunset);
    ben.sends(&group, &ExecuteMsg::ConfirmEntry(income(500)))
        .refused(&sunset.to_string());
}
