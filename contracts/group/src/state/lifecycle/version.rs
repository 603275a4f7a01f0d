//! The name and version of the contract that wrote the state.

use cosmwasm_std::Storage;
use cw_storage_plus::Item;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::json::Json;
use crate::state::abort::OrAbort;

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
    pub(crate) fn of_running_code() -> Self {
        Self {
            contract: CONTRACT_NAME.into(),
            version: CONTRACT_VERSION.into(),
        }
    }

    /// Parses the major, minor and patch numbers. Compared as text, 2.10.0 would sort before 2.9.0.
    pub(crate) fn parse_semver(&self) -> Option<[u64; 3]> {
        let mut parts = self.version.split('.').map(|part| part.parse().ok());
        let numbers = [parts.next()??, parts.next()??, parts.next()??];
        parts.next().is_none().then_some(numbers)
    }
}

pub(crate) fn write_version(storage: &mut dyn Storage) {
    VERSION
        .save(storage, &Json(StoredVersion::of_running_code()))
        .or_abort()
}

pub(crate) fn stored_version(storage: &dyn Storage) -> StoredVersion {
    VERSION.load(storage).or_abort().0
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
