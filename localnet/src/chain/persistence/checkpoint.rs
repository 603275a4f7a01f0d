//! Records where a hosted chain changed to a later release of its contracts, so that a replay can change at the same block.

use std::collections::BTreeMap;
use std::rc::Rc;

use cosmwasm_std::{Addr, HexBinary};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::database::{Database, FileError};
use crate::chain::machine::Machine;
use crate::chain::store::Store;
use crate::chain::wasm::{self, Ctx, version_numbers};
use crate::config::NativeCode;

/// The version of each contract that is stored at genesis, by name. Together they identify a release.
pub type Versions = BTreeMap<String, String>;

/// An upgrade of a hosted chain's contracts.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Checkpoint {
    /// The last block that the earlier release made.
    pub height: u64,
    /// The hash of the state that the earlier release left.
    pub state_hash: HexBinary,
    /// The contracts' versions after the upgrade, by name.
    pub versions: Versions,
}

impl Checkpoint {
    const KEY: &str = "checkpoints";

    pub(crate) fn read(database: &Database) -> Result<Vec<Self>, FileError> {
        Ok(database.meta(Self::KEY)?.unwrap_or_default())
    }
}

pub(crate) fn state_hash(store: &Store) -> HexBinary {
    let mut hash = Sha256::new();
    for part in store.records().flat_map(<[_; 2]>::from) {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    hash.finalize().to_vec().into()
}

/// If `codes` are of a later release than the one that made block `height`, writes a checkpoint and migrates the contracts.
pub fn upgrade(
    machine: &mut Machine,
    database: &Database,
    height: u64,
    codes: &[NativeCode],
) -> Result<(), FileError> {
    let mut checkpoints = Checkpoint::read(database)?;
    let before = match checkpoints.last() {
        Some(last) => last.versions.clone(),
        None => genesis_versions(machine.storage()),
    };
    let mut versions = before.clone();
    for code in codes.iter().filter(|code| before.contains_key(&code.name)) {
        versions.insert(code.name.clone(), code.version.clone());
    }
    if versions == before {
        return Ok(());
    }
    check_order(&before, &versions).map_err(FileError::Invalid)?;
    let state_hash = state_hash(machine.storage());
    migrate_contracts(machine, &versions);
    tracing::info!(height, %state_hash, ?versions, "upgraded the contracts");
    checkpoints.push(Checkpoint {
        height,
        state_hash,
        versions,
    });
    database.set_meta(Checkpoint::KEY, &checkpoints)
}

/// Refuses a return to an earlier version, which would bring back its faults and may not read later records.
pub fn check_order(before: &Versions, after: &Versions) -> Result<(), String> {
    for (name, old) in before {
        let new = after
            .get(name)
            .ok_or_else(|| format!("an upgrade gives no version for {name}"))?;
        if version_numbers(new) < version_numbers(old) {
            return Err(format!(
                "the chain has run {name} {old}, and can't go back to {new}"
            ));
        }
    }
    Ok(())
}

/// Calls `migrate` on each instance of these contracts. An instance that refuses keeps its records, so that one damaged
/// group can't stop a whole site.
pub(crate) fn migrate_contracts(machine: &mut Machine, versions: &Versions) {
    let keeper = Rc::clone(&machine.keeper);
    let block = machine.app.block_info();
    machine.meter.start(u64::MAX);
    for (code_id, _) in wasm::codes(machine.view()) {
        let native = wasm::native_of(machine.view(), code_id);
        if !native.is_ok_and(|(name, _)| versions.contains_key(&name)) {
            continue;
        }
        for address in wasm::contracts_of_code(machine.view(), code_id) {
            let migrated = machine.app.init_modules(|router, api, storage| {
                let ctx = Ctx {
                    api,
                    router,
                    block: &block,
                };
                keeper.migrate_in_place(&ctx, storage, &Addr::unchecked(&address), code_id)
            });
            if let Err(error) = migrated {
                tracing::warn!(%address, %error, "a contract's records were not migrated");
            }
        }
    }
    machine.commit();
}

fn genesis_versions(store: &Store) -> Versions {
    let codes = wasm::genesis_codes(store).into_iter();
    codes
        .filter_map(|(id, _)| wasm::native_of(store, id).ok())
        .collect()
}
