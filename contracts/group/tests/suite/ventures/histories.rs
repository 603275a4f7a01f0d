//! Random histories of a venture of three clubs. After every step, the groups' books and their debts to each other add up
//! to the money that came in from outside minus the money that went out.
//!
//! `FOLKMOOT_MACHINE_SEED` and `FOLKMOOT_MACHINE_CASES` change the seed and the number of histories.

use std::collections::BTreeMap;

use folkmoot_api::joint_books::VentureStage;
use folkmoot_group::books::PendingEntry;
use folkmoot_rules::Status;
use proptest::collection::vec;
use proptest::prelude::*;

use super::*;
use crate::world::{Plays, Tale, spec};

const CLUBS: usize = 3;
const PLAYS: Plays = Plays {
    called: "ventures",
    cases: 40,
    seed: 600,
    shrinks: 100,
};

#[derive(Clone, Copy, Debug)]
enum Step {
    RecordShare,
    RecordIncome,
    RecordReversal,
    Confirm,
    Discard,
    ConfirmByDecision,
    ApprovePayment,
    ExecutePayment,
    Request,
    PayShare,
    Leave,
    Remove,
    Close,
    ReceiveDebt,
    Wait,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        10 => Just(Step::RecordShare),
        4 => Just(Step::RecordIncome),
        1 => Just(Step::RecordReversal),
        20 => Just(Step::Confirm),
        2 => Just(Step::Discard),
        3 => Just(Step::ConfirmByDecision),
        3 => Just(Step::ApprovePayment),
        3 => Just(Step::ExecutePayment),
        2 => Just(Step::Request),
        4 => Just(Step::PayShare),
        2 => Just(Step::Leave),
        1 => Just(Step::Remove),
        1 => Just(Step::Close),
        3 => Just(Step::ReceiveDebt),
        1 => Just(Step::Wait),
    ]
}

struct History {
    venture: Venture,
    /// Opening balances and income, minus reversals and payments to the caterer.
    expected_total: u128,
    /// The venture's payments to clubs that they haven't confirmed, by address.
    debts: BTreeMap<String, u128>,
    /// The club that recorded each reference.
    recorders: BTreeMap<String, usize>,
    approved: Vec<Proposal>,
    tale: Tale<String>,
}

impl History {
    /// `start` chooses between an existing joint group, a venture that one club never joins, and an ordinary venture.
    fn new(start: u8, shares: &[u128]) -> Self {
        let clubs = Venture::clubs(&World::new().without_dumps(), CLUBS);
        let terms = if start < 2 { &[] } else { shares };
        let venture = Venture::between(clubs, terms, &joint_charter()).agreed(match start {
            0 | 1 => &[0; CLUBS],
            2 => &shares[..2],
            _ => shares,
        });
        let mut history = Self {
            venture,
            expected_total: OPENING_BALANCE * CLUBS as u128,
            debts: BTreeMap::new(),
            recorders: BTreeMap::new(),
            approved: Vec::new(),
            tale: Tale::new(),
        };
        if start < 2 {
            history.decide(
                "start_books",
                Action::StartBooks(history.venture.terms(shares).into()),
            );
        }
        history
    }

    fn note(&mut self, what: &str) {
        *self.tale.entry(what.into()).or_default() += 1;
    }

    /// Follows the money in a transaction's events. Returns whether the transaction succeeded.
    fn observe(&mut self, attempt: Attempt) -> bool {
        let Ok(response) = attempt.outcome() else {
            return false;
        };
        for event in &response.events {
            self.note(event.ty.trim_start_matches("wasm-"));
        }
        for (payee, cents) in payments(&response.events) {
            if payee == self.venture.world.account("the caterer").as_str() {
                self.expected_total -= cents;
            } else if payee != self.venture.group.address.as_str() {
                *self.debts.entry(payee).or_default() += cents;
            }
        }
        true
    }

    fn execute(&mut self, name: &str, proposal: &Proposal) -> bool {
        let is_done = self.observe(proposal.execution()) && proposal.status() == Status::Executed;
        if is_done {
            self.note(name);
        }
        is_done
    }

    fn decide(&mut self, name: &str, action: Action) -> bool {
        let proposal = self.venture.passes(vec![action]);
        self.execute(name, &proposal)
    }

    fn decide_in_club(&mut self, club: usize, name: &str, action: Action) {
        let club = &self.venture.clubs[club];
        let opened = club.people[0].tries_to_propose(&club.group, spec(name, vec![action]));
        if opened.outcome().is_ok() {
            let proposal = club.group.newest();
            proposal.is_voted(&club.people, []);
            self.execute(name, &proposal);
        }
    }

    fn enter(&mut self, club: usize, step: EntryStep, entry: &Entry) {
        if !self.observe(self.venture.clubs[club].enters(&self.venture.group, step, entry)) {
            if step == EntryStep::Confirm && self.recorders[&entry.reference] == club {
                self.note("own entry refused");
            }
            return;
        }
        if step == EntryStep::Record {
            self.recorders.insert(entry.reference.clone(), club);
        } else if step == EntryStep::Confirm {
            assert_ne!(
                self.recorders[&entry.reference], club,
                "a partner confirmed its own entry"
            );
            self.count_income(entry);
        }
    }

    fn count_income(&mut self, entry: &Entry) {
        if entry.reversal {
            self.expected_total -= units(&entry.amount);
        } else if entry.reference.starts_with("Tickets") {
            self.expected_total += units(&entry.amount);
        }
    }

    fn take(&mut self, step: Step, club: usize, cents: u128) {
        let books = self.venture.books();
        let joint = self.venture.group.clone();
        let pending: Vec<PendingEntry> = joint.ask(&QueryMsg::PendingEntries {});
        let pick = |count: usize| cents as usize % count.max(1);
        let waiting = pending.get(pick(pending.len())).map(|found| &found.entry);
        let tickets = income(cents, &format!("Tickets {cents}"));
        match (step, waiting) {
            (Step::RecordShare, _) if !books.due.is_empty() => {
                self.enter(
                    club,
                    EntryStep::Record,
                    &books.due[pick(books.due.len())].entry,
                );
            }
            (Step::RecordIncome, _) => self.enter(club, EntryStep::Record, &tickets),
            (Step::RecordReversal, _) => self.enter(
                club,
                EntryStep::Record,
                &Entry {
                    reversal: true,
                    ..tickets
                },
            ),
            (Step::Confirm, Some(entry)) => self.enter(club, EntryStep::Confirm, entry),
            (Step::Discard, Some(entry)) => self.enter(club, EntryStep::Discard, entry),
            (Step::PayShare, _) => {
                self.decide_in_club(club, "pay_share", pay_share(&joint, cents / 4 + 1))
            }
            (Step::Leave, _) => self.decide_in_club(club, "leave", actions::leave(&joint)),
            (Step::ExecutePayment, _) if !self.approved.is_empty() => {
                let proposal = self.approved.remove(0);
                self.execute("spend", &proposal);
            }
            (Step::ReceiveDebt, _) => {
                let club = &self.venture.clubs[club];
                if let Some(cents) = self.debts.remove(&club.address()) {
                    club.receives(income(cents, "Our share"));
                }
            }
            (Step::Wait, _) => self.wait(),
            _ if books.stage == VentureStage::Running {} => {
                self.take_jointly(step, &books, waiting, cents)
            }
            _ => {}
        }
    }

    fn take_jointly(
        &mut self,
        step: Step,
        books: &JointBooks,
        waiting: Option<&Entry>,
        cents: u128,
    ) {
        match (step, waiting) {
            (Step::ConfirmByDecision, Some(entry)) => {
                let action = Action::ConfirmEntry(entry.clone().into());
                if self.decide("confirm_entry", action) {
                    assert_eq!(self.venture.partners().len(), 1);
                    self.count_income(entry);
                }
            }
            (Step::ApprovePayment, _) => {
                self.approved
                    .push(self.venture.passes(vec![self.venture.pay_caterer(cents)]));
            }
            (Step::Request, _) => {
                let parts = books.partners.iter().zip(books.split(cents));
                let shares = parts
                    .map(|(partner, part)| ShareRequest::new(&partner.group, part))
                    .collect();
                let before = self.in_clubs();
                self.decide(
                    "request_shares",
                    Action::RequestShares {
                        denom: USD.into(),
                        shares,
                    },
                );
                assert_eq!(
                    self.in_clubs(),
                    before,
                    "a joint decision took a partner's money"
                );
            }
            (Step::Remove, _) => {
                let seat = books.partners[cents as usize % books.partners.len()].seat;
                self.decide("remove_seat", Action::RemoveSeat { seat });
            }
            (Step::Close, _) => {
                self.decide("close_venture", Action::CloseVenture {});
            }
            _ => {}
        }
    }

    /// Lets all deadlines pass, and does the relayer's work.
    fn wait(&mut self) {
        self.venture.world.advance(TIME_TO_AGREE);
        for msg in [
            ExecuteMsg::CallOffVenture { refusal: None },
            ExecuteMsg::WindUp { denoms: vec![] },
        ] {
            self.observe(self.venture.anybody_sends(&msg));
        }
    }

    fn in_clubs(&self) -> u128 {
        self.venture
            .clubs
            .iter()
            .map(|club| balance(&club.group))
            .sum()
    }

    /// Returns the venture's balance and the shares that clubs owe it.
    fn in_venture(&self) -> u128 {
        let due = self.venture.books().due;
        balance(&self.venture.group) + due.iter().map(|due| units(&due.entry.amount)).sum::<u128>()
    }

    #[track_caller]
    fn check(&self) {
        let debts: u128 = self.debts.values().sum();
        assert_eq!(
            self.in_clubs() + self.in_venture() + debts,
            self.expected_total
        );
    }
}

#[test]
fn no_cent_is_created_or_lost_and_no_partner_confirms_its_own_entry() {
    let plays = PLAYS.or_as_chosen();
    let steps = vec((step(), 0..CLUBS, 1..20_000_u128), 50);
    let story = (0..8_u8, vec(1..50_000_u128, CLUBS), steps);
    let tale = plays.play(&story, |(start, shares, steps)| {
        let mut history = History::new(start, &shares);
        for (step, club, cents) in steps {
            history.take(step, club, cents);
            history.check();
        }
        for club in 0..CLUBS {
            history.take(Step::Leave, club, 1);
        }
        history.wait();
        history.check();
        assert_eq!(
            history.in_venture(),
            0,
            "money is left in a venture without partners"
        );
        history.tale
    });
    let reached = [
        "spend",
        "remove_seat",
        "share_returned",
        "venture_called_off",
        "account_holder_changed",
        "own entry refused",
    ];
    for case in reached.into_iter().chain(PLAYED_IN_HISTORIES) {
        assert!(
            plays != PLAYS || tale.contains_key(case),
            "no history reached {case}"
        );
    }
}
