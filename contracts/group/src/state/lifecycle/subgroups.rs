//! Storage for the groups that this group has founded.

use cosmwasm_std::{Order, Storage};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::msg::{Height, ProposalId};
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

const SUBGROUPS: Table<u32, Subgroup> = Table::new("B");

/// A group that this group founded.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Subgroup {
    pub address: String,
    /// The name at the time of founding.
    pub name: String,
    /// The proposal that founded the subgroup.
    pub proposal: ProposalId,
    /// When the subgroup was founded, in Unix seconds.
    pub at: u64,
    /// The block in which it was founded.
    pub height: Height,
}

/// Appends a subgroup to the list.
pub(crate) fn append(storage: &mut dyn Storage, subgroup: &Subgroup) {
    let number = SUBGROUPS.last_key(storage).unwrap_or_default();
    SUBGROUPS.save(storage, number.saturating_add(1), subgroup);
}

/// Returns the address of the subgroup that was founded last.
pub(crate) fn newest_address(storage: &dyn Storage) -> String {
    let number = SUBGROUPS.last_key(storage).unwrap_or_default();
    SUBGROUPS.load(storage, number).address
}

/// Returns a page of subgroups, in founding order.
pub(crate) fn list(
    storage: &dyn Storage,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Vec<(u32, Subgroup)> {
    SUBGROUPS
        .range(storage, bound_after(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .collect()
}
