//! Storage for the stakes in the books that don't count yet.

use cosmwasm_std::{Order, Storage};
use folkmoot_api::funding::{PendingStake, StakeEntry};

use crate::error::{BooksError, ContractError};
use crate::msg::SeatId;
use crate::state::storage;
use crate::state::storage::bound_after;
use crate::state::table::Table;

const PENDING_STAKES: Table<u32, PendingStake> = Table::new("0");
/// Who contested a seat's stake. It outlasts the stake until a decision, so that recording it again is no way round.
const CONTESTED: Table<u32, SeatId> = Table::new("+");

pub(crate) fn may_load(storage: &dyn Storage, seat: SeatId) -> Option<PendingStake> {
    PENDING_STAKES.may_load(storage, seat.0)
}

pub(super) fn load(storage: &dyn Storage, seat: SeatId) -> Result<PendingStake, ContractError> {
    Ok(may_load(storage, seat).ok_or(BooksError::NotPending)?)
}

/// Fails unless exactly this stake is waiting.
pub(crate) fn load_exact(
    storage: &dyn Storage,
    stake: &StakeEntry,
) -> Result<PendingStake, ContractError> {
    let matching = may_load(storage, stake.seat).filter(|pending| pending.stake == *stake);
    Ok(matching.ok_or(BooksError::NotPending)?)
}

pub(super) fn save(storage: &mut dyn Storage, pending: &PendingStake) {
    PENDING_STAKES.save(storage, pending.stake.seat.0, pending);
}

pub(super) fn remove(storage: &mut dyn Storage, seat: SeatId) {
    PENDING_STAKES.remove(storage, seat.0);
}

pub(super) fn list(
    storage: &dyn Storage,
    start_after: Option<SeatId>,
) -> impl Iterator<Item = PendingStake> {
    let start = bound_after(start_after.map(|seat| seat.0));
    PENDING_STAKES
        .range::<u32>(storage, start, None, Order::Ascending)
        .map(|(_, pending)| pending)
}

pub(crate) fn page(
    storage: &dyn Storage,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<PendingStake> {
    list(storage, start_after)
        .take(storage::page_size(limit))
        .collect()
}

pub(super) fn contested_by(storage: &dyn Storage, seat: SeatId) -> Option<SeatId> {
    CONTESTED.may_load(storage, seat.0)
}

pub(super) fn mark_contested(storage: &mut dyn Storage, seat: SeatId, by: SeatId) {
    CONTESTED.save(storage, seat.0, &by);
}

pub(super) fn clear_contested(storage: &mut dyn Storage, seat: SeatId) {
    CONTESTED.remove(storage, seat.0);
}

/// Moves a waiting stake to the seat that records its former holder.
pub(crate) fn transfer_to_former_seat(storage: &mut dyn Storage, from: SeatId, to: SeatId) {
    if let Some(mut pending) = may_load(storage, from) {
        remove(storage, from);
        pending.stake.seat = to;
        if pending.recorded_by == from {
            pending.recorded_by = to;
        }
        save(storage, &pending);
    }
}
