//! Passes a co-op's vote in a federation from its delegate to its own group.
//!
//! The delegate votes until the group has joined, and the same transaction ends the delegate's seat. So the co-op always
//! has exactly one vote, and the federation has nothing to decide.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};

use crate::error::{Because, ContractError, SeatError};
use crate::events::{Event, VentureEvent};
use crate::msg::{SeatId, SeatSpec};
use crate::seats::{membership, offers};
use crate::state::documents::document_store;
use crate::state::lifecycle::group::Group;
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::registry;
use crate::state::seats::seat::Seat;
use crate::state::treasury::books;

fn cannot_offer_error(seat: SeatId) -> ContractError {
    let why = Because::CannotOffer;
    SeatError::Change { seat, why }.into()
}

/// An offer ends with the key that signed it, which may have been stolen.
fn can_offer(env: &Env, delegate: &Seat, key: &str) -> bool {
    delegate.is_core() && !delegate.is_group() && delegate.stays(key, env.block.time.seconds())
}

/// Message from a delegate: offers a group the sender's standing and weight. It replaces the sender's earlier offer.
///
/// # Errors
/// This isn't a federation, the sender has no vote, or the group can't be admitted.
#[inline(never)]
pub fn offer_seat(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    mut spec: SeatSpec,
) -> Result<Response, ContractError> {
    Group::require_founded_and_seal(&mut deps, env)?;
    books::check_has_own_bank_account(deps.storage)?;
    let (delegate, own) = caller.seat(info)?;
    let key = info.sender.as_str();
    if !(document_store::is_federation(deps.storage)?
        && can_offer(env, &own, key)
        && spec.holder.is_group())
    {
        return Err(cannot_offer_error(delegate));
    }
    spec.standing = own.standing;
    spec.weight = Some(own.fixed);
    let response = membership::remove_seat_offered_by(&mut deps, env, Response::new(), delegate)?;
    let seat = registry::totals(deps.storage).next_seat();
    offers::save(deps.storage, delegate, seat, key.into());
    let response = response.add_event(VentureEvent::SeatOffered { seat, delegate });
    membership::admit(&mut deps, env, response, spec)
}

/// Ends the seat of the delegate, if any, whose offer a group has just accepted.
#[inline(never)]
pub(crate) fn end_replaced_delegate(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    group: &str,
) -> Result<Response, ContractError> {
    let Some((joined, _)) = registry::find_seat(storage, group) else {
        return Ok(response);
    };
    let Some((seat, key)) = offers::offering_delegate(storage, joined) else {
        return Ok(response);
    };
    let delegate = load_active(storage, seat)?;
    if !can_offer(env, &delegate, &key) {
        return Err(cannot_offer_error(seat));
    }
    membership::end_seat_and_release_holdings(storage, env, seat, delegate)?;
    Ok(response.add_event(Event::SeatLeft {
        seat,
        removed: false,
    }))
}
