//! Creates and ends links. A group holds a seat in another group, or reviews it, only when both have decided so.

use cosmwasm_std::{Addr, DepsMut, Env, MessageInfo};
use folkmoot_api::accounts::Exit;
use folkmoot_rules::Seconds;

use crate::error::{ContractError, LinkError};
use crate::events::Event;
use crate::joint_books::{settlement, shares};
use crate::json::binary;
use crate::lifecycle::waiting;
use crate::limits::MAX_UPLINKS;
use crate::links::handshake::{check_same_period, handshake_msg, own_handshake};
use crate::links::overseers;
use crate::msg::{Awaited, Handshake, HandshakeAnswer, Height, LinkSide, SeatId};
use crate::seats::{coop_delegates, membership, weights};
use crate::state::charter::agreed;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::checks::check_lead_time;
use crate::state::joint_books::venture;
use crate::state::lifecycle::group::Group;
use crate::state::links::trust::check_trusted;
use crate::state::links::uplinks;
use crate::state::links::uplinks::Uplink;
use crate::state::response::Response;
use crate::state::seats::registry::find_seat;
use crate::state::seats::{active, registry};
use crate::treasury::contributions;

/// Action: offers to join a parent group. This completes the link if that group has already admitted this one.
pub(crate) fn offer_to_join_parent(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    lead_time: Seconds,
) -> Result<Response, ContractError> {
    let group = deps.api.addr_validate(group)?;
    if group == env.contract.address {
        return Err(LinkError::Itself.into());
    }
    if uplinks::load(deps.storage, group.as_str()).is_some() {
        return Err(LinkError::Exists {
            group: group.into(),
        }
        .into());
    }
    check_lead_time(lead_time)?;
    let needed = charter_in_force(deps.storage).1.spec().lead_time();
    if lead_time < needed {
        return Err(LinkError::LeadTime { lead_time, needed }.into());
    }
    if uplinks::all(deps.storage).len() >= MAX_UPLINKS {
        return Err(crate::error::SeatError::TooMany {
            limit: MAX_UPLINKS,
            what: "groups above",
        }
        .into());
    }
    check_trusted(deps.as_ref(), env, group.as_str())?;
    let offer = Uplink {
        lead_time,
        since_height: None,
    };
    uplinks::save(deps.storage, &group, &offer);
    let handshake = own_handshake(deps.as_ref(), LinkSide::Below, lead_time);
    let awaited = Awaited::JoinAnswer {
        group: group.to_string(),
    };
    Ok(response.add_submessage(handshake_msg(group.as_str(), handshake, &awaited)?))
}

/// Message: receives another group's handshake, and completes the link if this group has decided on the same terms.
///
/// # Errors
/// The link already exists, the agreed periods differ, or the charter doesn't trust the sender.
#[inline(never)]
pub fn link_on_handshake(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    handshake: &Handshake,
) -> Result<Response, ContractError> {
    Group::require_founded_and_seal(&mut deps, env)?;
    let is_complete = match handshake.sender {
        LinkSide::Below => accept_member_handshake(&mut deps, env, &info.sender, handshake)?,
        LinkSide::Above => accept_parent_handshake(&mut deps, env, &info.sender, handshake)?,
        LinkSide::House | LinkSide::Reviewed => {
            overseers::accept_handshake(&mut deps, env, &info.sender, handshake)?
        }
    };
    if !is_complete {
        return Ok(Response::new().set_data(binary(&HandshakeAnswer::Waiting {})));
    }
    let answer = HandshakeAnswer::Linked {
        members: registry::totals(deps.storage).core,
    };
    let group = info.sender.as_str();
    let mut response = Response::new()
        .set_data(binary(&answer))
        .add_event(Event::GroupsLinked { group });
    if handshake.sender == LinkSide::Below {
        response = coop_delegates::end_replaced_delegate(deps.storage, env, response, group)?;
    }
    waiting::end_if_enough_joined(deps.storage, env, None);
    shares::open_account_or_start_venture(&mut deps, env, response)
}

/// Handles the handshake of a group that wants to join. Completes the link and returns `true` if it has been admitted.
fn accept_member_handshake(
    deps: &mut DepsMut,
    env: &Env,
    sender: &Addr,
    handshake: &Handshake,
) -> Result<bool, ContractError> {
    let Some((seat_id, seat)) = find_seat(deps.storage, sender.as_str()) else {
        return Ok(false);
    };
    let Some(lead_time) = seat.lead_time() else {
        return Ok(false);
    };
    if seat.has_joined() {
        return Err(LinkError::Exists {
            group: sender.to_string(),
        }
        .into());
    }
    check_same_period(sender, "lead time", handshake.period, lead_time)?;
    check_trusted(deps.as_ref(), env, sender.as_str())?;
    activate_group_seat(deps, env, seat_id, handshake.members)?;
    Ok(true)
}

/// Handles the handshake of a parent group. Completes the link and returns `true` if this group has decided to join.
fn accept_parent_handshake(
    deps: &mut DepsMut,
    env: &Env,
    sender: &Addr,
    handshake: &Handshake,
) -> Result<bool, ContractError> {
    let Some(mut uplink) = uplinks::load(deps.storage, sender.as_str()) else {
        return Ok(false);
    };
    if uplink.since_height.is_some() {
        return Err(LinkError::Exists {
            group: sender.to_string(),
        }
        .into());
    }
    check_same_period(sender, "lead time", handshake.period, uplink.lead_time)?;
    check_trusted(deps.as_ref(), env, sender.as_str())?;
    charter_in_force(deps.storage)
        .1
        .spec()
        .fits(&agreed::agreed_periods(deps.storage))?;
    uplink.since_height = Some(Height(env.block.height));
    uplinks::save(deps.storage, sender, &uplink);
    Ok(true)
}

/// Activates a group seat, after checking again that the charter fits the agreed periods.
fn activate_group_seat(
    deps: &mut DepsMut,
    env: &Env,
    id: SeatId,
    members: u64,
) -> Result<(), ContractError> {
    charter_in_force(deps.storage)
        .1
        .spec()
        .fits(&agreed::agreed_periods(deps.storage))?;
    venture::ensure_accounts_exist(deps.storage, env)?;
    let mut seat = active::load_active(deps.storage, id)?;
    seat.mark_linked(members);
    weights::save_seat_with_new_weight(deps.storage, env, id, seat)?;
    Ok(())
}

/// Reply: handles the parent group's answer to an offer to join.
pub(crate) fn on_join_answer(
    deps: DepsMut,
    env: &Env,
    group: &str,
    answer: &HandshakeAnswer,
) -> Result<Response, ContractError> {
    if let HandshakeAnswer::Waiting {} = answer {
        return Ok(Response::new());
    }
    let group = Addr::unchecked(group);
    let Some(mut uplink) = uplinks::load(deps.storage, group.as_str()) else {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    };
    charter_in_force(deps.storage)
        .1
        .spec()
        .fits(&agreed::agreed_periods(deps.storage))?;
    uplink.since_height = Some(Height(env.block.height));
    uplinks::save(deps.storage, &group, &uplink);
    Ok(Response::new().add_event(Event::GroupsLinked {
        group: group.as_str(),
    }))
}

/// Reply: handles a member group's answer to the offer of a seat.
pub(crate) fn on_admit_answer(
    mut deps: DepsMut,
    env: &Env,
    seat: SeatId,
    answer: &HandshakeAnswer,
) -> Result<Response, ContractError> {
    let HandshakeAnswer::Linked { members } = answer else {
        return Ok(Response::new());
    };
    activate_group_seat(&mut deps, env, seat, *members)?;
    let seat = registry::load(deps.storage, seat)?;
    let group = seat.keys().concat();
    let response = Response::new().add_event(Event::GroupsLinked { group: &group });
    let response = coop_delegates::end_replaced_delegate(deps.storage, env, response, &group)?;
    waiting::end_if_enough_joined(deps.storage, env, None);
    shares::open_account_or_start_venture(&mut deps, env, response)
}

/// Message: ends a link at the request of the other group, which names its own side. Does nothing if there is no such
/// link.
///
/// # Errors
/// A reviewed group asks this overseer to release it while the overseer still has voting seats.
#[inline(never)]
pub fn unlink(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    sender: LinkSide,
) -> Result<Response, ContractError> {
    // Fail if this contract isn't a group, so that the sender doesn't treat the unlink message as delivered.
    Group::load(deps.storage);
    let group = info.sender.as_str();
    let ended = Event::LinkEnded { group };
    match sender {
        LinkSide::Above if uplinks::load(deps.storage, group).is_some() => {
            uplinks::remove(deps.storage, &info.sender);
            Ok(Response::new().add_event(ended))
        }
        LinkSide::Above => Ok(Response::new()),
        LinkSide::House | LinkSide::Reviewed => {
            overseers::unlink_overseer_or_reviewed(deps, env, &info.sender, sender)
        }
        LinkSide::Below => match find_seat(deps.storage, group) {
            Some((id, seat)) if seat.is_group() => {
                let mut response = Response::new().add_event(ended).add_event(Event::SeatLeft {
                    seat: id,
                    removed: false,
                });
                contributions::return_to_leaver(deps.storage, env, &mut response, &seat);
                membership::end_seat_and_release_holdings(deps.storage, env, id, seat)?;
                waiting::end_if_enough_joined(deps.storage, env, None);
                let response =
                    settlement::settle_or_cancel_venture(&mut deps, env, response, Exit::Left)?;
                // A joint group without books can end in this way too.
                settlement::leave_parents_if_ended(&mut deps, env, response)
            }
            _ => Ok(Response::new()),
        },
    }
}
