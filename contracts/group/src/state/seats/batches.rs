//! Storage for batches of invitations, and for the invitations that have been claimed.

use cosmwasm_std::{Env, Order, Storage};
use folkmoot_api::invitation::Batch;

use crate::error::{ContractError, InvitationError};
use crate::limits::BATCH_SECONDS;
use crate::msg::{Height, SeatId};
use crate::state::seats::{keys, registry};
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

const BATCHES: Table<u32, Batch> = Table::new("M");
/// The seat that each claim created, by batch and index.
const CLAIMS: Table<(u32, u32), SeatId> = Table::new("1");
/// The key with which a membership officer approved each batch.
const APPROVERS: Table<u32, String> = Table::new("9");

/// The number of a group's first batch. Only that one can be for founding members.
pub(crate) const FIRST: u32 = 1;

pub(crate) fn load(storage: &dyn Storage, batch: u32) -> Result<Batch, ContractError> {
    let stored = BATCHES.may_load(storage, batch);
    Ok(stored.ok_or(InvitationError::Unknown { batch })?)
}

/// Loads a batch as of `now`. An officer's batch ends with the wallet that approved it, which may have been stolen. Its
/// `until` then goes back to the approval.
pub(crate) fn load_with_effective_expiry(
    storage: &dyn Storage,
    now: u64,
    number: u32,
) -> Result<Batch, ContractError> {
    let mut batch = load(storage, number)?;
    if let Some(officer) = batch.officer
        && now < batch.until
    {
        let approved_at = batch.until.saturating_sub(BATCH_SECONDS);
        let stands = match APPROVERS.may_load(storage, number) {
            Some(key) => registry::load(storage, officer)?.stays(&key, now),
            // Contract 0.4.0 didn't record the key.
            None => keys::last_recovered(storage, officer).at < approved_at,
        };
        if !stands {
            batch.until = approved_at;
        }
    }
    Ok(batch)
}

pub(crate) fn save_approver(storage: &mut dyn Storage, batch: u32, key: String) {
    APPROVERS.save(storage, batch, &key);
}

pub(crate) fn save_invitation_batch(storage: &mut dyn Storage, batch: &Batch) {
    BATCHES.save(storage, batch.batch, batch);
}

pub(crate) fn next_number(storage: &dyn Storage) -> u32 {
    let last = BATCHES.last_key(storage);
    last.map_or(FIRST, |last| last.saturating_add(1))
}

pub(crate) fn list(
    storage: &dyn Storage,
    now: u64,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Result<Vec<Batch>, ContractError> {
    let all = BATCHES.range::<u32>(storage, bound_after(start_after), None, Order::Ascending);
    all.take(page_size(limit))
        .map(|entry| load_with_effective_expiry(storage, now, entry.0))
        .collect()
}

pub(crate) fn claimed_by(storage: &dyn Storage, batch: u32, index: u32) -> Option<SeatId> {
    CLAIMS.may_load(storage, (batch, index))
}

pub(crate) fn mark_claimed(storage: &mut dyn Storage, batch: u32, index: u32, seat: SeatId) {
    CLAIMS.save(storage, (batch, index), &seat);
}

/// Returns the first batch, which invites the founding members if the founder approved one.
pub(crate) fn first_batch(storage: &dyn Storage) -> Option<Batch> {
    BATCHES.may_load(storage, FIRST)
}

/// Whether the first batch has this index, and nobody has claimed it.
pub(crate) fn is_unclaimed_founding_invitation(storage: &dyn Storage, index: u32) -> bool {
    let exists = first_batch(storage).is_some_and(|batch| index < batch.spec.count);
    exists && claimed_by(storage, FIRST, index).is_none()
}

/// Fails while a new group is waiting for its founding members, so that the first to join can't decide for the rest.
pub(crate) fn check_not_waiting_for_founders(
    storage: &dyn Storage,
    env: &Env,
) -> Result<(), ContractError> {
    let Some(mut batch) = first_batch(storage) else {
        return Ok(());
    };
    // A member who joined in this block can't vote on a proposal that opens in it.
    let before = registry::totals_at(storage, Height(env.block.height)).ever;
    let just_joined = registry::totals(storage).ever.saturating_sub(before);
    batch.claimed = batch.claimed.saturating_sub(just_joined);
    if let Some(until) = batch.waits_until(env.block.time.seconds()) {
        return Err(InvitationError::Waiting {
            claimed: batch.claimed,
            count: batch.spec.count,
            until,
        }
        .into());
    }
    Ok(())
}
