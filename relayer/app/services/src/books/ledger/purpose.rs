//! Says what a payment between groups was for, as far as both groups may know. A proposal's title stays with its payer.

use cosmwasm_std::Coin;
use folkmoot_journal::{Group, Movement, PaidCost};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::shared_costs::{Approval, Purpose};
use crate::books::common::names::quoted;
use crate::books::history::key::{Key, PaymentPosition};
use crate::books::history::movements::{self, find_payment};

/// Returns `None` unless the payment is a venture's refund or a shared cost.
pub(crate) fn of_payment(
    cx: Context<'_>,
    payer: &Group,
    position: PaymentPosition,
) -> Option<Purpose> {
    let payment = movements::at(payer, position.index);
    if payment.cause == Movement::PARTNER_SETTLED {
        return Some(Purpose {
            title: refund_title(cx, payer),
            path: None,
        });
    }
    let approval = match payment.proposal {
        Some(proposal) => Approval::Proposal(proposal),
        None => Approval::WithinLimit(&within_limit(payer, position)?.reason),
    };
    let costs = cx.shared_costs?;
    costs.paid_for(cx.words, payer, &payment.other, approval)
}

/// Like [`of_payment`], for the entry with which the payee confirms it.
pub(crate) fn of_entry(
    cx: Context<'_>,
    payee: &Group,
    reference: &str,
    amount: &Coin,
) -> Option<Purpose> {
    let (address, key) = Key::of_entry(reference, payee.address(), amount.amount)?;
    let payer = cx.chain.group(address)?;
    of_payment(cx, payer, find_payment(payer, &key.to_string())?)
}

pub(crate) fn refund_title(cx: Context<'_>, venture: &Group) -> String {
    say!(cx.words, "books-refund", venture = quoted(cx, venture))
}

/// Finds the treasurer's approval of a payment that had no vote.
pub(super) fn within_limit(payer: &Group, position: PaymentPosition) -> Option<&PaidCost> {
    let payment = movements::at(payer, position.index);
    let mut alike = payer.paid_costs().iter().filter(|cost| {
        cost.height == payment.height && cost.to == payment.other && cost.amount == payment.coin
    });
    alike.nth(position.repeat)
}
