//! Drives the contract's accounts without a chain.

use folkmoot_api::accounts::{Accounts, Exit, Refund};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{JointBooks, PartnerShare, ShareDue, VentureStage};
use folkmoot_balance::HeldPeriod;
use folkmoot_rules::SeatId;

pub fn cents(amount: impl Into<u128>) -> i64 {
    amount.into().try_into().unwrap()
}

fn units(amount: i64) -> u128 {
    amount.try_into().unwrap()
}

#[derive(Clone)]
pub struct Contract {
    pub books: JointBooks,
    pub accounts: Accounts,
    settled: Vec<HeldPeriod>,
    last_seat: u32,
}

impl Contract {
    /// The first club holds the money.
    pub fn new(shares: &[(&str, i64)]) -> Self {
        let mut books = JointBooks::new("EUR".into(), shares[0].0.into(), VentureStage::Running {});
        for (seat, (club, amount)) in (1..).zip(shares) {
            let mut partner = PartnerShare::new(SeatId(seat), (*club).into());
            partner.paid_in = units(*amount).into();
            books.partners.push(partner);
        }
        let total = shares.iter().map(|(_, amount)| amount).sum();
        Self {
            accounts: Accounts::open(&books, units(total)),
            books,
            settled: Vec::new(),
            last_seat: shares.len().try_into().unwrap(),
        }
    }

    pub const fn is_closed(&self) -> bool {
        self.accounts.current.ended_at.is_some()
    }

    pub fn partners(&self) -> Vec<String> {
        let accounts = self.accounts.current.accounts.iter();
        accounts
            .filter(|account| account.stays())
            .map(|account| account.group.clone())
            .collect()
    }

    pub fn periods(&self) -> Vec<HeldPeriod> {
        let mut all = self.settled.clone();
        all.push(HeldPeriod {
            period: self.accounts.current.clone(),
            holder: self.books.account_holder.clone(),
            is_settled: self.is_closed(),
        });
        all
    }

    /// Returns how much direct debts have taken out of a club's accounts. A removed club's withheld money is one of those.
    pub fn withdrawn(&self, club: &str) -> i64 {
        let mut sum = 0;
        for pair in self.periods().windows(2) {
            let parts = pair[0].period.parts();
            for account in &pair[1].period.accounts {
                if account.group == club
                    && let Some(part) = parts.iter().find(|part| part.seat == account.seat)
                {
                    sum += cents(part.kept) - cents(account.opening);
                }
            }
        }
        sum
    }

    pub fn unpaid(&self) -> i64 {
        self.partners()
            .iter()
            .map(|club| cents(self.books.unpaid(club)))
            .sum()
    }

    pub fn cash(&self) -> i64 {
        cents(self.accounts.current.total) - self.unpaid()
    }

    pub fn count(&mut self, amount: i64) {
        assert!(self.cash() + amount >= 0, "the contract refuses {amount}");
        let total = &mut self.accounts.current.total;
        *total = units(cents(*total) + amount).into();
    }

    pub fn add_unpaid(&mut self, club: &str, amount: i64) {
        let entry = Entry {
            amount: self
                .books
                .coin(units(cents(self.books.unpaid(club)) + amount)),
            reference: club.into(),
            reversal: false,
        };
        self.books.due.retain(|due| due.group != club);
        self.books.due.push(ShareDue::new(club.into(), entry));
    }

    pub fn join(&mut self, club: &str, now: u64) {
        self.last_seat += 1;
        self.accounts.join(SeatId(self.last_seat), club, now);
    }

    /// Ends one club's account, or everybody's.
    pub fn end(&mut self, club: Option<&str>, exit: Exit, now: u64) {
        let accounts = self.accounts.current.accounts.iter();
        let leavers = accounts
            .filter(|account| account.stays() && club.is_none_or(|club| club == account.group));
        let seats: Vec<_> = leavers.map(|account| account.seat).collect();
        self.accounts.end_period(&seats, exit, now);
    }

    pub fn settle(&mut self) -> Vec<Refund> {
        let mut refunds = Vec::new();
        while let Some(period) = self.accounts.waiting.first() {
            self.settled.push(HeldPeriod {
                period: period.clone(),
                holder: self.books.account_holder.clone(),
                is_settled: true,
            });
            refunds.extend(self.accounts.settle_oldest(&mut self.books));
        }
        if self.is_closed() {
            refunds.extend(self.accounts.settle_oldest(&mut self.books));
        }
        refunds
    }
}
