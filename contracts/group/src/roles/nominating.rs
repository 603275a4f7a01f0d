//! Fills roles by acclamation: a nominated seat gets the role if nobody objects in time.

use cosmwasm_std::{DepsMut, Env, MessageInfo};
use folkmoot_rules::check_lines;

use crate::charter::{Filling, Role};
use crate::error::{ContractError, RoleError};
use crate::events::RoleEvent;
use crate::limits::{MAX_NOMINATIONS, MAX_REASON};
use crate::msg::SeatId;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::roles::appointments::{
    check_active_personal_seat, check_free_place, install_holder_for_one_term, load_role,
};
use crate::state::roles::roster::{Nomination, RoleActivity, Roster, find_open_nomination};

/// Returns the role's objection window. Fails if the role is not filled by acclamation.
fn objection_window(role: &Role) -> Result<folkmoot_rules::Seconds, RoleError> {
    match role.filling {
        Filling::Acclamation { window } => Ok(window),
        other => Err(RoleError::Filling {
            role: role.name.clone(),
            filling: other.as_str(),
            wanted: "acclamation",
        }),
    }
}

/// Message from a core seat: nominates a seat for a role that is filled by acclamation.
///
/// # Errors
/// The role is filled another way, the seat is already nominated or was objected to within the last window, or there is
/// no room for another nomination.
#[inline(never)]
pub fn nominate(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    name: &str,
    id: SeatId,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    let (by, _) = caller.seat(info)?;
    let role = load_role(deps.storage, name)?;
    let window = objection_window(&role)?;
    check_active_personal_seat(deps.storage, id)?;
    let now = env.block.time.seconds();
    let mut activity = RoleActivity::load(deps.storage, name);
    activity
        .nominations
        .retain(|nomination| now < nomination.lapses);
    if let Some(earlier) = activity
        .nominations
        .iter()
        .find(|nomination| nomination.seat == id)
    {
        return Err(RoleError::Nominated {
            role: role.name,
            seat: id,
            from: earlier.lapses,
            now,
        }
        .into());
    }
    let gave_way = drop_nomination_if_list_is_full(&role.name, &mut activity, by)?;
    let until = window.after(now);
    activity.nominations.push(Nomination {
        seat: id,
        by,
        at: now,
        until,
        lapses: window.after(until),
        objection: None,
    });
    activity.save(deps.storage, name);
    let mut response = Response::new();
    if let Some(seat) = gave_way {
        response = response.add_event(RoleEvent::NominationStopped {
            role: name,
            seat,
            by,
            reason: "gave way to another seat's",
        });
    }
    Ok(response.add_event(RoleEvent::SeatNominated {
        role: name,
        seat: id,
        by,
        until,
    }))
}

/// Makes room when the list of nominations is full, and returns the nominee who was displaced. It drops the newest
/// nomination of the seat that made the most, provided that seat has more than the sender is about to have. One seat
/// therefore can't fill the list: every core seat can nominate until all nominators have an equal share.
fn drop_nomination_if_list_is_full(
    role: &str,
    activity: &mut RoleActivity,
    by: SeatId,
) -> Result<Option<SeatId>, RoleError> {
    if activity.open_nominations().count() < MAX_NOMINATIONS {
        return Ok(None);
    }
    let made = |seat| {
        activity
            .open_nominations()
            .filter(|nomination| nomination.by == seat)
            .count()
    };
    let most = activity
        .open_nominations()
        .map(|nomination| nomination.by)
        .max_by_key(|seat| made(*seat));
    let most = most.filter(|seat| made(*seat) > made(by).saturating_add(1));
    let is_theirs =
        |nomination: &Nomination| Some(nomination.by) == most && nomination.objection.is_none();
    match activity.nominations.iter().rposition(is_theirs) {
        Some(index) => Ok(Some(activity.nominations.remove(index).seat)),
        None => Err(RoleError::TooManyNominations {
            role: role.into(),
            limit: MAX_NOMINATIONS,
        }),
    }
}

/// Message from a core seat: objects to a nomination, which stops it. The seat can be nominated again one window later.
///
/// # Errors
/// The nomination doesn't exist, its window is over, or no reason is given.
#[inline(never)]
pub fn object_nomination(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    name: &str,
    id: SeatId,
    reason: String,
) -> Result<Response, ContractError> {
    let (by, _) = caller.seat(info)?;
    check_reason(&reason)?;
    let window = objection_window(&load_role(deps.storage, name)?)?;
    let now = env.block.time.seconds();
    let mut activity = RoleActivity::load(deps.storage, name);
    let stopped = find_open_nomination(&mut activity, name, id, now)?;
    if now >= stopped.until {
        return Err(RoleError::WindowOver {
            until: stopped.until,
            now,
        }
        .into());
    }
    let event = RoleEvent::NominationStopped {
        role: name,
        seat: id,
        by,
        reason: &reason,
    };
    let response = Response::new().add_event(event);
    stopped.lapses = window.after(now);
    stopped.objection = Some((by, reason));
    activity.cap_stopped_nominations();
    activity.save(deps.storage, name);
    Ok(response)
}

pub(crate) fn check_reason(reason: &str) -> Result<(), ContractError> {
    if reason.is_empty() || reason.len() > MAX_REASON {
        return Err(RoleError::Reason {
            limit: MAX_REASON,
            bytes: reason.len(),
        }
        .into());
    }
    Ok(check_lines("reason", reason)?)
}

/// Message from anybody: gives the role to a nominee whose window ended without an objection.
///
/// # Errors
/// The nomination doesn't exist, its window is still open, somebody objected, or no place is free.
#[inline(never)]
pub fn acclaim_unopposed_nominee(
    deps: DepsMut,
    env: &Env,
    name: &str,
    id: SeatId,
) -> Result<Response, ContractError> {
    let role = load_role(deps.storage, name)?;
    objection_window(&role)?;
    check_active_personal_seat(deps.storage, id)?;
    let now = env.block.time.seconds();
    let mut activity = RoleActivity::load(deps.storage, name);
    let until = find_open_nomination(&mut activity, name, id, now)?.until;
    if now < until {
        return Err(RoleError::WindowOpen { until, now }.into());
    }
    let roster = Roster::load(deps.storage, Some(name));
    check_free_place(&roster, &role, Some(id), now)?;
    activity
        .nominations
        .retain(|nomination| nomination.seat != id);
    activity.save(deps.storage, name);
    install_holder_for_one_term(deps.storage, env, Response::new(), &role, roster, id, true)
}
