//! Prepares the steps that members take with stakes, without a vote.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::funding::PendingStake;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::rounds::{require_stakes, stake_of, waiting_of};
use super::summary::describe;
use super::types::StakeStep;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::books::common::access::own_order;
use crate::books::common::input::{check_amount, invalid};
use crate::books::common::types::Order;

pub fn take_step(cx: Context<'_>, group: &Group, step: &StakeStep) -> Result<Order, Error> {
    let operation = match step {
        StakeStep::Record { .. } => Operation::KeepBooks,
        StakeStep::Confirm { .. } => Operation::ConfirmEntry,
        StakeStep::Contest { .. } => Operation::ContestStake,
        _ => Operation::ManageOwnStake,
    };
    cx.require(group, operation)?;
    let message = match *step {
        StakeStep::PayIn { amount, commit } => {
            record(cx, group, cx.member_of(group)?.seat, amount, commit)?
        }
        StakeStep::Record { member, amount } => record(cx, group, member, amount, 0)?,
        StakeStep::Confirm { member } => {
            let pending = waiting(group, member)?;
            allow_if(describe(cx, group, pending).may_confirm)?;
            ExecuteMsg::ConfirmStake(pending.stake.clone())
        }
        StakeStep::Contest { member } => {
            allow_if(describe(cx, group, waiting(group, member)?).may_contest)?;
            ExecuteMsg::ContestStake { seat: member }
        }
        StakeStep::Discard { member } => {
            allow_if(describe(cx, group, waiting(group, member)?).may_discard)?;
            ExecuteMsg::DiscardStake { seat: member }
        }
        StakeStep::Commit { amount } => ExecuteMsg::Pledge {
            amount: part_of_own(cx, group, amount)?,
        },
        StakeStep::TakeBack { amount } => {
            check_amount(amount)?;
            let amount = part_of_own(cx, group, amount)?;
            ExecuteMsg::TakeStake { amount }
        }
    };
    Ok(own_order(group, message))
}

/// Returns the most that the caller can take back or commit.
pub fn take_back_limit(cx: Context<'_>, group: &Group) -> Result<Coin, Error> {
    cx.require(group, Operation::ManageOwnStake)?;
    let denom = require_stakes(cx, group)?;
    let stake = stake_of(group, cx.member_of(group)?.seat, &denom);
    let free = stake.map(|stake| stake.free).unwrap_or_default();
    Ok(Coin::new(free, denom))
}

fn part_of_own(cx: Context<'_>, group: &Group, amount: u64) -> Result<Coin, Error> {
    let free = take_back_limit(cx, group)?;
    if Uint256::from(amount) > free.amount {
        return Err(invalid(detail!(
            "above-own-stake",
            amount,
            free = free.amount,
            limit = cx.words.money(&free)
        )));
    }
    Ok(Coin::new(amount, free.denom))
}

fn record(
    cx: Context<'_>,
    group: &Group,
    seat: SeatId,
    amount: u64,
    commit: u64,
) -> Result<ExecuteMsg, Error> {
    let denom = require_stakes(cx, group)?;
    check_amount(amount)?;
    if commit > amount {
        return Err(invalid(detail!(
            "commitment-above-amount",
            commitment = commit,
            amount,
            limit = cx.words.money(&Coin::new(amount, &denom))
        )));
    }
    let owner = group.state.seats.get(seat);
    if owner.is_none_or(|owner| owner.left_at.is_some() || owner.holder.is_group()) {
        return Err(invalid(detail!("no-such-member", member = seat)));
    }
    if waiting_of(group, seat).is_some() {
        return Err(Error::conflict("stake-waiting"));
    }
    Ok(ExecuteMsg::RecordStake {
        seat,
        amount: Coin::new(amount, denom),
        pledge: commit.into(),
    })
}

pub(super) fn waiting(group: &Group, member: SeatId) -> Result<&PendingStake, Error> {
    waiting_of(group, member).ok_or_else(|| Error::missing("not-waiting"))
}

fn allow_if(is_allowed: bool) -> Result<(), Error> {
    if !is_allowed {
        return Err(Error::forbidden("stake-step-not-yours"));
    }
    Ok(())
}
