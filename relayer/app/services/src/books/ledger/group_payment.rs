//! Links a payment between groups to the payee's entries for it.

use cosmwasm_std::Coin;
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::VentureStage;
use folkmoot_journal::{DirectDebtKind, Group, Movement, RecordedEntry};

use super::cancellable::is_cancelled;
use crate::base::context::Context;
use crate::books::common::access::denom;
use crate::books::common::custody::{bank_for, bank_of, is_same, share_budget};
use crate::books::history::amounts::{total, units};
use crate::books::history::key::{Key, PaymentPosition, key};
use crate::books::history::movements::{
    self, ENTRY, REPEAT_WINDOW, entries_for, find_incoming, net_amount, payments_at, was_confirmed,
};
use crate::books::history::periods::{self, debts_under};

/// A payment to a group that keeps books in the same currency.
pub(crate) struct GroupPayment<'a> {
    pub(crate) payer: &'a Group,
    pub(crate) payee: &'a Group,
    pub(crate) payment: &'a Movement,
    /// The entry that the payee's books need next. For a share, that can be a part or a reversal.
    pub(crate) entry: Entry,
    /// The index of its last entry among the payee's movements, once all of it is confirmed.
    pub(crate) confirmation: Option<usize>,
    pub(crate) from_bank: &'a Group,
    pub(crate) to_bank: &'a Group,
    /// The amount that its payee can expect. A settlement may have given the rest to others, or set it off.
    pub(crate) due: i64,
    /// The sum of its confirmed entries.
    pub(crate) booked: i64,
    /// The part of `booked` that went to earlier account holders.
    pub(crate) booked_elsewhere: i64,
    /// Whether its reference alone identifies it, so that its entries can have any amount.
    pub(crate) is_divisible: bool,
    is_cancelled: bool,
}

impl<'a> GroupPayment<'a> {
    /// Returns `None` for a payment to anybody else.
    pub(crate) fn of(cx: Context<'a>, payer: &'a Group, position: PaymentPosition) -> Option<Self> {
        let payment = movements::at(payer, position.index);
        let payee = cx.chain.group(&payment.other)?;
        denom(cx, payee).filter(|denom| *denom == payment.coin.denom)?;
        let reference = Key::parse(&key(payment, position))?.entry_reference(payer.address());
        // A budget reaches the payee's books without an entry.
        let source = if share_budget(payer, payee) {
            payer.address()
        } else {
            reference.as_str()
        };
        let is_divisible = payee.joint_books().is_some()
            && payee.state.seats.last_of(payer.address()).is_some()
            && payments_at(payer, payment.height)
                .filter(|other| other.other == payment.other && other.proposal == payment.proposal)
                .count()
                == 1;
        let mut entries = if is_divisible {
            entries_for(cx, payee, source)
        } else {
            find_incoming(payee, payment, earliest(payer, payee, payment), source)
                .into_iter()
                .collect::<Vec<_>>()
        };
        let due = units(&payment.coin)
            .saturating_sub(debts_under(payee, source, DirectDebtKind::Share))
            .max(0);
        let booked = net_amount(payee, &entries);
        let confirmation = entries.last().copied().filter(|_| booked >= due);
        let to_bank = match confirmation {
            Some(index) => bank_for(cx.chain, payee, index),
            None => bank_of(cx.chain, payee),
        };
        entries.retain(|index| !is_same(bank_for(cx.chain, payee, *index), to_bank));
        let amount = match due.saturating_sub(booked) {
            rest @ 1.. if is_divisible => Coin::new(rest.unsigned_abs(), &payment.coin.denom),
            _ => payment.coin.clone(),
        };
        Some(Self {
            payer,
            payee,
            payment,
            entry: Entry {
                amount,
                reference,
                reversal: false,
            },
            confirmation,
            from_bank: bank_for(cx.chain, payer, position.index),
            to_bank,
            due,
            booked,
            booked_elsewhere: net_amount(payee, &entries),
            is_divisible,
            is_cancelled: is_cancelled(cx, payer, position),
        })
    }

    /// Returns the amount that the payee's books still lack.
    pub(crate) const fn rest(&self) -> i64 {
        self.due.saturating_sub(self.booked)
    }

    pub(crate) fn has(&self, entry: &Entry) -> bool {
        entry.reference == self.entry.reference && (self.is_divisible || *entry == self.entry)
    }

    /// Whether the money stays in one bank account, as an account holder's own share and refund do.
    pub(crate) fn is_internal(&self) -> bool {
        is_same(self.from_bank, self.to_bank)
    }

    /// Whether it was a share or a payment that has been cancelled.
    pub(crate) fn is_returned(&self) -> bool {
        self.confirmation.is_none() && (self.is_cancelled || self.is_returned_share())
    }

    pub(crate) fn is_returned_share(&self) -> bool {
        let source = format!("{}/{}", self.payee.address(), self.entry.reference);
        self.payee.joint_books().is_some()
            && find_incoming(self.payer, self.payment, self.payment.height, &source).is_some()
    }

    /// Whether a partner is paying its joint group. It then records the entry, instead of marking the payment.
    pub(crate) fn is_from_partner(&self) -> bool {
        let seat = self.payee.state.seats.of(self.payer.address());
        self.payee.joint_books().is_some() && seat.is_some_and(crate::base::membership::has_joined)
    }

    /// Whether it is the share of a partner that has left, and whose settlement may still set it off.
    pub(crate) fn awaits_settlement(&self) -> bool {
        let mut waiting = self
            .payee
            .accounts()
            .into_iter()
            .flat_map(|accounts| &accounts.waiting);
        let mut due = self
            .payee
            .joint_books()
            .into_iter()
            .flat_map(|books| &books.due);
        due.any(|share| share.entry.reference == self.entry.reference)
            && waiting.any(|period| {
                let account = period.partner(self.payer.address());
                account.is_some_and(|account| account.exit.is_some())
            })
    }

    fn latest_entry(&self) -> Option<&'a RecordedEntry> {
        let entries = self.payee.history.entries();
        let height = earliest(self.payer, self.payee, self.payment);
        let start = entries.partition_point(|recorded| recorded.height < height);
        entries[start..]
            .iter()
            .rfind(|recorded| self.has(&recorded.entry))
    }

    /// Returns the payee's latest entry, if it is waiting or any has been confirmed.
    pub(crate) fn recorded(&self) -> Option<&'a RecordedEntry> {
        self.latest_entry()
            .filter(|latest| latest.ended.is_none() || self.entered_with(None) != 0)
    }

    pub(crate) fn waiting(&self) -> Option<&'a RecordedEntry> {
        self.latest_entry().filter(|latest| latest.ended.is_none())
    }

    /// Returns the amount that has arrived according to the confirmed entries, and to one that isn't confirmed.
    pub(crate) fn entered_with(&self, unconfirmed: Option<&RecordedEntry>) -> i64 {
        let excess = debts_under(
            self.payee,
            &self.entry.reference,
            DirectDebtKind::Overpayment,
        );
        let income = unconfirmed.filter(|recorded| !recorded.entry.reversal);
        total([
            self.booked,
            excess,
            income.map_or(0, |recorded| units(&recorded.entry.amount)),
        ])
    }

    /// Returns a former partner's entry for its share, if it was settled without that entry and never took it back.
    pub(crate) fn disputed_mark(&self) -> Option<&'a RecordedEntry> {
        let latest = self
            .latest_entry()
            .filter(|latest| self.is_by_payer(latest) && !was_confirmed(self.payee, latest))?;
        // An entry that is wholly an excess is reported as discarded, although it was confirmed.
        let (ended_by, _) = latest
            .ended
            .filter(|_| self.entered_with(None) == self.booked)?;
        let has_left = periods::settled(self.payee).any(|period| {
            period
                .accounts
                .iter()
                .any(|account| account.seat == latest.seat && account.exit.is_some())
        });
        let was_dropped = periods::settled(self.payee)
            .any(|period| period.entries.contains(&latest.entry.reference));
        (has_left && (was_dropped || ended_by != latest.seat)).then_some(latest)
    }

    /// Returns when a payment to a joint group was recorded there, which counts as having paid it.
    pub(crate) fn paid_at(&self) -> Option<u64> {
        self.payee.joint_books()?;
        Some(self.recorded()?.at)
    }

    /// Whether the paying partner recorded an entry, and not the account holder.
    pub(crate) fn is_by_payer(&self, recorded: &RecordedEntry) -> bool {
        let recorder = self.payee.state.seats.get(recorded.seat);
        recorder.is_some_and(|seat| seat.holder.keys().contains(&self.payer.address()))
    }

    pub(crate) fn awaits_start(&self) -> bool {
        let books = self.payee.joint_books();
        books.is_some_and(|books| matches!(books.stage, VentureStage::Forming { .. }))
    }

    /// Whether a joint group has cancelled a former partner's share after discarding its entry. On another site, the
    /// share returns to the partner's books only once its treasurer has taken that entry back.
    pub(crate) fn is_dropped_share(&self) -> bool {
        let crosses_sites = self.payer.remote().or(self.payee.remote()).is_some();
        let Some(books) = self.payee.joint_books().filter(|_| crosses_sites) else {
            return false;
        };
        let seat = self.payee.state.seats.last_of(self.payer.address());
        seat.is_some_and(|seat| seat.left_at.is_some())
            && self.rest() == units(&self.payment.coin)
            && self
                .latest_entry()
                .is_some_and(|latest| latest.ended.is_some())
            && books
                .due
                .iter()
                .all(|due| due.entry.reference != self.entry.reference)
    }
}

/// Returns the lowest height at which the payee can have answered a payment. Another site's heights say nothing.
fn earliest(payer: &Group, payee: &Group, payment: &Movement) -> u64 {
    match payer.remote().or(payee.remote()) {
        Some(_) => 0,
        None => payment.height,
    }
}

/// Returns the reference that a payment had before a restore, if the payee's books already have it under that one.
pub(crate) fn earlier_entry<'a>(between: &GroupPayment<'a>) -> Option<&'a String> {
    let mut entries = lost_entries(between).into_iter();
    let (reference, _) = entries.find(|(_, amount)| **amount == between.entry.amount)?;
    Some(reference)
}

/// Returns the references and amounts of the payee's recent entries for payments that the payer's books no longer have.
pub(crate) fn lost_entries<'a>(between: &GroupPayment<'a>) -> Vec<(&'a String, &'a Coin)> {
    let GroupPayment {
        payer,
        payee,
        payment,
        ..
    } = *between;
    if payer.remote().or(payee.remote()).is_none() {
        return Vec::new();
    }
    let newest = movements::newest_first(payee).map(|(_, movement)| movement);
    let confirmed = newest
        .take_while(|movement| movement.at.saturating_add(REPEAT_WINDOW) > payment.at)
        .filter(|movement| movement.is_incoming && movement.cause == ENTRY)
        .map(|movement| (&movement.other, &movement.coin));
    let waiting = payee
        .history
        .pending_entries()
        .map(|recorded| (&recorded.entry.reference, &recorded.entry.amount));
    let lost = confirmed.chain(waiting).filter(|(reference, coin)| {
        Key::of_entry(reference, payee.address(), coin.amount).is_some_and(|(named, key)| {
            let is_entered = |other: &Movement| {
                other.other == key.payee
                    && other.proposal == key.proposal
                    && (between.is_divisible || other.coin == **coin)
            };
            named == payer.address() && !payments_at(payer, key.height).any(is_entered)
        })
    });
    lost.collect()
}
