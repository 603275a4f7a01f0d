//! Hands a delegate's seat in a federation to her successor. The seat stands for a co-op, so it keeps its number, its account
//! and its votes. What belongs to the person ends.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::books::currency;

use crate::error::{Because, ContractError, RecoveryError, SeatError};
use crate::events::RecoveryEvent;
use crate::limits::OFFER_SECONDS;
use crate::msg::{Approval, Initiator, RecoveryState, SeatId};
use crate::recovery::finish::end_offices_and_delegations;
use crate::recovery::start::{check_new_wallet, start_contest_or_end_recovery};
use crate::seats::membership::{has_stakes_or_claims, replace_wallets_and_reset_settings};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::documents::document_store;
use crate::state::permission::Caller;
use crate::state::response::Response;
use crate::state::roles::roster::Roster;
use crate::state::seats::keys::{KeyChanges, mark_pending_handover, pending_handover};
use crate::state::seats::registry;
use crate::state::treasury::payouts;
use crate::wallet::Wallet;

/// How many officers must name the same successor.
const OFFICERS: usize = 2;

/// Message: hands over the sender's own seat, or approves the handover of another.
///
/// # Errors
/// The seat isn't a delegate's, the wallet has a seat, the sender is neither the delegate nor an officer, or a recovery is
/// in the way.
#[inline(never)]
pub fn hand_over(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    seat: SeatId,
    wallet: Wallet,
) -> Result<Response, ContractError> {
    let (by, sender) = caller.seat(info)?;
    let (now, signer) = (env.block.time.seconds(), info.sender.as_str());
    let wallet = check_new_wallet(deps.as_ref(), env, seat, wallet)?;
    if !(document_store::is_federation(deps.storage)? && registry::is_core_seat(deps.storage, seat))
    {
        return Err(RecoveryError::NotDelegate { seat }.into());
    }
    // The delegate's own second wallet is no successor.
    if registry::seat_holding_key(deps.storage, wallet.key(), now).is_some() {
        let holder = wallet.key().into();
        return Err(SeatError::Taken { holder, seat }.into());
    }
    if !(sender.stays(signer, now) && (by == seat || is_elected_officer(deps.storage, now, by))) {
        return Err(RecoveryError::MayNotHandOver { seat }.into());
    }
    let keys = KeyChanges::load_as_of(deps.storage, now, seat);
    if let Some(recovery) = &keys.recovery {
        let is_correction = by != seat
            && recovery.initiator == Initiator::Officers
            && recovery.state == RecoveryState::Announced
            && keys.dispute.named.len() == 1;
        if !(is_correction || recovery.initiator == Initiator::AllOthers) {
            return Err(RecoveryError::HandoverMustWait { seat }.into());
        }
    }
    if by == seat {
        return hand_over_own_seat(deps, env, seat, &wallet);
    }
    let approval = Approval {
        seat: by,
        signer: signer.into(),
        wallet,
        until: now.saturating_add(OFFER_SECONDS),
    };
    approve_and_start_if_enough(deps.storage, env, seat, keys, approval)
}

/// This takes no notice period, so a thief can send it too. The named payout address therefore stays, and it doesn't count as a
/// recovery, which would outdate a proposal to recover the seat.
fn hand_over_own_seat(
    mut deps: DepsMut,
    env: &Env,
    seat: SeatId,
    wallet: &Wallet,
) -> Result<Response, ContractError> {
    let mut pay_out = payouts::load(deps.storage, env.block.time.seconds(), seat);
    if pay_out.named.is_none()
        && has_stakes_or_claims(deps.storage, seat, |denom| currency(denom).is_none())
    {
        let why = Because::NoPayOut;
        return Err(SeatError::Change { seat, why }.into());
    }
    replace_wallets_and_reset_settings(&mut deps, env, seat, wallet.clone())?;
    if pay_out.named.is_some() {
        pay_out.next = None;
        payouts::save(deps.storage, seat, &pay_out);
    }
    end_offices_and_delegations(deps.storage, env, Response::new(), seat, wallet.key())
}

/// Volunteers and co-opted holders don't count, or one officer could supply the second.
fn is_elected_officer(storage: &dyn Storage, now: u64, seat: SeatId) -> bool {
    let (_, charter) = charter_in_force(storage);
    charter.spec().roles.iter().any(|role| {
        let roster = Roster::load(storage, Some(&role.name));
        let mut holders = roster.holders(now);
        holders.any(|holding| holding.seat == seat && holding.was_recently_chosen_by_members(now))
    })
}

fn approve_and_start_if_enough(
    storage: &mut dyn Storage,
    env: &Env,
    seat: SeatId,
    mut keys: KeyChanges,
    approval: Approval,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    if let Some(other) = pending_handover(storage, now).filter(|other| *other != seat) {
        return Err(RecoveryError::HandoverMustWait { seat: other }.into());
    }
    let (by, wallet) = (approval.seat, approval.wallet.clone());
    keys.handovers.retain(|earlier| earlier.seat != by);
    keys.handovers.push(approval);
    let mut officers = 0_usize;
    for approval in &keys.handovers {
        let counts = approval.wallet == wallet
            && registry::load(storage, approval.seat)?.stays(&approval.signer, now)
            && is_elected_officer(storage, now, approval.seat);
        officers = officers.saturating_add(counts.into());
    }
    let response = Response::new().add_event(RecoveryEvent::HandoverApproved {
        seat,
        by,
        wallet: wallet.key(),
    });
    if officers < OFFICERS {
        keys.save(storage, seat);
        return Ok(response);
    }
    keys.handovers.clear();
    keys.save(storage, seat);
    mark_pending_handover(storage, seat);
    start_contest_or_end_recovery(storage, env, response, seat, wallet, Initiator::Officers)
}
