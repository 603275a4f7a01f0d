//! Cleans up links. Anybody may retry an undelivered unlink message. Anybody may also end the links of a group that has
//! ended, because that group can no longer decide to.

use cosmwasm_std::{Addr, DepsMut, Env, Storage};
use folkmoot_api::accounts::Exit;

use crate::error::{ContractError, LinkError};
use crate::events::Event;
use crate::joint_books::settlement;
use crate::links::unlink;
use crate::links::unlink::unlink_msg;
use crate::msg::LinkSide;
use crate::seats::membership;
use crate::state::lifecycle::ended::has_ended;
use crate::state::lifecycle::group::Group;
use crate::state::links::uplinks;
use crate::state::optimistic_approval::review_store;
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::seats::registry::find_seat;

/// Message from anybody: retries undelivered unlink messages to a group. If this group has ended, it also gives up its seat
/// in that group, ends that group's seat here, and stops reviewing it.
///
/// # Errors
/// There is no unlink message to retry and no link that can be ended, or this group's vote there has yet to be rolled up.
#[inline(never)]
pub fn let_go_or_retry_unlinks(
    mut deps: DepsMut,
    env: &Env,
    group: &str,
) -> Result<Response, ContractError> {
    let group = deps.api.addr_validate(group)?;
    let mut sides = Vec::new();
    for own_side in unlink::take_undelivered(deps.storage, group.as_str()) {
        // Drop the unlink message if the groups have linked again.
        if !has_link_or_offer(deps.storage, own_side, &group) {
            sides.push(own_side);
        }
    }
    let retry_count = sides.len();
    let mut response = Response::new();
    if has_ended(deps.storage, env) {
        for own_side in [LinkSide::Below, LinkSide::Above, LinkSide::House] {
            if end_link(deps.storage, env, own_side, &group)? {
                let group = group.as_str();
                response = response.add_event(Event::LinkEnded { group });
                sides.push(own_side);
            }
        }
    }
    if sides.len() > retry_count {
        response = settlement::settle_or_cancel_venture(&mut deps, env, response, Exit::Left)?;
    }
    if sides.is_empty() {
        return Err(LinkError::NothingToEnd {
            group: group.into(),
        }
        .into());
    }
    for (index, own_side) in sides.into_iter().enumerate() {
        let mut message = unlink_msg(group.as_str(), own_side)?;
        if index < retry_count {
            // The first attempt may have run out of gas. The caller pays for the retry, so lifting the limit harms
            // nobody.
            message.gas_limit = None;
        }
        response = response.add_submessage(message);
    }
    Ok(response)
}

/// Whether a link or an offer exists in which this group is `own_side`.
fn has_link_or_offer(storage: &dyn Storage, own_side: LinkSide, group: &Addr) -> bool {
    let group = group.as_str();
    match own_side {
        LinkSide::Below => uplinks::load(storage, group).is_some(),
        LinkSide::Above => find_seat(storage, group).is_some_and(|(_, seat)| seat.is_group()),
        LinkSide::House => review_store::load_reviewed(storage, group).is_some(),
        LinkSide::Reviewed => review_store::load_overseer(storage, group).is_some(),
    }
}

/// Ends the link in which this group is `own_side`. Returns whether a link was ended.
fn end_link(
    storage: &mut dyn Storage,
    env: &Env,
    own_side: LinkSide,
    group: &Addr,
) -> Result<bool, ContractError> {
    if !has_link_or_offer(storage, own_side, group) {
        return Ok(false);
    }
    match own_side {
        LinkSide::Below => {
            // An outside caller must not be able to cancel a vote that this group still has in the parent group.
            let now = env.block.time.seconds();
            if let Some(mirror) =
                proposal_store::mirror_awaiting_roll_up(storage, group.as_str(), now)?
            {
                return Err(LinkError::Uncarried { mirror }.into());
            }
            uplinks::remove(storage, group);
        }
        LinkSide::House => review_store::remove_reviewed(storage, group.as_str()),
        LinkSide::Reviewed => review_store::remove_overseer(storage, group.as_str()),
        LinkSide::Above => {
            let is_past_sunset = Group::load(storage).is_past_sunset(env);
            match find_seat(storage, group.as_str()) {
                // Until the sunset, a group that was offered a seat may still join and make decisions.
                Some((id, seat)) if is_past_sunset || seat.has_joined() => {
                    membership::end_seat_and_release_holdings(storage, env, id, seat)?
                }
                _ => return Ok(false),
            }
        }
    }
    Ok(true)
}
