//! Reserves an office for somebody whom the same decision invites. [`founding`](super::founding) confirms her.

use cosmwasm_std::{Env, HexBinary, Storage};
use folkmoot_api::founding::{
    CONFIRMATIONS, MAX_OFFICERS, Officer, Person, RESERVATION, Reservation,
};
use folkmoot_api::special_rules::is_unlimited_role;

use crate::action::Action;
use crate::charter::Role;
use crate::error::{ContractError, InvitationError, RoleError, SeatError};
use crate::events::RoleEvent;
use crate::limits::BATCH_SECONDS;
use crate::msg::{Height, ProposalId};
use crate::roles::founding::count_people;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::roles::roster::Roster;
use crate::state::roles::{appointments, reservations};
use crate::state::seats::{batches, registry};

/// Checks that each `appoint_invited` names an invitation of the nearest `invite` before it, and isn't repeated.
pub(crate) fn check_appointees_are_invited(actions: &[Action]) -> Result<(), InvitationError> {
    let mut invited = None;
    for (position, action) in actions.iter().enumerate() {
        match action {
            Action::Invite(batch) => invited = Some(batch),
            Action::AppointInvited { role, list, index } => {
                let is_repeated = actions.iter().take(position).any(|earlier| {
                    matches!(earlier, Action::AppointInvited { role: same_role, list: same_list, index: same_index }
                        if same_role == role && same_list == list && same_index == index)
                });
                if is_repeated
                    || !invited.is_some_and(|batch| batch.list == *list && *index < batch.count)
                {
                    return Err(InvitationError::Officer { role: role.clone() });
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Loads a role that can be reserved. A link can be stolen, so a role with unlimited powers can't.
pub(crate) fn load_reservable_role(
    storage: &dyn Storage,
    name: &str,
) -> Result<Role, ContractError> {
    let (_, charter) = charter_in_force(storage);
    if is_unlimited_role(charter.spec(), name) {
        return Err(InvitationError::UnlimitedRole { role: name.into() }.into());
    }
    appointments::load_role(storage, name)
}

/// Returns the roster with room for one more reservation. Holders who give way to the members' choice leave it if needed.
#[inline(never)]
pub(crate) fn roster_with_free_place(
    storage: &dyn Storage,
    env: &Env,
    mut role: Role,
    opened: Height,
    mut response: Response,
) -> Result<(Roster, Response), ContractError> {
    let now = env.block.time.seconds();
    let places = role.places;
    let reserved = reservations::count_for_role(storage, &role.name, now)?;
    role.places = places.saturating_sub(u32::try_from(reserved).unwrap_or(places));
    let newcomer = registry::totals(storage).next_seat();
    let mut roster = Roster::load(storage, Some(&role.name));
    while let Some(seat) =
        appointments::displace_holder_for_appointee(env, &mut roster, &role, newcomer, opened)
    {
        response = response.add_event(RoleEvent::RoleEnded {
            role: &role.name,
            seat,
        });
    }
    if roster.holders_in_term(now).count() >= role.places as usize {
        return Err(RoleError::Full {
            role: role.name,
            places,
        }
        .into());
    }
    Ok((roster, response))
}

/// Action: reserves a place for an invitation of the batch that this decision has just approved.
#[inline(never)]
pub(crate) fn reserve_office(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    decision: ProposalId,
    name: String,
    list: &HexBinary,
    index: u32,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let batch = batches::next_number(storage).saturating_sub(1);
    let is_invited = batches::load(storage, batch).is_ok_and(|latest| {
        latest.spec.list == *list
            && latest.until == now.saturating_add(BATCH_SECONDS)
            && latest.claimed == 0
            && latest.officer.is_none()
    });
    if !is_invited {
        return Ok(response);
    }
    let role = load_reservable_role(storage, &name)?;
    let opened = proposal_store::load_without_tally(storage, decision)?.opened_height;
    let (roster, response) = roster_with_free_place(storage, env, role, opened, response)?;
    roster.save(storage, Some(&name));
    let mut all = reservations::load_unexpired(storage, now)?;
    if all.len() >= MAX_OFFICERS {
        return Err(SeatError::TooMany {
            limit: MAX_OFFICERS,
            what: "founding officers",
        }
        .into());
    }
    let person = Person::Elected {
        batch,
        index,
        first_newcomer: registry::totals(storage).next_seat(),
        confirmations: count_people(storage).min(CONFIRMATIONS),
    };
    let response = response.add_event(RoleEvent::OfficeReserved {
        role: &name,
        batch,
        index,
    });
    all.push(Reservation::new(
        Officer::new(name, person, None),
        None,
        RESERVATION.after(now),
    ));
    reservations::save(storage, all);
    Ok(response)
}
