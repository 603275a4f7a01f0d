//! Money enters a joint group's books when one partner records it and another confirms it.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Response, Storage};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{EntryStep, JointBooks};

use crate::cells::group::Group;
use crate::error::{BooksError, ContractError, VentureError};
use crate::events::VentureEvent;
use crate::msg::SeatId;
use crate::seats::registry;
use crate::treasury::{books, ledger};
use crate::ventures::{partner, settling, state};

/// Message from a partner: takes a step in these books, or passes it on to the first group of `path`.
#[inline(never)]
pub(crate) fn partner_entry(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    path: &[String],
    step: EntryStep,
    entry: Entry,
) -> Result<Response, ContractError> {
    let sender = info.sender.as_str();
    if path.is_empty() && step == EntryStep::AcceptHandover {
        return accept_handover(deps.storage, sender, &entry);
    }
    let seat = state::linked_seat(deps.storage, sender)?;
    Group::ready(&mut deps, env)?;
    let mut joint = state::running(deps.storage)?;
    if !path.is_empty() {
        // This group has no people, so its account holder does a treasurer's work for it.
        if sender != joint.account_holder {
            return Err(VentureError::NotAccountHolder.into());
        }
        return partner::send_up(deps.as_ref(), env, path, step, entry);
    }
    state::check_denom(&joint, &entry.amount.denom)?;
    match step {
        EntryStep::Record => books::add_pending(deps.storage, seat, entry),
        EntryStep::Confirm => {
            let recorded_by = books::take(deps.storage, &entry)?.seat;
            let recorder = registry::load(deps.storage, recorded_by)?;
            check_confirmer(&joint, recorder.group().unwrap_or_default(), sender)?;
            apply(&mut deps, env, Response::new(), joint, seat, &entry)
        }
        _ => {
            let response = books::remove_pending(deps.storage, seat, &entry)?;
            let response = settling::cancel_unpaid(deps.storage, response, &mut joint)?;
            state::save(deps.storage, &joint);
            Ok(response)
        }
    }
}

/// Only the account holder sees the bank account. Two other partners could invent money that it would have to pay out.
fn check_confirmer(
    joint: &JointBooks,
    recorder: &str,
    confirmer: &str,
) -> Result<(), VentureError> {
    if recorder == confirmer {
        return Err(VentureError::OwnEntry);
    }
    if recorder != joint.account_holder && confirmer != joint.account_holder {
        return Err(VentureError::NotAccountHolder);
    }
    Ok(())
}

/// Checks that a decision can confirm this entry, which it can only if the account holder is the sole partner.
pub(crate) fn check_decided(
    storage: &dyn Storage,
    entry: &Entry,
) -> Result<JointBooks, ContractError> {
    let joint = state::running(storage)?;
    for (_, seat) in registry::group_seats(storage, None, usize::MAX)? {
        if seat.has_joined() && seat.group() != Some(joint.account_holder.as_str()) {
            return Err(VentureError::OwnEntry.into());
        }
    }
    if !books::is_pending(storage, entry)? {
        return Err(BooksError::NotPending.into());
    }
    Ok(joint)
}

/// Action: confirms an entry for a sole partner.
pub(crate) fn confirm_by_decision(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    entry: &Entry,
) -> Result<Response, ContractError> {
    let joint = check_decided(deps.storage, entry)?;
    let seat = state::linked_seat(deps.storage, &joint.account_holder)?;
    books::take(deps.storage, entry)?;
    apply(deps, env, response, joint, seat, entry)
}

/// Changes the balance. A share counts for its partner, or is paid straight back if that partner has left.
fn apply(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    mut joint: JointBooks,
    confirmer: SeatId,
    entry: &Entry,
) -> Result<Response, ContractError> {
    let mut response = books::apply(deps.storage, env, response, confirmer, entry)?;
    let Some(index) = joint.due.iter().position(|due| due.entry == *entry) else {
        return Ok(response);
    };
    let due = joint.due.remove(index);
    match state::partner_mut(&mut joint, &due.group) {
        Ok(partner) => {
            let amount = ledger::amount_of(&entry.amount)?;
            partner.paid_in = partner.paid_in.saturating_add(amount.into());
        }
        Err(_) => response = settling::pay_back(deps, env, response, &due.group, due.entry.amount)?,
    }
    state::save(deps.storage, &joint);
    Ok(response)
}

fn accept_handover(
    storage: &mut dyn Storage,
    sender: &str,
    entry: &Entry,
) -> Result<Response, ContractError> {
    let mut joint = state::load(storage)?;
    let mut handovers = joint.handovers.iter();
    let index = handovers.position(|handover| handover.to == sender && handover.entry == *entry);
    joint.handovers.remove(index.ok_or(BooksError::NotPending)?);
    state::save(storage, &joint);
    let reference = &entry.reference;
    Ok(Response::new().add_event(VentureEvent::HandoverAccepted { reference }))
}
