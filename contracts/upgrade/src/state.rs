//! Recognises and converts the whole storage of one group.

use cosmwasm_std::{Order, Record, StdResult, Storage};
use folkmoot_wire::{Decode, Encode, from_json, to_json};

use crate::records::{self, OLD, SINGLES, SeatSummary, TABLES};

/// The key under which cw2 stores a contract's name and version.
const CONTRACT_INFO: &[u8] = b"contract_info";
const GROUP: &str = "folkmoot-group";

#[derive(Encode, Decode)]
struct ContractInfo {
    contract: String,
    version: String,
}

/// Converts the storage of one contract if it is a group of release 26a1be1, and returns whether it did.
///
/// # Errors
/// A record is damaged or of another version. The storage is then unchanged.
pub fn convert(storage: &mut dyn Storage) -> StdResult<bool> {
    if !is_old_group(storage) {
        return Ok(false);
    }
    let mut seats = SeatSummary::default();
    let mut converted = Vec::new();
    for (key, value) in storage.range(None, None, Order::Ascending) {
        converted.extend(records::convert(&key, &value, &mut seats)?.map(|value| (key, value)));
    }
    for (key, value) in converted {
        storage.set(&key, &value);
    }
    mark_converted(storage);
    Ok(true)
}

/// Release f30740b also calls itself 0.2.0, so only the records tell the two apart.
pub(crate) fn is_old_group(storage: &dyn Storage) -> bool {
    let info = storage.get(CONTRACT_INFO);
    let info = info.and_then(|json| from_json::<ContractInfo>(&json).ok());
    info.is_some_and(|info| info.contract == GROUP && info.version == "0.2.0")
        && sample(storage).any(|(_, value)| value.first() == Some(&OLD))
}

/// Returns the single records and both ends of each table: all that the group's `migrate` reads.
pub(crate) fn sample(storage: &dyn Storage) -> impl Iterator<Item = Record> {
    let singles = SINGLES
        .iter()
        .filter_map(|key| Some((vec![*key], storage.get(&[*key])?)));
    let ends = TABLES.iter().flat_map(move |table| {
        let (start, end) = ([0, 1, *table], [0, 1, table.saturating_add(1)]);
        [Order::Ascending, Order::Descending]
            .into_iter()
            .filter_map(move |order| storage.range(Some(&start), Some(&end), order).next())
    });
    singles.chain(ends)
}

/// Renames the contract, so that no group code accepts the half-converted state.
pub(crate) fn mark_converting(storage: &mut dyn Storage) {
    mark(storage, env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
}

/// The version is fixed: later contracts migrate from 0.3.0 like any other group.
pub(crate) fn mark_converted(storage: &mut dyn Storage) {
    mark(storage, GROUP, "0.3.0");
}

fn mark(storage: &mut dyn Storage, contract: &str, version: &str) {
    let info = ContractInfo {
        contract: contract.to_owned(),
        version: version.to_owned(),
    };
    storage.set(CONTRACT_INFO, &to_json(&info));
}
