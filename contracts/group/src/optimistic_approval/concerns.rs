//! Public concerns that an overseer's seats raise about a reviewed group's decision. Concerns can't stop the decision, but
//! enough of them extend the review window once.

use cosmwasm_std::{DepsMut, Env, MessageInfo};
use folkmoot_rules::ReviewMode;

use crate::client::GroupClient;
use crate::error::{ContractError, HouseError, LinkError};
use crate::events::HouseEvent;
use crate::limits::MAX_CONCERNS;
use crate::msg::{ExecuteMsg, HouseSays, ProposalId, SeatId};
use crate::optimistic_approval::incoming_requests::{check_window_open, require_request};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::checks::check_concern_text;
use crate::state::optimistic_approval::review_store;
use crate::state::optimistic_approval::review_store::{Concern, ReviewRequest};
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::seats::registry;

/// Message: raises a concern for the sender's seat.
///
/// # Errors
/// The review request doesn't exist, its window is over, or the seat already has an open concern.
#[inline(never)]
pub fn raise_concern_and_maybe_extend(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    group: &str,
    proposal: ProposalId,
    text: String,
) -> Result<Response, ContractError> {
    let (seat, _) = caller.seat(info)?;
    let mut request = require_request(deps.storage, group, proposal)?;
    check_window_open(&request, env, group, proposal)?;
    check_concern_text(&text)?;
    let before = review_store::load_concern(deps.storage, group, proposal, seat);
    match before {
        Some(before) if !before.withdrawn => {
            return Err(HouseError::AlreadyRaised { seat, proposal }.into());
        }
        _ if request.open >= MAX_CONCERNS => {
            return Err(HouseError::TooManyConcerns {
                limit: MAX_CONCERNS,
            }
            .into());
        }
        None => request.raised = request.raised.saturating_add(1),
        Some(_) => {}
    }
    let concern = Concern {
        text,
        at: env.block.time.seconds(),
        answer: None,
        withdrawn: false,
    };
    review_store::save_concern(deps.storage, group, proposal, seat, &concern);
    request.open = request.open.saturating_add(1);
    let mut response = Response::new();
    let extended = extend_window_if_enough_concerns(&deps, group, &mut request)?;
    if extended {
        let msg = ExecuteMsg::HearHouse {
            proposal,
            says: HouseSays::Extend {},
        };
        response = response.add_message(GroupClient::new(group).execute(&msg, vec![])?);
    }
    review_store::save_request(deps.storage, group, proposal, &request);
    Ok(response.add_event(HouseEvent::ConcernRaised {
        group,
        proposal,
        seat,
        extended,
    }))
}

/// Extends the window, at most once, if enough concerns are open. Returns whether it did.
fn extend_window_if_enough_concerns(
    deps: &DepsMut,
    group: &str,
    request: &mut ReviewRequest,
) -> Result<bool, ContractError> {
    let charter_count = charter_in_force(deps.storage).1.spec().concerns_to_extend;
    // If the charter asks for more concerns than there are seats, one from every seat is enough.
    let needed = charter_count.min(registry::totals(deps.storage).all.seats);
    let is_optimistic = request.mode == ReviewMode::Optimistic;
    if !is_optimistic || request.extended || request.open < needed {
        return Ok(false);
    }
    let Some(reviewed) = review_store::load_agreed_reviewed(deps.storage, group) else {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    };
    request.extended = true;
    request.ends.at = reviewed.link.response_time.after(request.ends.at);
    Ok(true)
}

/// Message: withdraws the concern of the sender's seat.
///
/// # Errors
/// The seat has no open concern.
#[inline(never)]
pub fn withdraw(
    deps: DepsMut,
    info: &MessageInfo,
    caller: Caller,
    group: &str,
    proposal: ProposalId,
) -> Result<Response, ContractError> {
    let (seat, _) = caller.seat(info)?;
    let mut request = require_request(deps.storage, group, proposal)?;
    let stored = review_store::load_concern(deps.storage, group, proposal, seat);
    let Some(mut concern) = stored.filter(|concern| !concern.withdrawn) else {
        return Err(HouseError::NoConcern { seat, proposal }.into());
    };
    concern.withdrawn = true;
    request.open = request.open.saturating_sub(1);
    review_store::save_concern(deps.storage, group, proposal, seat, &concern);
    review_store::save_request(deps.storage, group, proposal, &request);
    Ok(Response::new().add_event(HouseEvent::ConcernWithdrawn {
        group,
        proposal,
        seat,
    }))
}

/// Action of a reviewed group: answers a concern raised in its overseer.
pub(crate) fn send_answer(
    deps: &DepsMut,
    response: Response,
    house: &str,
    proposal: ProposalId,
    seat: SeatId,
    text: String,
) -> Result<Response, ContractError> {
    if review_store::load_agreed_overseer(deps.storage, house).is_none() {
        // The overseer has stopped reviewing this group, so its concerns no longer need an answer.
        return Ok(response);
    }
    let msg = ExecuteMsg::TakeAnswer {
        proposal,
        seat,
        text,
    };
    Ok(response.add_message(GroupClient::new(house).execute(&msg, vec![])?))
}

/// Message from a reviewed group: stores its answer to a concern.
///
/// # Errors
/// There is no link, the concern doesn't exist, or the answer is empty or too long.
#[inline(never)]
pub fn take_answer(
    deps: DepsMut,
    info: &MessageInfo,
    proposal: ProposalId,
    seat: SeatId,
    text: String,
) -> Result<Response, ContractError> {
    let group = info.sender.as_str();
    if review_store::load_agreed_reviewed(deps.storage, group).is_none() {
        return Err(LinkError::None {
            group: group.into(),
        }
        .into());
    }
    check_concern_text(&text)?;
    let Some(mut concern) = review_store::load_concern(deps.storage, group, proposal, seat) else {
        return Err(HouseError::NoConcern { seat, proposal }.into());
    };
    concern.answer = Some(text);
    review_store::save_concern(deps.storage, group, proposal, seat, &concern);
    Ok(Response::new().add_event(HouseEvent::ConcernAnswered {
        group,
        proposal,
        seat,
    }))
}
