//! Reports the acknowledged orders that missed their chance.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_chain::Node;
use folkmoot_rules::ProposalId;
use folkmoot_store::{ReceiptId, SignedOrder as StoredOrder};
use serde::Deserialize;

use crate::accounts::CARRY_ORDERS;
use crate::context::Context;
use crate::jobs::{
    JobError, LOST_MARK, MissedJob, ReceiptResult, ended_early, group_name, if_readable,
    report_lost_ballots,
};

/// Returns the proposal in whose ballot box the order votes.
fn box_of(order: &StoredOrder) -> Option<ProposalId> {
    match *SignedOrder::deserialize(&order.payload).ok()?.act {
        ExecuteMsg::BallotBox {
            proposal,
            request: Request::Vote { .. } | Request::SecretVote { .. },
        } => Some(proposal),
        _ => None,
    }
}

/// In a block, an order is refused for its own faults, unless it has expired or its vote has closed on the way.
pub(super) fn may_be_lost(order: &StoredOrder, result: &ReceiptResult) -> bool {
    matches!(result, ReceiptResult::Refused { reason, height }
        if height.is_none() || reason.contains("expired") || box_of(order).is_some())
}

/// Reports the losses among one group's refused orders, and returns the receipts of the lost ballots. Call it before
/// saving the results.
pub(super) async fn report(
    context: &Context,
    refused: &[&StoredOrder],
) -> Result<BTreeSet<ReceiptId>, JobError> {
    let mut lost = BTreeSet::new();
    let Some(group) = refused.first().map(|order| order.group.as_str()) else {
        return Ok(lost);
    };
    let now = context.client.status().await?.time;
    let mut ballots: BTreeMap<ProposalId, Vec<&StoredOrder>> = BTreeMap::new();
    for &order in refused {
        match box_of(order) {
            Some(proposal) => ballots.entry(proposal).or_default().push(order),
            None if order.expires <= now => missed(context, order).await.report(context).await?,
            None => {}
        }
    }
    for (proposal, mut orders) in ballots {
        let view = if_readable(context.contract(group).proposal(proposal).await)?;
        orders.retain(|order| match &view {
            Some(view) => {
                order.expires.min(view.deadline) <= now && !ended_early(view, order.expires)
            }
            None => order.expires <= now,
        });
        if orders.is_empty() {
            continue;
        }
        let mut store = context.store.read_latest().await?;
        let earlier = store.orders().refused_with(group, LOST_MARK).await?;
        store.cancel().await?;
        let earlier = earlier
            .iter()
            .filter(|order| box_of(order) == Some(proposal));
        let count = earlier.count() + orders.len();
        report_lost_ballots(context, group, proposal, count, None).await?;
        lost.extend(orders.iter().map(|order| order.receipt.clone()));
    }
    Ok(lost)
}

async fn missed(context: &Context, order: &StoredOrder) -> MissedJob {
    let chain = context.client.chain_id();
    let group = &order.group;
    // After a restart, orders are handled before their groups have been read.
    let view = context.contract(group).group_view().await;
    let name = view.map_or_else(|_| group_name(context, group), |view| view.name);
    let seat = order.seat;
    let number = super::batch::number_of(order);
    MissedJob {
        key: format!("{chain}/{group}/{seat}-{number}/{CARRY_ORDERS}"),
        kind: CARRY_ORDERS,
        group: group.clone(),
        proposal: None,
        sentence: format!(
            "{name} lost a signed action of member {seat}: not submitted before the deadline"
        ),
    }
}
