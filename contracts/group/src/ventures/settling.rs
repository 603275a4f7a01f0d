//! Gives money back when a partner leaves, or when a venture closes or is called off.

use cosmwasm_std::{Coin, Deps, DepsMut, Env, Response, Storage, SubMsg, Uint128};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{Handover, JointBooks, VentureStage, payment_reference};

use crate::cells::group::Group;
use crate::client::GroupClient;
use crate::error::{ContractError, VentureError};
use crate::events::VentureEvent;
use crate::limits::NEIGHBOUR_GAS;
use crate::msg::{Awaited, ExecuteMsg, ProposalId, SeatId};
use crate::querier;
use crate::seats::{membership, registry};
use crate::treasury::{books, funds};
use crate::ventures::{shares, state};

/// Settles with the partners whose seats have ended, or with all of them if the group has ended. Call it after ending a
/// group seat, and after the payments of the same decision.
#[inline(never)]
pub(crate) fn settle(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
) -> Result<Response, ContractError> {
    let Some(mut joint) = state::may_load(deps.storage)? else {
        return Ok(response);
    };
    match joint.stage {
        VentureStage::Running {} => state::add_new_partners(deps.storage, &mut joint)?,
        VentureStage::Forming { .. } => return cancel_venture(deps, env, response, joint, None),
        VentureStage::Closed {} => return share_out(deps, env, response, joint),
        _ => return Ok(response),
    }
    let mut leavers = Vec::new();
    let mut largest: Option<(Uint128, String)> = None;
    for partner in &joint.partners {
        let seat = registry::load(deps.storage, partner.seat)?;
        let is_larger = largest
            .as_ref()
            .is_none_or(|(paid_in, _)| partner.paid_in > *paid_in);
        if seat.has_left() {
            leavers.push(partner.seat);
        } else if seat.has_joined() && is_larger {
            largest = Some((partner.paid_in, partner.group.clone()));
        }
    }
    let is_over = Group::load(deps.storage)?.is_over(env);
    let Some((_, successor)) = largest.filter(|_| !is_over) else {
        return share_out(deps, env, response, joint);
    };
    let parts = joint.split(unspent(deps.storage, env, &joint)?);
    for (partner, part) in std::mem::take(&mut joint.partners).into_iter().zip(parts) {
        if leavers.contains(&partner.seat) {
            // Without any shares, the money is gifts and income, which stay with the group.
            let part = if partner.paid_in.is_zero() { 0 } else { part };
            response = pay_back(deps, env, response, &partner.group, joint.coin(part))?;
        } else {
            joint.partners.push(partner);
        }
    }
    if !is_partner(&joint, &joint.account_holder) {
        response = hand_over(deps.storage, env, response, &mut joint, successor)?;
    }
    response = cancel_unpaid(deps.storage, response, &mut joint)?;
    state::save(deps.storage, &joint);
    Ok(response)
}

fn is_partner(joint: &JointBooks, group: &str) -> bool {
    joint.partners.iter().any(|partner| partner.group == group)
}

/// Closes the books, and divides the unspent money between the last partners. They stay in the record, so that a later
/// call can divide the money of an approved payment that was never made.
fn share_out(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
    mut joint: JointBooks,
) -> Result<Response, ContractError> {
    let amount = unspent(deps.storage, env, &joint)?;
    if amount == 0 && joint.stage == (VentureStage::Closed {}) {
        return Ok(response);
    }
    joint.stage = VentureStage::Closed {};
    for mut partner in std::mem::take(&mut joint.partners) {
        if registry::load(deps.storage, partner.seat)?.has_joined() {
            partner.requested = Uint128::zero();
            joint.partners.push(partner);
        }
    }
    for (partner, part) in joint.partners.iter().zip(joint.split(amount)) {
        response = pay_back(deps, env, response, &partner.group, joint.coin(part))?;
    }
    for pending in books::pending(deps.storage)? {
        let discarded = books::remove_pending(deps.storage, pending.seat, &pending.entry)?;
        response = response.add_events(discarded.events);
    }
    response = cancel_unpaid(deps.storage, response, &mut joint)?;
    state::save(deps.storage, &joint);
    let amount = &joint.coin(amount);
    Ok(response.add_event(VentureEvent::VentureClosed { amount }))
}

fn unspent(storage: &dyn Storage, env: &Env, joint: &JointBooks) -> Result<u128, ContractError> {
    let left = books::unpromised(storage, env, &joint.denom)?;
    Ok(Uint128::try_from(left).unwrap_or(Uint128::MAX).u128())
}

/// Pays a former partner from the books, like any other group.
pub(super) fn pay_back(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    amount: Coin,
) -> Result<Response, ContractError> {
    let response = response.add_event(VentureEvent::PartnerSettled {
        group,
        amount: &amount,
    });
    if amount.amount.is_zero() {
        return Ok(response);
    }
    funds::spend(deps, env, response, group, vec![amount], None)
}

fn hand_over(
    storage: &dyn Storage,
    env: &Env,
    response: Response,
    joint: &mut JointBooks,
    successor: String,
) -> Result<Response, ContractError> {
    let former = std::mem::replace(&mut joint.account_holder, successor.clone());
    let amount = Coin::new(books::balance(storage, &joint.denom)?, joint.denom.as_str());
    let response = response.add_event(VentureEvent::AccountHolderChanged {
        from: &former,
        to: &successor,
        amount: &amount,
    });
    if !amount.amount.is_zero() {
        let entry = Entry {
            amount,
            reference: payment_reference(&former, env.block.height, None),
            reversal: false,
        };
        joint
            .handovers
            .push(Handover::new(former, successor, entry));
    }
    Ok(response)
}

/// Returns the due shares of former partners to their books. A recorded share stays due, because its money may have been
/// transferred. A partner that fails to take its share back holds nobody else up.
pub(super) fn cancel_unpaid(
    storage: &dyn Storage,
    mut response: Response,
    joint: &mut JointBooks,
) -> Result<Response, ContractError> {
    let is_running = joint.stage == VentureStage::Running {};
    for due in std::mem::take(&mut joint.due) {
        if is_running && (is_partner(joint, &due.group) || books::is_pending(storage, &due.entry)?)
        {
            joint.due.push(due);
            continue;
        }
        response = response.add_event(VentureEvent::ShareCancelled {
            group: &due.group,
            amount: &due.entry.amount,
            reference: &due.entry.reference,
        });
        let reference = due.entry.reference;
        let msg =
            GroupClient::new(due.group).execute(&ExecuteMsg::ReturnShare { reference }, vec![])?;
        let call = SubMsg::reply_on_error(msg, 0)
            .with_gas_limit(NEIGHBOUR_GAS)
            .with_payload(Awaited::ReturnedShare {}.payload());
        response = response.add_submessage(call);
    }
    Ok(response)
}

/// Checks that the venture can close now. Afterwards nobody could confirm an entry.
pub(crate) fn check_close(storage: &dyn Storage) -> Result<JointBooks, ContractError> {
    let mut joint = state::running(storage)?;
    state::add_new_partners(storage, &mut joint)?;
    shares::check_partner_count(&joint)?;
    if !books::pending(storage)?.is_empty() {
        return Err(VentureError::EntriesWaiting.into());
    }
    Ok(joint)
}

/// Action: ends every partner's link. The execution then [settles](settle) with them all.
pub(crate) fn close(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
) -> Result<Response, ContractError> {
    let joint = check_close(deps.storage)?;
    state::save(deps.storage, &joint);
    remove_partners(deps, env, response)
}

fn remove_partners(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
) -> Result<Response, ContractError> {
    for (seat, _) in registry::group_seats(deps.storage, None, usize::MAX)? {
        response = membership::remove(deps, env, response, seat)?;
    }
    Ok(response)
}

/// Message: ends a venture that can no longer start, and returns all shares.
#[inline(never)]
pub(crate) fn call_off(
    mut deps: DepsMut,
    env: &Env,
    refusal: Option<(SeatId, ProposalId)>,
) -> Result<Response, ContractError> {
    let joint = state::load(deps.storage)?;
    let VentureStage::Forming { agree_by } = joint.stage else {
        return Err(VentureError::NotForming.into());
    };
    let refused_by = refusal
        .and_then(|(seat, proposal)| refusing_group(deps.as_ref(), env, &joint, seat, proposal));
    if refused_by.is_none() && env.block.time.seconds() < agree_by {
        return Err(VentureError::MayStillAgree { until: agree_by }.into());
    }
    cancel_venture(
        &mut deps,
        env,
        Response::new(),
        joint,
        refused_by.as_deref(),
    )
}

/// Returns a partner's address if it hasn't joined, and this proposal to join on the venture's terms was turned down.
fn refusing_group(
    deps: Deps,
    env: &Env,
    joint: &JointBooks,
    seat: SeatId,
    proposal: ProposalId,
) -> Option<String> {
    let partner = joint.partners.iter().find(|partner| partner.seat == seat)?;
    let (status, outcome) = querier::result(&deps.querier, &partner.group, proposal).ok()?;
    let actions = querier::actions(&deps.querier, &partner.group, proposal).ok()?;
    let has_joined = registry::load(deps.storage, seat).ok()?.has_joined();
    let venture = env.contract.address.as_str();
    let has_refused = !has_joined
        && partner.has_refused(venture, status, outcome, &actions)
        && !partner
            .may_still_join(&deps.querier, venture)
            .unwrap_or(false);
    has_refused.then(|| partner.group.clone())
}

fn cancel_venture(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    mut joint: JointBooks,
    refused_by: Option<&str>,
) -> Result<Response, ContractError> {
    joint.stage = VentureStage::CalledOff {};
    let response = response.add_event(VentureEvent::VentureCalledOff { group: refused_by });
    let response = cancel_unpaid(deps.storage, response, &mut joint)?;
    state::save(deps.storage, &joint);
    remove_partners(deps, env, response)
}
