//! Storage for the offices that the founder has reserved. A reservation gives no power.

use cosmwasm_std::Storage;
use folkmoot_api::founding::{Person, Reservation};

use crate::error::ContractError;
use crate::msg::SeatId;
use crate::state::seats::{batches, registry};
use crate::state::table::Single;

const RESERVATIONS: Single<Vec<Reservation>> = Single::new("&");

/// Whether the founder has sent `set_up`, even without officers.
pub(crate) fn founder_has_set_up(storage: &dyn Storage) -> bool {
    RESERVATIONS.exists(storage)
}

pub(crate) fn save(storage: &mut dyn Storage, all: Vec<Reservation>) {
    RESERVATIONS.save(storage, &all);
}

#[inline(never)]
fn load(storage: &dyn Storage) -> Vec<Reservation> {
    RESERVATIONS.may_load(storage).unwrap_or_default()
}

/// Returns the reservations that haven't lapsed. An office waits for an invited person only while that person can join.
pub(crate) fn load_unexpired(
    storage: &dyn Storage,
    now: u64,
) -> Result<Vec<Reservation>, ContractError> {
    let mut all = load(storage);
    if all.is_empty() {
        return Ok(all);
    }
    let join_by = match batches::first_batch(storage) {
        Some(batch) if !registry::load(storage, batch.spec.inviter)?.has_left() => batch.until,
        _ => now,
    };
    for reservation in &mut all {
        if reservation.seat.is_none() {
            reservation.lapses = reservation.lapses.min(join_by);
        }
    }
    remove_where(&mut all, &|reservation| reservation.lapses <= now);
    Ok(all)
}

/// Counts a role's reserved places.
pub(crate) fn count_for_role(
    storage: &dyn Storage,
    role: &str,
    now: u64,
) -> Result<usize, ContractError> {
    let all = load_unexpired(storage, now)?;
    Ok(all
        .iter()
        .filter(|place| place.officer.role == role)
        .count())
}

/// Records the seat that a founding invitation has created.
pub(crate) fn record_claimed_seat(storage: &mut dyn Storage, index: u32, seat: SeatId) {
    let mut all = load(storage);
    let mut is_officer = false;
    for reservation in &mut all {
        if reservation.officer.person == Person::Invited(index) {
            reservation.seat = Some(seat);
            is_officer = true;
        }
    }
    if is_officer {
        save(storage, all);
    }
}

/// Ends the reservations of a role and a seat, where `None` matches all. Returns whether there were any.
#[inline(never)]
pub(crate) fn end_matching(
    storage: &mut dyn Storage,
    role: Option<&str>,
    seat: Option<SeatId>,
) -> bool {
    let mut all = load(storage);
    let before = all.len();
    remove_where(&mut all, &|reservation| {
        role.is_none_or(|role| reservation.officer.role == role)
            && (seat.is_none() || reservation.seat == seat)
    });
    let has_changed = all.len() < before;
    if has_changed {
        save(storage, all);
    }
    has_changed
}

/// Takes a trait object, so that the wasm has one copy of the loop.
#[inline(never)]
fn remove_where(all: &mut Vec<Reservation>, has_ended: &dyn Fn(&Reservation) -> bool) {
    all.retain(|reservation| !has_ended(reservation));
}
