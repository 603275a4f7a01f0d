//! Storage for objections: the reason for each block and how it ended, by proposal version and seat.

use cosmwasm_std::Storage;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::msg::{ObjectionRef, ProposalId, Resolution, SeatId};
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;

/// Keyed by proposal, then by version and seat packed into one number, so that entries sort in that order.
const OBJECTIONS: Table<(u64, u64), StoredObjection> = Table::new("o");

/// One seat's objection to one version of a proposal.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug)]
pub struct StoredObjection {
    pub reason: String,
    /// When the objection was raised, in Unix seconds.
    pub at: u64,
    /// For a group seat, the mirror in which that group decided to object.
    pub mirror: Option<ProposalId>,
    /// How the seat resolved the objection and when, in Unix seconds.
    pub ended: Option<(Resolution, u64)>,
}

fn pack_version_and_seat(version: u32, seat: SeatId) -> u64 {
    u64::from(version).wrapping_shl(32) | u64::from(seat.0)
}

/// Records a seat's objection to a version, replacing any objection that the seat has resolved.
pub(crate) fn raise(
    storage: &mut dyn Storage,
    id: ProposalId,
    version: u32,
    seat: SeatId,
    objection: &StoredObjection,
) {
    OBJECTIONS.save(
        storage,
        (id.0, pack_version_and_seat(version, seat)),
        objection,
    );
}

/// Marks a seat's objection to a version as resolved. Does nothing if the seat has not objected.
pub(crate) fn mark_resolved(
    storage: &mut dyn Storage,
    id: ProposalId,
    version: u32,
    seat: SeatId,
    how: Resolution,
    now: u64,
) {
    let key = (id.0, pack_version_and_seat(version, seat));
    if let Some(mut objection) = OBJECTIONS.may_load(storage, key) {
        objection.ended = Some((how, now));
        OBJECTIONS.save(storage, key, &objection);
    }
}

pub(crate) fn list(
    storage: &dyn Storage,
    id: ProposalId,
    start_after: Option<ObjectionRef>,
    limit: Option<u32>,
) -> Vec<(ObjectionRef, StoredObjection)> {
    let behind = start_after.map(|last| pack_version_and_seat(last.version, last.seat));
    OBJECTIONS
        .range_with_key_prefix::<u64>(storage, id.0, bound_after(behind))
        .take(page_size(limit))
        .map(|(key, objection)| {
            let half = |bits: u64| u32::try_from(bits & u64::from(u32::MAX)).unwrap_or_default();
            let reference = ObjectionRef {
                version: half(key.wrapping_shr(32)),
                seat: SeatId(half(key)),
            };
            (reference, objection)
        })
        .collect()
}
