//! Describes the decisions that cancel payments.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::Cancellation;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Outcome;
use folkmoot_words::say;

use super::cancellable::is_cancellable;
use super::records::{EntryKind, Income};
use super::{committee_returns, lines};
use crate::base::context::Context;
use crate::books::history::key::{PaymentPosition, key};
use crate::books::history::movements::{self, find_payment};

/// Returns the action's content that cancels a payment.
pub(crate) fn of(payer: &Group, position: PaymentPosition) -> Cancellation {
    let payment = movements::at(payer, position.index);
    let proposal = payment.proposal.and_then(|id| payer.proposal(id));
    let actions = proposal
        .into_iter()
        .flat_map(|proposal| &proposal.content.actions);
    let mut equal = actions.filter(|action| {
        matches!(action, Action::Spend { to, amount, .. } if *to == payment.other && amount.contains(&payment.coin))
    });
    let cycle = equal.nth(position.repeat).and_then(Action::cycle);
    Cancellation::new(key(payment, position), payment.coin.clone(), cycle)
}

/// Returns the payment, if the action describes it exactly. Anybody can write an action that doesn't.
pub(crate) fn target(
    cx: Context<'_>,
    payer: &Group,
    cancellation: &Cancellation,
) -> Option<PaymentPosition> {
    find_payment(payer, &cancellation.payment).filter(|position| {
        let payment = movements::at(payer, position.index);
        is_cancellable(cx, payer, payment) && of(payer, *position) == *cancellation
    })
}

fn cancels(proposal: &Proposal, payment: &str) -> bool {
    let mut actions = proposal.content.actions.iter();
    actions.any(|action| matches!(action, Action::CancelPayment(cancellation) if cancellation.payment == payment))
}

/// Whether members are deciding on cancelling the payment with this key.
pub(crate) fn is_proposed(payer: &Group, payment: &str) -> bool {
    payer
        .unfinished()
        .any(|proposal| cancels(proposal, payment))
}

/// Counts one proposer's proposals to cancel a payment, finished or not.
pub(crate) fn attempts(payer: &Group, position: PaymentPosition, proposer: &Origin) -> usize {
    let movement = movements::at(payer, position.index);
    let payment = key(movement, position);
    payer
        .changed_since(movement.at)
        .filter(|proposal| proposal.view.origin == *proposer && cancels(proposal, &payment))
        .count()
}

/// Whether a payment must wait for a vote on cancelling it. Only a member's first proposal holds it before passing, so
/// that nobody can stall it permanently.
pub(crate) fn is_on_hold(payer: &Group, position: PaymentPosition) -> bool {
    let payment = key(movements::at(payer, position.index), position);
    let mut proposals = payer
        .unfinished()
        .filter(|proposal| cancels(proposal, &payment));
    proposals.any(|proposal| match &proposal.view.origin {
        _ if proposal.view.outcome == Outcome::Passed => true,
        origin @ Origin::Own { .. } => attempts(payer, position, origin) <= 1,
        _ => true,
    })
}

/// Whether an entry in `books`, confirmed or not, returns the payment with this ID, which was made at this height.
pub(crate) fn has_return_entry(
    cx: Context<'_>,
    books: &Group,
    id: &str,
    coin: &Coin,
    height: u64,
) -> bool {
    let confirmed = movements::since_height(books, height)
        .iter()
        .filter(|movement| movement.is_incoming);
    let confirmed = confirmed.map(|movement| (&movement.other, &movement.coin));
    let waiting = books
        .history
        .pending_entries()
        .map(|recorded| (&recorded.entry.reference, &recorded.entry.amount));
    // An ID in joint books ends with the payer's address, which differs on each partner's site.
    let own_key = books.joint_books().and_then(|_| key_in(id));
    let is_same = |other: &str| other == id || (own_key.is_some() && key_in(other) == own_key);
    confirmed
        .chain(waiting)
        .filter(|(_, amount)| **amount == *coin)
        .filter_map(|(reference, amount)| Income::find(cx, books, reference, amount))
        .any(|record| matches!(&record.kind, EntryKind::Return(other) if is_same(other)))
}

/// Returns the key in the ID of a payment whose payer has no bank account of its own.
pub(crate) fn key_in(id: &str) -> Option<&str> {
    id.rsplit_once('-').map(|(key, _)| key)
}

/// Says which payment an action cancels.
pub(crate) fn describe(cx: Context<'_>, books: &Group, cancellation: &Cancellation) -> String {
    let words = cx.words;
    let own = target(cx, books, cancellation).map(|position| (books, position));
    // A committee's payment must have been cancelled there, which `cancellation_notices` checks.
    let of_committee = committee_returns::find(cx, books, &cancellation.payment).filter(
        |(committee, position)| {
            committee_returns::of(cx, committee, *position).contains(cancellation)
        },
    );
    let Some((payer, position)) = own.or(of_committee) else {
        return say!(words, "cancel-unknown-payment");
    };
    let payment = movements::at(payer, position.index);
    let id = cancellation.payment.as_str();
    if has_return_entry(cx, books, id, &payment.coin, payment.height) {
        return say!(words, "cancel-already-returned");
    }
    let line = lines::payment(cx, payer, position);
    say!(
        words,
        "cancel-which-payment",
        name = line.party.unwrap_or_else(|| say!(words, "money-outside")),
        title = words.quoted(&line.description.unwrap_or_default()),
        day = words.day(line.movement.at, cx.now())
    )
}
