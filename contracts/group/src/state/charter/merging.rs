//! Turns changes to named rules or bylaws into the equivalent whole replacement, so that both are validated and executed
//! by the same code.

use cosmwasm_std::Storage;
use folkmoot_api::changes::{merge_bylaws, merge_rules};

use crate::action::{Action, ActionError};
use crate::error::{BylawsError, ContractError};
use crate::state::bylaws::settings;
use crate::state::charter::charter_store::{charter_in_force, charter_version};

/// Merges the action's changes into the current charter or bylaws. Returns `None` for any other action.
#[inline(never)]
pub(crate) fn merge_changes_into_full_action(
    storage: &dyn Storage,
    action: &Action,
) -> Result<Option<Action>, ContractError> {
    Ok(match action {
        Action::ChangeRules { version, changes } => {
            let base = charter_version(storage, Some(*version))?.charter;
            let (version, current) = charter_in_force(storage);
            let merged = merge_rules(base.into_spec(), current.into_spec(), changes);
            let charter = Box::new(merged.map_err(ActionError::Change)?);
            Some(Action::AmendCharter { version, charter })
        }
        Action::ChangeBylaws(changes) => {
            let current = settings::load(storage).bylaws.ok_or(BylawsError::Missing)?;
            let merged = merge_bylaws(current, changes).map_err(ActionError::Change)?;
            Some(Action::AdoptBylaws(Box::new(merged)))
        }
        _ => None,
    })
}
