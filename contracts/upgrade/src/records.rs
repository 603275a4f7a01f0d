//! Converts one record. The keys are the same in both versions.

use cosmwasm_std::{HexBinary, StdError, StdResult};
use folkmoot_wire::{Decode, DecodeError, Encode, Version, from_record, to_record};

use crate::layouts::{Cycle, Desk, Group, ProposalState, Roster, Seat, Sums, Totals};

pub(crate) const OLD: Version = 2;
const NEW: Version = 1;

/// The keys of the charter in force, the group and the totals.
pub(crate) const SINGLES: &[u8] = b"cit";
/// The namespaces of the tables. All other keys hold JSON, which has not changed.
pub(crate) const TABLES: &[u8] = b"ABCDHJLNOPQRSTUVWXZabdklopqsuvxy";

/// Collects from the seats the values that version 2 did not store. Seats sort before the records that need the values.
#[derive(Encode, Decode, Default)]
pub(crate) struct SeatSummary {
    held: u32,
    first_admitted_at: Option<u64>,
}

/// Returns the new value for a key, or `None` if the value stays. Call it in key order.
pub(crate) fn convert(
    key: &[u8],
    value: &[u8],
    seats: &mut SeatSummary,
) -> StdResult<Option<Vec<u8>>> {
    let kind = match key {
        [kind] if SINGLES.contains(kind) => *kind,
        [0, 1, kind, ..] if TABLES.contains(kind) => *kind,
        _ => return Ok(None),
    };
    let converted = match value {
        [OLD, fields @ ..] => convert_fields(kind, fields, seats),
        [other, ..] => Err(DecodeError::new(format!(
            "its version is {other}, not {OLD}"
        ))),
        [] => Err(DecodeError::new("it is empty")),
    };
    converted.map(Some).map_err(|error| {
        let key = HexBinary::from(key);
        StdError::msg(format!("can't convert the record {key}: {error}"))
    })
}

fn convert_fields(
    kind: u8,
    fields: &[u8],
    seats: &mut SeatSummary,
) -> Result<Vec<u8>, DecodeError> {
    match kind {
        b'q' => rewrite(fields, ProposalState::upgraded),
        b'y' => rewrite(fields, Sums::upgraded),
        b'R' => rewrite(fields, Roster::upgraded),
        b'Q' => rewrite(fields, Desk::upgraded),
        b'C' => rewrite(fields, |mut cycle: Cycle| {
            // Release 26a1be1 gave weight to every pledge, however late.
            cycle.proposed_height = Some(u64::MAX);
            cycle
        }),
        b's' => rewrite(fields, |seat: Seat| {
            seats.held = seats.held.saturating_add(seat.left_at.is_none().into());
            seats.first_admitted_at.get_or_insert(seat.since);
            seat
        }),
        b't' => rewrite(fields, |mut totals: Totals| {
            totals.held = seats.held;
            totals
        }),
        b'i' => rewrite(fields, |mut group: Group| {
            // A founding that is never completed expires a year after this time. Without any known time it never
            // expires, as in release 26a1be1.
            let known = seats.first_admitted_at.or(group.founded_at);
            group.created_at = known.unwrap_or(u64::MAX);
            group
        }),
        _ => Ok([&[NEW], fields].concat()),
    }
}

fn rewrite<Old: Decode, New: Encode>(
    fields: &[u8],
    upgrade: impl FnOnce(Old) -> New,
) -> Result<Vec<u8>, DecodeError> {
    Ok(to_record(&upgrade(from_record(fields, OLD)?), vec![NEW]))
}
