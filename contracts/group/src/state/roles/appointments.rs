//! Fills and vacates roles. A decision can always do both, and a role may also be filled by acclamation or rotation.
//! Nothing here waits for a particular person, and terms expire without a transaction.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::special_rules::is_unlimited_role;

use crate::charter::{CharterSpec, Filling, Role};
use crate::error::{ContractError, InvitationError, RoleError, SeatError};
use crate::events::{Event, FoundingEvent, RoleEvent};
use crate::limits::MAX_REPRESENTATIVES;
use crate::msg::{Height, SeatId, Standing};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::state::roles::reservations;
use crate::state::roles::roster::{RoleActivity, Roster, end_role, find_open_nomination};
use crate::state::roles::rotation::{Turn, next_turn};
use crate::state::seats::active::{load_active, may_load_active, report_seat_gone};
use crate::state::seats::seat::Seat;

/// Looks up a role in the current charter.
pub(crate) fn load_role(storage: &dyn Storage, name: &str) -> Result<Role, ContractError> {
    let (_, charter) = charter_in_force(storage);
    let unknown = || RoleError::Unknown { role: name.into() };
    Ok(charter.spec().role(name).cloned().ok_or_else(unknown)?)
}

/// Checks that a seat can hold an office: it has not ended and is not a group seat. Any standing qualifies.
pub(crate) fn check_active_personal_seat(
    storage: &dyn Storage,
    id: SeatId,
) -> Result<(), ContractError> {
    Ok(check_not_group_seat(
        id,
        load_active(storage, id)?.as_ref(),
    )?)
}

const fn check_not_group_seat(id: SeatId, seat: &Seat) -> Result<(), RoleError> {
    if seat.is_group() {
        return Err(RoleError::GroupSeat { seat: id });
    }
    Ok(())
}

/// Checks that the role has a free place, not counting one that `seat` already holds. A holder whose term is over
/// gives way to a successor.
pub(crate) fn check_free_place(
    roster: &Roster,
    role: &Role,
    seat: Option<SeatId>,
    now: u64,
) -> Result<(), RoleError> {
    let others = roster
        .holders_in_term(now)
        .filter(|holding| Some(holding.seat) != seat);
    if others.count() >= role.places as usize {
        return Err(RoleError::Full {
            role: role.name.clone(),
            places: role.places,
        });
    }
    Ok(())
}

/// Checks that there is room for the seat as an apprentice, and that it doesn't already hold the role.
pub(crate) fn check_room_for_apprentice(
    roster: &Roster,
    role: &Role,
    seat: SeatId,
    now: u64,
) -> Result<(), RoleError> {
    let limit = if role.apprentice { role.places } else { 0 };
    let others = roster
        .apprentices
        .iter()
        .filter(|apprentice| **apprentice != seat);
    if u32::try_from(others.count()).unwrap_or(u32::MAX) < limit && !roster.is_held_by(seat, now) {
        return Ok(());
    }
    Err(RoleError::Apprentices {
        role: role.name.clone(),
        limit,
    })
}

/// Checks that there is room for one more representative, not counting the seat itself.
pub(crate) fn check_representative_limit(
    roster: &Roster,
    seat: SeatId,
    now: u64,
) -> Result<(), SeatError> {
    if roster.count_holders_except(Some(seat), now) < MAX_REPRESENTATIVES {
        return Ok(());
    }
    Err(SeatError::TooMany {
        limit: MAX_REPRESENTATIVES,
        what: "representatives",
    })
}

/// Gives a seat the role for one term.
pub(crate) fn install_holder_for_one_term(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    role: &Role,
    roster: Roster,
    seat: SeatId,
    called: bool,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let until = role.term.map(|term| term.after(now));
    let tenure = Tenure {
        seat,
        until,
        called,
    };
    install_holder_replacing_overdue(storage, env, response, role, roster, tenure)
}

/// A new or renewed term in a role.
pub(crate) struct Tenure {
    pub seat: SeatId,
    /// When the term ends, in Unix seconds.
    pub until: Option<u64>,
    /// Whether the seat gets the role without a decision of the members.
    pub called: bool,
}

/// Gives a seat the role until a given time. The caller must check that a place is free. Only a decision of the members can
/// take a place that is reserved for somebody else.
#[inline(never)]
pub(crate) fn install_holder_replacing_overdue(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    role: &Role,
    mut roster: Roster,
    Tenure {
        seat,
        until,
        called,
    }: Tenure,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let name = Some(role.name.as_str());
    let places = role.places as usize;
    roster.add_or_renew_holder(seat, block_moment(env), until, called);
    while roster.count_holders_except(None, now) > places
        && let Some(predecessor) = roster.longest_overdue(now)
    {
        roster.vacate(predecessor, block_moment(env));
        response = add_left_office_event(response, name, predecessor);
    }
    reservations::end_matching(storage, name, Some(seat));
    let free = places.saturating_sub(roster.holders_in_term(now).count());
    if called && reservations::count_for_role(storage, &role.name, now)? > free {
        let role = role.name.clone();
        return Err(InvitationError::Reserved { role }.into());
    }
    if free == 0 {
        reservations::end_matching(storage, name, None);
    }
    if role.filling == Filling::Rotation {
        roster.offered_at = now;
    }
    roster.save(storage, Some(&role.name));
    Ok(response.add_event(RoleEvent::RoleFilled {
        role: &role.name,
        seat,
        until,
    }))
}

/// Action: appoints a seat to a role, or as a representative. `opened_height` is the block in which the proposal
/// opened.
pub(crate) fn appoint(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
    opened_height: Height,
    id: SeatId,
    name: Option<&str>,
    apprentice: bool,
) -> Result<Response, ContractError> {
    match may_load_active(deps.storage, id)? {
        Some(seat) => check_not_group_seat(id, &seat)?,
        None => return Ok(report_seat_gone(response, id)),
    }
    let now = env.block.time.seconds();
    let mut roster = Roster::load(deps.storage, name);
    let Some(name) = name else {
        check_representative_limit(&roster, id, now)?;
        roster.add_or_renew_holder(id, block_moment(env), None, false);
        roster.save(deps.storage, None);
        return Ok(response.add_event(Event::RepresentativeAppointed { seat: id }));
    };
    let role = load_role(deps.storage, name)?;
    if !apprentice {
        while let Some(seat) =
            displace_holder_for_appointee(env, &mut roster, &role, id, opened_height)
        {
            response = add_left_office_event(response, Some(name), seat);
        }
        check_free_place(&roster, &role, Some(id), now)?;
        return install_holder_for_one_term(deps.storage, env, response, &role, roster, id, false);
    }
    if roster
        .joined_without_decision_since(opened_height, block_moment(env))
        .any(|holder| holder == id)
    {
        // The seat has since gained the role itself, so it needs no apprenticeship.
        return Ok(response);
    }
    check_room_for_apprentice(&roster, &role, id, now)?;
    roster.apprentices.retain(|other| *other != id);
    roster.apprentices.push(id);
    roster.save(deps.storage, Some(name));
    Ok(response.add_event(RoleEvent::ApprenticeAppointed {
        role: name,
        seat: id,
    }))
}

/// Removes and returns the latest holder who [gives way](Roster::must_yield_to_members_choice), if the appointee has no empty place.
/// Otherwise a board or a volunteer could block the members' decision by filling the place first.
#[inline(never)]
pub(crate) fn displace_holder_for_appointee(
    env: &Env,
    roster: &mut Roster,
    role: &Role,
    appointee: SeatId,
    opened_height: Height,
) -> Option<SeatId> {
    let now = block_moment(env);
    if roster.count_holders_except(Some(appointee), now.at) < role.places as usize {
        return None;
    }
    let holders = roster.holders(now.at).map(|holding| holding.seat);
    let seat = holders
        .filter(|seat| {
            *seat != appointee && roster.must_yield_to_members_choice(*seat, opened_height)
        })
        .last()?;
    roster.vacate(seat, now);
    Some(seat)
}

/// Action: removes a seat from a role, or as a representative. It is not an error if the seat has already resigned.
pub(crate) fn release(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    id: SeatId,
    name: Option<&str>,
) -> Result<Response, ContractError> {
    if let Some(name) = name {
        load_role(deps.storage, name)?;
    }
    if may_load_active(deps.storage, id)?.is_none() {
        return Ok(report_seat_gone(response, id));
    }
    let mut roster = Roster::load(deps.storage, name);
    let left = roster.vacate(id, block_moment(env));
    roster.save(deps.storage, name);
    Ok(if left || name.is_none() {
        add_left_office_event(response, name, id)
    } else {
        response
    })
}

/// Rejects a proposed release if the seat neither holds the role nor is an apprentice.
pub(crate) fn check_is_holder_or_apprentice(
    storage: &dyn Storage,
    now: u64,
    id: SeatId,
    name: &str,
) -> Result<(), ContractError> {
    let roster = Roster::load(storage, Some(name));
    if roster.is_held_by(id, now) || roster.apprentices.contains(&id) {
        return Ok(());
    }
    Err(not_held_error(id, Some(name)).into())
}

fn add_left_office_event(response: Response, name: Option<&str>, seat: SeatId) -> Response {
    match name {
        Some(role) => response.add_event(RoleEvent::RoleEnded { role, seat }),
        None => response.add_event(Event::RepresentativeReleased { seat }),
    }
}

pub(crate) fn not_held_error(seat: SeatId, role: Option<&str>) -> RoleError {
    RoleError::NotHeld {
        seat,
        office: role.into(),
    }
}

/// Removes an ending seat from all its offices.
pub(crate) fn vacate_all_offices(
    storage: &mut dyn Storage,
    env: &Env,
    charter: &CharterSpec,
    seat: SeatId,
) {
    let roles = charter.roles.iter().map(|role| Some(role.name.as_str()));
    for name in roles.chain([None]) {
        let mut roster = Roster::load(storage, name);
        if roster.vacate(seat, block_moment(env)) {
            roster.save(storage, name);
        }
    }
    reservations::end_matching(storage, None, Some(seat));
    remove_nominations(storage, charter, seat);
}

/// Removes a seat's nominations. A nomination is personal, so it ends when the seat ends or changes holder.
pub(crate) fn remove_nominations(storage: &mut dyn Storage, charter: &CharterSpec, seat: SeatId) {
    for role in &charter.roles {
        let mut activity = RoleActivity::load(storage, &role.name);
        let before = activity.nominations.len();
        activity
            .nominations
            .retain(|nomination| nomination.seat != seat);
        if activity.nominations.len() < before {
            activity.save(storage, &role.name);
        }
    }
}

/// Ends the roles that an amendment removed from the charter, and the reservations that no longer fit it. Offers the
/// first turn in a role that has begun to rotate.
pub(crate) fn update_roles_after_charter_change(
    storage: &mut dyn Storage,
    env: &Env,
    before: &CharterSpec,
    after: &CharterSpec,
) {
    for role in &before.roles {
        let amended = after.role(&role.name);
        if amended.is_none() {
            end_role(storage, &role.name, block_moment(env));
        }
        if amended.is_none_or(|amended| amended.places < role.places)
            || is_unlimited_role(after, &role.name)
        {
            reservations::end_matching(storage, Some(&role.name), None);
        }
    }
    let rotates = |role: &Role| role.filling == Filling::Rotation;
    for role in &after.roles {
        if rotates(role) && !before.role(&role.name).is_some_and(rotates) {
            let mut roster = Roster::load(storage, Some(&role.name));
            roster.offered_at = env.block.time.seconds();
            roster.save(storage, Some(&role.name));
        }
    }
}

fn check_role_rotates(role: &Role) -> Result<(), RoleError> {
    match role.filling {
        Filling::Rotation => Ok(()),
        other => Err(RoleError::Filling {
            role: role.name.clone(),
            filling: other.as_str(),
            wanted: "rotation",
        }),
    }
}

/// Message from anybody: gives a free place in a role to the next core seat in the rotation.
///
/// # Errors
/// The role doesn't rotate, all places are taken, or no core seat is available.
#[inline(never)]
pub fn rotate_next_seat_into_role(
    mut deps: DepsMut,
    env: &Env,
    name: &str,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    let role = load_role(deps.storage, name)?;
    check_role_rotates(&role)?;
    let now = env.block.time.seconds();
    let mut roster = Roster::load(deps.storage, Some(name));
    check_free_place(&roster, &role, None, now)?;
    match next_turn(deps.storage, name, now)? {
        Turn::Of(seat) => {
            roster.last = Some(seat);
            install_holder_for_one_term(
                deps.storage,
                env,
                Response::new(),
                &role,
                roster,
                seat,
                true,
            )
        }
        Turn::Behind(seat) => {
            roster.last = Some(seat);
            roster.save(deps.storage, Some(name));
            Ok(Response::new().add_event(RoleEvent::TurnPassed { role: name, seat }))
        }
        Turn::Reserved => Err(InvitationError::Reserved { role: role.name }.into()),
        Turn::Nobody => Err(RoleError::NobodyInTurn { role: role.name }.into()),
    }
}

/// Message from a seat: gives up a role, an apprenticeship, a reservation or a nomination, or passes the seat's turn.
/// Without a role name, the seat resigns as a representative.
///
/// # Errors
/// The seat has nothing to give up.
#[inline(never)]
pub fn resign_decline_or_pass_turn(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    name: Option<&str>,
) -> Result<Response, ContractError> {
    let (id, seat) = caller.seat(info)?;
    let now = env.block.time.seconds();
    let mut roster = Roster::load(deps.storage, name);
    if roster.vacate(id, block_moment(env)) {
        roster.save(deps.storage, name);
        return Ok(add_left_office_event(Response::new(), name, id));
    }
    let Some(name) = name else {
        return Err(not_held_error(id, name).into());
    };
    if reservations::end_matching(deps.storage, Some(name), Some(id)) {
        return Ok(Response::new().add_event(FoundingEvent::OfficeDeclined {
            role: name,
            seat: id,
        }));
    }
    let mut activity = RoleActivity::load(deps.storage, name);
    if find_open_nomination(&mut activity, name, id, now).is_ok() {
        activity
            .nominations
            .retain(|nomination| nomination.seat != id);
        activity.save(deps.storage, name);
        return Ok(Response::new().add_event(RoleEvent::NominationStopped {
            role: name,
            seat: id,
            by: id,
            reason: "declined",
        }));
    }
    let in_turn = seat.standing() == Standing::Core
        && check_role_rotates(&load_role(deps.storage, name)?).is_ok()
        && matches!(next_turn(deps.storage, name, now)?, Turn::Of(next) if next == id);
    if !in_turn {
        return Err(not_held_error(id, Some(name)).into());
    }
    roster.last = Some(id);
    roster.offered_at = now;
    roster.save(deps.storage, Some(name));
    Ok(Response::new().add_event(RoleEvent::TurnPassed {
        role: name,
        seat: id,
    }))
}
