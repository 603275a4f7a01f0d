//! A site's records, and the real bank accounts. Each account starts at 0, so it ends at its club's gain or loss.

use std::collections::BTreeMap;

use folkmoot_api::accounts::Exit;
use folkmoot_balance::{Fair, Item, Transfer, period_of};

use crate::contract::{Contract, cents};

pub const CLUBS: [&str; 4] = ["O", "S", "P", "Q"];

pub type Amounts = BTreeMap<String, i64>;

/// Money that has moved between a club's bank account and an outsider.
#[derive(Clone, Debug)]
pub struct Movement {
    pub amount: i64,
    /// For a return from a larger venture, when the share was paid.
    pub at: u64,
    pub bank: String,
}

#[derive(Clone, Copy, Debug)]
pub enum Change {
    Join(&'static str, i64),
    TopUp(&'static str, i64),
    Leave(&'static str),
    Remove(&'static str),
    HandOver(&'static str),
    Close,
}

#[derive(Clone)]
pub struct Simulation {
    pub shares: Vec<(&'static str, i64)>,
    pub now: u64,
    pub bank: Amounts,
    pub approved: Amounts,
    pub movements: Vec<Movement>,
    pub unrecorded: Vec<Movement>,
    pub changes: Vec<(u64, Change)>,
    /// Past and present.
    pub holders: Vec<String>,
    /// The amount that each club was paid directly from a leaver's unpaid shares, while its own account stayed open.
    pub paid_directly: Amounts,
    pub contract: Contract,
    pub items: Vec<Item>,
    pub transfers: Vec<Transfer>,
}

fn add(amounts: &mut Amounts, club: &str, amount: i64) {
    *amounts.get_mut(club).unwrap() += amount;
}

impl Simulation {
    pub fn new(shares: &[(&'static str, i64)]) -> Self {
        let zeros = Amounts::from(CLUBS.map(|club| (club.into(), 0)));
        let mut venture = Self {
            shares: shares.to_vec(),
            now: 0,
            bank: zeros.clone(),
            approved: zeros.clone(),
            movements: Vec::new(),
            unrecorded: Vec::new(),
            changes: Vec::new(),
            holders: vec![shares[0].0.into()],
            paid_directly: zeros,
            contract: Contract::new(shares),
            items: Vec::new(),
            transfers: Vec::new(),
        };
        for (club, amount) in shares {
            venture.pay_share(club, *amount);
        }
        venture
    }

    pub fn holder(&self) -> String {
        self.contract.books.account_holder.clone()
    }

    pub fn fair(&self) -> Fair {
        let heir = self.contract.accounts.heir.as_deref();
        Fair::replay(&self.contract.periods(), &self.items, heir)
    }

    pub fn parts(&self) -> Vec<i64> {
        let parts = self.fair().periods.pop().unwrap().parts();
        parts.iter().map(|part| cents(part.kept)).collect()
    }

    pub fn balance(&self, club: &str) -> i64 {
        if club == self.holder() {
            0
        } else {
            self.fair().balance(club, &self.transfers)
        }
    }

    pub fn correction(&self) -> i64 {
        let owed_back = CLUBS.iter().map(|club| (-self.balance(club)).max(0)).sum();
        self.fair()
            .correction(&self.transfers, owed_back, self.contract.cash())
    }

    fn move_between(&mut self, from: &str, to: &str, amount: i64) {
        add(&mut self.bank, from, -amount);
        add(&mut self.bank, to, amount);
    }

    fn note(&mut self, from: &str, to: &str, amount: i64, is_old_claim: bool) {
        self.transfers.push(Transfer {
            from: from.into(),
            to: to.into(),
            amount,
            is_old_claim,
        });
    }

    /// Transfers money from the holder, or back to it.
    pub fn send(&mut self, club: &str, amount: i64) {
        self.move_between(&self.holder(), club, amount);
        self.note(&self.holder(), club, amount, false);
    }

    pub fn pay(&mut self, club: &str) {
        self.send(club, self.balance(club));
    }

    pub fn pay_old_claim(&mut self, from: &str, to: &str, amount: i64) {
        self.move_between(from, to, amount);
        self.note(from, to, amount, true);
    }

    fn pay_share(&mut self, club: &str, amount: i64) {
        self.move_between(club, &self.holder(), amount);
        add(&mut self.approved, club, amount);
    }

    /// A negative amount pays the share again.
    pub fn bounce(&mut self, club: &str, amount: i64) {
        self.move_between(&self.holder(), club, amount);
        self.contract.add_unpaid(club, amount);
    }

    /// Money moves at the bank, and nobody records it yet.
    pub fn receive(&mut self, amount: i64) {
        self.now += 1;
        self.receive_for(self.now, amount);
    }

    pub fn receive_for(&mut self, at: u64, amount: i64) {
        let movement = Movement {
            amount,
            at,
            bank: self.holder(),
        };
        add(&mut self.bank, &movement.bank, amount);
        self.movements.push(movement.clone());
        self.unrecorded.push(movement);
    }

    pub fn book(&mut self, amount: i64) {
        self.receive(amount);
        self.record(self.unrecorded.len() - 1);
    }

    pub fn record(&mut self, index: usize) {
        let Movement { amount, at, bank } = self.unrecorded.remove(index);
        let holder = self.holder();
        self.move_between(&bank, &holder, amount);
        let periods = self.contract.periods();
        let counted_in = periods.len() - 1;
        let belongs_to = period_of(&periods, at, self.now, counted_in);
        if self.contract.is_closed() && amount < 0 {
            return self.items.push(Item::Uncounted {
                amount,
                belongs_to,
                holder,
            });
        }
        self.correct((-amount - self.contract.cash()).max(0));
        self.contract.count(amount);
        self.items.push(Item::Late {
            amount,
            belongs_to,
            counted_in,
        });
        self.settle();
    }

    pub fn catch_up(&mut self) {
        while !self.unrecorded.is_empty() {
            self.record(0);
        }
    }

    pub fn correct(&mut self, amount: i64) {
        self.contract.count(amount);
        self.items.push(Item::Correction {
            amount,
            counted_in: self.contract.periods().len() - 1,
            holder: self.holder(),
        });
    }

    /// A direct debt is paid at once. Any other refund becomes part of its partner's balance.
    fn settle(&mut self) {
        for refund in self.contract.settle() {
            let amount = cents(refund.amount);
            let Some(debt) = refund.debt else {
                self.note(&self.holder(), &refund.group, -amount, false);
                continue;
            };
            self.move_between(&debt.debtor, &refund.group, amount);
        }
        for (club, amount) in &mut self.paid_directly {
            *amount = self.contract.withdrawn(club);
        }
    }

    pub fn change(&mut self, change: Change) {
        self.now += 1;
        self.changes.push((self.now, change));
        if let Change::Join(club, _) = change {
            self.contract.join(club, self.now);
        }
        match change {
            Change::Join(club, amount) | Change::TopUp(club, amount) => {
                self.contract
                    .accounts
                    .approve(club, amount.unsigned_abs().into(), self.now);
                self.pay_share(club, amount);
            }
            Change::Leave(club) => self.contract.end(Some(club), Exit::Left, self.now),
            Change::Remove(club) => self.contract.end(Some(club), Exit::Removed, self.now),
            Change::Close => self.contract.end(None, Exit::Closed, self.now),
            Change::HandOver(club) => self.hand_over(club),
        }
        self.settle();
        let partners = self.contract.partners();
        if !partners.is_empty() && !partners.contains(&self.holder()) {
            self.hand_over(&partners[0]);
        }
    }

    fn hand_over(&mut self, successor: &str) {
        self.note(&self.holder(), successor, -self.contract.cash(), false);
        self.contract.books.account_holder = successor.into();
        self.holders.push(successor.into());
    }

    pub fn finish(&mut self) {
        if !self.contract.is_closed() {
            self.change(Change::Close);
        }
        self.catch_up();
        for club in CLUBS {
            self.pay(club);
        }
    }
}
