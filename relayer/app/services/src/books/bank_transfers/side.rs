//! One side of an obligation: what its own bank account and its own books say.
//!
//! Amounts are in the currency's smallest unit, and count from the payer to the payee on both sides.

use folkmoot_journal::Group;

use super::balance::Balance;
use super::transfers::{Transfer, TransferKind, standing};
use super::types::Role;
use crate::base::context::Context;
use crate::base::register::Reference;
use crate::books::common::access::is_running;
use crate::books::common::custody::{bank_of, is_same};
use crate::books::history::amounts::total;
use crate::books::history::movements::{self, paid_to};
use crate::books::ledger::records::Income;

pub(crate) struct Side<'a> {
    pub(crate) role: Role,
    /// The group whose money it is.
    pub(crate) group: &'a Group,
    /// The group that has the bank account.
    pub(crate) bank: &'a Group,
    /// The amount that should move at the bank.
    pub(crate) due: i64,
    /// The amount that the books count as having moved, before any entry for a difference.
    pub(crate) booked: i64,
    /// The rows that count.
    pub(crate) rows: Vec<Transfer>,
    pub(crate) next_number: u32,
    /// Whether the treasurer has stated any amount. Until then, a signed entry stands for one whole transfer.
    pub(crate) is_stated: bool,
    /// The references of the write-offs and entries that have been drafted, whether or not they count.
    pub(crate) drafts: Vec<String>,
    /// Whether it has been settled outside the site, or the other side has written off the rest.
    pub(crate) is_ended: bool,
    /// Whether no entry of the contract stands for it, so that the books enter what has moved once nothing is owed.
    pub(crate) enters_transfers: bool,
}

impl<'a> Side<'a> {
    /// `due` is also the amount in the books, unless the caller changes that.
    pub(crate) fn new(
        cx: Context<'_>,
        role: Role,
        (group, bank): (&'a Group, &'a Group),
        due: i64,
        mut stored: Vec<Transfer>,
    ) -> Self {
        let next_number = stored.last().map_or(0, |row| row.number.saturating_add(1));
        // Only the site that has the bank account speaks for it.
        let link = bank.remote().map(|remote| remote.proxy.as_str());
        stored.retain(|row| {
            row.is_local() || row.source.is_empty() || link == Some(row.source.as_str())
        });
        let mut side = Self {
            role,
            group,
            bank,
            due,
            booked: due,
            rows: Vec::new(),
            next_number,
            is_stated: stored.iter().any(|row| row.paid() != 0),
            drafts: Vec::new(),
            is_ended: false,
            enters_transfers: false,
        };
        for row in standing(&stored) {
            side.add(cx, row);
        }
        side.is_stated |= side.sum(TransferKind::WrittenOff) != 0;
        side
    }

    fn add(&mut self, cx: Context<'_>, mut row: Transfer) {
        let is_draft = matches!(row.kind, TransferKind::WrittenOff | TransferKind::Entered);
        if is_draft && row.is_local() {
            self.drafts.push(row.reference.clone());
            let mut books = [self.group, self.bank].into_iter();
            let amount = books.find_map(|books| match row.kind {
                TransferKind::WrittenOff => written_off(books, &row),
                _ => has_entry(cx, books, &row.reference).then_some(row.amount),
            });
            let Some(amount) = amount else { return };
            row.amount = amount;
        }
        self.rows.push(row);
    }

    /// Builds this side's next row, without a recorder.
    pub(crate) fn row(&self, payer: &Group, key: &str, kind: TransferKind, at: u64) -> Transfer {
        Transfer {
            receiver: match self.role {
                Role::Payer => String::new(),
                Role::Payee => self.bank.address().to_owned(),
            },
            number: self.next_number,
            kind,
            source: self.bank.address().to_owned(),
            ..Transfer::mark(payer.address(), key, false, at)
        }
    }

    /// Counts the signed entries as one transfer, unless the treasurer has stated the amounts.
    pub(crate) fn imply(&mut self, payer: &Group, key: &str, amount: i64, at: u64) {
        if !self.is_stated && amount > 0 {
            let row = self.row(payer, key, TransferKind::Moved, at);
            self.rows.push(Transfer { amount, ..row });
        }
    }

    /// A partner's own books then enter what has moved. A venture's books get a correction instead.
    pub(crate) const fn change_due(&mut self, change: i64, is_own_money: bool) {
        self.due = self.due.saturating_add(change);
        if is_own_money {
            self.enters_transfers = true;
        } else {
            self.booked = self.booked.saturating_add(change);
        }
    }

    /// Returns the transfer that only a signed entry vouches for.
    pub(crate) fn implied(&self) -> Option<&Transfer> {
        self.rows
            .last()
            .filter(|row| row.number == self.next_number)
    }

    pub(crate) fn sum(&self, kind: TransferKind) -> i64 {
        let rows = self.rows.iter().filter(|row| row.kind == kind);
        total(rows.map(|row| row.amount))
    }

    fn balance(&self) -> Balance {
        let mut balance = Balance {
            due: self.due,
            ..Balance::default()
        };
        for row in &self.rows {
            match row.kind {
                // No row from another site or an archive may change the amount that was approved.
                TransferKind::Charged => {}
                TransferKind::Marked => balance.add(row.kind, row.moved()),
                _ => balance.add(row.kind, row.amount),
            }
        }
        balance
    }

    pub(crate) fn paid(&self) -> i64 {
        self.balance().paid
    }

    /// Negative if the payee owes money back.
    pub(crate) fn owed(&self) -> i64 {
        if self.is_ended {
            0
        } else {
            self.balance().owed()
        }
    }

    /// Converts an amount between its direction from payer to payee and its sign on this side's bank statement.
    pub(crate) const fn signed(&self, amount: i64) -> i64 {
        match self.role {
            Role::Payer => amount.saturating_neg(),
            Role::Payee => amount,
        }
    }

    /// Returns how much more has moved at the bank than in the books.
    pub(crate) fn unbooked(&self) -> i64 {
        let booked = self.booked.saturating_add(self.sum(TransferKind::Entered));
        self.balance().credited().saturating_sub(booked)
    }

    /// Returns how much of the amount due isn't in the books.
    pub(crate) fn lacks(&self) -> i64 {
        let booked = self.booked.saturating_add(self.sum(TransferKind::Entered));
        self.due.saturating_sub(booked)
    }

    /// Returns the difference that needs an entry, because no transfer will remove it.
    pub(crate) fn to_enter(&self) -> i64 {
        if self.bank.remote().is_some() {
            return 0;
        }
        if self.is_ended || (self.enters_transfers && self.owed() == 0) {
            return self.unbooked();
        }
        if self.enters_transfers || self.lacks() == 0 {
            return 0;
        }
        self.sum(TransferKind::Entered).saturating_neg()
    }

    pub(crate) fn is_open(&self) -> bool {
        self.owed() != 0 || self.to_enter() != 0
    }

    pub(crate) fn settlement(&self) -> Option<&Transfer> {
        self.rows
            .iter()
            .rfind(|row| row.kind == TransferKind::Settled)
    }

    pub(crate) fn belongs_to(&self, group: &Group) -> bool {
        is_same(self.group, group) || is_same(self.bank, group)
    }

    /// Returns the books that take a difference. Those of a committee, or of a venture that the account holder can no
    /// longer write in, leave it to the group that has the bank account.
    pub(crate) fn books(&self, cx: Context<'a>) -> &'a Group {
        let is_held = is_same(bank_of(cx.chain, self.group), self.bank);
        let books = if is_held && is_running(self.group) && self.group.budget().is_none() {
            self.group
        } else {
            self.bank
        };
        cx.model.group(books.address()).unwrap_or(books)
    }
}

/// Returns the amount that a group's decisions have written off under this row, if any.
pub(crate) fn written_off(books: &Group, row: &Transfer) -> Option<i64> {
    let amount = paid_to(books, &row.reference);
    (amount > 0).then(|| amount * row.amount.signum())
}

/// Whether an entry or the payment of a claim is waiting or confirmed, and hasn't been reversed.
fn has_entry(cx: Context<'_>, books: &Group, reference: &str) -> bool {
    let mut waiting = books.history.pending_entries();
    if waiting.any(|recorded| recorded.entry.reference == reference) {
        return true;
    }
    let Some(confirmed) = movements::with_reference(books, reference).next() else {
        return false;
    };
    let reversals = movements::since_height(books, confirmed.height)
        .iter()
        .filter(|movement| movement.coin == confirmed.coin)
        .filter_map(|movement| Income::find(cx, books, &movement.other, &movement.coin)?.reverses)
        .filter(|(entry, _)| Some(*entry) == Reference::parse(reference));
    reversals.count() < movements::with_reference(books, reference).count()
}
