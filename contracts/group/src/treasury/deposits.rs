//! Deposits from proposers without a core seat. A deposit is reserved while its proposal is live, and is then returned
//! whatever the outcome. Flooding a group with proposals ties up money, but a single proposal costs nothing.

use cosmwasm_std::{Addr, Coin, DepsMut, Env, Storage};

use crate::error::{ContractError, ProposalError};
use crate::events::RoleEvent;
use crate::msg::{Claimant, ProposalId};
use crate::state::proposals::proposal::StoredOrigin;
use crate::state::proposals::proposal_store;
use crate::state::proposals::status::assess;
use crate::state::response::Response;
use crate::state::treasury::ledger;
use crate::wallet::written;

/// Reserves the deposit that came with a proposal.
pub(crate) fn reserve_deposit(
    storage: &mut dyn Storage,
    response: Response,
    id: ProposalId,
    by: &Addr,
    deposit: &Coin,
) -> Result<Response, ContractError> {
    let coins = std::slice::from_ref(deposit);
    ledger::reserve_deposit(storage, coins)?;
    proposal_store::save_deposit(storage, id, deposit);
    Ok(response.add_event(RoleEvent::DepositTaken {
        proposal: id,
        from: by.as_str(),
        coins,
    }))
}

/// Message from anybody: turns the deposit of an ended proposal into a claim of its payer.
///
/// # Errors
/// There is no deposit, it was already returned, or the proposal has not ended.
#[inline(never)]
pub fn return_deposit(deps: DepsMut, env: &Env, id: ProposalId) -> Result<Response, ContractError> {
    let proposal = proposal_store::load(deps.storage, id)?;
    let deposit = proposal_store::deposit(deps.storage, id);
    let (StoredOrigin::Outside { by, .. }, Some(deposit)) = (proposal.origin(), deposit) else {
        return Err(ProposalError::NoDeposit { proposal: id }.into());
    };
    let status = assess(deps.storage, env, &proposal)?.status;
    if !status.is_final() {
        return Err(ProposalError::DepositHeld {
            proposal: id,
            status: status.as_str(),
        }
        .into());
    }
    let payer = written(by, deps.api)?;
    let coins = std::slice::from_ref(&deposit);
    ledger::release_deposit(deps.storage, &Claimant::Address(payer.clone()), coins)?;
    proposal_store::remove_deposit(deps.storage, id);
    Ok(Response::new().add_event(RoleEvent::DepositReturned {
        proposal: id,
        to: &payer,
        coins,
    }))
}
