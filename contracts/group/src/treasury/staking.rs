//! Messages and actions for a seat's own money: staking, pledging, withdrawing, and settling after a cycle.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, Storage};

use crate::client::GroupClient;
use crate::error::{ContractError, TreasuryError};
use crate::events::{Event, TreasuryEvent};
use crate::joint_voting::upstream::{parent_msg, require_parent};
use crate::limits::{MAX_CYCLE_SECONDS, MAX_DENOMS_BY_OTHERS, MAX_STAKED_DENOMS};
use crate::msg::{ExecuteMsg, ProposalId, SeatId};
use crate::seats::{pending_changes, weights};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::ended::{check_ended_or_never_started, has_ended};
use crate::state::lifecycle::group::Group;
use crate::state::links::trust::check_trusted;
use crate::state::permission::Caller;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::keys::KeyChange;
use crate::state::seats::registry;
use crate::state::seats::seat::Seat;
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::{ledger, payouts, stakes};
use crate::treasury::funds;

/// Message: adds the attached coins to the stake of the sender's seat.
///
/// # Errors
/// The group is not founded or not sealed, the seat has too many denominations, or it would have no pay-out address.
#[inline(never)]
pub fn stake(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<Response, ContractError> {
    Group::require_founded_and_seal(&mut deps, env)?;
    let (id, seat) = caller.seat(info)?;
    stake_attached_coins(deps, env, info, id, &seat, true)
}

fn stake_attached_coins(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: SeatId,
    seat: &Seat,
    is_own_payment: bool,
) -> Result<Response, ContractError> {
    // Without a pay-out address, the stake could never be withdrawn.
    let now = env.block.time.seconds();
    if payouts::payout_address_after_removals(deps.storage, now, id, seat, None).is_none() {
        return Err(TreasuryError::NoPayOut { seat: id }.into());
    }
    let now = cycle_time(deps.storage, env);
    for coin in &info.funds {
        let amount = ledger::nonzero_amount_of(coin)?;
        let max_denoms = if is_own_payment || is_known_denom(deps.storage, &coin.denom) {
            MAX_STAKED_DENOMS
        } else {
            MAX_DENOMS_BY_OTHERS
        };
        stakes::add_to_stake(
            deps.storage,
            now,
            id,
            coin.denom.as_str(),
            amount,
            is_own_payment,
            max_denoms,
        )?;
    }
    Ok(Response::new().add_event(TreasuryEvent::StakeReceived {
        seat: id,
        coins: &info.funds,
    }))
}

/// Whether the denomination is known to the ledger or named in the charter.
fn is_known_denom(storage: &dyn Storage, denom: &str) -> bool {
    let (_, charter) = charter_in_force(storage);
    let named = charter.spec().denoms().iter().any(|listed| listed == denom);
    named || ledger::is_known(storage, denom)
}

/// Message from anybody: adds the attached coins to a seat's stake.
///
/// # Errors
/// The group is not founded or not sealed, the seat has ended or would have no pay-out address, or it has reached the
/// limit on denominations that others may add.
#[inline(never)]
pub fn stake_for(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: SeatId,
) -> Result<Response, ContractError> {
    Group::require_founded_and_seal(&mut deps, env)?;
    let seat = load_active(deps.storage, id)?;
    stake_attached_coins(deps, env, info, id, &seat, false)
}

/// Message: withdraws free stake of the sender's seat to its pay-out address, immediately.
///
/// # Errors
/// The free stake is too small, or the seat has no pay-out address.
#[inline(never)]
pub fn take_stake(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    amount: Coin,
) -> Result<Response, ContractError> {
    let (id, seat) = caller.seat(info)?;
    let taken = ledger::nonzero_amount_of(&amount)?;
    let cycles_at = cycle_time(deps.storage, env);
    stakes::withdraw_and_cap_pledge(deps.storage, cycles_at, id, &amount.denom, taken)?;
    let to = funds::repayment_address(deps.storage, env, id, &seat, &amount.denom)?;
    let response = Response::new().add_event(TreasuryEvent::StakeReturned {
        seat: id,
        to: &to,
        coins: std::slice::from_ref(&amount),
    });
    funds::send_or_book_repayment(&mut deps, env, response, to, amount)
}

/// Message: sets how much of the sender's free stake goes into the next cycle. Zero cancels the pledge.
///
/// # Errors
/// The free stake is too small, or the sender's removal is announced.
#[inline(never)]
pub fn pledge(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    amount: &Coin,
) -> Result<Response, ContractError> {
    let (id, seat) = caller.seat(info)?;
    let pledged = if amount.amount.is_zero() {
        0
    } else {
        ledger::nonzero_amount_of(amount)?
    };
    let now = cycle_time(deps.storage, env);
    let cycle = stakes::pledge(deps.storage, now, id, &amount.denom, pledged)?;
    if pledged > 0 {
        let change = KeyChange::Pledge(amount.denom.clone());
        pending_changes::check_sender_and_record_change(
            deps.storage,
            env,
            info,
            id,
            &seat,
            change,
        )?;
    }
    Ok(Response::new().add_event(TreasuryEvent::StakePledged {
        seat: id,
        cycle,
        amount,
    }))
}

/// Action: opens a cycle with all pledges in a denomination.
///
/// If that denomination determines weights, each pledge is capped at its value at the start of the block in which the
/// cycle was proposed. Later pledges remain stakes and buy no votes. A cycle opened by an office doesn't affect
/// weights, because an office can't decide on seats.
pub(crate) fn open_cycle_and_reweigh_seats(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    decision: ProposalId,
    denom: &str,
    ends_at: u64,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let latest = now.saturating_add(MAX_CYCLE_SECONDS);
    if ends_at <= now || ends_at > latest {
        return Err(TreasuryError::CycleEnd {
            now,
            latest,
            ends_at,
        }
        .into());
    }
    let ends_at = Group::load(deps.storage).cap_at_sunset(ends_at);
    let decision = proposal_store::load(deps.storage, decision)?;
    let proposed_height =
        (!decision.electorate_kind().is_office()).then_some(decision.opened_height());
    let (_, charter) = charter_in_force(deps.storage);
    let weighs = charter.spec().weighs_by() == Some(denom);
    if weighs && let Some(height) = proposed_height {
        weights::check_few_enough_to_reweigh(registry::totals(deps.storage).held)?;
        let seats = registry::all_ids(deps.storage);
        stakes::cap_pledges_at_height(deps.storage, block_moment(env), denom, &seats, height)?;
    }
    let (cycle, pool) = stakes::open_cycle(deps.storage, now, denom, ends_at, proposed_height)?;
    if weighs {
        weights::recompute_all_weights(deps.storage, env, charter.spec())?;
    }
    Ok(response.add_event(TreasuryEvent::CycleOpened {
        cycle,
        pool: &Coin::new(pool, denom),
        ends_at,
    }))
}

/// Message: turns a seat's share of an ended cycle into a claim. If the group has ended, the free stake becomes a claim
/// too.
///
/// # Errors
/// The seat has no share of an ended cycle, and no free stake in an ended group.
#[inline(never)]
pub fn turn_cycle_share_into_claim(
    deps: DepsMut,
    env: &Env,
    seat: SeatId,
    denom: &str,
) -> Result<Response, ContractError> {
    let now = cycle_time(deps.storage, env);
    let due = if has_ended(deps.storage, env) {
        stakes::release_as_claim(deps.storage, now, seat, denom)?
    } else {
        stakes::settle_ended_cycle_shares(deps.storage, now, seat, denom)?
    };
    let due = due.ok_or_else(|| TreasuryError::NothingToSettle {
        seat,
        denom: denom.into(),
    })?;
    Ok(Response::new().add_event(TreasuryEvent::ShareSettled {
        seat,
        amount: &Coin::new(due, denom),
    }))
}

/// Action: stakes coins in a parent group. It checks the parent's code again, which may have changed since they linked.
pub(crate) fn stake_in_parent(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    amount: Vec<Coin>,
) -> Result<Response, ContractError> {
    let group = require_parent(deps.as_ref(), group)?;
    check_trusted(deps.as_ref(), env, &group)?;
    funds::debit_fund_or_pool(deps, env, None, &amount)?;
    let response = response.add_event(Event::CoinsPaid {
        to: &group,
        coins: &amount,
    });
    let msg = GroupClient::new(group).execute(&ExecuteMsg::Stake {}, amount)?;
    Ok(response.add_message(msg))
}

/// Action: sets how much of this group's stake in a parent group goes into the next cycle there.
pub(crate) fn pledge_in_parent(
    deps: &mut DepsMut,
    response: Response,
    group: &str,
    amount: Coin,
) -> Result<Response, ContractError> {
    let msg = parent_msg(deps.as_ref(), group, &ExecuteMsg::Pledge { amount })?;
    Ok(response.add_submessage(msg))
}

/// Action: withdraws free stake from a parent group.
pub(crate) fn take_stake_from_parent(
    deps: &mut DepsMut,
    response: Response,
    group: &str,
    amount: Coin,
) -> Result<Response, ContractError> {
    let msg = parent_msg(deps.as_ref(), group, &ExecuteMsg::TakeStake { amount })?;
    Ok(response.add_submessage(msg))
}

/// Message from anybody: withdraws free stake from a parent group once this group has ended and can't decide to. It
/// also works if this group still has a seat there but no link.
///
/// # Errors
/// This group has not ended, or the other group is neither linked nor trusted.
#[inline(never)]
pub fn take_back_stake_after_end(
    deps: &DepsMut,
    env: &Env,
    group: &str,
    amount: Coin,
) -> Result<Response, ContractError> {
    check_ended_or_never_started(deps, env)?;
    let address = deps.api.addr_validate(group)?;
    if require_parent(deps.as_ref(), group).is_err() {
        check_trusted(deps.as_ref(), env, address.as_str())?;
    }
    let msg = ExecuteMsg::TakeStake { amount };
    Ok(Response::new().add_message(GroupClient::new(address.as_str()).execute(&msg, vec![])?))
}
