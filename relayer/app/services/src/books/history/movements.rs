//! Finds the payments and the entries among a group's movements. No other module of the books reads that list directly.
//!
//! The list is sorted by height, and a movement's index never changes.

use std::collections::{HashMap, HashSet};
use std::ops::Range;
use std::sync::{Arc, Weak};

use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Movement, Proposal, RecordedEntry};

use super::amounts::{total, units};
use super::key::{Key, PaymentPosition, key};
use crate::base::context::Context;

/// The cause of a movement that an entry made.
pub(crate) const ENTRY: &str = "entry_confirmed";
/// How long a transfer that the books have lost casts doubt on similar ones, in seconds.
pub(crate) const REPEAT_WINDOW: u64 = 90 * 86_400;

pub(crate) fn is_payment(movement: &Movement) -> bool {
    !movement.is_incoming && is_booked(&movement.coin) && movement.cause != ENTRY
}

/// Panics unless the index comes from the same group in the same model.
pub(crate) fn at(group: &Group, index: usize) -> &Movement {
    &group.history.movements[index]
}

pub(crate) fn get(group: &Group, index: usize) -> Option<&Movement> {
    group.history.movements.get(index)
}

pub(crate) fn count(group: &Group) -> usize {
    group.history.movements.len()
}

/// Returns a pointer for a cache to compare. It changes whenever the group's money moves.
pub(crate) fn version(group: &Group) -> Weak<Vec<Movement>> {
    Arc::downgrade(&group.history.movements)
}

pub(crate) fn before(group: &Group, index: usize) -> &[Movement] {
    &group.history.movements[..index]
}

/// Returns the movements at this height or above, oldest first.
pub(crate) fn since_height(group: &Group, height: u64) -> &[Movement] {
    &group.history.movements[block_at(group, height).start..]
}

/// Returns the last movement that is early enough. The test must hold for all earlier ones too.
pub(crate) fn last_while(group: &Group, is_early: impl Fn(&Movement) -> bool) -> Option<&Movement> {
    before(group, group.history.movements.partition_point(is_early)).last()
}

/// Returns each movement with its index.
pub(crate) fn newest_first(group: &Group) -> impl Iterator<Item = (usize, &Movement)> {
    group.history.movements.iter().enumerate().rev()
}

/// Returns the movements that have this payee or this entry's reference, oldest first.
pub(crate) fn with_reference<'g>(
    group: &'g Group,
    reference: &str,
) -> impl Iterator<Item = &'g Movement> {
    let all = group.history.movements.iter();
    all.filter(move |movement| movement.other == reference)
}

fn block_at(group: &Group, height: u64) -> Range<usize> {
    let all = &group.history.movements;
    let start = all.partition_point(|movement| movement.height < height);
    start..all.partition_point(|movement| movement.height <= height)
}

/// Returns the positions of each block's movements, newest block first.
pub(crate) fn latest_blocks(group: &Group) -> impl Iterator<Item = Range<usize>> {
    let movements = &group.history.movements;
    let mut start = movements.len();
    let blocks = movements.chunk_by(|movement, next| movement.height == next.height);
    blocks.rev().map(move |block| {
        start -= block.len();
        start..start + block.len()
    })
}

/// Like [`latest_blocks`], but oldest first, from the block that has this index.
pub(crate) fn blocks_from(group: &Group, index: usize) -> impl Iterator<Item = Range<usize>> {
    let block_of = move |index| Some(block_at(group, get(group, index)?.height));
    std::iter::successors(block_of(index), move |block| {
        block_of(block.end).filter(|next| next.end > block.end)
    })
}

/// False for an entry that is waiting, or was discarded.
pub(crate) fn was_confirmed(group: &Group, recorded: &RecordedEntry) -> bool {
    let Some((_, height)) = recorded.ended else {
        return false;
    };
    let mut block = block_at(group, height).map(|index| at(group, index));
    block.any(|movement| movement.cause == ENTRY && movement.other == recorded.entry.reference)
}

/// Finds a payment by its [`key`], which contains its height.
pub(crate) fn find_payment(group: &Group, wanted: &str) -> Option<PaymentPosition> {
    let mut block = positioned(group, block_at(group, Key::parse(wanted)?.height));
    let found = block
        .find(|(movement, position)| is_payment(movement) && key(movement, *position) == wanted);
    found.map(|(_, position)| position)
}

/// Finds the movement that answers a payment. It can only follow the payment, and usually does so soon.
pub(crate) fn find_incoming(
    group: &Group,
    payment: &Movement,
    height: u64,
    source: &str,
) -> Option<usize> {
    let movements = &group.history.movements;
    let start = movements.partition_point(|movement| movement.height < height);
    let offset = movements[start..].iter().position(|movement| {
        movement.is_incoming && movement.other == source && movement.coin == payment.coin
    })?;
    Some(start + offset)
}

/// Returns the keys and positions of a proposal's payments. It reads only the movements between the proposal's opening
/// and its execution.
pub(crate) fn paid_by(group: &Group, proposal: &Proposal) -> Vec<(String, PaymentPosition)> {
    let is_own = |movement: &Movement| {
        movement.proposal == Some(proposal.view.proposal) && is_payment(movement)
    };
    let mut later = since_height(group, proposal.view.opened_height.0).iter();
    let Some(first) = later.find(|movement| is_own(movement)) else {
        return Vec::new();
    };
    positioned(group, block_at(group, first.height))
        .filter(|(movement, _)| is_own(movement))
        .map(|(movement, position)| (key(movement, position), position))
        .collect()
}

/// Returns the movements in a range of whole blocks, each with its position.
pub(crate) fn positioned(
    group: &Group,
    blocks: Range<usize>,
) -> impl Iterator<Item = (&Movement, PaymentPosition)> {
    let mut seen = HashMap::new();
    blocks.map(move |index| {
        let movement = at(group, index);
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

pub(crate) fn all_payments(group: &Group) -> impl Iterator<Item = (&Movement, PaymentPosition)> {
    positioned(group, 0..count(group)).filter(|(movement, _)| is_payment(movement))
}

/// Returns the payments at this Unix time or later.
pub(crate) fn payments_since(group: &Group, time: u64) -> Vec<PaymentPosition> {
    let all = &group.history.movements;
    let start = all.partition_point(|movement| movement.at < time);
    let recent = positioned(group, start..all.len()).filter(|(movement, _)| is_payment(movement));
    recent.map(|(_, position)| position).collect()
}

pub(crate) fn payments_at(group: &Group, height: u64) -> impl Iterator<Item = &Movement> {
    let block = group.history.movements[block_at(group, height)].iter();
    block.filter(|movement| is_payment(movement))
}

fn index_by_reference(movements: &[Movement]) -> HashMap<String, Vec<usize>> {
    let mut found: HashMap<String, Vec<usize>> = HashMap::new();
    for (index, movement) in movements.iter().enumerate() {
        if movement.cause == ENTRY && movement.other.contains('/') {
            found.entry(movement.other.clone()).or_default().push(index);
        }
    }
    found
}

/// Returns the positions of the confirmed entries and reversals for another group's payment.
pub(crate) fn entries_for(cx: Context<'_>, payee: &Group, reference: &str) -> Vec<usize> {
    let index = cx.ledgers().by_reference.get(payee, index_by_reference);
    index.get(reference).cloned().unwrap_or_default()
}

pub(crate) fn net_amount(group: &Group, positions: &[usize]) -> i64 {
    let movements = positions
        .iter()
        .map(|index| &group.history.movements[*index]);
    total(movements.map(|movement| {
        if movement.is_incoming {
            units(&movement.coin)
        } else {
            -units(&movement.coin)
        }
    }))
}

fn sort_by_payee(group: &Group) -> Vec<PaymentPosition> {
    let mut positions: Vec<_> = all_payments(group).map(|(_, position)| position).collect();
    positions.sort_by_key(|position| &at(group, position.index).other);
    positions
}

/// Returns a group's payments to an address, oldest first.
pub(crate) fn positions_to(cx: Context<'_>, payer: &Group, payee: &str) -> Vec<PaymentPosition> {
    let payee_at =
        |position: &PaymentPosition| payer.history.movements[position.index].other.as_str();
    let positions = cx.ledgers().by_payee.get(payer, |_| sort_by_payee(payer));
    let first = positions.partition_point(|position| payee_at(position) < payee);
    let own = positions[first..]
        .iter()
        .take_while(|position| payee_at(position) == payee);
    own.copied().collect()
}

/// Sums a group's payments to an address, without those that a decision has cancelled.
pub(crate) fn paid_to(payer: &Group, payee: &str) -> i64 {
    let own = all_payments(payer).filter(|(payment, position)| {
        payment.other == payee && !payer.history.is_cancelled(&key(payment, *position))
    });
    total(own.map(|(payment, _)| units(&payment.coin)))
}

/// Whether a payee's address or an entry's reference is a partner's.
pub(crate) fn names_partner(partner: &str, text: &str) -> bool {
    text.split('/').any(|word| word == partner)
}

/// Returns the positions of the movements that a partner reads if it left at the Unix time `until`. Of the later ones,
/// those are its own, those that it pays, and those that finish an entry or a payment of its time.
pub(crate) fn movements_for(joint: &Group, partner: &str, until: u64) -> Vec<usize> {
    let movements = &joint.history.movements;
    // This includes the moment `until` itself, at which a departing partner is refunded.
    let earlier = movements
        .iter()
        .take_while(|movement| movement.at <= until)
        .count();
    let last_height = movements[..earlier].last().map_or(0, |last| last.height);
    let entries = joint.history.entries().iter();
    let entries = entries.take_while(|recorded| recorded.at <= until);
    let references: HashSet<&str> = entries
        .map(|recorded| recorded.entry.reference.as_str())
        .collect();
    let mut changes = joint.history.holder_changes().iter();
    let held_until = match joint.joint_books() {
        Some(books) if books.account_holder == partner => movements.len(),
        _ => changes
            .rfind(|change| change.from == partner && change.at >= until)
            .map_or(0, |change| change.movements_before),
    };
    let debts = &joint.history.settlements().debts;
    let had_passed = |id| {
        let receipt = joint
            .proposal(id)
            .and_then(|proposal| proposal.receipt.as_ref());
        receipt.is_some_and(|receipt| receipt.decided_at <= until)
    };
    let later = (earlier..movements.len()).filter(|index| {
        let movement = &movements[*index];
        names_partner(partner, &movement.other)
            || *index < held_until
            || movement.proposal.is_some_and(had_passed)
            || debts
                .iter()
                .any(|debt| debt.refund == Some(*index) && debt.debtor == partner)
            || references.contains(movement.other.as_str())
            || cancelled_height(movement).is_some_and(|height| height <= last_height)
    });
    (0..earlier).chain(later).collect()
}

/// Returns the height of the payment that a movement cancels, which is part of that payment's key.
fn cancelled_height(movement: &Movement) -> Option<u64> {
    let height = movement.other.split('-').nth(1)?.parse().ok()?;
    (movement.cause == Movement::PAYMENT_CANCELLED).then_some(height)
}
