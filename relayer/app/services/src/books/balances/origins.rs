//! Reads when the money of a joint group's entries arose.

use std::collections::HashMap;

use folkmoot_journal::{Group, Model, Movement, RecordedEntry};
use jiff::tz::TimeZone;

use crate::base::register::{Reference, Register};
use crate::books::history::amounts::units;
use crate::books::history::key::Key;
use crate::books::history::movements::{self, payments_at};
use crate::books::history::timeline::{Timeline, end_of_day};
use crate::books::ledger::records::{EntryKind, Income, IncomeItem, ItemId};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OriginKind {
    Ordinary,
    Correction,
    /// A share that has come back from a larger venture.
    NestedShare,
}

/// One of an entry's amounts.
pub(super) struct Origin {
    pub(super) kind: OriginKind,
    /// The Unix time to which it belongs.
    pub(super) at: u64,
    /// Negative for a cost.
    pub(super) amount: i64,
    pub(super) description: String,
}

impl Origin {
    pub(super) fn new(at: u64, amount: i64, description: &str) -> Self {
        Self {
            kind: OriginKind::Ordinary,
            at,
            amount,
            description: description.to_owned(),
        }
    }

    /// Returns its day in UTC, such as `2027-01-04`.
    pub(super) fn date(&self) -> String {
        let at = jiff::Timestamp::from_second(self.at.cast_signed()).unwrap_or_default();
        at.to_zoned_datetime(TimeZone::UTC).date().to_string()
    }
}

/// Read the confirmed entries oldest first, because each share comes back only once.
pub(super) struct Origins<'a> {
    chain: &'a Model,
    joint: &'a Group,
    register: &'a Register,
    timeline: &'a Timeline<'a>,
    /// The time and the amount of each share that is still in a larger venture, by that venture's address.
    nested: HashMap<String, Vec<(u64, i64)>>,
}

/// Returns when a payment passed, in Unix seconds.
fn decided_at(joint: &Group, payment: &Movement) -> u64 {
    let receipt = payment
        .proposal
        .and_then(|id| joint.proposal(id)?.receipt.as_ref());
    receipt.map_or(payment.at, |receipt| receipt.decided_at)
}

/// Returns when the first payment to an address since a height passed, in Unix seconds.
pub(super) fn first_decided_at(joint: &Group, payee: &str, height: u64) -> Option<u64> {
    let mut later = movements::since_height(joint, height).iter();
    Some(decided_at(
        joint,
        later.find(|movement| movement.other == payee)?,
    ))
}

impl<'a> Origins<'a> {
    pub(super) fn new(
        chain: &'a Model,
        joint: &'a Group,
        register: &'a Register,
        timeline: &'a Timeline<'a>,
    ) -> Self {
        Self {
            chain,
            joint,
            register,
            timeline,
            nested: HashMap::new(),
        }
    }

    fn record(&self, recorded: &RecordedEntry) -> Option<Income> {
        let income: Income = self
            .register
            .record(Reference::parse(&recorded.entry.reference)?)?;
        (income.total() == recorded.entry.amount.amount).then_some(income)
    }

    /// Returns nothing for a partner's share. An entry without a record belongs to the time of its recording.
    pub(super) fn of(&mut self, recorded: &RecordedEntry) -> Vec<Origin> {
        let entry = &recorded.entry;
        let sign = if entry.reversal { -1 } else { 1 };
        let amount = sign * units(&entry.amount);
        if let Some((payer, key)) = Key::of_entry(&entry.reference, "", entry.amount.amount) {
            return self
                .of_payment(payer, key.height, amount)
                .unwrap_or_default();
        }
        let Some(record) = self.record(recorded) else {
            return vec![Origin::new(recorded.at, amount, "")];
        };
        let items = record.items.iter().map(|item| Origin {
            kind: if item.is_correction {
                OriginKind::Correction
            } else {
                OriginKind::Ordinary
            },
            at: self.time_of(&record, item).unwrap_or(recorded.at),
            amount: sign * i64::try_from(item.amount).unwrap_or(i64::MAX),
            description: item.description.clone(),
        });
        let mut all: Vec<_> = items.collect();
        // Release 0.1.2 can reverse a correction, and drops the flag.
        let reversed = record.reverses.and_then(|id| self.original(id));
        if reversed.is_some_and(|(_, item)| item.is_correction) {
            for origin in &mut all {
                origin.kind = OriginKind::Correction;
            }
        }
        all
    }

    fn original(&self, (reference, place): ItemId) -> Option<(&'a RecordedEntry, IncomeItem)> {
        let reference = reference.to_string();
        let mut entries = self.joint.history.entries().iter();
        let recorded = entries.rfind(|other| other.entry.reference == reference)?;
        Some((recorded, self.record(recorded)?.items.get(place)?.clone()))
    }

    fn time_of(&self, record: &Income, item: &IncomeItem) -> Option<u64> {
        if let EntryKind::Return(payment) = &record.kind {
            let key = Key::parse(payment)?;
            return first_decided_at(self.joint, key.payee, key.height);
        }
        let Some(id) = record.reverses else {
            return end_of_day(&item.date);
        };
        let (recorded, original) = self.original(id)?;
        let day = end_of_day(&original.date)?;
        let was_late = self.timeline.period_of(day, recorded) < self.timeline.counted_in(recorded);
        Some(if was_late { day } else { recorded.at })
    }

    fn of_payment(&mut self, payer: &str, height: u64, amount: i64) -> Option<Vec<Origin>> {
        let is_share = self.joint.state.seats.last_of(payer).is_some();
        let payer = self.chain.group(payer).filter(|_| !is_share)?;
        let payment =
            payments_at(payer, height).find(|payment| payment.other == self.joint.address())?;
        Some(match payment.cause.as_str() {
            Movement::PARTNER_SETTLED | Movement::DEBT_ASSIGNED => {
                self.of_refund(payer, payment.at, amount)
            }
            _ => vec![Origin::new(payment.at, amount, payer.name())],
        })
    }

    /// Dates a larger venture's refund by the shares that it returns, oldest first. A gain keeps the refund's own time.
    pub(super) fn of_refund(&mut self, larger: &Group, at: u64, mut amount: i64) -> Vec<Origin> {
        let joint = self.joint;
        let shares = self
            .nested
            .entry(larger.address().to_owned())
            .or_insert_with(|| {
                let paid = movements::with_reference(joint, larger.address());
                paid.map(|share| (decided_at(joint, share), units(&share.coin)))
                    .collect()
            });
        let mut all = Vec::new();
        for (paid_at, left) in shares.iter_mut().filter(|(paid_at, _)| *paid_at <= at) {
            let returned = amount.clamp(0, *left);
            *left -= returned;
            amount -= returned;
            all.push(Origin {
                kind: OriginKind::NestedShare,
                ..Origin::new(*paid_at, returned, larger.name())
            });
        }
        all.push(Origin::new(at, amount, larger.name()));
        all.retain(|origin| origin.amount != 0);
        all
    }
}
