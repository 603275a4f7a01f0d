//! Returns a committee's cancelled payment to the funding round that paid for it.
//!
//! The committee's parent decides that, because it has the round and the bank account.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::Cancellation;
use folkmoot_journal::{Group, Movement};

use super::cancellable::is_cancellable;
use crate::base::context::Context;
use crate::books::common::access::{has_own_account, payment_id};
use crate::books::common::custody::is_same;
use crate::books::history::key::{PaymentPosition, key};
use crate::books::history::movements::{self, find_payment, payments_at};

/// Ends the ID of the part that the parent's own money paid for.
const OWN_PART: &str = "-own";

fn parent_of<'a>(cx: Context<'a>, committee: &Group) -> Option<&'a Group> {
    let parent = cx.chain.group(&committee.budget()?.parent);
    parent.filter(|parent| has_own_account(parent))
}

/// Returns the round from which a committee received this budget.
fn round_of(parent: &Group, committee: &Group, budget: &Movement) -> Option<u32> {
    let sent = payments_at(parent, budget.height)
        .find(|sent| sent.other == committee.address() && sent.coin == budget.coin)?;
    let mut actions = parent.proposal(sent.proposal?)?.content.actions.iter();
    actions
        .find(|action| action.coins().contains(&budget.coin))?
        .cycle()
}

/// Returns the parent's actions: the round's part of a payment, and then any rest. Empty if no round paid for it.
///
/// As in the contract, a committee spends the parent's own money first, and gives a round's money back first.
pub(crate) fn of(
    cx: Context<'_>,
    committee: &Group,
    position: PaymentPosition,
) -> Vec<Cancellation> {
    let Some(parent) = parent_of(cx, committee) else {
        return Vec::new();
    };
    let payment = movements::at(committee, position.index);
    let denom = &payment.coin.denom;
    let mut round = None;
    let mut balance = Uint256::zero();
    let mut own = Uint256::zero();
    let earlier = movements::before(committee, position.index).iter();
    for movement in earlier.filter(|movement| movement.coin.denom == *denom) {
        let amount = movement.coin.amount;
        if movement.is_incoming {
            balance = balance.saturating_add(amount);
            match round_of(parent, committee, movement) {
                None => own = own.saturating_add(amount),
                found => round = found,
            }
        } else {
            balance = balance.saturating_sub(amount);
            own = if movement.other == parent.address() {
                own.min(balance)
            } else {
                own.saturating_sub(amount)
            };
        }
    }
    let from_round = payment.coin.amount.saturating_sub(own);
    if round.is_none() || from_round.is_zero() {
        return Vec::new();
    }
    let id = payment_id(committee, &key(payment, position));
    let rest = Cancellation::new(format!("{id}{OWN_PART}"), Coin::new(own, denom), None);
    let mut all = vec![Cancellation::new(id, Coin::new(from_round, denom), round)];
    all.extend((!own.is_zero()).then_some(rest));
    all
}

/// Finds the committee's payment that an ID in its parent's decision names.
pub(crate) fn find<'a>(
    cx: Context<'a>,
    parent: &Group,
    id: &str,
) -> Option<(&'a Group, PaymentPosition)> {
    let (key, address) = id.strip_suffix(OWN_PART).unwrap_or(id).rsplit_once('-')?;
    let committee = cx.chain.group(address)?;
    let position = find_payment(committee, key)?;
    let is_valid = is_same(parent_of(cx, committee)?, parent)
        && is_cancellable(cx, committee, movements::at(committee, position.index));
    is_valid.then_some((committee, position))
}

/// Whether the parent has decided to take back the committee's payment with this key.
pub(crate) fn is_decided(cx: Context<'_>, committee: &Group, key: &str) -> bool {
    parent_of(cx, committee)
        .is_some_and(|parent| parent.history.is_cancelled(&payment_id(committee, key)))
}
