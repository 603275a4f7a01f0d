//! Approves, issues and claims invitations. A seat is created only by a claim, so an open invitation counts in no quorum.

use cosmwasm_std::{DepsMut, Env, HexBinary, MessageInfo, Storage};
use folkmoot_api::invitation::{Batch, BatchSpec, InvitationClaim, MEMBERSHIP_ROLE, claim_text};
use sha2::{Digest, Sha256};

use crate::action::ActionError;
use crate::charter::Filling;
use crate::error::{ContractError, InvitationError, RecoveryError};
use crate::events::InvitationEvent;
use crate::lifecycle::waiting;
use crate::limits::{BATCH_SECONDS, MAX_INVITATIONS};
use crate::msg::{SeatId, SeatSpec};
use crate::seats::membership;
use crate::state::lifecycle::ended::has_ended;
use crate::state::lifecycle::group::Group;
use crate::state::permission::{Caller, check_holds_role};
use crate::state::recovery::freeze;
use crate::state::response::Response;
use crate::state::roles::{appointments, reservations};
use crate::state::seats::active::{load_active, may_load_active, report_seat_gone};
use crate::state::seats::{batches, registry};
use crate::wallet::Holder;

const HASH_BYTES: usize = 32;

/// Who approves a batch.
#[derive(Clone, Copy)]
pub(crate) enum Approval {
    Decision,
    Officer(SeatId),
    Founder { wait_until: u64 },
}

/// Runs the checks that don't depend on the group's state.
pub(crate) fn check_batch_spec(spec: &BatchSpec) -> Result<(), InvitationError> {
    let (limit, found) = (MAX_INVITATIONS, spec.count);
    if !(1..=limit).contains(&found) {
        return Err(InvitationError::Count { limit, found });
    }
    check_hash(&spec.list)
}

fn check_hash(hash: &HexBinary) -> Result<(), InvitationError> {
    match hash.len() {
        HASH_BYTES => Ok(()),
        found => Err(InvitationError::Hash { found }),
    }
}

/// Action: approves a batch. It is skipped if the inviter has left.
pub(crate) fn create_approved_batch(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    spec: BatchSpec,
    approval: Approval,
) -> Result<Response, ContractError> {
    check_batch_spec(&spec)?;
    let (officer, wait_until) = match approval {
        Approval::Decision => (None, None),
        Approval::Officer(seat) => (Some(seat), None),
        Approval::Founder { wait_until } => (None, Some(wait_until)),
    };
    if may_load_active(storage, spec.inviter)?.is_none() {
        return Ok(report_seat_gone(response, spec.inviter));
    }
    let batch = Batch {
        batch: batches::next_number(storage),
        spec,
        officer,
        until: batch_expiry(env),
        wait_until,
        root: HexBinary::default(),
        issuer: String::new(),
        revision: 0,
        claimed: 0,
    };
    batches::save_invitation_batch(storage, &batch);
    Ok(response.add_event(InvitationEvent::InvitationsApproved {
        batch: batch.batch,
        count: batch.spec.count,
        seat: batch.spec.inviter,
    }))
}

fn batch_expiry(env: &Env) -> u64 {
    env.block.time.seconds().saturating_add(BATCH_SECONDS)
}

/// Approves the founding members' batch. The caller must check that the group isn't founded yet.
pub(crate) fn approve_founders(
    storage: &mut dyn Storage,
    env: &Env,
    spec: BatchSpec,
    wait_until: u64,
) -> Result<Response, ContractError> {
    let latest = batch_expiry(env);
    if wait_until > latest || batches::next_number(storage) != batches::FIRST {
        return Err(InvitationError::Founders { latest }.into());
    }
    create_approved_batch(
        storage,
        env,
        Response::new(),
        spec,
        Approval::Founder { wait_until },
    )
}

/// Message from a membership officer: approves a batch.
///
/// # Errors
/// The sender doesn't hold the role, or the batch is invalid.
#[inline(never)]
pub fn approve_as_officer(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    spec: BatchSpec,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    let seat = seat_unless_key_is_being_removed(env, info, caller)?;
    check_membership_officer(deps.storage, env, seat)?;
    let number = batches::next_number(deps.storage);
    batches::save_approver(deps.storage, number, info.sender.to_string());
    create_approved_batch(
        deps.storage,
        env,
        Response::new(),
        spec,
        Approval::Officer(seat),
    )
}

/// Returns the sender's seat, unless the sender is being removed from it.
fn seat_unless_key_is_being_removed(
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<SeatId, ContractError> {
    let (id, seat) = caller.seat(info)?;
    let key = info.sender.as_str();
    if !seat.stays(key, env.block.time.seconds()) {
        return Err(RecoveryError::Dropping { key: key.into() }.into());
    }
    Ok(id)
}

/// Whoever admits voters can take over the group, so the role doesn't count if it is filled by rotation or acclamation.
fn check_membership_officer(
    storage: &dyn Storage,
    env: &Env,
    seat: SeatId,
) -> Result<(), ContractError> {
    check_holds_role(storage, env, MEMBERSHIP_ROLE, seat)?;
    match appointments::load_role(storage, MEMBERSHIP_ROLE)?.filling {
        Filling::Decision => Ok(()),
        _ => Err(InvitationError::NotAppointed.into()),
    }
}

/// Action: ends a batch.
pub(crate) fn cancel(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    number: u32,
) -> Result<Response, ContractError> {
    let mut batch = batches::load(storage, number)?;
    batch.until = batch.until.min(env.block.time.seconds());
    batches::save_invitation_batch(storage, &batch);
    Ok(response.add_event(InvitationEvent::InvitationsCancelled { batch: number }))
}

/// Message from a batch's inviter: replaces its root.
///
/// # Errors
/// The sender isn't the inviter, the batch has ended, or its root has changed since the message was written.
#[inline(never)]
pub fn issue_batch_root(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    number: u32,
    revision: u32,
    root: HexBinary,
) -> Result<Response, ContractError> {
    let mut batch =
        batches::load_with_effective_expiry(deps.storage, env.block.time.seconds(), number)?;
    waiting::extend_founding_batch(&Group::load(deps.storage), env, &mut batch);
    let inviter = batch.spec.inviter;
    if seat_unless_key_is_being_removed(env, info, caller)? != inviter {
        let batch = number;
        return Err(InvitationError::NotInviter { batch, inviter }.into());
    }
    check_not_expired(env, batch.until)?;
    if revision != batch.revision {
        return Err(ActionError::Outdated {
            what: "revision",
            written: revision,
            current: batch.revision,
        }
        .into());
    }
    if !root.is_empty() {
        check_hash(&root)?;
    }
    batch.issuer = info.sender.to_string();
    (batch.root, batch.revision) = (root, revision.saturating_add(1));
    batches::save_invitation_batch(deps.storage, &batch);
    Ok(
        Response::new().add_event(InvitationEvent::InvitationsIssued {
            batch: number,
            root: &batch.root.to_hex(),
        }),
    )
}

fn check_not_expired(env: &Env, until: u64) -> Result<(), InvitationError> {
    if env.block.time.seconds() < until {
        return Ok(());
    }
    Err(InvitationError::Expired { until })
}

/// Message from anybody: admits the wallet that an invitation's key has signed for.
///
/// # Errors
/// The invitation is used, expired or not in the batch, the signature is wrong, or the wallet can't be admitted.
#[inline(never)]
pub fn claim_invitation_and_admit(
    mut deps: DepsMut,
    env: &Env,
    claim: InvitationClaim,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let mut batch = batches::load_with_effective_expiry(deps.storage, now, claim.batch)?;
    let group = Group::load(deps.storage);
    waiting::extend_founding_batch(&group, env, &mut batch);
    let (invitation, index) = (&claim.invitation, claim.invitation.index);
    if let Some(seat) = batches::claimed_by(deps.storage, claim.batch, index) {
        return Err(InvitationError::Used { seat }.into());
    }
    let inviter = load_active(deps.storage, batch.spec.inviter)?;
    freeze::check_not_frozen(deps.storage, env, batch.spec.inviter)?;
    if let Some(officer) = batch.officer {
        check_membership_officer(deps.storage, env, officer)?;
        freeze::check_not_frozen(deps.storage, env, officer)?;
    }
    let is_approved =
        index < batch.spec.count && (batch.spec.voting || !invitation.standing.is_core());
    let is_issued = batch.root == claim.root() && inviter.stays(&batch.issuer, now);
    // A newcomer must not revive a group whose money is already due to its heir.
    let is_over = match group.current_wait() {
        Some(_) => group.is_past_sunset(env),
        None => has_ended(deps.storage, env),
    };
    if !is_approved || !is_issued || is_over {
        return Err(InvitationError::NotIssued.into());
    }
    check_not_expired(env, batch.until.min(invitation.expires))?;
    let (chain, group) = (&env.block.chain_id, env.contract.address.as_str());
    let text = claim_text(chain, group, claim.batch, index, claim.wallet.key());
    let verdict =
        (deps.api).secp256r1_verify(&Sha256::digest(text), &claim.signature, &invitation.key);
    if !verdict.unwrap_or(false) {
        return Err(InvitationError::Signature.into());
    }
    let seat = registry::totals(deps.storage).next_seat();
    batches::mark_claimed(deps.storage, claim.batch, index, seat);
    reservations::record_claimed_seat(deps.storage, claim.batch, index, seat);
    batch.claimed = batch.claimed.saturating_add(1);
    batches::save_invitation_batch(deps.storage, &batch);
    let spec = SeatSpec {
        name: claim.invitation.name,
        holder: Holder::person(vec![claim.wallet]),
        standing: claim.invitation.standing,
        weight: None,
    };
    let standing = spec.standing;
    let response = membership::admit(&mut deps, env, Response::new(), spec)?;
    waiting::end_if_enough_joined(deps.storage, env, Some(standing));
    let batch = batch.batch;
    Ok(response.add_event(InvitationEvent::InvitationClaimed { batch, index, seat }))
}
