//! Migrates stored state from one contract version to the next.

use cosmwasm_std::{DepsMut, Env, Response, StdError, StdResult, Storage};
use cw_storage_plus::Item;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::charter::charter_store::charter_in_force;
use crate::error::{ContractError, FoundingError};
use crate::json::Json;
use crate::lifecycle::group::Group;
use crate::msg::MigrateMsg;
use crate::proposals::{proposal_store, voting_start};
use crate::seats::registry;
use crate::storage::TABLES;
use crate::table;

/// The contract's name in its stored state.
pub const CONTRACT_NAME: &str = "folkmoot-group";
/// The contract's version in its stored state.
pub const CONTRACT_VERSION: &str = env!("CARGO_PKG_VERSION");

/// Uses cw2's key and format, so that block explorers can read it.
const VERSION: Item<Json<StoredVersion>> = Item::new("contract_info");

/// The name and version of the contract that wrote the state.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
pub(crate) struct StoredVersion {
    pub contract: String,
    pub version: String,
}

impl StoredVersion {
    fn of_running_code() -> Self {
        Self {
            contract: CONTRACT_NAME.into(),
            version: CONTRACT_VERSION.into(),
        }
    }

    /// Parses the major, minor and patch numbers. Compared as text, 2.10.0 would sort before 2.9.0.
    fn parse_semver(&self) -> Option<[u64; 3]> {
        let mut parts = self.version.split('.').map(|part| part.parse().ok());
        let numbers = [parts.next()??, parts.next()??, parts.next()??];
        parts.next().is_none().then_some(numbers)
    }
}

pub(crate) fn write_version(storage: &mut dyn Storage) -> StdResult<()> {
    VERSION.save(storage, &Json(StoredVersion::of_running_code()))
}

pub(crate) fn stored_version(storage: &dyn Storage) -> StdResult<StoredVersion> {
    VERSION.load(storage).map(|Json(version)| version)
}

/// The first version whose records this code reads. Two releases with different records call themselves 0.2.0, so the
/// version alone proves nothing.
const OLDEST: [u64; 3] = [0, 2, 0];

/// Checks that the state is this contract's, of a version from [`OLDEST`] to this code's, and readable. Then marks it as
/// this code's. An error makes the chain undo the whole upgrade.
pub(crate) fn migrate(
    deps: DepsMut,
    env: &Env,
    _msg: MigrateMsg,
) -> Result<Response, ContractError> {
    let (stored, code) = (
        stored_version(deps.storage)?,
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
    check_state_is_readable(deps.storage).map_err(|error| {
        let (from, to) = (&stored.version, &code.version);
        StdError::msg(format!("can't migrate {from} to {to}: {error}"))
    })?;
    if matches!(stored.parse_semver(), Some([0, 4, 0 | 1])) {
        voting_start::record_upgrade_time_for_box_votes(deps.storage, env)?;
    }
    write_version(deps.storage)?;
    Ok(Response::new()
        .add_attribute("from", stored.version)
        .add_attribute("to", code.version))
}

/// Reads the records that every decision needs, and checks the versions at both ends of each table. The work does not
/// depend on the group's size.
fn check_state_is_readable(storage: &dyn Storage) -> Result<(), ContractError> {
    Group::load(storage)?;
    charter_in_force(storage)?;
    registry::totals(storage)?;
    registry::list(storage, None, Some(1))?;
    proposal_store::list(storage, None, Some(1), true)?;
    for namespace in TABLES {
        table::check_first_and_last_version(storage, *namespace)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::StoredVersion;

    #[test]
    fn versions_are_compared_as_numbers() {
        let version = |text: &str| StoredVersion {
            contract: "x".into(),
            version: text.into(),
        };
        assert!(version("2.10.0").parse_semver() > version("2.9.0").parse_semver());
        assert_eq!(version("2.9").parse_semver(), None);
        assert_eq!(version("2.9.0-rc").parse_semver(), None);
    }
}
