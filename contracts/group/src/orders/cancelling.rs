//! Cancels signed orders. A submitted order is public, so anybody could otherwise submit it again until it expires.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Response, StdResult, Storage};

use crate::error::ContractError;
use crate::events::Event;
use crate::orders::replay;
use crate::orders::replay::OrderId;
use crate::permission::Caller;

/// Message: cancels an order of the sender's seat.
///
/// # Errors
/// The order has expired, or was already executed or cancelled.
#[inline(never)]
pub fn cancel_order(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    (expires, number): (u64, u64),
) -> Result<Response, ContractError> {
    let (seat, _) = caller.seat(info)?;
    let order = (seat, expires, number);
    replay::check_unused_and_unexpired(deps.storage, env.block.time.seconds(), order)?;
    Ok(cancel_if_unused(deps.storage, env, Response::new(), order)?)
}

/// Cancels an order whose signatures are valid, unless a copy of it has been executed.
pub(crate) fn cancel_if_unused(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    order: OrderId,
) -> StdResult<Response> {
    let (now, (seat, _, number)) = (env.block.time.seconds(), order);
    if replay::check_unused_and_unexpired(storage, now, order).is_err() {
        return Ok(response);
    }
    replay::mark_cancelled(storage, now, order)?;
    Ok(response.add_event(Event::OrderCancelled { seat, number }))
}
