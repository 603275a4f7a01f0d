//! The index of a venture's unfinished payments.

use cosmwasm_std::{Env, Storage};
use folkmoot_rules::Outcome;

use crate::error::{ContractError, SeatError};
use crate::limits::MAX_UNFINISHED_PAYMENTS;
use crate::msg::ProposalId;
use crate::proposals::book;
use crate::proposals::unfinished::{unfinished, unfinished_among};
use crate::table::Single;

/// The proposals that may still pay from the joint books, newest first. No number of other proposals can hide them.
const INDEX: Single<Vec<ProposalId>> = Single::new(")");

pub(super) fn add(
    storage: &mut dyn Storage,
    env: &Env,
    id: ProposalId,
) -> Result<(), ContractError> {
    let mut index = prune_index(storage, env)?;
    if index.contains(&id) {
        return Ok(());
    }
    if index.len() >= MAX_UNFINISHED_PAYMENTS {
        return Err(SeatError::TooMany {
            limit: MAX_UNFINISHED_PAYMENTS,
            what: "unfinished payments",
        }
        .into());
    }
    index.insert(0, id);
    INDEX.save(storage, &index);
    Ok(())
}

/// Removes the finished proposals from the index, and returns the others.
pub(super) fn prune_index(
    storage: &mut dyn Storage,
    env: &Env,
) -> Result<Vec<ProposalId>, ContractError> {
    let index = Vec::from_iter(indexed(storage, env)?.iter().map(|(id, _)| *id));
    INDEX.save(storage, &index);
    Ok(index)
}

pub(super) fn remove_index(storage: &mut dyn Storage) {
    INDEX.remove(storage);
}

/// Returns the unfinished proposals of the index. It starts from the group's latest proposals.
pub(super) fn indexed(
    storage: &dyn Storage,
    env: &Env,
) -> Result<Vec<(ProposalId, Outcome)>, ContractError> {
    let Some(index) = INDEX.may_load(storage)? else {
        return unfinished(storage, env);
    };
    let mut proposals = Vec::new();
    for id in index {
        proposals.push((id, book::load(storage, id)?));
    }
    unfinished_among(storage, env, proposals)
}
