//! Storage for the earlier versions of amended proposals.

use cosmwasm_std::Storage;
use folkmoot_wire::{Decode, Encode};

use crate::msg::ProposalId;
use crate::state::proposals::content_hash::ContentHash;
use crate::state::table::Table;

const VERSIONS: Table<(u64, u32), PastVersion> = Table::new("v");

/// A version that an amendment replaced. Its text and actions remain only in the transaction that submitted it.
#[derive(Encode, Decode, Clone, Debug)]
pub struct PastVersion {
    pub title: String,
    pub content_hash: ContentHash,
    /// When voting began, in Unix seconds.
    pub opened_at: u64,
    /// When voting ended, in Unix seconds.
    pub deadline: u64,
    /// The number of seats that voted yes, abstained, stood aside, blocked and were not cast.
    pub seats: [u32; 5],
}

pub(crate) fn save(storage: &mut dyn Storage, id: ProposalId, version: u32, past: &PastVersion) {
    VERSIONS.save(storage, (id.0, version), past);
}

/// Returns all earlier versions. Their number is bounded.
pub(crate) fn all(storage: &dyn Storage, id: ProposalId) -> Vec<(u32, PastVersion)> {
    VERSIONS
        .range_with_key_prefix(storage, id.0, None)
        .collect()
}
