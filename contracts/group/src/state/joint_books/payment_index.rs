//! The index of a venture's unfinished payments.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::Outcome;

use crate::error::{ContractError, SeatError};
use crate::limits::{MAX_PARTNERS_AT_ONCE, MAX_UNFINISHED_PAYMENTS};
use crate::msg::{ProposalId, SeatId};
use crate::state::proposals::proposal::StoredOrigin;
use crate::state::proposals::proposal_store;
use crate::state::proposals::unfinished::{unfinished_among, unfinished_proposals};
use crate::state::seats::registry;
use crate::state::table::Single;

/// The proposals that may still pay from the joint books, newest first. No number of other proposals can hide them.
const INDEX: Single<Vec<ProposalId>> = Single::new(")");

pub(crate) fn add_if_within_limits(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
) -> Result<(), ContractError> {
    let mut index = prune_and_list_unfinished(storage, env)?;
    if index.contains(&id) {
        return Ok(());
    }
    // Each partner has its own share of the places, so that none can keep the others from proposing.
    let voters = u64::from(registry::totals(storage).all.seats);
    let sharing = usize::try_from(voters.clamp(2, MAX_PARTNERS_AT_ONCE)).unwrap_or_default();
    let share = MAX_UNFINISHED_PAYMENTS
        .checked_div(sharing)
        .unwrap_or_default();
    let own = proposer_seat(storage, id)?;
    let mut used = 0_usize;
    for other in &index {
        used = used.saturating_add((proposer_seat(storage, *other)? == own).into());
    }
    check_room(used, share, "unfinished payments from one proposer")?;
    check_room(index.len(), MAX_UNFINISHED_PAYMENTS, "unfinished payments")?;
    index.insert(0, id);
    INDEX.save(storage, &index);
    Ok(())
}

/// Returns `None` for everybody without a seat, who therefore count as one proposer.
#[inline(never)]
fn proposer_seat(storage: &dyn Storage, id: ProposalId) -> Result<Option<SeatId>, ContractError> {
    Ok(match proposal_store::load(storage, id)?.origin() {
        StoredOrigin::Own { seat, .. } => Some(*seat),
        _ => None,
    })
}

const fn check_room(used: usize, limit: usize, what: &'static str) -> Result<(), SeatError> {
    if used >= limit {
        return Err(SeatError::TooMany { limit, what });
    }
    Ok(())
}

/// Removes the finished proposals from the index, and returns the others.
pub(crate) fn prune_and_list_unfinished(
    storage: &mut dyn Storage,
    env: &Env,
) -> Result<Vec<ProposalId>, ContractError> {
    let index: Vec<_> = unfinished_payments(storage, env)?
        .iter()
        .map(|(id, _)| *id)
        .collect();
    INDEX.save(storage, &index);
    Ok(index)
}

pub(crate) fn remove_index(storage: &mut dyn Storage) {
    INDEX.remove(storage);
}

/// Returns the unfinished proposals of the index. It starts from the group's latest proposals.
pub(crate) fn unfinished_payments(
    storage: &dyn Storage,
    env: &Env,
) -> Result<Vec<(ProposalId, Outcome)>, ContractError> {
    let Some(index) = INDEX.may_load(storage) else {
        return unfinished_proposals(storage, env);
    };
    let mut proposals = Vec::new();
    for id in index {
        proposals.push((id, proposal_store::load(storage, id)?));
    }
    unfinished_among(storage, env, proposals)
}
