//! Keeps the holders of some roles in office after their terms, until they have successors.

use cosmwasm_std::{Env, Storage};

use crate::state::charter::charter_store::charter_in_force;
use crate::state::roles::roster::Roster;

/// Copies the special rules' setting to each roster, so that checking a holder needs no other record.
pub(crate) fn copy_setting_to_rosters(storage: &mut dyn Storage, env: &Env, roles: &[String]) {
    let (_, charter) = charter_in_force(storage);
    for role in &charter.spec().roles {
        let mut roster = Roster::load(storage, Some(&role.name));
        if roster.set_holdover(roles.contains(&role.name), env.block.time.seconds()) {
            roster.save(storage, Some(&role.name));
        }
    }
}
