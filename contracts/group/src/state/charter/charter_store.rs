//! Storage for charters. Every version is kept, so that an open proposal keeps the rules it opened under.

use cosmwasm_std::Storage;
use folkmoot_wire::{Decode, Encode};

use crate::charter::CharterError;
use crate::error::ContractError;
use crate::msg::Height;
use crate::state::charter::Charter;
use crate::state::charter::checked::stored;
use crate::state::table::{Single, Table};

const IN_FORCE: Single<Version> = Single::new("c");
const REPLACED: Table<u32, Version> = Table::new("d");

/// One version of the charter.
#[derive(Encode, Decode, Clone, Debug)]
pub struct Version {
    /// The version number, starting at 1.
    pub number: u32,
    /// The block in which this version came into force.
    pub since_height: Height,
    /// The validated rules.
    #[serde(with = "stored")]
    pub charter: Charter,
    /// The version with which the special rules of this one were adopted, if the group has ever had any.
    #[serde(default)]
    pub special_rules: Option<u32>,
}

/// Stores the first charter.
pub fn save_first_charter(storage: &mut dyn Storage, height: Height, charter: Charter) {
    let first = Version {
        number: 1,
        since_height: height,
        charter,
        special_rules: None,
    };
    IN_FORCE.save(storage, &first);
}

/// Records that the founding completed in this block. The charter is in force from the end of the block.
pub fn mark_first_charter_in_force(storage: &mut dyn Storage, height: Height) {
    let mut first = IN_FORCE.load(storage);
    if first.since_height != height {
        first.since_height = height;
        IN_FORCE.save(storage, &first);
    }
}

/// Stores the next charter, which is in force immediately, and returns its version.
pub fn save_next_version(storage: &mut dyn Storage, height: Height, charter: Charter) -> u32 {
    let replaced = IN_FORCE.load(storage);
    REPLACED.save(storage, replaced.number, &replaced);
    let number = replaced.number.saturating_add(1);
    let next = Version {
        number,
        since_height: height,
        charter,
        special_rules: replaced.special_rules,
    };
    IN_FORCE.save(storage, &next);
    number
}

/// Records that the current version has special rules of its own, and returns that version.
pub(crate) fn mark_version_has_special_rules(storage: &mut dyn Storage) -> Version {
    let mut in_force = IN_FORCE.load(storage);
    in_force.special_rules = Some(in_force.number);
    IN_FORCE.save(storage, &in_force);
    in_force
}

/// Returns the current charter and its version.
pub fn charter_in_force(storage: &dyn Storage) -> (u32, Charter) {
    let version = IN_FORCE.load(storage);
    (version.number, version.charter)
}

/// Returns the given version of the charter, or the current one by default.
///
/// # Errors
/// The version doesn't exist.
pub fn charter_version(
    storage: &dyn Storage,
    number: Option<u32>,
) -> Result<Version, ContractError> {
    let in_force = IN_FORCE.load(storage);
    match number {
        Some(number) if number != in_force.number => load_replaced_version(storage, number),
        _ => Ok(in_force),
    }
}

/// Returns the given version of the charter, with the group accounts and the sunset of the current version.
///
/// # Errors
/// The version doesn't exist.
pub fn charter_with_current_accounts_and_sunset(
    storage: &dyn Storage,
    number: u32,
) -> Result<(Charter, Vec<String>, Option<u64>), ContractError> {
    let in_force = IN_FORCE.load(storage);
    let spec = in_force.charter.spec();
    let (accounts, sunset) = (spec.group_accounts.clone(), spec.sunset);
    let charter = if in_force.number == number {
        in_force.charter
    } else {
        load_replaced_version(storage, number)?.charter
    };
    Ok((charter, accounts, sunset))
}

/// Returns a version that is no longer in force.
pub(crate) fn load_replaced_version(
    storage: &dyn Storage,
    number: u32,
) -> Result<Version, ContractError> {
    let stored = REPLACED.may_load(storage, number);
    stored.ok_or_else(|| CharterError::UnknownVersion { version: number }.into())
}

/// Returns the charter that was in force at the start of a block, with the sunset of the current charter. Returns
/// `None` if the group wasn't founded yet.
pub fn charter_at(storage: &dyn Storage, height: Height) -> Option<(Version, Option<u64>)> {
    let mut version = IN_FORCE.load(storage);
    let sunset = version.charter.spec().sunset;
    while version.since_height >= height {
        let before = version.number.checked_sub(1).filter(|number| *number > 0)?;
        version = REPLACED.load(storage, before);
    }
    Some((version, sunset))
}
