//! Changes a seat's pay-out address. A change needs notice, so that one stolen wallet can't take the money.

use cosmwasm_std::{DepsMut, Env, MessageInfo};

use crate::error::{ContractError, TreasuryError};
use crate::events::{About, Attention, Event, TreasuryEvent};
use crate::seats::pending_changes;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::seats::keys::KeyChange;
use crate::state::treasury::payouts;

/// Message: announces a pay-out address for the sender's seat, effective after the key notice. It replaces any
/// announced address.
///
/// # Errors
/// The address is invalid, or is the group's own.
#[inline(never)]
pub fn name_pay_out_after_notice(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    address: &str,
) -> Result<Response, ContractError> {
    let (id, seat) = caller.seat(info)?;
    let address = deps.api.addr_validate(address)?;
    if address == env.contract.address {
        return Err(TreasuryError::PaysItself.into());
    }
    pending_changes::check_sender_and_record_change(
        deps.storage,
        env,
        info,
        id,
        &seat,
        KeyChange::PayOut,
    )?;
    let now = env.block.time.seconds();
    let from = charter_in_force(deps.storage)
        .1
        .spec()
        .key_notice
        .after(now);
    let mut pay_out = payouts::load(deps.storage, now, id);
    pay_out.next = Some((address.to_string(), from));
    payouts::save(deps.storage, id, &pay_out);
    Ok(Response::new()
        .add_event(TreasuryEvent::PayOutAnnounced {
            seat: id,
            address: address.as_str(),
            from,
        })
        .add_event(Event::AttentionNeeded {
            what: Attention::PayOutChanging,
            subject: About::Seat(id),
            reason: address.as_str(),
        }))
}

/// Message: cancels an announced change of the pay-out address.
///
/// # Errors
/// No change is announced.
#[inline(never)]
pub fn keep_pay_out_and_cancel_change(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<Response, ContractError> {
    let (id, _) = caller.seat(info)?;
    let mut pay_out = payouts::load(deps.storage, env.block.time.seconds(), id);
    if pay_out.next.take().is_none() {
        return Err(TreasuryError::NoNotice { seat: id }.into());
    }
    payouts::save(deps.storage, id, &pay_out);
    Ok(Response::new().add_event(TreasuryEvent::PayOutKept { seat: id }))
}
