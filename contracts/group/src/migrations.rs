//! Migrates stored state from one contract version to the next.

use cosmwasm_std::{DepsMut, Env, Response, Storage};
use folkmoot_rules::Seconds;

use crate::error::{ContractError, FoundingError};
use crate::lifecycle::waiting;
use crate::msg::MigrateMsg;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::group::Group;
use crate::state::lifecycle::version::{StoredVersion, stored_version, write_version};
use crate::state::proposals::{proposal_store, voting_start};
use crate::state::seats::registry;
use crate::state::table;

/// The first version whose records this code reads. Two releases with different records call themselves 0.2.0, so the
/// version alone proves nothing.
const OLDEST: [u64; 3] = [0, 2, 0];

const LONGEST_TIMED_WAIT: Seconds = Seconds::days(90);

/// Checks that the state is this contract's, of a version from [`OLDEST`] to this code's, and readable. Then marks it as
/// this code's. An error makes the chain undo the whole upgrade.
pub(crate) fn migrate(
    deps: DepsMut,
    env: &Env,
    _msg: MigrateMsg,
) -> Result<Response, ContractError> {
    let (stored, code) = (
        stored_version(deps.storage),
        StoredVersion::of_running_code(),
    );
    let readable = matches!((stored.parse_semver(), code.parse_semver()), (Some(old), Some(new)) if OLDEST <= old && old <= new);
    if stored.contract != code.contract || !readable {
        return Err(FoundingError::Migration {
            stored: format!("{} {}", stored.contract, stored.version),
            code: format!("{} {}", code.contract, code.version),
        }
        .into());
    }
    table::check_versions(deps.storage)?;
    read_essential_records(deps.storage);
    if matches!(stored.parse_semver(), Some([0, 4, 0 | 1])) {
        voting_start::record_upgrade_time_for_box_votes(deps.storage, env);
    }
    if stored.parse_semver() < Some([0, 5, 0]) {
        continue_timed_wait(deps.storage, env);
    }
    write_version(deps.storage);
    Ok(Response::new()
        .add_attribute("from", stored.version)
        .add_attribute("to", code.version))
}

/// Earlier contracts waited for the founding voters for a limited time. A group that is within that time now waits without a
/// limit, and no other group waits.
fn continue_timed_wait(storage: &mut dyn Storage, env: &Env) {
    let mut group = Group::load(storage);
    let (Some(founded_at), Some(voters)) = (group.founded_at, group.founding_voters) else {
        return;
    };
    let latest = LONGEST_TIMED_WAIT.after(founded_at);
    let until = group.wait_until.unwrap_or(latest).min(latest);
    let is_short = !group.has_voters && registry::totals(storage).all.seats <= voters / 2;
    if is_short && env.block.time.seconds() < until {
        waiting::start_if_voters_are_absent(storage, &mut group);
        group.save(storage);
    }
}

/// Reads the records that every decision needs, which aborts the migration if one is corrupt. The work does not depend on
/// the group's size.
fn read_essential_records(storage: &dyn Storage) {
    Group::load(storage);
    charter_in_force(storage);
    registry::totals(storage);
    registry::list(storage, None, Some(1));
    proposal_store::list(storage, None, Some(1), true);
}
