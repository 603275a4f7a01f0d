//! Finds out whether the payments of executed decisions have been transferred.

use std::collections::HashMap;
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Proposal};

use super::cancelling::are_cancelled;
use super::paying::positions_of;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::off_chain::PaymentState;
use crate::books::bank_transfers::transfer_cache::transfers_of;
use crate::books::bank_transfers::transfers::Transfers;
use crate::books::common::access::belongs_to;
use crate::books::debts::list as obligations;
use crate::books::obligations::obligation::Obligation;

/// Whether an executed decision has entered a payment in the books.
pub fn has_payments(group: &Group, decision: &Proposal) -> bool {
    !positions_of(group, decision).is_empty()
}

/// Stores the state of each decision's payments in the context. It reads each group's transfers once.
pub(crate) async fn load_payment_states(
    cx: Context<'_>,
    decisions: &[(&Group, &Proposal)],
) -> Result<(), Error> {
    let mut by_group: HashMap<&str, Arc<Transfers>> = HashMap::new();
    for &(group, decision) in decisions {
        if !has_payments(group, decision) || !knows_transfers(cx, group) {
            continue;
        }
        let transfers = match by_group.remove(group.address()) {
            Some(transfers) => transfers,
            None => transfers_of(cx, group).await?,
        };
        let state = state_of(cx, group, decision, &transfers).await?;
        cx.off_chain.set_payment(group, decision, state);
        by_group.insert(group.address(), transfers);
    }
    Ok(())
}

/// An oversight group reads a team's private records too. Another site sends transfers only to a joint group's partners.
fn knows_transfers(cx: Context<'_>, group: &Group) -> bool {
    belongs_to(cx, group) || (group.remote().is_none() && cx.readable.contains_key(group.address()))
}

async fn state_of(
    cx: Context<'_>,
    group: &Group,
    decision: &Proposal,
    transfers: &Transfers,
) -> Result<PaymentState, Error> {
    let payments = positions_of(group, decision);
    for (_, position) in &payments {
        let mut obligation = Obligation::of_payment(cx, group, *position, transfers);
        obligations::end_sides(cx, &mut obligation).await?;
        if obligation.to_pay() > 0 {
            return Ok(PaymentState::AwaitingTransfer);
        }
    }
    // A decision that also did something else is still in force.
    let mut actions = decision.content.actions.iter();
    let only_pays = actions.all(|action| matches!(action, Action::Spend { .. }));
    if only_pays && are_cancelled(cx, group, &payments, transfers) {
        return Ok(PaymentState::Cancelled);
    }
    Ok(PaymentState::Paid)
}
