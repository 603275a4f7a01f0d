//! Storage for the offices that the founder or a decision has reserved. A reservation gives no power.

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
    for reservation in &mut all {
        if reservation.seat.is_none()
            && let Some((batch, _)) = invitation_of(reservation.officer.person)
        {
            let batch = batches::load(storage, batch)?;
            let can_join = !registry::load(storage, batch.spec.inviter)?.has_left();
            reservation.lapses = reservation
                .lapses
                .min(if can_join { batch.until } else { now });
        }
    }
    remove_where(&mut all, &|reservation| reservation.lapses <= now);
    Ok(all)
}

/// Returns the batch and the index of the person's invitation.
const fn invitation_of(person: Person) -> Option<(u32, u32)> {
    match person {
        Person::Invited(index) => Some((batches::FIRST, index)),
        Person::Elected { batch, index, .. } => Some((batch, index)),
        _ => None,
    }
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

/// Records the seat that an invitation has created.
pub(crate) fn record_claimed_seat(storage: &mut dyn Storage, batch: u32, index: u32, seat: SeatId) {
    let mut all = load(storage);
    let mut is_officer = false;
    for reservation in &mut all {
        if invitation_of(reservation.officer.person) == Some((batch, index)) {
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
