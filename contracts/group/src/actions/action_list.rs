//! Validates a proposal's list of actions as a whole.

use cosmwasm_std::{Deps, Env};
use folkmoot_rules::check_lines;
use folkmoot_wire::to_json;

use crate::action::{Action, ActionError};
use crate::actions::validation::check_action;
use crate::error::ContractError;
use crate::limits::MAX_ACTION_BYTES;

pub(crate) fn check_actions(
    deps: Deps,
    env: &Env,
    actions: &[Action],
) -> Result<(), ContractError> {
    let json = to_json(actions);
    let bytes = json.len();
    if bytes > MAX_ACTION_BYTES {
        return Err(ActionError::TooLong {
            limit: MAX_ACTION_BYTES,
            bytes,
        }
        .into());
    }
    actions
        .iter()
        .try_for_each(|action| check_action(deps, env, actions, action))?;
    // Check every string in the actions, including those that only another group would read.
    Ok(check_lines(
        "list of actions",
        &String::from_utf8_lossy(&json),
    )?)
}
