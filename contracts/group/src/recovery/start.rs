//! The ways in which a recovery begins: a decision, guardians, the recovery code, or all other members of a small group.

use cosmwasm_std::{Deps, DepsMut, Env, MessageInfo, Storage};

use crate::charter::GUARDIAN_ROLE;
use crate::error::{ContractError, RecoveryError, SeatError};
use crate::events::{About, Attention, Event, RecoveryEvent};
use crate::limits::{
    ALL_OTHERS_NOTICE_SECONDS, MAX_GUARDIANS, MIN_RECOVERY_NOTICE_SECONDS, OFFER_SECONDS,
};
use crate::msg::{Approval, Height, Initiator, ProposalId, Recovery, RecoveryState, SeatId};
use crate::recovery::plan::end_of_waiting_period;
use crate::seats::membership;
use crate::state::permission::Caller;
use crate::state::proposals::cutoff::Cutoff;
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::roles::roster::Roster;
use crate::state::seats::active::{load_active, may_load_active, report_seat_gone};
use crate::state::seats::keys::KeyChanges;
use crate::state::seats::registry;
use crate::state::seats::seat::no_wallets_error;
use crate::state::treasury::stakes::{changed_holder_since, changed_person_since};
use crate::wallet::Wallet;

/// Checks that the seat has wallets, and that the new wallet is well formed and acts for no other seat.
pub(crate) fn check_new_wallet(
    deps: Deps,
    env: &Env,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Wallet, ContractError> {
    if load_active(deps.storage, seat)?.wallets().is_none() {
        return Err(no_wallets_error(seat).into());
    }
    let wallet = wallet.checked(deps.api)?;
    match registry::seat_holding_key(deps.storage, wallet.key(), env.block.time.seconds()) {
        Some(other) if other != seat => Err(SeatError::Taken {
            holder: wallet.key().into(),
            seat: other,
        }
        .into()),
        _ => Ok(wallet),
    }
}

/// Action: announces a recovery.
pub(crate) fn start_by_decision(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    decision: ProposalId,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Response, ContractError> {
    if may_load_active(deps.storage, seat)?.is_none() {
        return Ok(report_seat_gone(response, seat));
    }
    let opened = proposal_store::load(deps.storage, decision)?.opened_height();
    // A handover doesn't count here, or a thief could defeat every decision with one.
    if changed_holder_since(deps.storage, seat, opened) {
        return Err(RecoveryError::OtherHolder { seat }.into());
    }
    let wallet = check_new_wallet(deps.as_ref(), env, seat, wallet)?;
    start_contest_or_end_recovery(
        deps.storage,
        env,
        response,
        seat,
        wallet,
        Initiator::Decision,
    )
}

/// Message from the recovery code's key: announces a recovery.
///
/// # Errors
/// The sender is not the code in the seat's plan, or the seat can't use the wallet.
#[inline(never)]
pub fn start_by_code(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Response, ContractError> {
    let plan = KeyChanges::load_as_of(deps.storage, env.block.time.seconds(), seat).plan;
    let (code, key) = (plan.and_then(|dated| dated.plan.code), info.sender.as_str());
    if code.is_none_or(|code| code.key() != key) {
        let key = key.into();
        return Err(RecoveryError::NotCode { key, seat }.into());
    }
    let wallet = check_new_wallet(deps.as_ref(), env, seat, wallet)?;
    start_contest_or_end_recovery(
        deps.storage,
        env,
        Response::new(),
        seat,
        wallet,
        Initiator::Code,
    )
}

/// Message: approves a new wallet for another seat, and announces the recovery if enough approvals match.
///
/// # Errors
/// The sender may not approve for this seat, or the wallet can't be the seat's.
#[inline(never)]
pub fn approve_recovery_and_start_if_enough(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Response, ContractError> {
    let (by, approver) = caller.seat(info)?;
    let now = env.block.time.seconds();
    let wallet = check_new_wallet(deps.as_ref(), env, seat, wallet)?;
    let mut keys = KeyChanges::load_as_of(deps.storage, now, seat);
    let guardians = Guardians::load(deps.storage, now, seat, &keys);
    let others = count_other_core_seats_if_few(deps.storage, seat);
    let is_one_of_few = approver.is_core() && others.is_some();
    if by == seat || !(guardians.seats.contains(&by) || is_one_of_few) {
        return Err(RecoveryError::NotGuardian { by, seat }.into());
    }
    keys.approvals.retain(|approval| approval.seat != by);
    keys.approvals.push(Approval {
        seat: by,
        signer: info.sender.to_string(),
        wallet: wallet.clone(),
        until: now.saturating_add(OFFER_SECONDS),
    });
    keys.save(deps.storage, seat);
    let (mut of_guardians, mut of_core) = (0_usize, 0_usize);
    for approval in &keys.approvals {
        let approver = registry::load(deps.storage, approval.seat)?;
        if approval.wallet == wallet && approver.stays(&approval.signer, now) {
            let is_guardian = guardians.seats.contains(&approval.seat);
            of_guardians = of_guardians.saturating_add(is_guardian.into());
            of_core = of_core.saturating_add(approver.is_core().into());
        }
    }
    let response = Response::new().add_event(RecoveryEvent::RecoveryApproved {
        seat,
        by,
        wallet: wallet.key(),
    });
    // The slowest way never displaces another recovery.
    let is_free = |recovery: &Recovery| recovery.initiator == Initiator::AllOthers;
    let has_guardians =
        of_guardians >= guardians.needed && !is_party_suspended(&keys, guardians.initiator);
    let initiator = if has_guardians {
        guardians.initiator
    } else if others == Some(of_core) && keys.recovery.as_ref().is_none_or(is_free) {
        Initiator::AllOthers
    } else {
        return Ok(response);
    };
    keys.approvals.retain(|approval| approval.wallet != wallet);
    keys.save(deps.storage, seat);
    start_contest_or_end_recovery(deps.storage, env, response, seat, wallet, initiator)
}

/// The member's own guardians, or else the charter's.
struct Guardians {
    seats: Vec<SeatId>,
    /// More than half of those named, and at least 2.
    needed: usize,
    initiator: Initiator,
}

impl Guardians {
    fn load(storage: &dyn Storage, now: u64, seat: SeatId, keys: &KeyChanges) -> Guardians {
        let mut seats = Vec::new();
        let (named, initiator) = match &keys.plan {
            Some(own) if !own.plan.guardians.is_empty() => {
                for &guardian in &own.plan.guardians {
                    // Otherwise a majority could hand the guardians' seats to itself.
                    if !changed_person_since(storage, guardian, own.named) {
                        seats.push(guardian);
                    }
                }
                (own.plan.guardians.len(), Initiator::OwnGuardians)
            }
            _ => {
                for holder in Roster::load(storage, Some(GUARDIAN_ROLE)).holders(now) {
                    if holder.seat != seat {
                        seats.push(holder.seat);
                    }
                }
                (seats.len(), Initiator::CharterGuardians)
            }
        };
        Self {
            seats,
            needed: (named / 2).saturating_add(1).max(2),
            initiator,
        }
    }
}

/// Counts the core seats other than this one, if there are few enough to recover it together.
fn count_other_core_seats_if_few(storage: &dyn Storage, seat: SeatId) -> Option<usize> {
    let own = u64::from(registry::is_core_seat(storage, seat));
    let others = usize::try_from(registry::totals(storage).core.saturating_sub(own)).ok();
    others.filter(|others| (1..=MAX_GUARDIANS).contains(others))
}

/// A suspended party can take a side in a recovery that has frozen the seat, but can't cause a freeze.
fn is_party_suspended(keys: &KeyChanges, party: Initiator) -> bool {
    let freezes = |recovery: &Recovery| recovery.initiator != Initiator::AllOthers;
    keys.suspended.contains(&party) && !keys.recovery.as_ref().is_some_and(freezes)
}

/// Records that a party names a wallet, which starts, corrects, contests or ends a recovery.
pub(super) fn start_contest_or_end_recovery(
    storage: &mut dyn Storage,
    env: &Env,
    mut response: Response,
    seat: SeatId,
    wallet: Wallet,
    party: Initiator,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let holder = load_active(storage, seat)?;
    let mut keys = KeyChanges::load_as_of(storage, now, seat);
    if is_party_suspended(&keys, party) {
        return Err(RecoveryError::Suspended { seat }.into());
    }
    // Any other party replaces a recovery by all other members.
    let stands = |earlier: &Recovery| {
        earlier.initiator != Initiator::AllOthers || party == Initiator::AllOthers
    };
    let Some(mut recovery) = keys.recovery.take().filter(stands) else {
        // The member meant to end a recovery, which something else has ended first.
        if party.is_own() && holder.keys() == [wallet.key()] {
            return Err(RecoveryError::OnlyWallet { seat }.into());
        }
        keys.end_recovery();
        keys.dispute.since = Cutoff::now(storage, env);
        keys.dispute.record_choice(party, &wallet);
        return start_waiting_period(storage, env, response, seat, keys, wallet, party);
    };
    if recovery.state == RecoveryState::Upheld {
        return Err(RecoveryError::Upheld { seat }.into());
    }
    // The member may be reporting a theft, of which the voters on an earlier proposal knew nothing.
    if party.is_own() && recovery.endorsed.is_none() {
        keys.dispute.since = Cutoff::now(storage, env);
    }
    keys.dispute.record_choice(party, &wallet);
    if recovery.wallet != wallet && !recovery.is_contested() {
        // An initiator can correct itself for as long as it is the only party.
        if keys.dispute.named.len() == 1 {
            return start_waiting_period(storage, env, response, seat, keys, wallet, party);
        }
        recovery.state = RecoveryState::Contested(Height(env.block.height));
        response = response.add_event(RecoveryEvent::RecoveryContested { seat });
    }
    if keys
        .dispute
        .is_contested_by_endorsed_wallet(&recovery, &holder, now)
    {
        keys.end_recovery_and_suspend_on_repeat(recovery.initiator);
        response = response.add_event(RecoveryEvent::RecoveryEnded { seat });
    } else {
        recovery.endorsed = keys.dispute.best_endorsed(&recovery.wallet);
        keys.recovery = Some(recovery);
        response = response.add_event(RecoveryEvent::RecoveryWalletNamed {
            seat,
            wallet: wallet.key(),
            initiator: party,
        });
    }
    keys.save(storage, seat);
    Ok(response)
}

fn start_waiting_period(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    seat: SeatId,
    mut keys: KeyChanges,
    wallet: Wallet,
    initiator: Initiator,
) -> Result<Response, ContractError> {
    let mut least = ALL_OTHERS_NOTICE_SECONDS;
    if initiator != Initiator::AllOthers {
        least = MIN_RECOVERY_NOTICE_SECONDS;
        keys.next_plan = None;
        membership::cancel_wallet_and_payout_changes(storage, env, seat)?;
    }
    let recovery = keys.recovery.insert(Recovery {
        endorsed: initiator.is_own().then(|| wallet.clone()),
        wallet,
        initiator,
        from: end_of_waiting_period(storage, env, least),
        state: RecoveryState::Announced,
        contested_by_seat: false,
    });
    let response = add_announcement_events(response, seat, recovery);
    keys.save(storage, seat);
    Ok(response)
}

fn add_announcement_events(response: Response, seat: SeatId, recovery: &Recovery) -> Response {
    response
        .add_event(RecoveryEvent::RecoveryAnnounced {
            seat,
            wallet: recovery.wallet.key(),
            initiator: recovery.initiator,
            from: recovery.from,
        })
        .add_event(Event::AttentionNeeded {
            what: Attention::SeatRecovering,
            subject: About::Seat(seat),
            reason: recovery.wallet.key(),
        })
}
