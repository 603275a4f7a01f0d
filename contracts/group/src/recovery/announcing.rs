//! The ways in which a recovery begins: a decision, guardians, the recovery code, or all other members of a small group.

use cosmwasm_std::{Deps, DepsMut, Env, MessageInfo, Response, Storage};

use crate::charter::GUARDIAN_ROLE;
use crate::error::{ContractError, RecoveryError, SeatError};
use crate::events::{About, Attention, Event, RecoveryEvent};
use crate::limits::{
    ALL_OTHERS_NOTICE_SECONDS, MAX_GUARDIANS, MIN_RECOVERY_NOTICE_SECONDS, OFFER_SECONDS,
};
use crate::msg::{Approval, Height, Initiator, ProposalId, Recovery, RecoveryState, SeatId};
use crate::permission::Caller;
use crate::proposals::book;
use crate::recovery::plan::notice_end;
use crate::roles::roster::Roster;
use crate::seats::keys::SeatKeys;
use crate::seats::live::{gone, live, still_there};
use crate::seats::seat::no_wallets;
use crate::seats::{membership, registry};
use crate::treasury::stakes::changed_holder_since;
use crate::wallet::Wallet;

/// Checks that the seat has wallets, and that the new wallet is well formed and acts for no other seat.
pub(crate) fn check_wallet(
    deps: Deps,
    env: &Env,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Wallet, ContractError> {
    if live(deps.storage, seat)?.wallets().is_none() {
        return Err(no_wallets(seat).into());
    }
    let wallet = wallet.checked(deps.api)?;
    match registry::taken(deps.storage, wallet.key(), env.block.time.seconds())? {
        Some(other) if other != seat => Err(SeatError::Taken {
            holder: wallet.key().into(),
            seat: other,
        }
        .into()),
        _ => Ok(wallet),
    }
}

/// Action: announces a recovery.
pub(crate) fn by_decision(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    decision: ProposalId,
    (seat, wallet): (SeatId, Wallet),
) -> Result<Response, ContractError> {
    if still_there(deps.storage, seat)?.is_none() {
        return Ok(gone(response, seat));
    }
    let opened = book::load(deps.storage, decision)?.opened_height();
    if changed_holder_since(deps.storage, seat, opened)? {
        return Err(RecoveryError::OtherHolder { seat }.into());
    }
    let wallet = check_wallet(deps.as_ref(), env, seat, wallet)?;
    announce(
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
pub fn by_code(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Response, ContractError> {
    let plan = SeatKeys::load(deps.storage, env.block.time.seconds(), seat)?.plan;
    let (code, key) = (plan.and_then(|dated| dated.plan.code), info.sender.as_str());
    if code.is_none_or(|code| code.key() != key) {
        let key = key.into();
        return Err(RecoveryError::NotCode { key, seat }.into());
    }
    let wallet = check_wallet(deps.as_ref(), env, seat, wallet)?;
    announce(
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
pub fn approve(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    (seat, wallet): (SeatId, Wallet),
) -> Result<Response, ContractError> {
    let (by, approver) = caller.seat(info)?;
    let now = env.block.time.seconds();
    let wallet = check_wallet(deps.as_ref(), env, seat, wallet)?;
    let mut keys = SeatKeys::load(deps.storage, now, seat)?;
    let guardians = Guardians::of(deps.storage, now, seat, &keys)?;
    let others = other_core_seats(deps.storage, seat)?;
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
    let initiator = if of_guardians >= guardians.needed {
        guardians.initiator
    } else if others == Some(of_core) && keys.recovery.as_ref().is_none_or(is_free) {
        Initiator::AllOthers
    } else {
        return Ok(response);
    };
    announce(deps.storage, env, response, seat, wallet, initiator)
}

/// The member's own guardians, or else the charter's.
struct Guardians {
    seats: Vec<SeatId>,
    /// More than half of those named, and at least 2.
    needed: usize,
    initiator: Initiator,
}

impl Guardians {
    fn of(
        storage: &dyn Storage,
        now: u64,
        seat: SeatId,
        keys: &SeatKeys,
    ) -> Result<Self, ContractError> {
        let mut seats = Vec::new();
        let (named, initiator) = match &keys.plan {
            Some(own) if !own.plan.guardians.is_empty() => {
                for &guardian in &own.plan.guardians {
                    // Otherwise a majority could hand the guardians' seats to itself.
                    if !changed_holder_since(storage, guardian, own.named)? {
                        seats.push(guardian);
                    }
                }
                (own.plan.guardians.len(), Initiator::OwnGuardians)
            }
            _ => {
                for holder in Roster::load(storage, Some(GUARDIAN_ROLE))?.holders(now) {
                    if holder.seat != seat {
                        seats.push(holder.seat);
                    }
                }
                (seats.len(), Initiator::CharterGuardians)
            }
        };
        Ok(Self {
            seats,
            needed: (named / 2).saturating_add(1).max(2),
            initiator,
        })
    }
}

/// Counts the core seats other than this one, if there are few enough to recover it together.
fn other_core_seats(storage: &dyn Storage, seat: SeatId) -> Result<Option<usize>, ContractError> {
    let own = u64::from(registry::votes(storage, seat)?);
    let others = usize::try_from(registry::totals(storage)?.core.saturating_sub(own)).ok();
    Ok(others.filter(|others| (1..=MAX_GUARDIANS).contains(others)))
}

/// Starts the notice period, unless another recovery is under way. Being first, or last, gives an initiator no
/// advantage.
fn announce(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    seat: SeatId,
    wallet: Wallet,
    initiator: Initiator,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let mut keys = SeatKeys::load(storage, now, seat)?;
    keys.approvals.clear();
    let mut endorsed = initiator.is_own().then(|| wallet.clone());
    let response = match keys.recovery.take() {
        Some(earlier) if earlier.state == RecoveryState::Upheld => {
            return Err(RecoveryError::Upheld { seat }.into());
        }
        // The member's own guardians or code side with a current wallet against the group.
        Some(earlier)
            if earlier.is_contested()
                && !earlier.initiator.is_own()
                && initiator.is_own()
                && earlier.wallet != wallet
                && live(storage, seat)?.acts(wallet.key(), now) =>
        {
            response.add_event(RecoveryEvent::RecoveryEnded { seat })
        }
        Some(mut earlier) if stands_against(&earlier, &wallet, initiator) => {
            earlier.endorsed = endorsed.or(earlier.endorsed);
            let mut response = response;
            if earlier.wallet != wallet && !earlier.is_contested() {
                earlier.state = RecoveryState::Contested(Height(env.block.height));
                response = response.add_event(RecoveryEvent::RecoveryContested { seat });
            }
            keys.recovery = Some(earlier);
            response
        }
        earlier => {
            endorsed = endorsed.or(earlier.and_then(|earlier| earlier.endorsed));
            let mut least = ALL_OTHERS_NOTICE_SECONDS;
            if initiator != Initiator::AllOthers {
                least = MIN_RECOVERY_NOTICE_SECONDS;
                keys.next_plan = None;
                membership::cancel_pending(storage, env, seat)?;
            }
            let recovery = keys.recovery.insert(Recovery {
                wallet,
                initiator,
                from: notice_end(storage, env, least)?,
                state: RecoveryState::Announced,
                contested_by_seat: false,
                endorsed,
            });
            report(response, seat, recovery)
        }
    };
    keys.save(storage, seat);
    Ok(response)
}

/// Whether an earlier recovery stays when another is announced. An initiator can correct its own uncontested one, which
/// restarts the notice, and any other initiator replaces one by all other members.
fn stands_against(earlier: &Recovery, wallet: &Wallet, initiator: Initiator) -> bool {
    match earlier.initiator == initiator {
        true => earlier.is_contested() || earlier.wallet == *wallet,
        false => earlier.initiator != Initiator::AllOthers,
    }
}

fn report(response: Response, seat: SeatId, recovery: &Recovery) -> Response {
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
