//! A member's own guardians and recovery code. A change is announced first, so that a thief can't name accomplices.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};

use crate::error::{ContractError, RecoveryError, SeatError};
use crate::events::{About, Attention, Event, RecoveryEvent};
use crate::limits::{MAX_GUARDIANS, MIN_RECOVERY_NOTICE_SECONDS};
use crate::msg::{Height, RecoveryPlan, SeatId};
use crate::seats::pending_changes;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::keys::{DatedPlan, KeyChange, KeyChanges};

/// Returns the end of a notice that begins now: the charter's key notice, but at least `least` seconds.
pub(super) fn end_of_waiting_period(storage: &dyn Storage, env: &Env, least: u64) -> u64 {
    let notice = charter_in_force(storage).1.spec().key_notice.0.max(least);
    env.block.time.seconds().saturating_add(notice)
}

/// Message: announces a new plan for the sender's seat. It replaces a plan that is only announced.
///
/// # Errors
/// A guardian is not another member, there are too few or too many, or the code is malformed or a wallet of the seat.
#[inline(never)]
pub fn set_recovery_plan_after_notice(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    mut plan: RecoveryPlan,
) -> Result<Response, ContractError> {
    let (id, seat) = caller.seat(info)?;
    check_guardians(deps.storage, id, &plan.guardians)?;
    if let Some(code) = plan.code {
        let code = code.checked(deps.api)?;
        if seat.acts(code.key(), env.block.time.seconds()) {
            let holder = code.key().into();
            return Err(SeatError::Taken { holder, seat: id }.into());
        }
        plan.code = Some(code);
    }
    pending_changes::check_sender_and_record_change(
        deps.storage,
        env,
        info,
        id,
        &seat,
        KeyChange::Plan,
    )?;
    let from = end_of_waiting_period(deps.storage, env, MIN_RECOVERY_NOTICE_SECONDS);
    let named = Height(env.block.height);
    let mut keys = KeyChanges::load_as_of(deps.storage, env.block.time.seconds(), id);
    keys.next_plan = Some(DatedPlan { plan, named, from });
    keys.save(deps.storage, id);
    Ok(Response::new()
        .add_event(RecoveryEvent::RecoveryPlanAnnounced { seat: id, from })
        .add_event(Event::AttentionNeeded {
            what: Attention::RecoveryPlanChanging,
            subject: About::Seat(id),
            reason: info.sender.as_str(),
        }))
}

fn check_guardians(
    storage: &dyn Storage,
    own: SeatId,
    guardians: &[SeatId],
) -> Result<(), ContractError> {
    let (limit, found) = (MAX_GUARDIANS, guardians.len());
    if found == 1 || found > limit {
        return Err(RecoveryError::GuardianCount { limit, found }.into());
    }
    for (place, &seat) in guardians.iter().enumerate() {
        let is_repeated = guardians.iter().take(place).any(|other| *other == seat);
        if seat == own || is_repeated || load_active(storage, seat)?.is_group() {
            return Err(RecoveryError::Guardian { seat }.into());
        }
    }
    Ok(())
}

/// Message: cancels the announced plan of the sender's seat.
///
/// # Errors
/// None is announced.
#[inline(never)]
pub fn cancel_announced_plan(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<Response, ContractError> {
    let (seat, _) = caller.seat(info)?;
    let mut keys = KeyChanges::load_as_of(deps.storage, env.block.time.seconds(), seat);
    if keys.next_plan.take().is_none() {
        return Err(RecoveryError::NoPlanChange { seat }.into());
    }
    keys.save(deps.storage, seat);
    Ok(Response::new().add_event(RecoveryEvent::RecoveryPlanKept { seat }))
}
