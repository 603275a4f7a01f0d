//! Validates elections and their candidates.

use cosmwasm_std::Storage;
use folkmoot_api::bylaws::{Election, Method};

use crate::error::{BylawsError, ContractError};
use crate::limits::MAX_CANDIDATES;
use crate::msg::{Height, SeatId};
use crate::state::bylaws::settings::{check_distinct_personal_seats, check_range};
use crate::state::roles::appointments;
use crate::state::roles::roster::Roster;
use crate::state::treasury::stakes::changed_person_since;

/// Checks that the role has room for the winners once the outgoing holders have left. A role that was made smaller
/// can have more outgoing holders than places.
pub(crate) fn check_election(
    storage: &dyn Storage,
    now: u64,
    election: &Election,
) -> Result<(), ContractError> {
    let role = appointments::load_role(storage, &election.role)?;
    check_distinct_personal_seats(storage, &election.outgoing)?;
    let roster = Roster::load(storage, Some(&election.role));
    if let Some(seat) = election
        .outgoing
        .iter()
        .find(|seat| !roster.is_held_by(**seat, now))
    {
        return Err(appointments::not_held_error(*seat, Some(&election.role)).into());
    }
    if let Method::UpTo(marks) = election.method {
        check_range(
            "the number of marks",
            marks.into(),
            1,
            MAX_CANDIDATES as u64,
        )?;
    }
    let outgoing = election.outgoing.len() as u64;
    let holders = roster.count_holders_except(None, now) as u64;
    let room = u64::from(role.places)
        .saturating_add(outgoing)
        .saturating_sub(holders);
    check_range(
        "the number of places",
        election.places.into(),
        outgoing.min(room).max(1),
        room,
    )
}

/// A holder who won somebody else's place would unseat them, and leave the place empty.
pub(crate) fn check_candidate(
    storage: &dyn Storage,
    now: u64,
    election: &Election,
    opened: Height,
    seat: SeatId,
) -> Result<(), ContractError> {
    if changed_person_since(storage, seat, opened) {
        return Err(BylawsError::NewHolder.into());
    }
    let roster = Roster::load(storage, Some(&election.role));
    let keeps_place =
        roster.is_held_by(seat, now) && !roster.must_yield_to_members_choice(seat, opened);
    if keeps_place && !election.outgoing.contains(&seat) {
        return Err(BylawsError::InOffice.into());
    }
    Ok(())
}
