//! Creates and ends links with overseers. A review begins only when both groups agree, and only the overseer can end it.

use cosmwasm_std::{Addr, DepsMut, Env, Storage};
use folkmoot_rules::Seconds;

use crate::client::GroupClient;
use crate::error::{ContractError, HouseError, LinkError, SeatError};
use crate::events::Event;
use crate::limits::{MAX_HOUSES, MAX_REVIEWED};
use crate::links::handshake::{check_same_period, handshake_msg, own_handshake};
use crate::links::unlink::unlink_msg;
use crate::msg::{Awaited, ExecuteMsg, Handshake, HandshakeAnswer, Height, LinkSide};
use crate::state::charter::agreed::agreed_periods;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::checks::check_response_time;
use crate::state::lifecycle::group::Group;
use crate::state::links::trust::check_trusted;
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::{OverseerLink, ReviewedGroup};
use crate::state::response::Response;
use crate::state::seats::registry;

/// Action: asks a group to be this group's overseer. This completes the link if that group has already agreed.
pub(crate) fn ask_group_to_be_overseer(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    response_time: Seconds,
) -> Result<Response, ContractError> {
    let group = check_new_link(deps, env, LinkSide::House, group, response_time)?;
    check_room_for_link(deps.storage, LinkSide::House)?;
    let offer = OverseerLink {
        response_time,
        since_height: None,
    };
    review_store::save_overseer(deps.storage, group.as_str(), offer);
    check_charter_fits_link(deps.storage, LinkSide::House, group.as_str(), response_time)?;
    send_offer(deps, response, &group, LinkSide::House, response_time)
}

/// Action: agrees to be a group's overseer. This completes the link if that group has already asked.
pub(crate) fn offer_to_become_house(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    response_time: Seconds,
) -> Result<Response, ContractError> {
    let group = check_new_link(deps, env, LinkSide::Reviewed, group, response_time)?;
    check_room_for_link(deps.storage, LinkSide::Reviewed)?;
    let offer = ReviewedGroup::new_offer(response_time);
    review_store::save_reviewed(deps.storage, group.as_str(), &offer);
    check_charter_fits_link(
        deps.storage,
        LinkSide::Reviewed,
        group.as_str(),
        response_time,
    )?;
    send_offer(deps, response, &group, LinkSide::Reviewed, response_time)
}

/// Checks that the group is trusted and not yet linked as `other_side`, and that the response time is valid.
fn check_new_link(
    deps: &DepsMut,
    env: &Env,
    other_side: LinkSide,
    group: &str,
    response_time: Seconds,
) -> Result<Addr, ContractError> {
    let group = deps.api.addr_validate(group)?;
    if group == env.contract.address {
        return Err(LinkError::OwnHouse.into());
    }
    check_response_time(response_time)?;
    if load_link(deps.storage, other_side, &group).is_some() {
        return Err(LinkError::Exists {
            group: group.into(),
        }
        .into());
    }
    check_trusted(deps.as_ref(), env, group.as_str())?;
    Ok(group)
}

/// Checks that there is room for one more link in which the other group is `other_side`.
pub(crate) fn check_room_for_link(
    storage: &dyn Storage,
    other_side: LinkSide,
) -> Result<(), ContractError> {
    let (count, limit, what) = match other_side {
        LinkSide::House => (
            review_store::all_overseers(storage).len(),
            MAX_HOUSES,
            "houses",
        ),
        _ => (
            review_store::all_reviewed(storage).len(),
            MAX_REVIEWED,
            "reviewed groups",
        ),
    };
    if count >= limit {
        return Err(SeatError::TooMany { limit, what }.into());
    }
    Ok(())
}

fn check_charter_fits_agreed_periods(storage: &dyn Storage) -> Result<(), ContractError> {
    let periods = agreed_periods(storage);
    Ok(charter_in_force(storage).1.spec().fits(&periods)?)
}

/// Checks that the current charter fits a link in which the other group would be `other_side`. An offer is as binding as an
/// agreement, and the charter may already name the overseer from an earlier link.
pub(crate) fn check_charter_fits_link(
    storage: &dyn Storage,
    other_side: LinkSide,
    group: &str,
    response_time: Seconds,
) -> Result<(), ContractError> {
    let mut periods = agreed_periods(storage);
    match other_side {
        LinkSide::House => periods.houses.push((group.into(), response_time)),
        _ => {
            let shortest = periods.shortest_response.unwrap_or(response_time);
            periods.shortest_response = Some(shortest.min(response_time));
        }
    }
    Ok(charter_in_force(storage).1.spec().fits(&periods)?)
}

/// Sends the handshake for an offer to the other group.
fn send_offer(
    deps: &DepsMut,
    response: Response,
    group: &Addr,
    other_side: LinkSide,
    response_time: Seconds,
) -> Result<Response, ContractError> {
    let own_side = match other_side {
        LinkSide::House => LinkSide::Reviewed,
        _ => LinkSide::House,
    };
    let handshake = own_handshake(deps.as_ref(), own_side, response_time);
    let awaited = Awaited::HouseAnswer {
        group: group.to_string(),
        side: other_side,
    };
    Ok(response.add_submessage(handshake_msg(group.as_str(), handshake, &awaited)?))
}

/// Loads the link or offer in which the other group is `other_side`.
fn load_link(storage: &dyn Storage, other_side: LinkSide, group: &Addr) -> Option<OverseerLink> {
    match other_side {
        LinkSide::House => review_store::load_overseer(storage, group.as_str()),
        _ => review_store::load_reviewed(storage, group.as_str()).map(|reviewed| reviewed.link),
    }
}

/// Activates a link, and checks again that the charter fits the agreed periods.
fn activate_link(
    storage: &mut dyn Storage,
    env: &Env,
    other_side: LinkSide,
    group: &Addr,
    mut link: OverseerLink,
) -> Result<(), ContractError> {
    link.since_height = Some(Height(env.block.height));
    match other_side {
        LinkSide::House => review_store::save_overseer(storage, group.as_str(), link),
        _ => {
            let mut reviewed = ReviewedGroup::new_offer(link.response_time);
            reviewed.link = link;
            review_store::save_reviewed(storage, group.as_str(), &reviewed);
        }
    }
    // Check after saving, because an overseer counts only once its link is active.
    check_charter_fits_agreed_periods(storage)
}

/// Handles the handshake of a prospective overseer or reviewed group. Returns whether it completed the link.
pub(crate) fn accept_handshake(
    deps: &mut DepsMut,
    env: &Env,
    sender: &Addr,
    handshake: &Handshake,
) -> Result<bool, ContractError> {
    let Some(link) = load_link(deps.storage, handshake.sender, sender) else {
        return Ok(false);
    };
    if link.since_height.is_some() {
        return Err(LinkError::Exists {
            group: sender.to_string(),
        }
        .into());
    }
    check_same_period(
        sender,
        "response time",
        handshake.period,
        link.response_time,
    )?;
    check_trusted(deps.as_ref(), env, sender.as_str())?;
    activate_link(deps.storage, env, handshake.sender, sender, link)?;
    Ok(true)
}

/// Reply: handles the other group's answer to an offer.
pub(crate) fn on_offer_answer(
    deps: DepsMut,
    env: &Env,
    group: &str,
    other_side: LinkSide,
    answer: &HandshakeAnswer,
) -> Result<Response, ContractError> {
    if let HandshakeAnswer::Waiting {} = answer {
        return Ok(Response::new());
    }
    let address = Addr::unchecked(group);
    let Some(link) = load_link(deps.storage, other_side, &address) else {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    };
    activate_link(deps.storage, env, other_side, &address, link)?;
    Ok(Response::new().add_event(Event::GroupsLinked { group }))
}

/// Action: withdraws an offer to an overseer, or asks an overseer to release this group. The overseer agrees only if it has no
/// voting seats or has ended; otherwise the execution fails. Does nothing if the overseer has already ended the link.
pub(crate) fn withdraw_offer_or_request_release(
    deps: &mut DepsMut,
    response: Response,
    group: &str,
) -> Result<Response, ContractError> {
    let group = deps.api.addr_validate(group)?;
    let Some(link) = review_store::load_overseer(deps.storage, group.as_str()) else {
        return Ok(response);
    };
    review_store::remove_overseer(deps.storage, group.as_str());
    let ended = Event::LinkEnded {
        group: group.as_str(),
    };
    let response = response.add_event(ended);
    if link.since_height.is_none() {
        return Ok(response.add_submessage(unlink_msg(group.as_str(), LinkSide::Reviewed)?));
    }
    let request = ExecuteMsg::Unlink {
        sender: LinkSide::Reviewed,
    };
    Ok(response.add_message(GroupClient::new(group.as_str()).execute(&request, vec![])?))
}

/// Action: stops reviewing a group, or withdraws the offer to review it.
pub(crate) fn end_review_link(
    deps: &mut DepsMut,
    response: Response,
    group: &str,
) -> Result<Response, ContractError> {
    let group = deps.api.addr_validate(group)?;
    if review_store::load_reviewed(deps.storage, group.as_str()).is_none() {
        return Ok(response);
    }
    review_store::remove_reviewed(deps.storage, group.as_str());
    Ok(response
        .add_submessage(unlink_msg(group.as_str(), LinkSide::House)?)
        .add_event(Event::LinkEnded {
            group: group.as_str(),
        }))
}

/// Handles an unlink message: either an overseer has released this group, or a reviewed group asks to be released.
pub(crate) fn unlink_overseer_or_reviewed(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    other_side: LinkSide,
) -> Result<Response, ContractError> {
    let Some(link) = load_link(deps.storage, other_side, sender) else {
        return Ok(Response::new());
    };
    match other_side {
        LinkSide::House => review_store::remove_overseer(deps.storage, sender.as_str()),
        _ => {
            let seats = registry::totals(deps.storage).all.seats;
            let decides = seats > 0 && !Group::load(deps.storage).is_past_sunset(env);
            if link.since_height.is_some() && decides {
                return Err(HouseError::StillSits { seats }.into());
            }
            review_store::remove_reviewed(deps.storage, sender.as_str());
        }
    }
    Ok(Response::new().add_event(Event::LinkEnded {
        group: sender.as_str(),
    }))
}
