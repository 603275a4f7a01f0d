//! Finds the payments and the entries among a group's movements.

use std::collections::HashMap;
use std::ops::Range;

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;

use folkmoot_journal::{Group, Movement, RecordedEntry};
use folkmoot_rules::Status;

use super::amounts::{total, units};
use super::custody::share_budget;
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

pub(super) fn payments_at(group: &Group, height: u64) -> impl Iterator<Item = &Movement> {
    let all = &group.history.movements;
    let start = all.partition_point(|movement| movement.height < height);
    let block = all[start..]
        .iter()
        .take_while(move |movement| movement.height == height);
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
pub(super) fn entries_for(cx: Context<'_>, payee: &Group, reference: &str) -> Vec<usize> {
    let index = cx.ledgers.by_reference.get(payee, index_by_reference);
    index.get(reference).cloned().unwrap_or_default()
}

pub(super) fn net_amount(group: &Group, positions: &[usize]) -> i64 {
    let movements = positions
        .iter()
        .map(|index| &group.history.movements[*index]);
    total(movements.map(|movement| match movement.is_incoming {
        true => units(&movement.coin),
        false => -units(&movement.coin),
    }))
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
