//! Describes the decisions that cancel payments.

use folkmoot_api::action::Action;
use folkmoot_api::books::Cancellation;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::lines;
use super::transfers::{find_payment, is_cancellable, key};
use crate::context::Context;
use crate::ledger_cache::PaymentPosition;

/// Returns the action's content that cancels a payment.
pub(super) fn of(payer: &Group, position: PaymentPosition) -> Cancellation {
    let payment = &payer.history.movements[position.index];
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
pub(super) fn target(
    cx: Context<'_>,
    payer: &Group,
    cancellation: &Cancellation,
) -> Option<PaymentPosition> {
    find_payment(payer, &cancellation.payment).filter(|position| {
        let payment = &payer.history.movements[position.index];
        is_cancellable(cx, payer, payment) && of(payer, *position) == *cancellation
    })
}

/// Whether members are deciding on cancelling the payment with this key.
pub(super) fn is_proposed(payer: &Group, payment: &str) -> bool {
    let mut actions = payer
        .unfinished()
        .flat_map(|proposal| &proposal.content.actions);
    actions.any(|action| matches!(action, Action::CancelPayment(cancellation) if cancellation.payment == payment))
}

/// Says which payment an action cancels.
pub(super) fn describe(cx: Context<'_>, payer: &Group, cancellation: &Cancellation) -> String {
    let words = cx.words;
    let Some(position) = target(cx, payer, cancellation) else {
        return say!(words, "cancel-unknown-payment");
    };
    let line = lines::payment(cx, payer, position);
    say!(
        words,
        "cancel-which-payment",
        name = line.party.unwrap_or_else(|| say!(words, "money-outside")),
        title = words.quoted(&line.description.unwrap_or_default()),
        day = words.day(line.movement.at, cx.now())
    )
}
