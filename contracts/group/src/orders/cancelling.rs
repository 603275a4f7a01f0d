//! Cancels signed orders. A submitted order is public, so anybody could otherwise submit it again until it expires.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};

use crate::error::ContractError;
use crate::events::Event;
use crate::orders::replay::{self, OrderId};
use crate::state::permission::Caller;
use crate::state::response::Response;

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
    expires: u64,
    number: u64,
) -> Result<Response, ContractError> {
    let (seat, _) = caller.seat(info)?;
    let order = OrderId {
        seat,
        expires,
        number,
    };
    replay::check_unused_and_unexpired(deps.storage, env.block.time.seconds(), order)?;
    Ok(cancel_if_unused(deps.storage, env, Response::new(), order))
}

/// Reply: cancels a payment order that has failed, because its signer will probably sign another. `index` is its position
/// in the batch.
pub(crate) fn on_payment_order_failed(
    deps: DepsMut,
    env: &Env,
    index: u32,
    order: OrderId,
    reason: &str,
) -> Response {
    let response = cancel_if_unused(deps.storage, env, Response::new(), order);
    response.add_event(Event::OrderRefused {
        index,
        seat: order.seat,
        number: order.number,
        reason,
    })
}

/// Cancels an order whose signatures are valid, unless a copy of it has been executed.
pub(crate) fn cancel_if_unused(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    order: OrderId,
) -> Response {
    let now = env.block.time.seconds();
    let OrderId { seat, number, .. } = order;
    if replay::check_unused_and_unexpired(storage, now, order).is_err() {
        return response;
    }
    replay::mark_cancelled(storage, now, order);
    response.add_event(Event::OrderCancelled { seat, number })
}
