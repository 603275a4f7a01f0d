//! Checks that a ballot or an order can be submitted and paid for before its deadline. We issue a receipt only if it
//! can.

use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_chain::Node;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_store::{DAY, MAX_PAGE, Repository, StoreError};
use serde::Deserialize;

use super::{Intake, problems};
use crate::Context;
use crate::accounts::{CARRY_ORDERS, budget_kind};

/// The most gas that submitting one ballot or order costs.
const GAS: u64 = 400_000;
/// An upper estimate of the further gas for each byte of a secret ballot, whose proofs the chain checks.
const GAS_PER_BALLOT_BYTE: u64 = 200;
/// The blocks that must remain before the deadline: one to notice the message, one to submit it, and one to spare.
const MIN_BLOCKS: u64 = 3;
/// Seconds into a new day within which messages that waited for its budget are submitted.
const AFTER_MIDNIGHT: u64 = 300;

/// Checks that an account here submits for the group, and can pay for this kind of job before `until`.
pub(super) async fn check_payer(
    intake: &Intake,
    group: &str,
    kind: &str,
    until: u64,
) -> Result<(), Problem> {
    check_gas(intake, group, kind, GAS, until).await
}

/// Like [`check_payer`], for an order.
pub(super) async fn check_order_payer(
    intake: &Intake,
    group: &str,
    act: &ExecuteMsg,
    until: u64,
) -> Result<(), Problem> {
    check_gas(intake, group, budget_kind(act), order_gas(act), until).await
}

fn order_gas(act: &ExecuteMsg) -> u64 {
    let bytes = match act {
        ExecuteMsg::BallotBox {
            request: Request::SecretVote { ballot, .. },
            ..
        } => ballot.len() as u64,
        _ => 0,
    };
    GAS.saturating_add(bytes.saturating_mul(GAS_PER_BALLOT_BYTE))
}

/// Checks that today's budget covers a new ballot for the ballot box, and the orders ahead of it. These ballots cost so
/// much that a backlog could outlast the vote, so they never wait for another day.
///
/// `store` must be the transaction that saves the ballot, so that two ballots can't claim the same coins.
pub(super) async fn check_box_ballot(
    context: &Context,
    store: &mut dyn Repository,
    group: &str,
    act: &ExecuteMsg,
) -> Result<(), Problem> {
    let ExecuteMsg::BallotBox {
        request: Request::Vote { .. } | Request::SecretVote { .. },
        ..
    } = act
    else {
        return Ok(());
    };
    let price = context.accounts.prices().current();
    let price = price.map_err(|too_dear| cannot_pay(too_dear.to_string()))?;
    let (kind, gas) = (budget_kind(act), order_gas(act));
    if price.fee(gas) == 0 {
        return Ok(());
    }
    let ahead = gas_ahead(store, group, kind).await;
    let fee = price.fee(gas.saturating_add(ahead.map_err(problems::store_error)?));
    let spent = store.payments().on_day(group, context.clock.now()).await;
    let refusal = context.over_budget(group, kind, spent.map_err(problems::store_error)?, fee);
    refusal.map_or(Ok(()), |detail| Err(cannot_pay(detail)))
}

/// Estimates the gas of the group's pending orders that will be submitted before a new order of this kind.
async fn gas_ahead(store: &mut dyn Repository, group: &str, kind: &str) -> Result<u64, StoreError> {
    let (mut gas, mut mark) = (0_u64, 0);
    loop {
        let page = store.orders().waiting(mark, MAX_PAGE).await?;
        let Some(last) = page.last() else {
            return Ok(gas);
        };
        mark = last.mark;
        gas = page
            .iter()
            .filter(|order| order.group == group)
            .filter_map(|order| SignedOrder::deserialize(&order.payload).ok())
            .map(|order| order.act)
            .filter(|act| kind == CARRY_ORDERS || budget_kind(act) == kind)
            .fold(gas, |sum, act| sum.saturating_add(order_gas(&act)));
    }
}

async fn check_gas(
    intake: &Intake,
    group: &str,
    kind: &str,
    gas: u64,
    until: u64,
) -> Result<(), Problem> {
    let context = &intake.context;
    if let Some(reason) = context.clock.uptime().pace.refusal() {
        return Err(problems::paused(reason));
    }
    let Ok(writer) = context.any_writer(group) else {
        let detail = format!(
            "this relayer follows group {group} but does not submit its ballots or orders; use the group's own relayer"
        );
        return Err(Problem::new(Code::NoCarrier, detail).with("group", group));
    };
    let price = context.accounts.prices().current();
    let price = price.map_err(|too_dear| cannot_pay(too_dear.to_string()))?;
    let fee = price.fee(gas);
    let payer = payer_of(intake, writer.address()).await?;
    check_balance(intake, group, payer, fee).await?;
    check_budget(intake, group, kind, fee, until).await
}

/// Returns the address that pays an account's fees.
async fn payer_of<'a>(intake: &'a Intake, address: &'a str) -> Result<&'a str, Problem> {
    let Some(granter) = intake.context.accounts.granter_of(address) else {
        return Ok(address);
    };
    let allowance = intake.context.client.fee_allowance(granter, address);
    match intake
        .cached(format!("allowance {address}"), allowance)
        .await?
    {
        Some(_) => Ok(granter),
        None => {
            let detail = format!("account {address} has no fee grant from {granter}");
            Err(cannot_pay(detail).with("account", address))
        }
    }
}

async fn check_balance(
    intake: &Intake,
    group: &str,
    address: &str,
    needed: u128,
) -> Result<(), Problem> {
    let (client, denom) = (&intake.context.client, intake.context.accounts.denom());
    let balance = async {
        match needed {
            // If gas is free, the account only has to exist.
            0 => Ok(u128::from(client.account(address).await?.is_some())),
            _ => client.balance(address, denom).await,
        }
    };
    let cache_key = format!("balance {address} for {needed}");
    let balance = intake.cached(cache_key, balance).await?;
    if balance >= needed.max(1) {
        return Ok(());
    }
    let detail = format!(
        "account {address}, which pays for group {group}, has {balance}{denom} and needs {needed}{denom}"
    );
    Err(cannot_pay(detail).with("account", address))
}

/// A message that can wait until tomorrow is checked against tomorrow's budget.
async fn check_budget(
    intake: &Intake,
    group: &str,
    kind: &str,
    fee: u128,
    until: u64,
) -> Result<(), Problem> {
    let context = &intake.context;
    let clock = context.clock.now();
    let left = until.saturating_sub(context.pulse.chain_time());
    let mut spent = 0;
    if left <= (DAY - clock % DAY).saturating_add(AFTER_MIDNIGHT) {
        let today = spent_on_day(context, group, clock).await;
        spent = today.map_err(problems::store_error)?;
    }
    let refusal = context.over_budget(group, kind, spent, fee);
    refusal.map_or(Ok(()), |detail| Err(cannot_pay(detail)))
}

async fn spent_on_day(context: &Context, group: &str, time: u64) -> Result<u128, StoreError> {
    let mut store = context.store.read_latest().await?;
    let spent = store.payments().on_day(group, time).await?;
    store.cancel().await?;
    Ok(spent)
}

/// Checks that enough blocks remain before `until`, which is in the future, even if peers rank first and are down.
pub(super) fn check_margin(intake: &Intake, until: u64) -> Result<(), Problem> {
    let context = &intake.context;
    let now = context.pulse.moment();
    let blocks = MIN_BLOCKS.saturating_add(context.peers.longest_wait());
    let needed = now.block_time.saturating_mul(blocks);
    let left = until.saturating_sub(now.time);
    if left > needed {
        return match context.pulse.stands_still(context.clock.now()) {
            Some(idle) if left.saturating_sub(idle) <= needed => {
                let detail = format!(
                    "the relayer has seen no block for {idle} seconds, so the deadline may have passed"
                );
                Err(Problem::new(Code::NodeGone, detail))
            }
            _ => Ok(()),
        };
    }
    let detail = format!(
        "only {left} seconds are left until {until}, and submitting can take up to {needed} seconds, so it might arrive too late"
    );
    Err(Problem::new(Code::TooLate, detail)
        .with("until", until)
        .with("now", now.time))
}

fn cannot_pay(detail: String) -> Problem {
    Problem::new(Code::CannotPay, detail)
}
