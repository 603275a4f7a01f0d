//! The history of pledges. A pledge gives weight only as far as it existed before the cycle was proposed.

use cosmwasm_std::{Order, Storage};
use cw_storage_plus::{Bound, Map};
use folkmoot_rules::{Height, Moment};

use crate::error::TreasuryError;
use crate::msg::SeatId;
use crate::state::abort::OrAbort;
use crate::state::seats::keys;
use crate::state::treasury::ledger;
use crate::state::treasury::stakes::{CYCLES, PLEDGED, STAKES, load, pledge};

/// The block in which a decision last gave each seat to another holder. Earlier pledges were not the new holder's.
const HOLDER_CHANGES: Map<u32, Height> = Map::new("j");

/// Records that a decision gives the seat to another holder.
pub(crate) fn record_holder_change(storage: &mut dyn Storage, height: Height, seat: SeatId) {
    HOLDER_CHANGES.save(storage, seat.0, &height).or_abort()
}

/// Whether a decision gave the seat to another holder at or after `height`.
pub(crate) fn changed_holder_since(storage: &dyn Storage, seat: SeatId, height: Height) -> bool {
    let handed = HOLDER_CHANGES.may_load(storage, seat.0).or_abort();
    handed.is_some_and(|handed| height <= handed)
}

/// Whether the seat went to another person at or after `height`, by a decision or by a handover.
pub(crate) fn changed_person_since(storage: &dyn Storage, seat: SeatId, height: Height) -> bool {
    changed_holder_since(storage, seat, height) || keys::handed_over_since(storage, seat, height)
}

/// Returns how much of a seat's contribution to a cycle its current holder had pledged by the start of a block.
fn pledged_before(
    storage: &dyn Storage,
    seat: SeatId,
    denom: &str,
    cycle: u32,
    height: Height,
) -> u128 {
    let current = load(storage, seat, denom).contribution(cycle);
    let later = Some(Bound::inclusive(height.0));
    let first = PLEDGED
        .range_with_key_prefix::<u64>(storage, (seat.0, denom), later)
        .next();
    let before = match first {
        None => return current,
        Some((_, before)) => before.filter(|pledge| pledge.cycle == cycle),
    };
    if changed_holder_since(storage, seat, height) {
        return 0;
    }
    before.map_or(0, |pledge| pledge.amount.min(current))
}

/// Reduces each pledge for the next cycle to what was pledged by the start of a block. The rest remains free stake.
pub(crate) fn cap_pledges_at_height(
    storage: &mut dyn Storage,
    now: Moment,
    denom: &str,
    seats: &[SeatId],
    height: Height,
) -> Result<(), TreasuryError> {
    let next = ledger::load_reserved(storage, denom).next_cycle();
    for seat in seats.iter().copied() {
        let pledged = load(storage, seat, denom).contribution(next);
        let kept = match pledged {
            0 => continue,
            _ => pledged_before(storage, seat, denom, next, height),
        };
        if kept < pledged {
            pledge(storage, now, seat, denom, kept)?;
        }
    }
    Ok(())
}

/// Returns the part of a seat's contribution that gives weight, or `None` if the cycle doesn't affect weights.
pub(crate) fn contribution_for_weight(
    storage: &dyn Storage,
    seat: SeatId,
    denom: &str,
    cycle: u32,
) -> Option<u128> {
    let Some(opened) = CYCLES.may_load(storage, (denom, cycle)) else {
        return Some(0);
    };
    let height = opened.proposed_height?;
    Some(pledged_before(storage, seat, denom, cycle, height))
}

/// Iterates over the seats whose share of a cycle hasn't become a claim, each with its oldest such cycle. It reads every
/// stake, so only a query may use it.
pub(crate) fn unsettled_shares<'a>(
    storage: &'a dyn Storage,
    denom: &'a str,
    last_cycle: u32,
) -> impl Iterator<Item = (SeatId, u32)> {
    let all = STAKES.range::<(u32, String)>(storage, None, None, Order::Ascending);
    let stakes = all.filter(move |((_, own), _)| own == denom);
    stakes.filter_map(move |((seat, _), stake)| {
        let committed = stake.committed.filter(|committed| !committed.settled);
        let opened = stake.pledge.filter(|pledge| pledge.cycle <= last_cycle);
        let cycle = committed.map(|committed| committed.cycle);
        let cycle = cycle.or(opened.map(|pledge| pledge.cycle))?;
        Some((SeatId(seat), cycle))
    })
}
