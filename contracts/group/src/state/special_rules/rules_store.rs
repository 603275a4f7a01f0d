//! Stores the special rules. Each version of the charter points to its record, so a proposal reads both from the same
//! instant, and a group without special rules reads nothing more.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::changes::merge_special_rules;
use folkmoot_api::special_rules::SpecialRules;

use crate::action::{Action, ActionError};
use crate::error::ContractError;
use crate::events::SpecialRuleEvent;
use crate::state::charter::charter_store::{
    Version, charter_version, mark_version_has_special_rules,
};
use crate::state::charter::merging::merge_changes_into_full_action;
use crate::state::response::Response;
use crate::state::roles::holdover;
use crate::state::table::Table;

/// By the version of the charter with which they were adopted.
const RECORDS: Table<u32, SpecialRules> = Table::new("<");

/// Returns the special rules that go with a version of the charter.
#[inline(never)]
pub(crate) fn load_for_charter_version(storage: &dyn Storage, version: &Version) -> SpecialRules {
    match version.special_rules {
        Some(adopted) => RECORDS.load(storage, adopted),
        None => SpecialRules::default(),
    }
}

/// Returns the special rules in force.
#[inline(never)]
pub(crate) fn load(storage: &dyn Storage) -> Result<SpecialRules, ContractError> {
    Ok(load_for_charter_version(
        storage,
        &charter_version(storage, None)?,
    ))
}

/// Validates and stores the special rules of the charter that has just come into force.
#[inline(never)]
pub(crate) fn check_and_save_with_holdover(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    rules: &SpecialRules,
) -> Result<Response, ContractError> {
    let in_force = mark_version_has_special_rules(storage);
    rules.check(in_force.charter.spec())?;
    let version = in_force.number;
    RECORDS.save(storage, version, rules);
    holdover::copy_setting_to_rosters(storage, env, &rules.holdover);
    Ok(response.add_event(SpecialRuleEvent::SpecialRulesChanged { version }))
}

/// Checks that the special rules fit the charter after an action, whichever of the two it changes. Returns the new
/// special rules, if it changes them.
#[inline(never)]
pub(crate) fn checked_rules_after_action(
    storage: &dyn Storage,
    action: &Action,
) -> Result<Option<SpecialRules>, ContractError> {
    let changes = match action {
        Action::ChangeRules { changes, .. } => changes.as_slice(),
        Action::AmendCharter { .. } => &[],
        _ => return Ok(None),
    };
    let current = load(storage)?;
    let new = merge_special_rules(&current, changes).map_err(ActionError::Change)?;
    let rules = new.as_ref().unwrap_or(&current);
    if !rules.is_empty() {
        let replacement = merge_changes_into_full_action(storage, action)?;
        if let Action::AmendCharter { charter, .. } = replacement.as_ref().unwrap_or(action) {
            rules.check(charter)?;
        }
    }
    Ok(new)
}
