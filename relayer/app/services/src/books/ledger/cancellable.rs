//! Says which payments a decision can cancel, and which it has cancelled.

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Movement};
use folkmoot_rules::Status;

use crate::base::context::Context;
use crate::books::common::custody::share_budget;
use crate::books::history::key::{PaymentPosition, key};
use crate::books::history::movements;

/// Whether a payment is of a kind that can be cancelled. A member's own money, a share, a refund and a budget are not.
pub(crate) fn is_cancellable(cx: Context<'_>, payer: &Group, payment: &Movement) -> bool {
    let is_bound = |payee: &Group| payee.joint_books().is_some() || share_budget(payer, payee);
    payment.cause == "coins_paid" && !cx.chain.group(&payment.other).is_some_and(is_bound)
}

/// Whether a decision has cancelled a payment.
pub(crate) fn is_cancelled(cx: Context<'_>, payer: &Group, position: PaymentPosition) -> bool {
    let payment = movements::at(payer, position.index);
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
