//! Replay protection: remembers executed and cancelled orders until they expire, so that each runs at most once.

use cosmwasm_std::{Order, Storage};
use cw_storage_plus::{Bound, Map};

use crate::error::OrderError;
use crate::limits::MAX_PERIOD_SECONDS;
use crate::msg::SeatId;
use crate::state::abort::OrAbort;

/// Identifies a signed order.
#[derive(Clone, Copy)]
pub(crate) struct OrderId {
    pub seat: SeatId,
    /// In Unix seconds.
    pub expires: u64,
    /// Chosen by the signer.
    pub number: u64,
}

/// Keyed by seat, expiry and number, so that a seat's expired orders sort first. Includes cancelled orders.
const USED: Map<(u32, u64, u64), ()> = Map::new("z");
/// The subset of orders that were cancelled. It is read only to choose the error.
const CANCELLED: Map<(u32, u64, u64), ()> = Map::new("r");

/// How many expired orders each new order removes. With more than one, the backlog shrinks while orders keep coming.
const FORGOTTEN_AT_ONCE: usize = 2;

/// Checks that an order expires in the future and within a year, and was neither executed nor cancelled.
pub(crate) fn check_unused_and_unexpired(
    storage: &dyn Storage,
    now: u64,
    OrderId {
        seat,
        expires,
        number,
    }: OrderId,
) -> Result<(), OrderError> {
    let (latest, key) = (
        now.saturating_add(MAX_PERIOD_SECONDS),
        (seat.0, expires, number),
    );
    if expires <= now {
        Err(OrderError::Expired { expires, now })
    } else if expires > latest {
        Err(OrderError::TooLong { latest, expires })
    } else if !USED.has(storage, key) {
        Ok(())
    } else if CANCELLED.has(storage, key) {
        Err(OrderError::Cancelled { seat, number })
    } else {
        Err(OrderError::Carried { seat, number })
    }
}

/// Marks an order as used, and removes some of the seat's expired orders.
pub(crate) fn mark_used(storage: &mut dyn Storage, now: u64, order: OrderId) {
    prune_and_insert(&USED, storage, now, order)
}

/// Marks an order as used until the ballot box answers. [`prune_after_box_accepts`] or [`mark_unused`] must follow.
pub(crate) fn mark_used_until_box_answers(
    storage: &mut dyn Storage,
    OrderId {
        seat,
        expires,
        number,
    }: OrderId,
) {
    USED.save(storage, (seat.0, expires, number), &())
        .or_abort()
}

/// Keeps a seat's reserved order, and removes some of its expired orders.
pub(crate) fn prune_after_box_accepts(storage: &mut dyn Storage, now: u64, seat: SeatId) {
    prune_expired(&USED, storage, now, seat)
}

/// Lets an order that the ballot box refused be submitted again.
pub(crate) fn mark_unused(
    storage: &mut dyn Storage,
    OrderId {
        seat,
        expires,
        number,
    }: OrderId,
) {
    USED.remove(storage, (seat.0, expires, number));
}

/// Marks an order as cancelled, so that it can never be executed.
pub(crate) fn mark_cancelled(storage: &mut dyn Storage, now: u64, order: OrderId) {
    prune_and_insert(&USED, storage, now, order);
    prune_and_insert(&CANCELLED, storage, now, order)
}

fn prune_and_insert(
    orders: &Map<(u32, u64, u64), ()>,
    storage: &mut dyn Storage,
    now: u64,
    OrderId {
        seat,
        expires,
        number,
    }: OrderId,
) {
    prune_expired(orders, storage, now, seat);
    orders
        .save(storage, (seat.0, expires, number), &())
        .or_abort();
}

fn prune_expired(
    orders: &Map<(u32, u64, u64), ()>,
    storage: &mut dyn Storage,
    now: u64,
    seat: SeatId,
) {
    let end = Some(Bound::exclusive((now.saturating_add(1), 0)));
    let expired: Vec<(u64, u64)> = orders
        .sub_prefix(seat.0)
        .keys(storage, None, end, Order::Ascending)
        .take(FORGOTTEN_AT_ONCE)
        .map(OrAbort::or_abort)
        .collect();
    for (expires, number) in expired {
        orders.remove(storage, (seat.0, expires, number));
    }
}
