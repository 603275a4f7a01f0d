//! A venture on the real contracts, with a model of each club's bank account. Every account starts at 0, so its final
//! balance is that club's gain or loss. Treasurers transfer whatever the contract says that they owe.

use cosmwasm_std::{Event, Order, Storage};
use folkmoot_api::accounts::unaccepted;
use folkmoot_rules::{ProposalId, Status};

use super::*;
use crate::world::Tale;

pub const CLUBS: usize = 6;
const SAVINGS: u128 = 100_000_000;

/// Money that has moved, and whose entry is waiting.
#[derive(Clone)]
pub(super) struct Item {
    pub entry: Entry,
    cents: i128,
    /// The club that paid it as a share.
    payer: Option<usize>,
}

#[derive(Clone, Default)]
pub(super) struct Model {
    pub bank: [i128; CLUBS],
    pub approved: [i128; CLUBS],
    /// Money that reached or left an account holder, although its entry was discarded.
    pub disputed: [i128; CLUBS],
    /// Refunds that a debtor paid, and not the account holder.
    pub from_debtors: [i128; CLUBS],
    refunds: [i128; CLUBS],
    pub holder: usize,
    /// How many clubs have ever joined.
    pub joined: usize,
    pub items: Vec<Item>,
    pub payments: Vec<ProposalId>,
}

impl Model {
    fn transfer(&mut self, payer: Option<usize>, payee: Option<usize>, cents: i128) {
        for (club, change) in [(payer, -cents), (payee, cents)] {
            if let Some(club) = club {
                self.bank[club] += change;
            }
        }
    }
}

pub(super) struct History {
    pub venture: Venture,
    pub model: Model,
    pub tale: Tale<String>,
}

impl History {
    /// With `starts_later`, an existing joint group starts its books, and the clubs then approve their shares.
    pub fn new(shares: &[u128], starts_later: bool) -> Self {
        let mut clubs = Venture::clubs(&World::new().without_dumps(), CLUBS);
        for club in &clubs {
            club.receives(income(SAVINGS - OPENING_BALANCE, "Savings"));
        }
        let latecomers = clubs.split_off(shares.len());
        let mut venture = if starts_later {
            Venture::between(clubs, &[], &joint_charter()).agreed(&[0; CLUBS])
        } else {
            Venture::between(clubs, shares, &joint_charter()).agreed(shares)
        };
        venture.clubs.extend(latecomers);
        let model = Model {
            joined: shares.len(),
            ..Model::default()
        };
        let mut history = Self {
            venture,
            model,
            tale: Tale::new(),
        };
        if starts_later {
            let terms = history.venture.terms(shares);
            history.decide("start_books", Action::StartBooks(terms.into()));
        }
        for (club, cents) in shares.iter().enumerate() {
            history.model.approved[club] = *cents as i128;
            if starts_later && *cents > 0 {
                history.decide_in(club, vec![pay_share(&history.venture.group, *cents)]);
            }
        }
        history
    }

    /// Plays a future, and then goes back to the present.
    pub fn imagine<T>(&mut self, future: impl FnOnce(&mut Self) -> T) -> T {
        let world = self.venture.world.clone();
        let records = || {
            world.app(|app| {
                app.storage()
                    .range(None, None, Order::Ascending)
                    .collect::<Vec<_>>()
            })
        };
        let before = records();
        let block = world.app(|app| app.block_info());
        let model = self.model.clone();
        let result = future(self);
        let after = records();
        world.app(|app| {
            for (key, _) in after {
                app.storage_mut().remove(&key);
            }
            for (key, value) in before {
                app.storage_mut().set(&key, &value);
            }
            app.set_block(block);
        });
        self.model = model;
        result
    }

    pub fn note(&mut self, what: &str) {
        *self.tale.entry(what.into()).or_default() += 1;
    }

    pub fn club_at(&self, address: &str) -> Option<usize> {
        self.venture
            .clubs
            .iter()
            .position(|club| club.group.address.as_str() == address)
    }

    pub fn partners(&self) -> Vec<usize> {
        let accounts = self.venture.accounts().current.accounts;
        let staying = accounts.iter().filter(|account| account.stays());
        staying
            .filter_map(|account| self.club_at(&account.group))
            .collect()
    }

    /// Returns the entries for what a club has yet to pay of its shares.
    pub fn due(&self, club: usize) -> Vec<Entry> {
        let all = self.venture.books().due.into_iter();
        all.filter(|due| self.club_at(&due.group) == Some(club))
            .map(|due| due.entry)
            .collect()
    }

    pub fn spendable(&self) -> u128 {
        let books = self.venture.books();
        let accounts = self.venture.accounts();
        let passed = accounts
            .current
            .payments
            .iter()
            .map(|payment| payment.amount.u128());
        let charges = self
            .model
            .items
            .iter()
            .map(|item| item.cents.min(0).unsigned_abs());
        let taken = (accounts.reserved(&books) + unaccepted(&books)).u128()
            + passed.chain(charges).sum::<u128>();
        if self.partners().contains(&self.model.holder) {
            balance(&self.venture.group).saturating_sub(taken)
        } else {
            0
        }
    }

    /// Makes the bank transfers that a transaction's events call for.
    fn observe(&mut self, events: &[Event]) {
        let mut debtor = None;
        for event in events.iter().filter(|event| event.ty.starts_with("wasm-")) {
            if attribute(event, "_contract_address") != self.venture.group.address.as_str() {
                continue;
            }
            let kind = event.ty.trim_start_matches("wasm-");
            self.note(kind);
            match kind {
                "account_holder_changed" => {
                    self.model.holder = self.club_at(attribute(event, "to")).unwrap()
                }
                "debt_assigned" => debtor = self.club_at(attribute(event, "debtor")),
                "coins_paid" => {
                    let payer = debtor.take().unwrap_or(self.model.holder);
                    let payee = self.club_at(attribute(event, "to"));
                    let cents = cents_in(event, "coins") as i128;
                    self.model.transfer(Some(payer), payee, cents);
                    if let Some(payee) = payee {
                        self.model.refunds[payee] += cents;
                        if payer != self.model.holder {
                            self.model.from_debtors[payee] += cents;
                        }
                    }
                }
                "share_overpaid" | "entry_confirmed" | "entry_discarded" => {
                    self.observe_entry(kind, event)
                }
                _ => {}
            }
        }
    }

    fn observe_entry(&mut self, kind: &str, event: &Event) {
        let model = &mut self.model;
        let reference = attribute(event, "reference");
        let index = model
            .items
            .iter()
            .position(|item| item.entry.reference == reference)
            .unwrap();
        let Item { cents, payer, .. } = model.items[index];
        if kind == "share_overpaid" {
            let excess = cents_in(event, "amount") as i128;
            model.items[index].cents -= excess;
            model.transfer(Some(model.holder), payer, excess);
            return;
        }
        model.items.remove(index);
        match (kind, payer) {
            ("entry_confirmed", _) => {}
            (_, Some(_)) => model.transfer(Some(model.holder), payer, cents),
            (_, None) => model.disputed[model.holder] += cents,
        }
    }

    #[track_caller]
    fn execute(&mut self, proposal: &Proposal) {
        self.observe(&proposal.execution().ok().events);
        assert_eq!(proposal.view().failure, None);
    }

    #[track_caller]
    pub fn decide(&mut self, name: &str, action: Action) {
        self.execute(&self.venture.passes(vec![action]));
        self.note(name);
    }

    fn decide_in(&mut self, club: usize, actions: Vec<Action>) {
        let club = &self.venture.clubs[club];
        let proposal = club.group.passes(&club.everybody(), "A decision", actions);
        self.execute(&proposal);
    }

    fn enter(&mut self, club: usize, step: EntryStep, entry: &Entry) -> bool {
        let outcome = self.venture.clubs[club]
            .enters(&self.venture.group, step, entry)
            .outcome();
        outcome
            .map(|response| self.observe(&response.events))
            .is_ok()
    }

    /// Moves money into the holder's bank account, or out of it if negative. The club records that, as its own share if
    /// there is a reference.
    pub fn record(&mut self, club: usize, cents: i128, share: Option<&str>) -> Entry {
        let unique = format!("Entry {}", self.venture.world.height().0);
        let entry = Entry {
            reversal: cents < 0,
            ..income(cents.unsigned_abs(), share.unwrap_or(&unique))
        };
        let payer = share.map(|_| club);
        self.model.transfer(payer, Some(self.model.holder), cents);
        self.model.items.push(Item {
            entry: entry.clone(),
            cents,
            payer,
        });
        assert!(self.enter(club, Record, &entry));
        entry
    }

    pub fn confirm(&mut self, entry: &Entry) {
        if (0..self.model.joined).any(|club| self.enter(club, Confirm, entry)) {
            return;
        }
        if self.partners().len() == 1 {
            self.decide("confirm_entry", Action::ConfirmEntry(entry.clone().into()));
        } else {
            assert!(entry.reversal, "nobody can confirm {entry:?}");
            self.note("reversal refused");
            self.discard(entry);
        }
    }

    pub fn discard(&mut self, entry: &Entry) {
        assert!(self.enter(self.model.holder, Discard, entry));
    }

    pub fn earn(&mut self, cents: u128) {
        if cents > 0 {
            let entry = self.record(self.model.holder, cents as i128, None);
            self.confirm(&entry);
        }
    }

    pub fn spend(&mut self, cents: u128) {
        if cents > 0 {
            self.decide("spend", self.venture.pay_caterer(cents));
        }
    }

    pub fn pass_payment(&mut self, cents: u128) {
        if cents > 0 {
            let payment = self.venture.passes(vec![self.venture.pay_caterer(cents)]);
            payment.moves_on().ok();
            self.model.payments.push(payment.id);
        }
    }

    /// Executes or rescinds the oldest passed payment, unless it has expired.
    pub fn end_payment(&mut self, is_made: bool) {
        if self.model.payments.is_empty() {
            return;
        }
        let payment = self.venture.group.proposal(self.model.payments.remove(0));
        match (payment.status(), is_made) {
            (Status::Passed, true) => self.execute(&payment),
            (Status::Passed, false) => self.decide(
                "rescind",
                Action::Rescind {
                    proposal: payment.id,
                },
            ),
            _ => self.note("payment expired"),
        }
        self.wait(0);
    }

    pub fn approve(&mut self, club: usize, cents: u128) {
        self.decide("request_shares", self.venture.request(club, cents));
        self.decide_in(club, vec![pay_share(&self.venture.group, cents)]);
        self.note("pay_share");
        self.model.approved[club] += cents as i128;
    }

    pub fn pay(&mut self, club: usize, share: &Entry) {
        let entry = self.record(club, units(&share.amount) as i128, Some(&share.reference));
        self.confirm(&entry);
    }

    /// Approves and pays a share, and returns its entry.
    pub fn top_up(&mut self, club: usize, cents: u128) -> Entry {
        self.approve(club, cents);
        let share = self.due(club).pop().unwrap();
        self.pay(club, &share);
        share
    }

    pub fn admit(&mut self) -> usize {
        let club = self.model.joined;
        self.model.joined += 1;
        self.decide(
            "admit_seat",
            actions::admit(self.venture.clubs[club].group.seat_spec(LEAD)),
        );
        self.decide_in(club, joining(&self.venture.group, 0));
        club
    }

    pub fn leave(&mut self, club: usize) {
        self.decide_in(club, vec![actions::leave(&self.venture.group)]);
    }

    pub fn remove(&mut self, club: usize) {
        self.decide("remove_seat", self.venture.removal(club));
    }

    pub fn accept_handovers(&mut self) {
        while let Some(handover) = self.venture.books().handovers.pop() {
            let cents = units(&handover.entry.amount) as i128;
            self.model
                .transfer(self.club_at(&handover.from), Some(self.model.holder), cents);
            assert!(self.enter(self.model.holder, AcceptHandover, &handover.entry));
        }
    }

    pub fn wait(&mut self, days: u32) {
        self.observe(&self.venture.waits(days));
    }

    /// Finishes everything that is waiting.
    pub fn catch_up(&mut self) {
        while !self.model.payments.is_empty() {
            self.accept_handovers();
            self.end_payment(true);
        }
        while let Some(item) = self.model.items.first() {
            self.confirm(&item.entry.clone());
        }
        self.accept_handovers();
    }

    /// Plays a future, closes the venture, and returns the final bank accounts.
    pub fn outcome(&mut self, future: impl FnOnce(&mut Self)) -> Model {
        self.imagine(|history| {
            future(history);
            history.catch_up();
            history.decide("close_venture", Action::CloseVenture {});
            history.check_settled();
            history.model.clone()
        })
    }

    #[track_caller]
    pub fn check_settled(&self) {
        self.check_banks();
        let books = self.venture.books();
        assert_eq!(
            (balance(&self.venture.group), books.due, books.handovers),
            (0, vec![], vec![])
        );
        assert_eq!(self.venture.next_step(), None);
    }

    /// Checks that each bank account has its club's own money, plus whatever it holds for the venture.
    #[track_caller]
    pub fn check_banks(&self) {
        let model = &self.model;
        let books = self.venture.books();
        let mut expected = Model::default();
        for (index, club) in self.venture.clubs.iter().enumerate() {
            let in_books = balance(&club.group) + books.unpaid(&club.address()).u128();
            expected.bank[index] =
                in_books as i128 - SAVINGS as i128 + model.refunds[index] + model.disputed[index];
        }
        let holder = self.club_at(&books.account_holder);
        let joint = balance(&self.venture.group);
        assert!(
            joint >= unaccepted(&books).u128(),
            "the holder paid money that it never got"
        );
        expected.transfer(None, holder, joint as i128);
        for handover in &books.handovers {
            expected.transfer(
                holder,
                self.club_at(&handover.from),
                units(&handover.entry.amount) as i128,
            );
        }
        for item in &model.items {
            expected.transfer(item.payer, holder, item.cents);
        }
        assert_eq!(model.bank, expected.bank, "the banks differ from the books");
    }
}
