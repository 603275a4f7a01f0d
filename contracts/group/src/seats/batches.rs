//! Storage for batches of invitations, and for the invitations that have been claimed.

use cosmwasm_std::{Order, StdResult, Storage};
use folkmoot_api::invitation::Batch;

use crate::error::{ContractError, InvitationError};
use crate::msg::SeatId;
use crate::storage::{after, page};
use crate::table::Table;

const BATCHES: Table<u32, Batch> = Table::new("M");
/// The seat that each claim created, by batch and index.
const CLAIMS: Table<(u32, u32), SeatId> = Table::new("1");

/// The number of a group's first batch. Only that one can be for founding members.
pub(super) const FIRST: u32 = 1;

pub(crate) fn load(storage: &dyn Storage, batch: u32) -> Result<Batch, ContractError> {
    let found = BATCHES.may_load(storage, batch)?;
    Ok(found.ok_or(InvitationError::Unknown { batch })?)
}

pub(super) fn save(storage: &mut dyn Storage, batch: &Batch) {
    BATCHES.save(storage, batch.batch, batch);
}

pub(super) fn next_number(storage: &dyn Storage) -> StdResult<u32> {
    let last = BATCHES.last_key(storage)?;
    Ok(last.map_or(FIRST, |last| last.saturating_add(1)))
}

pub(crate) fn list(
    storage: &dyn Storage,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> StdResult<Vec<Batch>> {
    let all = BATCHES.range::<u32>(storage, after(start_after), None, Order::Ascending);
    all.take(page(limit)).map(|entry| Ok(entry?.1)).collect()
}

pub(super) fn claimed_by(storage: &dyn Storage, place: (u32, u32)) -> StdResult<Option<SeatId>> {
    CLAIMS.may_load(storage, place)
}

pub(super) fn mark_claimed(storage: &mut dyn Storage, place: (u32, u32), seat: SeatId) {
    CLAIMS.save(storage, place, &seat);
}

/// Fails while a new group is waiting for its founding members, so that the first to join can't decide for the rest.
pub(crate) fn check_founders_joined(storage: &dyn Storage, now: u64) -> Result<(), ContractError> {
    if let Some(batch) = BATCHES.may_load(storage, FIRST)?
        && let Some(until) = batch.waits_until(now)
    {
        return Err(InvitationError::Waiting {
            claimed: batch.claimed,
            count: batch.spec.count,
            until,
        }
        .into());
    }
    Ok(())
}
