//! Random histories of joint books, in which both partners act while statements are on their way.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Event, coin, from_json};
use folkmoot_api::accounts::Period;
use folkmoot_api::joint_books::{EntryStep, ShareRequest};
use folkmoot_group::action::Action;
use folkmoot_group::books::{Entry, PendingEntry};
use folkmoot_group::msg::{ExecuteMsg, QueryMsg};
use folkmoot_proxy::msg::ProxyMsg;
use folkmoot_proxy::statement::Refusal;
use folkmoot_rules::{SeatId, Seconds};
use test_support::dice::Dice;
use test_support::effort::{cases, is_thorough};

use crate::books::{EUR, balance, books, entry, forming, joining, share};
use crate::seeds::dice_for_histories;
use crate::sites::refusal;
use crate::venture::Venture;
use crate::world::{Attempt, Group, actions, spec, units};

const STEPS: usize = 60;
const OPENING_BALANCE: u128 = 1_000;
const INCOME: &str = "Tickets";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Partner {
    Bakery,
    Farm,
}

struct History {
    venture: Venture,
    dice: Dice,
    /// The farm's opening balance and the joint income, minus whatever the joint group has paid or paid back.
    expected_total: u128,
    /// The seat that recorded each reference.
    recorders: BTreeMap<String, String>,
    /// The shares that the farm's treasurer has said were paid. The joint group's site can't put those back.
    reported_paid: BTreeSet<String>,
    /// The amount of each share that the joint group has cancelled.
    cancelled: BTreeMap<String, u128>,
    /// The account holder's seat, once a settlement's time limit has passed. Income that it recorded then counts.
    overdue_holder: Option<String>,
    reached: BTreeSet<String>,
}

fn attribute<'e>(event: &'e Event, key: &str) -> &'e str {
    let found = event.attributes.iter().find(|found| found.key == key);
    &found.unwrap_or_else(|| panic!("no {key}: {event:?}")).value
}

fn cents(event: &Event, key: &str) -> u128 {
    let number = attribute(event, key).strip_suffix(EUR);
    number.unwrap().parse().unwrap()
}

/// The last partner's own entries count when it leaves, because they affect nobody else.
fn settles_sole_partner(event: &Event) -> bool {
    if event.ty != "wasm-period_settled" {
        return false;
    }
    let period: Period = from_json(attribute(event, "period")).unwrap();
    period.accounts.len() == 1
}

fn is_repeated_share(joint: &Group, entry: &Entry) -> bool {
    let is_due = books(joint).due.iter().any(|due| due.entry == *entry);
    !is_due && !entry.reference.starts_with(INCOME)
}

impl History {
    fn new(dice: Dice) -> Self {
        let venture = forming();
        for end in [&venture.joint, &venture.farm] {
            let _ = end.world.clone().without_dumps();
        }
        venture.farm_decides(joining(&venture));
        let mut history = Self {
            venture,
            dice,
            expected_total: OPENING_BALANCE,
            recorders: BTreeMap::new(),
            reported_paid: BTreeSet::new(),
            cancelled: BTreeMap::new(),
            overdue_holder: None,
            reached: BTreeSet::new(),
        };
        history.catch_up();
        history
    }

    /// Follows the money in a transaction on the joint group's chain. Many steps are invalid, and fail.
    fn observe(&mut self, attempt: Attempt) {
        let Ok(response) = attempt.outcome() else {
            return;
        };
        for event in &response.events {
            let kind = event.ty.trim_start_matches("wasm-");
            self.reached.insert(kind.to_owned());
            let reference = || attribute(event, "reference").to_owned();
            match kind {
                "entry_recorded" => {
                    let seat = attribute(event, "seat").to_owned();
                    self.recorders.insert(reference(), seat);
                }
                "entry_confirmed" => {
                    let recorder = &self.recorders[&reference()];
                    if self.overdue_holder.as_ref() != Some(recorder)
                        && !response.events.iter().any(settles_sole_partner)
                    {
                        assert_ne!(recorder, attribute(event, "seat"), "an own entry counted");
                    }
                    if reference().starts_with(INCOME) {
                        self.expected_total += cents(event, "amount");
                    }
                }
                "coins_paid" => self.expected_total -= cents(event, "coins"),
                "share_cancelled" => {
                    self.cancelled.insert(reference(), cents(event, "amount"));
                }
                _ => {}
            }
        }
    }

    /// Delivers the next statement to the joint group. Returns false if none waits.
    fn carry_up(&mut self) -> bool {
        let Venture { joint, farm, .. } = &self.venture;
        let Some(sent) = farm.waiting_for(joint).into_iter().next() else {
            return false;
        };
        let delivery = joint.deliver(&farm.sign(&sent.statement));
        let received = joint
            .received(sent.hash())
            .expect("a statement was refused");
        if format!("{:?}", received.answer).contains("venture.cannot_confirm_own_entry") {
            self.reached.insert("own entry refused".to_owned());
        }
        self.observe(delivery);
        true
    }

    /// Delivers the next statement to the farm. Returns false if none waits.
    fn carry_down(&mut self) -> bool {
        let Venture { joint, farm, .. } = &self.venture;
        let Some(sent) = joint.waiting_for(farm).into_iter().next() else {
            return false;
        };
        farm.deliver(&joint.sign(&sent.statement)).ok();
        if let Some(ExecuteMsg::ReturnShare { reference }) = sent.message().unwrap() {
            let answer = farm.received(sent.hash()).unwrap().answer.unwrap();
            if answer.is_refusal() {
                assert_eq!(refusal(&answer), Some(Refusal::NotAllowed), "{answer:?}");
                assert!(self.reported_paid.contains(&reference), "{reference}");
                self.expected_total -= self.cancelled[&reference];
            } else {
                self.reached.insert("share_returned".to_owned());
            }
        }
        true
    }

    /// Delivers everything, and checks that no cent was created or lost.
    fn catch_up(&mut self) {
        while self.carry_up() || self.carry_down() {}
        let _ = self.venture.joint.run(&ProxyMsg::Refresh {}).outcome();
        while self.carry_up() || self.carry_down() {}
        let Venture { joint, farm, .. } = &self.venture;
        let due = books(&joint.group).due;
        let due: u128 = due.iter().map(|due| units(&due.entry.amount)).sum();
        let total = balance(&farm.group) + due + balance(&joint.group);
        assert_eq!(total, self.expected_total);
    }

    fn enter(&mut self, partner: Partner, step: EntryStep, entry: Entry) {
        let venture = &self.venture;
        let reference = entry.reference.clone();
        let to = |group: &Group| ExecuteMsg::JointEntry {
            path: vec![group.address.to_string()],
            step,
            entry: entry.clone(),
        };
        if partner == Partner::Bakery {
            let attempt = venture.bakers[0].sends(&venture.bakery, &to(&venture.joint.group));
            return self.observe(attempt);
        }
        let attempt = venture.farmers[0].sends(&venture.farm.group, &to(&venture.farm.proxy));
        if attempt.outcome().is_ok() && step != EntryStep::Discard {
            self.reported_paid.insert(reference);
        }
    }

    fn decide_at_home(&mut self, partner: Partner, action: Action) {
        let venture = &self.venture;
        let (group, people) = match partner {
            Partner::Bakery => (&venture.bakery, &venture.bakers),
            Partner::Farm => (&venture.farm.group, &venture.farmers),
        };
        let opened = people[0].tries_to_propose(group, spec("At home", vec![action]));
        if opened.outcome().is_err() {
            return;
        }
        let proposal = group.newest();
        proposal.is_voted(people, []);
        let execution = proposal.execution();
        match partner {
            Partner::Bakery => self.observe(execution),
            Partner::Farm => drop(execution.outcome()),
        }
    }

    fn decide_jointly(&mut self, action: Action) {
        self.catch_up();
        if self.venture.joint.group.view().core_seats < 2 {
            return;
        }
        let proposal = self.venture.open(spec("Jointly", vec![action]));
        self.catch_up();
        self.venture.farm_votes(true);
        self.catch_up();
        self.observe(proposal.execution());
    }

    fn pick(&mut self, entries: impl IntoIterator<Item = Entry>) -> Option<Entry> {
        let entries: Vec<_> = entries.into_iter().collect();
        entries.get(self.dice.below(entries.len().max(1))).cloned()
    }

    fn step(&mut self, number: usize) {
        let partner = [Partner::Bakery, Partner::Farm][self.dice.below(2)];
        let amount = self.dice.below(40) as u128 + 1;
        let joint = self.venture.joint.group.clone();
        let due = self.pick(books(&joint).due.into_iter().map(|due| due.entry));
        let pending: Vec<PendingEntry> = joint.ask(&QueryMsg::PendingEntries {});
        let pending = self.pick(pending.into_iter().map(|pending| pending.entry));
        match (self.dice.below(24), due, pending) {
            (0..=2, Some(due), _) => self.enter(partner, EntryStep::Record, due),
            (3 | 4, ..) => {
                let income = entry(amount, &format!("{INCOME} {number}"));
                self.enter(partner, EntryStep::Record, income);
            }
            // The account holder sees in the bank that a share which was recorded again didn't arrive again.
            (5..=10, _, Some(pending)) if is_repeated_share(&joint, &pending) => {
                self.enter(Partner::Bakery, EntryStep::Discard, pending);
            }
            (5..=10, _, Some(pending)) => self.enter(partner, EntryStep::Confirm, pending),
            (11, _, Some(pending)) => self.enter(partner, EntryStep::Discard, pending),
            (12..=14, ..) => self.decide_at_home(Partner::Farm, share(&self.venture, amount)),
            (15, ..) => {
                let farm = self.venture.joint.proxy.address.as_str();
                let shares = vec![ShareRequest::new(farm, amount * 2)];
                let denom = EUR.to_owned();
                self.decide_jointly(Action::RequestShares { denom, shares });
            }
            (16, ..) => self.decide_jointly(Action::Spend {
                to: self.venture.joint.world.account("caterer").into(),
                amount: vec![coin(amount, EUR)],
                cycle: None,
            }),
            (17, ..) if number > STEPS / 2 => self.leave(partner),
            (18, ..) => self.catch_up(),
            (19 | 20, ..) => drop(self.carry_down()),
            _ => drop(self.carry_up()),
        }
    }

    fn leave(&mut self, partner: Partner) {
        let joint = match partner {
            Partner::Bakery => &self.venture.joint.group,
            Partner::Farm => &self.venture.farm.proxy,
        };
        self.decide_at_home(partner, actions::leave(joint));
    }

    /// Settles with the partners that have left, although entries or payments are still waiting.
    fn settle(&mut self) {
        self.venture.wait(Seconds::days(60));
        let joint = &self.venture.joint;
        let holder = books(&joint.group).account_holder;
        let seats = [1_u32, 2].map(|seat| joint.group.seat(seat));
        let seat = seats
            .iter()
            .find(|seat| seat.holder.keys().contains(&holder.as_str()));
        self.overdue_holder = seat.map(|seat| seat.seat.0.to_string());
        let anybody = joint.world.account("anybody");
        let settle = ExecuteMsg::Settle {
            seat: SeatId(1),
            denom: EUR.into(),
        };
        let attempt = joint.world.attempt(&anybody, &joint.group.address, &settle);
        self.observe(attempt);
        self.overdue_holder = None;
    }

    fn check_each_group(&self) {
        let Venture { joint, farm, .. } = &self.venture;
        for group in [&joint.group, &farm.group] {
            let Some(sum) = group.sum_of(EUR) else {
                continue;
            };
            let parts = [&sum.common_fund, &sum.free_stakes, &sum.pools, &sum.claims];
            assert_eq!(units(&sum.balance), parts.map(units).iter().sum::<u128>());
        }
        for end in [joint, farm] {
            for contract in [&end.group, &end.proxy] {
                assert_eq!(contract.balance(), 0, "a coin moved");
            }
        }
    }
}

#[test]
fn no_cent_is_created_or_lost_across_sites_and_no_partner_confirms_its_own_entry() {
    let mut reached = BTreeSet::new();
    for dice in dice_for_histories(cases(3, 12)) {
        let mut history = History::new(dice);
        for number in 0..STEPS {
            history.step(number);
            history.check_each_group();
        }
        let mut partners = [Partner::Farm, Partner::Bakery];
        partners.rotate_left(history.dice.below(2));
        for partner in partners {
            history.leave(partner);
            history.catch_up();
            history.settle();
            history.catch_up();
        }
        history.check_each_group();
        let joint = &history.venture.joint.group;
        let books = books(joint);
        assert_eq!((balance(joint), books.due.len()), (0, 0), "{books:?}");
        reached.append(&mut history.reached);
    }
    for case in [
        "entry_confirmed",
        "entry_discarded",
        "shares_requested",
        "share_promised",
        "share_returned",
        "coins_paid",
        "account_holder_changed",
        "own entry refused",
    ] {
        assert!(
            !is_thorough() || reached.contains(case),
            "no {case} in {reached:?}"
        );
    }
}
