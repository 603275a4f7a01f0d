//! Reads from a joint group's entries when their money arose, and whether one repeats another.

use folkmoot_journal::{Group, Model, RecordedEntry};
use folkmoot_rules::Seconds;

use crate::base::register::{Reference, Register};
use crate::books::common::amounts::units;
use crate::books::ledger::key::Key;
use crate::books::ledger::movements::{self, payments_at, was_confirmed};
use crate::books::ledger::records::{EntryKind, Income};

/// How long after a period's end an entry can still belong to it.
pub(crate) const MAX_DELAY: Seconds = Seconds::days(366);

/// Returns an entry's effect on the balance.
pub(crate) fn effect(recorded: &RecordedEntry) -> i64 {
    let amount = units(&recorded.entry.amount);
    if recorded.entry.reversal {
        -amount
    } else {
        amount
    }
}

pub(crate) struct Entries<'a> {
    pub(crate) chain: &'a Model,
    pub(crate) joint: &'a Group,
    pub(crate) register: &'a Register,
}

impl Entries<'_> {
    fn record(&self, recorded: &RecordedEntry) -> Option<Income> {
        let income: Income = self
            .register
            .record(Reference::parse(&recorded.entry.reference)?)?;
        (income.total() == recorded.entry.amount.amount).then_some(income)
    }

    /// Whether a later entry has counted a disputed one after all. It is no larger, and agrees with it in two of
    /// amount, text and day.
    pub(crate) fn repeats(&self, disputed: &RecordedEntry, later: &RecordedEntry) -> bool {
        if later.entry.reversal != disputed.entry.reversal
            || later.entry.amount.amount > disputed.entry.amount.amount
            || later.at > MAX_DELAY.after(disputed.at)
            || !was_confirmed(self.joint, later)
        {
            return false;
        }
        let Some((first, second)) = self.record(disputed).zip(self.record(later)) else {
            return later.entry == disputed.entry;
        };
        let mut pairs = first.items.iter().zip(&second.items);
        pairs.any(|(item, again)| {
            let agreements = [
                effect(later) == effect(disputed),
                again.date <= item.date,
                again.description == item.description,
            ];
            agreements.iter().filter(|agrees| **agrees).count() >= 2
        })
    }

    /// Returns the Unix time to which each of an entry's amounts belongs.
    pub(crate) fn origins(&self, recorded: &RecordedEntry) -> Option<Vec<(u64, i64)>> {
        let entry = &recorded.entry;
        if let Some((payer, key)) = Key::of_entry(&entry.reference, "", entry.amount.amount) {
            let is_share = self.joint.state.seats.last_of(payer).is_some();
            let payer = self.chain.group(payer).filter(|_| !is_share)?;
            return Some(vec![(
                payments_at(payer, key.height).next()?.at,
                effect(recorded),
            )]);
        }
        let record = self.record(recorded)?;
        if let EntryKind::Return(payment) = &record.kind {
            let key = Key::parse(payment)?;
            return Some(vec![(
                self.decided_at(key.payee, key.height)?,
                effect(recorded),
            )]);
        }
        if let Some((reference, place)) = record.reverses {
            let mut entries = self.joint.history.entries().iter();
            let original = entries
                .find(|other| Reference::parse(&other.entry.reference) == Some(reference))?;
            let day = end_of_day(&self.record(original)?.items.get(place)?.date)?;
            return Some(vec![(day.min(original.at), effect(recorded))]);
        }
        let sign = effect(recorded).signum();
        let items = record.items.iter();
        items
            .map(|item| {
                Some((
                    end_of_day(&item.date)?,
                    sign * i64::try_from(item.amount).ok()?,
                ))
            })
            .collect()
    }

    /// Returns when the first payment to an address since a height passed, in Unix seconds.
    pub(crate) fn decided_at(&self, payee: &str, height: u64) -> Option<u64> {
        let mut later = movements::since_height(self.joint, height).iter();
        let payment = later.find(|movement| movement.other == payee)?;
        let receipt = payment
            .proposal
            .and_then(|id| self.joint.proposal(id)?.receipt.as_ref());
        Some(receipt.map_or(payment.at, |receipt| receipt.decided_at))
    }
}

/// Returns the Unix time at which a day such as `2027-01-04` ends in UTC.
fn end_of_day(date: &str) -> Option<u64> {
    let end: jiff::Timestamp = format!("{date}T23:59:59Z").parse().ok()?;
    end.as_second().try_into().ok()
}
