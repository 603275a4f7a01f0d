//! Detects that the group has ended: its sunset has passed, its last voter has left, or it never had a voter.

use cosmwasm_std::{DepsMut, Env, Storage};

use crate::error::{ContractError, Ending, WindingError};
use crate::limits::MAX_WAIT_SECONDS;
use crate::state::lifecycle::group::{Group, check_no_outside_admin};
use crate::state::seats::registry;

/// Checks that the group can no longer decide anything, or never could.
///
/// # Errors
/// The group can still decide, or may yet become able to.
pub(crate) fn check_ended_or_never_started(
    deps: &DepsMut,
    env: &Env,
) -> Result<Group, ContractError> {
    let group = Group::load(deps.storage);
    if has_ended(deps.storage, env) {
        return Ok(group);
    }
    let until = deadline_for_first_voter(&group);
    let unsealed = !group.sealed && check_no_outside_admin(deps.as_ref(), env).is_err();
    let is_stuck = unsealed || group.current_wait().is_some();
    if is_stuck && until <= env.block.time.seconds() {
        return Ok(group);
    }
    let seats = registry::totals(deps.storage).all.seats;
    if is_stuck || group.founded_at.is_none() || seats == 0 {
        return Err(WindingError::Waits { seats, until }.into());
    }
    Err(WindingError::Alive {
        seats,
        ending: match group.sunset {
            Some(sunset) => Ending::Sunset { sunset },
            None => Ending::NoSunset,
        },
    }
    .into())
}

/// Whether the sunset has passed, the last voting seat has left, or the wait for a first voting seat has expired.
pub(crate) fn has_ended(storage: &dyn Storage, env: &Env) -> bool {
    let group = Group::load(storage);
    if group.is_past_sunset(env) {
        return true;
    }
    let totals = registry::totals(storage);
    match group.founded_at {
        Some(_) if totals.all.seats > 0 => false,
        Some(_) if totals.voted => true,
        _ => deadline_for_first_voter(&group) <= env.block.time.seconds(),
    }
}

/// Returns the deadline for the group to get its first voting seat, in Unix seconds.
pub(crate) fn deadline_for_first_voter(group: &Group) -> u64 {
    let began = group.founded_at.unwrap_or(group.created_at);
    began.saturating_add(MAX_WAIT_SECONDS)
}
