//! Puts a new group's first officers in office: the founder reserves the places, and other members confirm the people.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::founding::{
    CONFIRMATIONS, ConfirmOfficers, MAX_OFFICERS, MEMBERS_WAIT, Officer, Person, RESERVATION,
    Reservation,
};
use folkmoot_api::special_rules::is_unlimited_role;

use crate::action::Action;
use crate::charter::Filling;
use crate::error::{ContractError, InvitationError, RoleError, SeatError};
use crate::events::FoundingEvent;
use crate::msg::SeatId;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::roles::roster::Roster;
use crate::state::roles::{appointments, reservations};
use crate::state::seats::{batches, registry};
use crate::state::special_rules::history::{self, Step};

/// Reserves the offices. The caller must check that the group isn't founded yet.
pub(crate) fn reserve_offices(
    storage: &mut dyn Storage,
    now: u64,
    officers: Vec<Officer>,
) -> Result<(), ContractError> {
    if officers.len() > MAX_OFFICERS {
        return Err(SeatError::TooMany {
            limit: MAX_OFFICERS,
            what: "founding officers",
        }
        .into());
    }
    let (_, charter) = charter_in_force(storage);
    let mut reserved: Vec<Reservation> = Vec::new();
    for officer in officers {
        let role = officer.role.clone();
        let Some(spec) = charter.spec().role(&role) else {
            return Err(RoleError::Unknown { role }.into());
        };
        if is_unlimited_role(charter.spec(), &role) {
            return Err(InvitationError::UnlimitedRole { role }.into());
        }
        let latest = spec.term.map_or(u64::MAX, |term| term.after(now));
        if officer
            .until
            .is_some_and(|until| until <= now || until > latest)
        {
            return Err(InvitationError::FirstTerm { role }.into());
        }
        let mut taken = 0_u32;
        for earlier in &reserved {
            if earlier.officer.role == role {
                if earlier.officer.person == officer.person {
                    return Err(InvitationError::Officer { role }.into());
                }
                taken = taken.saturating_add(1);
            }
        }
        let places = spec.places;
        if taken >= places {
            return Err(RoleError::Full { role, places }.into());
        }
        let seat = match officer.person {
            Person::Seat(seat) => {
                appointments::check_active_personal_seat(storage, seat)?;
                Some(seat)
            }
            Person::Invited(index) if batches::is_unclaimed_founding_invitation(storage, index) => {
                None
            }
            _ => return Err(InvitationError::Officer { role }.into()),
        };
        let lapses = RESERVATION
            .after(now)
            .min(officer.until.unwrap_or(u64::MAX));
        reserved.push(Reservation::new(officer, seat, lapses));
    }
    reservations::save(storage, reserved);
    Ok(())
}

/// Returns when invited people who haven't joined stop counting as possible confirmers, in Unix seconds.
pub(super) fn expects_members_until(group: &Group) -> u64 {
    MEMBERS_WAIT.after(group.founded_at.unwrap_or(group.created_at))
}

/// Counts the seats that aren't groups'.
pub(super) fn count_people(storage: &dyn Storage) -> u32 {
    let groups = registry::group_seats(storage, None, usize::MAX).len();
    let groups = u32::try_from(groups).unwrap_or_default();
    registry::totals(storage).held.saturating_sub(groups)
}

/// Returns how many other people must confirm an officer. Member groups can't, so they don't count.
pub(super) fn confirmations_needed(storage: &dyn Storage, group: &Group, now: u64) -> u32 {
    let mut people = count_people(storage);
    if now < expects_members_until(group)
        && let Some(batch) = batches::first_batch(storage)
    {
        people = people.saturating_add(batch.spec.count.saturating_sub(batch.claimed));
    }
    people.saturating_sub(1).min(CONFIRMATIONS)
}

/// Message from a person's seat: confirms founding officers. An officer with enough confirmations takes office.
///
/// # Errors
/// The group is waiting for its founding members, or none of the seats needs the sender's confirmation.
#[inline(never)]
pub(crate) fn confirm_officers_and_install(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    msg: &ConfirmOfficers,
) -> Result<Response, ContractError> {
    let group = Group::require_active_and_seal(&mut deps, env)?;
    let (by, _) = caller.seat(info)?;
    let needed = confirmations_needed(deps.storage, &group, env.block.time.seconds());
    let response = confirm_and_install_officers(deps.storage, env, by, &msg.seats, needed)?;
    if response.events.is_empty() {
        return Err(InvitationError::NothingToConfirm.into());
    }
    Ok(response)
}

/// Gives the reserved offices to a founder who is alone, and neither invites nor awaits anybody.
pub(crate) fn give_offices_to_sole_founder(
    storage: &mut dyn Storage,
    env: &Env,
) -> Result<Response, ContractError> {
    let is_alone = reservations::founder_has_set_up(storage)
        && registry::totals(storage).ever == 1
        && batches::first_batch(storage).is_none()
        && Group::load(storage).voters_wait.is_none();
    if is_alone {
        confirm_and_install_officers(storage, env, SeatId(1), &[SeatId(1)], 0)
    } else {
        Ok(Response::new())
    }
}

#[inline(never)]
fn confirm_and_install_officers(
    storage: &mut dyn Storage,
    env: &Env,
    by: SeatId,
    seats: &[SeatId],
    needed: u32,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let mut response = Response::new();
    let mut all = reservations::load_unexpired(storage, now)?;
    for reservation in &mut all {
        if let Some(seat) = reservation.seat
            && seats.contains(&seat)
            && reservation.accepts_confirmation_by(by)
        {
            reservation.confirmed_by.push(by);
            let role = &reservation.officer.role;
            response = response.add_event(FoundingEvent::OfficerConfirmed { role, seat, by });
        }
    }
    reservations::save(storage, all);
    // Filling a role ends the reservation, and the role's other reservations if it is now full.
    loop {
        let all = reservations::load_unexpired(storage, now)?;
        let confirmed = all.iter().find_map(|reservation| {
            let seat = reservation.seat.filter(|seat| seats.contains(seat))?;
            reservation
                .has_enough(needed)
                .then_some((&reservation.officer, seat))
        });
        let Some((officer, seat)) = confirmed else {
            return Ok(response);
        };
        response = take_office(storage, env, response, officer, seat)?;
    }
}

fn take_office(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    officer: &Officer,
    seat: SeatId,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let role = appointments::load_role(storage, &officer.role)?;
    let until = officer.until.or(role.term.map(|term| term.after(now)));
    let roster = Roster::load(storage, Some(&role.name));
    let tenure = appointments::Tenure {
        seat,
        until,
        called: false,
    };
    let response = appointments::install_holder_replacing_overdue(
        storage, env, response, &role, roster, tenure,
    )?;
    let mut roster = Roster::load(storage, Some(&role.name));
    if let Person::Elected { .. } = officer.person {
        let appointment = Action::Appoint {
            seat,
            role: Some(role.name.clone()),
            apprentice: false,
        };
        history::record_if_role_holders_change(storage, env, &appointment, Step::Executing)?;
    } else {
        roster.founders.push(seat);
    }
    if role.filling == Filling::Rotation {
        roster.last = Some(seat);
    }
    roster.save(storage, Some(&role.name));
    Ok(response)
}
