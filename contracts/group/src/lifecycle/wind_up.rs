//! Winds up a group that has ended. Any money that nobody else has a claim to goes to the heir.

use cosmwasm_std::{DepsMut, Env, Storage, Uint256};
use folkmoot_api::accounts::Exit;

use crate::error::{ContractError, WindingError};
use crate::events::FoundingEvent;
use crate::joint_books::settlement;
use crate::limits::MAX_DENOMS;
use crate::msg::Claimant;
use crate::state::charter::charter_store::{charter_in_force, charter_version};
use crate::state::lifecycle::ended::check_ended_or_never_started;
use crate::state::lifecycle::group::Group;
use crate::state::proposals::unfinished::unfinished_proposals;
use crate::state::response::Response;
use crate::state::treasury::{budgets, ledger};
use crate::treasury::contributions;
use crate::treasury::funds::{assign_common_fund_to_heir, return_budget};

/// Message: turns the common fund of an ended group into a claim of the heir. Call it again if more money arrives.
/// The money in joint books goes to the last partners instead, and a committee's budget to its parent. A budget
/// from a cycle that is ending returns even if the committee continues. A group that is still waiting for its voters first
/// returns all contributions, which can take several calls.
///
/// # Errors
/// The group can still decide, a proposal may still be executed, too many denominations are named, or the fund holds
/// none of them.
#[inline(never)]
pub fn wind_up_or_return_due_budget(
    mut deps: DepsMut,
    env: &Env,
    denoms: Vec<String>,
) -> Result<Response, ContractError> {
    let ended = check_ended_or_never_started(&deps, env)
        .and_then(|group| check_no_unfinished_proposal(deps.storage, env).map(|()| group));
    if ended.is_err()
        && let Some(expired) = budgets::budget_due_back(deps.as_ref(), env)
    {
        let returned = return_budget(&mut deps, env, Response::new(), expired.amount.amount)?;
        if !returned.events.is_empty() {
            return Ok(returned);
        }
    }
    let mut group = ended?;
    let denoms = denoms_or_default(deps.storage, denoms)?;
    let mut response = Response::new();
    if let Some(wait) = group.current_wait() {
        // An end date keeps anybody from joining, and so from deciding on the contributions that are still to return.
        let at = env.block.time.seconds();
        if wait.wind_up_from <= at && !group.is_past_sunset(env) {
            group.sunset = Some(at);
            group.save(deps.storage);
            response = response.add_event(FoundingEvent::FoundingAbandoned { at });
        }
        if !contributions::return_to_all(deps.storage, env, &mut response) {
            return Ok(response);
        }
    }
    response = settlement::settle_or_cancel_venture(&mut deps, env, response, Exit::Left)?;
    response = return_budget(&mut deps, env, response, Uint256::MAX)?;
    if let Some(heir) = heir(deps.storage, &group)? {
        response = assign_common_fund_to_heir(&mut deps, env, response, &heir, &denoms)?;
    }
    if response.events.is_empty() {
        return Err(WindingError::NothingLeft.into());
    }
    Ok(response)
}

/// Rules that name no heir fall back on the first one. Dropping an heir therefore never makes a site's host inherit.
fn heir(storage: &dyn Storage, group: &Group) -> Result<Option<Claimant>, ContractError> {
    let (_, current) = charter_in_force(storage);
    let first = charter_version(storage, Some(1))?.charter;
    let first_heir = first.spec().first_heir(group.founder.as_str());
    let heir = current.spec().heir.as_deref().or(first_heir);
    Ok(heir.map(|heir| Claimant::Address(heir.into())))
}

/// Checks that none of the latest 100 proposals can still be executed, so that winding up can't take the coins that one
/// needs.
fn check_no_unfinished_proposal(storage: &dyn Storage, env: &Env) -> Result<(), ContractError> {
    match unfinished_proposals(storage, env)?.first() {
        Some(&(proposal, _)) => Err(WindingError::Undone { proposal }.into()),
        None => Ok(()),
    }
}

/// Deduplicates the denominations. An empty list defaults to those that the treasury query shows.
fn denoms_or_default(
    storage: &dyn Storage,
    mut denoms: Vec<String>,
) -> Result<Vec<String>, ContractError> {
    if denoms.len() > MAX_DENOMS {
        return Err(WindingError::TooMany {
            limit: MAX_DENOMS,
            found: denoms.len(),
        }
        .into());
    }
    if denoms.is_empty() {
        let (_, charter) = charter_in_force(storage);
        (denoms, _) = ledger::first_denoms(storage, charter.spec().denoms());
    }
    denoms.sort_unstable();
    denoms.dedup();
    Ok(denoms)
}
