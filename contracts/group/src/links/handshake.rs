//! The handshake that links two groups: one sends an offer, and the other checks that it decided on the same terms.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, StdResult, SubMsg};
use folkmoot_rules::Seconds;

use crate::client::GroupClient;
use crate::error::{ContractError, LinkError};
use crate::msg::{Awaited, ExecuteMsg, Handshake, LinkSide, SeatId};
use crate::state::links::trust::check_trusted;
use crate::state::response::Response;
use crate::state::seats::registry;

/// Offers a newly admitted group its seat, which completes the link if that group has decided to join.
pub(crate) fn offer_seat_to_group(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    seat: SeatId,
    group: &str,
    lead_time: Seconds,
) -> Result<Response, ContractError> {
    check_trusted(deps.as_ref(), env, group)?;
    let handshake = own_handshake(deps.as_ref(), LinkSide::Above, lead_time);
    let awaited = Awaited::AdmitAnswer { seat };
    Ok(response.add_submessage(handshake_msg(group, handshake, &awaited)?))
}

pub(crate) fn own_handshake(deps: Deps, sender: LinkSide, period: Seconds) -> Handshake {
    Handshake {
        sender,
        period,
        members: registry::totals(deps.storage).core,
    }
}

pub(crate) fn handshake_msg(
    group: &str,
    handshake: Handshake,
    awaited: &Awaited,
) -> StdResult<SubMsg> {
    let msg = GroupClient::new(group).execute(&ExecuteMsg::Link(handshake), vec![])?;
    Ok(SubMsg::reply_on_success(msg, 0).with_payload(awaited.payload()))
}

pub(crate) fn check_same_period(
    group: &Addr,
    what: &'static str,
    theirs: Seconds,
    ours: Seconds,
) -> Result<(), LinkError> {
    if theirs == ours {
        return Ok(());
    }
    Err(LinkError::Figures {
        group: group.to_string(),
        what,
        theirs,
        ours,
    })
}
