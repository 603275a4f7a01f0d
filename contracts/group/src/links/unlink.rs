//! Sends unlink messages, the messages that end a link, and stores those that were not delivered.

use cosmwasm_std::{DepsMut, StdResult, Storage, SubMsg};

use crate::client::GroupClient;
use crate::error::ContractError;
use crate::events::{About, Attention, Event};
use crate::limits::NEIGHBOUR_GAS;
use crate::msg::{Awaited, ExecuteMsg, LinkSide};
use crate::state::links::uplinks;
use crate::state::response::Response;
use crate::state::table::Table;

const UNDELIVERED: Table<&str, Vec<LinkSide>> = Table::new("F");

/// Records an undelivered unlink message for the link in which this group was `own_side`.
pub(crate) fn save_undelivered(storage: &mut dyn Storage, group: &str, own_side: LinkSide) {
    let mut sides = UNDELIVERED.may_load(storage, group).unwrap_or_default();
    if !sides.contains(&own_side) {
        sides.push(own_side);
    }
    UNDELIVERED.save(storage, group, &sides);
}

/// Removes and returns the undelivered unlink messages to a group.
pub(crate) fn take_undelivered(storage: &mut dyn Storage, group: &str) -> Vec<LinkSide> {
    let sides = UNDELIVERED.may_load(storage, group).unwrap_or_default();
    UNDELIVERED.remove(storage, group);
    sides
}

/// Builds the message that ends the link in which this group was `sender`. If it fails, the link still ends here, and
/// the unlink message is stored for a retry.
pub(crate) fn unlink_msg(group: &str, sender: LinkSide) -> StdResult<SubMsg> {
    let awaited = Awaited::Farewell {
        group: group.into(),
        side: sender,
    };
    let msg = GroupClient::new(group).execute(&ExecuteMsg::Unlink { sender }, vec![])?;
    Ok(SubMsg::reply_on_error(msg, 0)
        .with_gas_limit(NEIGHBOUR_GAS)
        .with_payload(awaited.payload()))
}

/// Reply: stores an unlink message that the other group did not accept, so that it can be retried.
pub(crate) fn on_unlink_failed(deps: DepsMut, group: &str, own_side: LinkSide) -> Response {
    save_undelivered(deps.storage, group, own_side);
    Response::new().add_event(Event::AttentionNeeded {
        what: Attention::FarewellFailed,
        subject: About::Neighbour,
        reason: group,
    })
}

/// Action: gives up the seat in a parent group, or withdraws the offer to join. Does nothing if the parent ended the
/// link first.
pub(crate) fn leave_parent(
    deps: &mut DepsMut,
    response: Response,
    group: &str,
) -> Result<Response, ContractError> {
    let group = deps.api.addr_validate(group)?;
    if uplinks::load(deps.storage, group.as_str()).is_none() {
        return Ok(response);
    }
    uplinks::remove(deps.storage, &group);
    Ok(response
        .add_submessage(unlink_msg(group.as_str(), LinkSide::Below)?)
        .add_event(Event::LinkEnded {
            group: group.as_str(),
        }))
}
