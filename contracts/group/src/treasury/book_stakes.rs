//! How money in a bank becomes a [stake in the books](folkmoot_api::funding). A stake can be taken back without a vote, so
//! an invented one would empty the bank account. Every member therefore gets the chance to stop it.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, Storage, Uint128};
use folkmoot_api::books::TREASURER_ROLE;
use folkmoot_api::funding::{PendingStake, StakeEntry, StakeStage};

use crate::error::{BooksError, ContractError, PermissionError, TreasuryError};
use crate::events::{FundingEvent, TreasuryEvent};
use crate::limits::{MAX_STAKED_DENOMS, STAKE_NOTICE_SECONDS};
use crate::msg::{Height, ProposalId, SeatId};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::group::Group;
use crate::state::permission::{Caller, check_holds_role};
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::registry;
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::{books, ledger, stakes};
use crate::treasury::pending_stakes;

/// Message: records a stake. A treasurer's record of another member's stake is also its confirmation.
#[inline(never)]
pub(crate) fn record_stake_and_maybe_confirm(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    seat: SeatId,
    amount: Coin,
    pledge: Uint128,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    let storage = deps.storage;
    books::check_has_own_bank_account(storage)?;
    let (by, sender) = caller.seat(info)?;
    if by != seat {
        books::check_may_act_as_treasurer(storage, env, by, &sender)?;
    }
    let stake = StakeEntry::new(seat, amount, pledge, Height(env.block.height));
    check_new_stake(storage, &stake, by)?;
    let mut response = Response::new().add_event(FundingEvent::StakeRecorded {
        seat,
        by,
        amount: &stake.amount,
    });
    let mut pending = PendingStake::new(stake, by, env.block.time.seconds());
    if let Some(by) = pending_stakes::contested_by(storage, seat) {
        pending.stage = StakeStage::Contested { by };
    } else if by != seat && check_needs_no_decision(storage, &pending.stake).is_ok() {
        response = start_waiting_period(env, response, &mut pending, by);
    }
    pending_stakes::save(storage, &pending);
    Ok(response)
}

/// Checks everything that could keep the stake from counting later.
fn check_new_stake(
    storage: &dyn Storage,
    stake: &StakeEntry,
    by: SeatId,
) -> Result<(), ContractError> {
    let seat = stake.seat;
    if load_active(storage, seat)?.is_group() {
        return Err(PermissionError::GroupSeat { seat }.into());
    }
    books::check_denom(&stake.amount.denom)?;
    let amount = ledger::nonzero_amount_of(&stake.amount)?;
    let limit = u64::MAX;
    if amount > u128::from(limit) {
        return Err(BooksError::StakeTooLarge { amount, limit }.into());
    }
    let pledgeable = if by == seat { amount } else { 0 };
    if stake.pledge.u128() > pledgeable {
        return Err(BooksError::StakePledge.into());
    }
    if pending_stakes::may_load(storage, seat).is_some() {
        return Err(BooksError::StakeWaiting.into());
    }
    let limit = MAX_STAKED_DENOMS;
    if stakes::stakes_of_seat(storage, seat).len() >= limit {
        return Err(TreasuryError::TooManyDenoms { limit }.into());
    }
    Ok(())
}

fn check_needs_no_decision(storage: &dyn Storage, stake: &StakeEntry) -> Result<(), ContractError> {
    let (_, charter) = charter_in_force(storage);
    if charter.spec().stake_needs_decision(&stake.amount) {
        return Err(BooksError::StakeNeedsDecision.into());
    }
    Ok(())
}

fn start_waiting_period(
    env: &Env,
    response: Response,
    pending: &mut PendingStake,
    by: SeatId,
) -> Response {
    let counts_at = env
        .block
        .time
        .seconds()
        .saturating_add(STAKE_NOTICE_SECONDS);
    pending.stage = StakeStage::Confirmed { counts_at };
    response.add_event(FundingEvent::StakeConfirmed {
        seat: pending.stake.seat,
        by,
        counts_at,
    })
}

/// Message: confirms that another member's money has arrived.
#[inline(never)]
pub(crate) fn confirm_stake(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    stake: &StakeEntry,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    let storage = deps.storage;
    let (by, sender) = caller.seat(info)?;
    if by == stake.seat {
        return Err(BooksError::OwnEntry.into());
    }
    let is_treasurers = check_holds_role(storage, env, TREASURER_ROLE, stake.seat).is_ok();
    if !(is_treasurers && sender.is_core()) {
        books::check_may_act_as_treasurer(storage, env, by, &sender)?;
    }
    let mut pending = pending_stakes::load_exact(storage, stake)?;
    match pending.stage {
        StakeStage::Recorded {} => check_needs_no_decision(storage, stake)?,
        StakeStage::Contested { .. } => return Err(BooksError::StakeNeedsDecision.into()),
        _ => return Err(BooksError::NotPending.into()),
    }
    let response = start_waiting_period(env, Response::new(), &mut pending, by);
    pending_stakes::save(storage, &pending);
    Ok(response)
}

/// Message: leaves a waiting stake to a decision.
#[inline(never)]
pub(crate) fn contest_stake(
    deps: DepsMut,
    info: &MessageInfo,
    caller: Caller,
    seat: SeatId,
) -> Result<Response, ContractError> {
    let (by, _) = caller.seat(info)?;
    let mut pending = pending_stakes::load(deps.storage, seat)?;
    if matches!(pending.stage, StakeStage::Contested { .. }) {
        return Err(BooksError::StakeNeedsDecision.into());
    }
    pending.stage = StakeStage::Contested { by };
    pending_stakes::save(deps.storage, &pending);
    pending_stakes::mark_contested(deps.storage, seat, by);
    Ok(Response::new().add_event(FundingEvent::StakeContested { seat, by }))
}

/// Message: removes a waiting stake. If any member could, one member could undo the decision that accepts it.
#[inline(never)]
pub(crate) fn discard_stake(
    deps: DepsMut,
    info: &MessageInfo,
    caller: Caller,
    seat: SeatId,
) -> Result<Response, ContractError> {
    let (by, _) = caller.seat(info)?;
    let pending = pending_stakes::load(deps.storage, seat)?;
    if by != seat && by != pending.recorded_by {
        return Err(BooksError::NotOwnStake.into());
    }
    pending_stakes::remove(deps.storage, seat);
    Ok(Response::new().add_event(FundingEvent::StakeDiscarded { seat, by }))
}

/// Returns when a stake will count without a decision, in Unix seconds.
fn counts_at(storage: &dyn Storage, pending: &PendingStake) -> Result<u64, ContractError> {
    match pending.stage {
        StakeStage::Confirmed { counts_at } => {
            books::check_has_own_bank_account(storage)?;
            check_needs_no_decision(storage, &pending.stake)?;
            Ok(counts_at)
        }
        StakeStage::Contested { .. } => Err(BooksError::StakeNeedsDecision.into()),
        _ => Err(BooksError::StakeNotDue.into()),
    }
}

/// Message from anybody: counts a stake that nobody has contested during its notice.
#[inline(never)]
pub(crate) fn count_stake_after_notice(
    deps: DepsMut,
    env: &Env,
    seat: SeatId,
) -> Result<Response, ContractError> {
    let pending = pending_stakes::load(deps.storage, seat)?;
    if env.block.time.seconds() < counts_at(deps.storage, &pending)? {
        return Err(BooksError::StakeNotDue.into());
    }
    credit_stake_and_pledge(deps.storage, env, Response::new(), &pending.stake)
}

/// Action: counts a stake at once. A stake that has counted or was discarded during the vote doesn't hold up the other
/// actions.
pub(crate) fn accept_stake(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    decision: ProposalId,
    stake: &StakeEntry,
) -> Result<Response, ContractError> {
    if proposal_store::load(storage, decision)?
        .electorate_kind()
        .is_office()
    {
        return Err(BooksError::StakeNeedsDecision.into());
    }
    if pending_stakes::load_exact(storage, stake).is_err() {
        return Ok(response);
    }
    books::check_has_own_bank_account(storage)?;
    pending_stakes::clear_contested(storage, stake.seat);
    credit_stake_and_pledge(storage, env, response, stake)
}

fn credit_stake_and_pledge(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    stake: &StakeEntry,
) -> Result<Response, ContractError> {
    let seat = stake.seat;
    let denom = stake.amount.denom.as_str();
    let amount = ledger::nonzero_amount_of(&stake.amount)?;
    let now = cycle_time(storage, env);
    pending_stakes::remove(storage, seat);
    ledger::record_income(storage, &stake.amount, false)?;
    stakes::add_to_stake(storage, now, seat, denom, amount, true, usize::MAX)?;
    let response = response.add_event(TreasuryEvent::StakeReceived {
        seat,
        coins: std::slice::from_ref(&stake.amount),
    });
    if registry::load(storage, seat)?.has_left() {
        stakes::release_as_claim(storage, now, seat, denom)?;
        return Ok(response);
    }
    if stake.pledge.is_zero() {
        return Ok(response);
    }
    let earlier = stakes::load(storage, seat, denom).pledge;
    let total = earlier
        .map_or(0, |pledge| pledge.amount)
        .saturating_add(stake.pledge.u128());
    Ok(response.add_event(TreasuryEvent::StakePledged {
        seat,
        cycle: stakes::pledge(storage, now, seat, denom, total)?,
        amount: &Coin::new(total, denom),
    }))
}
