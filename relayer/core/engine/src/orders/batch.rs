//! Submits a group's orders in batches, and records each order's result.
//!
//! The contract applies an order once, however often it is submitted. Each transaction is recorded before it is
//! broadcast, so its fate can be found in the blocks after a restart.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use folkmoot_api::error::{ContractError, OrderError};
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_chain::{
    Event, Job, Node, Refusal, SimulationCheck, TxHash, TxOutcome, WriteError, execute, tx_outcome,
};
use folkmoot_protocol::outages::Interruption;
use folkmoot_rules::SeatId;
use folkmoot_store::{BallotState, ReceiptId, SignedOrder as StoredOrder};
use serde::Deserialize;
use tracing::warn;

use super::elsewhere::{carried_elsewhere, carried_event};
use super::losses;
use super::outcome::{OrderOutcome, opened_proposal, order_events};
use crate::accounts::{CARRY_ORDERS, ORDERS_PER_BATCH, VETO};
use crate::context::Context;
use crate::jobs::{JobError, Purpose, Reason, ReceiptResult, TxRecorder, signed_tx};
use crate::settings::ProposalIdFn;

/// Submits as many of a group's orders as possible now. Returns the orders that paid a fee and failed.
pub(super) async fn submit_all(
    context: Context,
    group: String,
    orders: Vec<StoredOrder>,
    proposal_id: ProposalIdFn,
) -> Vec<ReceiptId> {
    let mut wasted = Vec::new();
    let submitting = async {
        let now = context.client.status().await?.time;
        let orders = resolve_sent(&context, &group, orders, now, proposal_id).await?;
        let orders = reject_expired(&context, orders, now, proposal_id).await?;
        submit_in_batches(&context, &group, orders, &mut wasted, proposal_id).await
    };
    if let Err(error) = submitting.await {
        warn!(group, %error, "can't submit orders; will retry");
    }
    wasted
}

/// Rejects the expired orders, and returns the others.
async fn reject_expired(
    context: &Context,
    orders: Vec<StoredOrder>,
    now: u64,
    proposal_id: ProposalIdFn,
) -> Result<Vec<StoredOrder>, JobError> {
    let (late, good): (Vec<_>, Vec<_>) = orders.into_iter().partition(|order| order.expires <= now);
    let mut results = Vec::new();
    for order in &late {
        // A contract doesn't reveal whether an expired order was applied.
        let before = order.result.as_deref().and_then(ReceiptResult::of_text);
        let outcome = if let Some(said @ ReceiptResult::Cast { height: None, .. }) = before {
            // The contract confirmed the order before an apparent rollback, and no block contradicts that.
            said.into()
        } else if let Some(outcome) = outcome_elsewhere(context, order, proposal_id).await? {
            outcome
        } else {
            let reason = format!(
                "the order expired at {} and this relayer has not seen it carried; it is {now} now. Somebody else may \
                 have carried it: look at the group before you sign it again",
                order.expires
            );
            refused(reason, None).into()
        };
        results.push((order, outcome));
    }
    settle(context, results).await?;
    Ok(good)
}

/// Looks for the transaction in which somebody else submitted an order, and records it with the order's receipt.
async fn outcome_elsewhere(
    context: &Context,
    order: &StoredOrder,
    proposal_id: ProposalIdFn,
) -> Result<Option<OrderOutcome>, JobError> {
    let Some(tx) = carried_elsewhere(context, order, number_of(order)).await else {
        return Ok(None);
    };
    let (receipts, signed) = ([order.receipt.clone()], signed_tx(&tx));
    let mut store = context.store.begin_light().await?;
    store
        .orders()
        .signed(&receipts, &signed, context.stamp())
        .await?;
    store.save().await?;
    let said = result_of(order, None, Some(tx.height));
    Ok(Some(outcome(order, said, &tx.events, proposal_id)))
}

/// Like [`outcome`], but looks for another transaction if the group says that it has applied the order before.
async fn complete_outcome(
    context: &Context,
    order: &StoredOrder,
    said: ReceiptResult,
    events: &[Event],
    proposal_id: ProposalIdFn,
) -> Result<OrderOutcome, JobError> {
    if matches!(said, ReceiptResult::Cast { height: None, .. })
        && let Some(found) = outcome_elsewhere(context, order, proposal_id).await?
    {
        return Ok(found);
    }
    Ok(outcome(order, said, events, proposal_id))
}

/// Splits a batch that the chain rejects, so that a failing order only delays later orders from the same seat.
async fn submit_in_batches(
    context: &Context,
    group: &str,
    orders: Vec<StoredOrder>,
    wasted: &mut Vec<ReceiptId>,
    proposal_id: ProposalIdFn,
) -> Result<(), JobError> {
    // Vetoes and ballots go first, because the budget may have room for nothing else.
    let (others, urgent): (Vec<_>, Vec<_>) = orders
        .into_iter()
        .partition(|order| kind_of(context, order) == CARRY_ORDERS);
    let (vetoes, ballots): (Vec<_>, Vec<_>) = urgent
        .into_iter()
        .partition(|order| kind_of(context, order) == VETO);
    let size = context.sharing.batch_size(ORDERS_PER_BATCH);
    let batches = vetoes
        .chunks(size)
        .chain(ballots.chunks(ORDERS_PER_BATCH))
        .chain(others.chunks(size));
    let mut batches: Vec<&[StoredOrder]> = batches.rev().collect();
    let mut held = BTreeSet::new();
    while let Some(batch) = batches.pop() {
        let free = batch.iter().filter(|order| !held.contains(&order.seat));
        let free: Vec<StoredOrder> = free.cloned().collect();
        if free.is_empty() {
            continue;
        }
        let Err(error) = submit(context, group, &free, proposal_id).await else {
            continue;
        };
        let is_paid = error.cost().is_some_and(|cost| cost.paid);
        let is_simulated = matches!(
            error,
            JobError::Retry(Reason::Write(WriteError::Simulated(_)))
        );
        match free.as_slice() {
            _ if !(is_paid || is_simulated || is_refused(&error)) => return Err(error),
            [order] if is_refused(&error) => {
                let outcome = refused(error.to_string(), None).into();
                settle(context, vec![(order, outcome)]).await?;
            }
            [order] => {
                warn!(group, receipt = %order.receipt, %error, "an order failed; will retry");
                wasted.extend(is_paid.then(|| order.receipt.clone()));
                held.insert(order.seat);
            }
            _ => batches.extend(batch.chunks(1).rev()),
        }
    }
    Ok(())
}

fn kind_of(context: &Context, order: &StoredOrder) -> &'static str {
    let kind = |signed: SignedOrder| context.accounts.kind_of_order(&order.group, &signed.act);
    SignedOrder::deserialize(&order.payload).map_or(CARRY_ORDERS, kind)
}

/// Whether the message itself is at fault, so that a retry can't succeed.
fn is_refused(error: &JobError) -> bool {
    match error {
        JobError::Retry(Reason::Write(error)) => {
            error.is_too_large()
                || (!error.is_retry() && error.refusal().is_some_and(is_message_error))
        }
        JobError::Fail(Reason::NotDone(_)) => true,
        _ => false,
    }
}

/// A node also rejects requests for its own reasons, such as its query gas limit.
fn is_message_error(refusal: &Refusal) -> bool {
    refusal.message().is_some() || Interruption::is_named_in(&refusal.log)
}

/// Resolves orders that were already signed into a transaction, and returns those that still need submitting. If the
/// blocks don't show an order's fate, its next simulation will.
async fn resolve_sent(
    context: &Context,
    group: &str,
    orders: Vec<StoredOrder>,
    now: u64,
    proposal_id: ProposalIdFn,
) -> Result<Vec<StoredOrder>, JobError> {
    let mut left = Vec::new();
    for order in orders {
        let sent = order.tx.as_ref().map(|tx| (tx, tx.hash.parse::<TxHash>()));
        let Some((tx, Ok(hash))) = sent else {
            left.push(order);
            continue;
        };
        match tx_outcome(&context.client, hash, tx.from_height, tx.timeout_height).await {
            Ok(TxOutcome::Included(found)) => {
                context.mark_paid(&tx.hash).await;
                if found.code == 0 {
                    let refusals = refusals(group, &found.events);
                    // An order's place in a peer's transaction isn't known.
                    let is_carried = carried_event(&order, number_of(&order)).is_in(&found);
                    let refusal = refusals.get(&tx.place).filter(|_| !is_carried);
                    let said = result_of(&order, refusal, Some(found.height));
                    let outcome =
                        complete_outcome(context, &order, said, &found.events, proposal_id).await?;
                    settle(context, vec![(&order, outcome)]).await?;
                    continue;
                }
            }
            // The contract no longer knows the order, so wait for the blocks to show its fate.
            Ok(TxOutcome::Pending) if order.expires <= now => continue,
            Err(error) if !error.is_block_gone() => return Err(error.into()),
            Ok(TxOutcome::Pending | TxOutcome::Lost) | Err(_) => {}
        }
        left.push(order);
    }
    Ok(left)
}

async fn submit(
    context: &Context,
    group: &str,
    orders: &[StoredOrder],
    proposal_id: ProposalIdFn,
) -> Result<(), JobError> {
    let writer = context.paying_writer(group)?;
    let signed: Result<Vec<SignedOrder>, _> = orders
        .iter()
        .map(|order| SignedOrder::deserialize(&order.payload))
        .collect();
    let signed = signed.map_err(|error| {
        let what = format!("an order kept for group {group} can't be read: {error}");
        JobError::Fail(Reason::NotDone(what))
    })?;
    let message = ExecuteMsg::CarryOrders { orders: signed };
    let call = execute(writer.address(), group, &message, Vec::new())?;
    let recorder = TxRecorder {
        context: context.clone(),
        purpose: Purpose::Orders {
            group: group.to_owned(),
            kind: (orders.first()).map_or(CARRY_ORDERS, |order| kind_of(context, order)),
        },
        receipts: orders.iter().map(|one| one.receipt.clone()).collect(),
        has_fee: false.into(),
    };
    let foreseen = Arc::new(Mutex::new(Refusals::new()));
    let job = Job::of(vec![call])
        .announced_to(Arc::new(recorder))
        .unless(all_refused(group, orders.len(), Arc::clone(&foreseen)));
    let written = writer.write(job).await;
    context.note_fee_result(&writer, &written);
    let (refusals, height, events) = match written {
        Ok(included) => (
            refusals(group, &included.events),
            Some(included.height),
            included.events,
        ),
        // The simulation gave the reasons, and no fee was paid.
        Err(WriteError::Foreseen(_)) => {
            let mut foreseen = foreseen.lock().unwrap_or_else(PoisonError::into_inner);
            (std::mem::take(&mut *foreseen), None, Vec::new())
        }
        Err(error) => return Err(error.into()),
    };
    let mut results = Vec::with_capacity(orders.len());
    for (index, order) in (0..).zip(orders) {
        let said = result_of(order, refusals.get(&index), height);
        let outcome = complete_outcome(context, order, said, &events, proposal_id).await?;
        results.push((order, outcome));
    }
    settle(context, results).await
}

/// Holds back a transaction in which the group would reject every order, and stores the reasons in `foreseen`. A
/// rejected payment is sent anyway: only that cancels it, and the node and the peers have seen its signature.
fn all_refused(group: &str, orders: usize, foreseen: Arc<Mutex<Refusals>>) -> SimulationCheck {
    let group = group.to_owned();
    Arc::new(move |events| {
        let refusals = refusals(&group, events);
        let is_cancellation = |event: &Event| event.kind == "wasm-order_cancelled";
        let is_pointless = refusals.len() == orders && !events.iter().any(is_cancellation);
        *foreseen.lock().unwrap_or_else(PoisonError::into_inner) = refusals;
        is_pointless.then(|| format!("group {group} refuses all orders"))
    })
}

/// Why a group rejected orders, by their index in the batch.
type Refusals = BTreeMap<u64, String>;

fn refusals(group: &str, events: &[Event]) -> Refusals {
    let rejections = events.iter().filter(|event| {
        event.kind == "wasm-order_refused" && event.attribute("_contract_address") == Some(group)
    });
    let refusal = |event: &Event| {
        let index = event.attribute("index")?.parse().ok()?;
        Some((index, event.attribute("reason")?.to_owned()))
    };
    rejections.filter_map(refusal).collect()
}

/// Returns an order's result, given the group's reason for rejecting it, if any.
fn result_of(order: &StoredOrder, refusal: Option<&String>, height: Option<u64>) -> ReceiptResult {
    let seat = SeatId(u32::try_from(order.seat).unwrap_or_default());
    match refusal {
        // Another relayer or a member submitted it first.
        Some(reason) if is_already_executed(reason, seat, number_of(order)) => {
            ReceiptResult::Cast { seat, height: None }
        }
        Some(reason) => refused(reason.clone(), height),
        None => ReceiptResult::Cast { seat, height },
    }
}

/// Adds the proposal that the order opened in a transaction with these events.
fn outcome(
    order: &StoredOrder,
    said: ReceiptResult,
    events: &[Event],
    proposal_id: ProposalIdFn,
) -> OrderOutcome {
    let own = order_events(events, &order.group, order.seat, number_of(order));
    let opened =
        opened_proposal(&own, proposal_id).filter(|_| matches!(said, ReceiptResult::Cast { .. }));
    OrderOutcome { said, opened }
}

pub(super) fn number_of(order: &StoredOrder) -> u64 {
    SignedOrder::deserialize(&order.payload).map_or(0, |order| order.number)
}

/// Whether the reason is the contract's error for this order, in the code or in the sentence of a contract up to 0.4.4.
fn is_already_executed(reason: &str, seat: SeatId, number: u64) -> bool {
    reason == ContractError::from(OrderError::Carried { seat, number }).to_string()
        || reason == format!("order {number} of seat {seat} was carried already")
}

fn refused(reason: String, height: Option<u64>) -> ReceiptResult {
    ReceiptResult::Refused { reason, height }
}

/// Reports the losses among one group's results, and writes the results to the receipts in one transaction.
async fn settle(
    context: &Context,
    results: Vec<(&StoredOrder, OrderOutcome)>,
) -> Result<(), JobError> {
    if results.is_empty() {
        return Ok(());
    }
    let refused: Vec<&StoredOrder> = (results.iter())
        .filter(|(order, outcome)| losses::may_be_lost(order, &outcome.said))
        .map(|(order, _)| *order)
        .collect();
    let lost = Box::pin(losses::report(context, &refused)).await?;
    let now = context.stamp();
    let mut store = context.store.begin().await?;
    for (order, outcome) in results {
        let text = if lost.contains(&order.receipt) {
            outcome.said.text_of_loss()
        } else {
            outcome.text()
        };
        let state = match outcome.said {
            ReceiptResult::Cast { .. } => BallotState::Carried,
            ReceiptResult::Refused { .. } => BallotState::Refused,
        };
        let mut orders = store.orders();
        orders.settle(&order.receipt, state, &text, now).await?;
    }
    Ok(store.save().await?)
}
