//! Finds the payments among a group's movements, and links a payment between groups to the payee's entry for it.

use std::collections::HashMap;
use std::ops::Range;

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::{Entry, is_booked};
use folkmoot_api::joint_books::VentureStage;
use folkmoot_journal::{Group, Movement, RecordedEntry};
use folkmoot_rules::Status;

use super::access::denom;
use super::amounts::{total, units};
use super::custody::{bank_for, bank_of, is_same, share_budget};
use super::key::{Key, PaymentPosition, key};
use crate::context::Context;

/// The cause of a movement that an entry made.
pub(crate) const ENTRY: &str = "entry_confirmed";
/// How long a transfer that the books have lost casts doubt on similar ones, in seconds.
pub(super) const REPEAT_WINDOW: u64 = 90 * 86_400;

pub(super) fn is_payment(movement: &Movement) -> bool {
    !movement.is_incoming && is_booked(&movement.coin) && movement.cause != ENTRY
}

/// False for an entry that is waiting, or was discarded.
pub(super) fn was_confirmed(group: &Group, recorded: &RecordedEntry) -> bool {
    let Some((_, height)) = recorded.ended else {
        return false;
    };
    let all = &group.history.movements;
    let start = all.partition_point(|movement| movement.height < height);
    let mut block = all[start..]
        .iter()
        .take_while(|movement| movement.height == height);
    block.any(|movement| movement.cause == ENTRY && movement.other == recorded.entry.reference)
}

/// Finds a payment by its [`key`], which contains its height.
pub(super) fn find_payment(group: &Group, wanted: &str) -> Option<PaymentPosition> {
    let height = Key::parse(wanted)?.height;
    let all = &group.history.movements;
    let start = all.partition_point(|movement| movement.height < height);
    let end = all.partition_point(|movement| movement.height <= height);
    let mut block = positioned(all, start..end);
    let found = block
        .find(|(movement, position)| is_payment(movement) && key(movement, *position) == wanted);
    found.map(|(_, position)| position)
}

/// Whether a payment is of a kind that can be cancelled. A member's own money, a share, a refund and a budget are not.
pub(super) fn is_cancellable(cx: Context<'_>, payer: &Group, payment: &Movement) -> bool {
    let is_bound = |payee: &Group| payee.joint_books().is_some() || share_budget(payer, payee);
    payment.cause == "coins_paid" && !cx.chain.group(&payment.other).is_some_and(is_bound)
}

/// Whether a decision has cancelled a payment.
pub(super) fn is_cancelled(cx: Context<'_>, payer: &Group, position: PaymentPosition) -> bool {
    let payment = &payer.history.movements[position.index];
    let key = key(payment, position);
    // A copy of a group on another site has its decisions, but not their events.
    let is_in_copy = || {
        let executed = payer
            .proposals()
            .filter(|proposal| proposal.view.status == Status::Executed);
        let mut actions = executed.flat_map(|proposal| &proposal.content.actions);
        actions.any(|action| matches!(action, Action::CancelPayment(cancellation) if cancellation.payment == key))
    };
    (payer.history.is_cancelled(&key) || payer.remote().is_some() && is_in_copy())
        && is_cancellable(cx, payer, payment)
}

/// Returns the movements in a range of whole blocks, each with its position.
pub(super) fn positioned(
    movements: &[Movement],
    blocks: Range<usize>,
) -> impl Iterator<Item = (&Movement, PaymentPosition)> {
    let mut seen = HashMap::new();
    blocks.map(move |index| {
        let movement = &movements[index];
        let mut repeat = 0;
        if is_payment(movement) {
            let proposal = movement.proposal.map(|id| id.0);
            let amount = movement.coin.amount.to_be_bytes();
            let same = seen.entry((movement.height, proposal, &movement.other, amount));
            repeat = *same.and_modify(|count| *count += 1).or_insert(0);
        }
        (movement, PaymentPosition { index, repeat })
    })
}

pub(super) fn all_payments(
    movements: &[Movement],
) -> impl Iterator<Item = (&Movement, PaymentPosition)> {
    positioned(movements, 0..movements.len()).filter(|(movement, _)| is_payment(movement))
}

/// A payment to a group that keeps books in the same currency.
pub(super) struct GroupPayment<'a> {
    pub(super) payer: &'a Group,
    pub(super) payee: &'a Group,
    pub(super) payment: &'a Movement,
    /// The entry with which the payee confirms it.
    pub(super) entry: Entry,
    /// The index of that entry among the payee's movements, once it is confirmed.
    pub(super) confirmation: Option<usize>,
    pub(super) from_bank: &'a Group,
    pub(super) to_bank: &'a Group,
    is_cancelled: bool,
}

impl<'a> GroupPayment<'a> {
    /// Returns `None` for a payment to anybody else.
    pub(super) fn of(cx: Context<'a>, payer: &'a Group, position: PaymentPosition) -> Option<Self> {
        let payment = &payer.history.movements[position.index];
        let payee = cx.chain.group(&payment.other)?;
        denom(cx, payee).filter(|denom| *denom == payment.coin.denom)?;
        let reference = Key::parse(&key(payment, position))?.entry_reference(payer.address());
        // A budget reaches the payee's books without an entry.
        let source = match share_budget(payer, payee) {
            true => payer.address(),
            false => reference.as_str(),
        };
        let confirmation = find_incoming(payee, payment, earliest(payer, payee, payment), source);
        Some(Self {
            payer,
            payee,
            payment,
            entry: Entry {
                amount: payment.coin.clone(),
                reference,
                reversal: false,
            },
            confirmation,
            is_cancelled: is_cancelled(cx, payer, position),
            from_bank: bank_for(cx.chain, payer, position.index),
            to_bank: match confirmation {
                Some(index) => bank_for(cx.chain, payee, index),
                None => bank_of(cx.chain, payee),
            },
        })
    }

    /// Whether the money stays in one bank account, as an account holder's own share and refund do.
    pub(super) fn is_internal(&self) -> bool {
        is_same(self.from_bank, self.to_bank)
    }

    /// Whether it was a share or a payment that has been cancelled.
    pub(super) fn is_returned(&self) -> bool {
        self.confirmation.is_none() && (self.is_cancelled || self.is_returned_share())
    }

    pub(super) fn is_returned_share(&self) -> bool {
        let source = format!("{}/{}", self.payee.address(), self.entry.reference);
        self.payee.joint_books().is_some()
            && find_incoming(self.payer, self.payment, self.payment.height, &source).is_some()
    }

    /// Whether a partner is paying its joint group. It then records the entry, instead of marking the payment.
    pub(super) fn is_from_partner(&self) -> bool {
        let seat = self.payee.state.seats.of(self.payer.address());
        self.payee.joint_books().is_some() && seat.is_some_and(crate::membership::has_joined)
    }

    /// Returns the payee's entry, if it is waiting or confirmed.
    pub(super) fn recorded(&self) -> Option<&'a RecordedEntry> {
        let entries = self.payee.history.entries();
        let height = earliest(self.payer, self.payee, self.payment);
        let start = entries.partition_point(|recorded| recorded.height < height);
        let latest = entries[start..]
            .iter()
            .rfind(|recorded| recorded.entry == self.entry)?;
        (latest.ended.is_none() || self.confirmation.is_some()).then_some(latest)
    }

    /// Returns when a payment to a joint group was recorded there, which counts as having paid it.
    pub(super) fn paid_at(&self) -> Option<u64> {
        self.payee.joint_books()?;
        Some(self.recorded()?.at)
    }

    /// Whether the paying partner recorded an entry, and not the account holder.
    pub(super) fn is_by_payer(&self, recorded: &RecordedEntry) -> bool {
        let recorder = self.payee.state.seats.get(recorded.seat);
        recorder.is_some_and(|seat| seat.holder.keys().contains(&self.payer.address()))
    }

    pub(super) fn awaits_start(&self) -> bool {
        let books = self.payee.joint_books();
        books.is_some_and(|books| matches!(books.stage, VentureStage::Forming { .. }))
    }

    /// Whether a joint group has cancelled a former partner's share after discarding its entry. A partner on another
    /// site doesn't take such a share back.
    pub(super) fn is_dropped_share(&self) -> bool {
        let Some(books) = self
            .payee
            .joint_books()
            .filter(|_| self.payer.remote().is_some())
        else {
            return false;
        };
        let seat = self.payee.state.seats.last_of(self.payer.address());
        let mut entries = self.payee.history.entries().iter();
        seat.is_some_and(|seat| seat.left_at.is_some())
            && entries.any(|recorded| recorded.entry == self.entry)
            && books.due.iter().all(|due| due.entry != self.entry)
    }
}

/// Returns the lowest height at which the payee can have answered a payment. Another site's heights say nothing.
fn earliest(payer: &Group, payee: &Group, payment: &Movement) -> u64 {
    match payer.remote().or(payee.remote()) {
        Some(_) => 0,
        None => payment.height,
    }
}

/// Finds the movement that answers a payment. It can only follow the payment, and usually does so soon.
fn find_incoming(group: &Group, payment: &Movement, height: u64, source: &str) -> Option<usize> {
    let movements = &group.history.movements;
    let start = movements.partition_point(|movement| movement.height < height);
    let offset = movements[start..].iter().position(|movement| {
        movement.is_incoming && movement.other == source && movement.coin == payment.coin
    })?;
    Some(start + offset)
}

fn sort_by_payee(movements: &[Movement]) -> Vec<PaymentPosition> {
    let mut positions = Vec::from_iter(all_payments(movements).map(|(_, position)| position));
    positions.sort_by_key(|position| &movements[position.index].other);
    positions
}

/// Returns a group's payments to an address, oldest first.
pub(super) fn positions_to(cx: Context<'_>, payer: &Group, payee: &str) -> Vec<PaymentPosition> {
    let payee_at =
        |position: &PaymentPosition| payer.history.movements[position.index].other.as_str();
    let positions = cx.ledgers.by_payee.get(payer, sort_by_payee);
    let first = positions.partition_point(|position| payee_at(position) < payee);
    let own = positions[first..]
        .iter()
        .take_while(|position| payee_at(position) == payee);
    own.copied().collect()
}

/// Sums a group's payments to an address, without those that a decision has cancelled.
pub(super) fn paid_to(payer: &Group, payee: &str) -> i64 {
    let own = all_payments(&payer.history.movements).filter(|(payment, position)| {
        payment.other == payee && !payer.history.is_cancelled(&key(payment, *position))
    });
    total(own.map(|(payment, _)| units(&payment.coin)))
}

/// Whether the payee's books already have this payment, under the reference that it had before a restore.
pub(super) fn has_earlier_entry(between: &GroupPayment<'_>) -> bool {
    lost_entries(between).contains(&between.entry.amount)
}

/// Returns the amounts of the payee's recent entries for payments that the payer's books no longer have.
pub(super) fn lost_entries(between: &GroupPayment<'_>) -> Vec<Coin> {
    let GroupPayment {
        payer,
        payee,
        payment,
        ..
    } = *between;
    if payer.remote().or(payee.remote()).is_none() {
        return Vec::new();
    }
    let newest = payee.history.movements.iter().rev();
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
            named == payer.address() && find_payment(payer, &key.to_string()).is_none()
        })
    });
    lost.map(|(_, coin)| coin.clone()).collect()
}
