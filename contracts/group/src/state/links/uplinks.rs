//! Storage for links to parent groups. Links to member groups are stored as group seats.

use cosmwasm_std::{Addr, Order, Storage};
use folkmoot_rules::{Height, Seconds};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

const UPLINKS: Table<&str, Uplink> = Table::new("l");

/// A link to a parent group, or an offer to join one.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct Uplink {
    /// The agreed or offered lead time.
    pub lead_time: Seconds,
    /// The height at which both groups had agreed. `None` for an offer.
    pub since_height: Option<Height>,
}

pub(crate) fn load(storage: &dyn Storage, group: &str) -> Option<Uplink> {
    UPLINKS.may_load(storage, group)
}

pub(crate) fn save(storage: &mut dyn Storage, group: &Addr, uplink: &Uplink) {
    UPLINKS.save(storage, group.as_str(), uplink);
}

pub(crate) fn remove(storage: &mut dyn Storage, group: &Addr) {
    UPLINKS.remove(storage, group.as_str());
}

/// Returns all links and offers. Their number is bounded.
pub(crate) fn all(storage: &dyn Storage) -> Vec<(String, Uplink)> {
    UPLINKS
        .range(storage, None, None, Order::Ascending)
        .collect()
}

pub(crate) fn list(
    storage: &dyn Storage,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Vec<(String, Uplink)> {
    UPLINKS
        .range(storage, bound_after(start_after), None, Order::Ascending)
        .take(page_size(limit))
        .collect()
}
