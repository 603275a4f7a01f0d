//! How an announced recovery ends: it is completed, or contested and then settled by a decision.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};

use crate::error::{ContractError, RecoveryError};
use crate::events::RecoveryEvent;
use crate::msg::{Height, Initiator, ProposalId, Recovery, RecoveryState, SeatId};
use crate::recovery::start::check_new_wallet;
use crate::seats::{membership, weights};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::permission::Caller;
use crate::state::proposals::cutoff::Cutoff;
use crate::state::proposals::proposal_store;
use crate::state::response::Response;
use crate::state::roles::appointments;
use crate::state::seats::active::{load_active, may_load_active, report_seat_gone};
use crate::state::seats::delegations;
use crate::state::seats::keys::{KeyChanges, mark_handed_over, mark_recovered};
use crate::wallet::Wallet;

/// Loads a seat's record and takes the recovery out of it.
fn load_and_detach_recovery(
    storage: &dyn Storage,
    env: &Env,
    seat: SeatId,
) -> Result<(KeyChanges, Recovery), ContractError> {
    let mut keys = KeyChanges::load_as_of(storage, env.block.time.seconds(), seat);
    let recovery = keys.recovery.take();
    Ok((keys, recovery.ok_or(RecoveryError::NotAnnounced { seat })?))
}

/// Message: contests the recovery of the sender's seat. A recovery by all other members ends instead, because that way
/// exists for groups that can't decide without this seat. Any other ends if the member's guardians or code have named
/// the sender.
///
/// # Errors
/// No recovery is announced, or the sender has already contested it, or it is upheld.
#[inline(never)]
pub fn contest_recovery_or_end_it(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<Response, ContractError> {
    let (seat, holder) = caller.seat(info)?;
    let sender = info.sender.as_str();
    let (mut keys, mut recovery) = load_and_detach_recovery(deps.storage, env, seat)?;
    match recovery.state {
        RecoveryState::Announced => {
            recovery.state = RecoveryState::Contested(Height(env.block.height));
        }
        RecoveryState::Contested(_) if !keys.dispute.is_contested_by(sender) => {}
        RecoveryState::Contested(_) => return Err(RecoveryError::Contested { seat }.into()),
        RecoveryState::Upheld => return Err(RecoveryError::Upheld { seat }.into()),
    }
    // The submitter decides which of several signers is the sender, so such a seat contests with all its wallets.
    let signs_jointly = holder.wallets().is_some_and(|own| own.signatures() > 1);
    for key in holder.keys() {
        if signs_jointly || key == sender {
            keys.dispute.contested_by.push(key.into());
        }
    }
    let now = env.block.time.seconds();
    let mut event = RecoveryEvent::RecoveryEnded { seat };
    if recovery.initiator == Initiator::AllOthers
        || keys
            .dispute
            .is_contested_by_endorsed_wallet(&recovery, &holder, now)
    {
        keys.end_recovery_and_suspend_on_repeat(recovery.initiator);
    } else {
        recovery.contested_by_seat = true;
        keys.recovery = Some(recovery);
        event = RecoveryEvent::RecoveryContested { seat };
    }
    keys.save(deps.storage, seat);
    Ok(Response::new().add_event(event))
}

/// Message from the new wallet: takes over the seat. This proves that somebody holds the wallet's key.
///
/// # Errors
/// The sender is not the announced wallet, the notice has not ended, or the recovery is contested.
#[inline(never)]
pub fn complete_recovery(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    seat: SeatId,
) -> Result<Response, ContractError> {
    let (keys, recovery) = load_and_detach_recovery(deps.storage, env, seat)?;
    let (wallet, from, now) = (
        info.sender.as_str(),
        recovery.from,
        env.block.time.seconds(),
    );
    if recovery.wallet.key() != wallet {
        let key = wallet.into();
        return Err(RecoveryError::NotNewWallet { key, seat }.into());
    }
    if recovery.is_contested() {
        return Err(RecoveryError::Contested { seat }.into());
    }
    if now < from {
        return Err(RecoveryError::TooEarly { from, now }.into());
    }
    let is_handover = keys.dispute.officers_named(&recovery.wallet);
    membership::replace_wallets_and_reset_settings(&mut deps, env, seat, recovery.wallet)?;
    let completed = Cutoff::now(deps.storage, env);
    mark_recovered(deps.storage, seat, completed);
    let response = Response::new().add_event(RecoveryEvent::SeatRecovered { seat, wallet });
    if is_handover {
        return end_offices_and_delegations(deps.storage, env, response, seat, wallet);
    }
    Ok(response)
}

/// Ends what the members entrusted to a delegate in person, once her successor has the seat.
#[inline(never)]
pub(super) fn end_offices_and_delegations(
    storage: &mut dyn Storage,
    env: &Env,
    response: Response,
    seat: SeatId,
    wallet: &str,
) -> Result<Response, ContractError> {
    let height = Height(env.block.height);
    let (_, charter) = charter_in_force(storage);
    appointments::vacate_all_offices(storage, env, charter.spec(), seat);
    delegations::end_all_from_and_to(storage, height, seat);
    let mut successor = load_active(storage, seat)?;
    successor.delegate = false;
    weights::save_seat_with_new_weight(storage, env, seat, successor)?;
    mark_handed_over(storage, seat, height);
    Ok(response.add_event(RecoveryEvent::SeatHandedOver { seat, wallet }))
}

/// Checks that a proposal that opened in block `opened` can settle a seat's recovery, and returns what it would settle.
///
/// Any recovery can be ended. To give the seat to a wallet, the proposal must be younger than the contest, so that no
/// decision is held in reserve against one.
pub(crate) fn load_recovery_if_settleable(
    storage: &dyn Storage,
    env: &Env,
    opened: Height,
    seat: SeatId,
    wallet: Option<&Wallet>,
) -> Result<(KeyChanges, Recovery), ContractError> {
    let (keys, recovery) = load_and_detach_recovery(storage, env, seat)?;
    if let Some(wallet) = wallet {
        let is_disputed = match recovery.state {
            RecoveryState::Contested(height) => height < opened,
            RecoveryState::Announced | RecoveryState::Upheld => false,
        };
        if !is_disputed {
            return Err(RecoveryError::NotContested { seat }.into());
        }
        if keys.plan.is_some() && !keys.dispute.own_guardians_or_code_named(wallet.key()) {
            let wallet = wallet.key().into();
            return Err(RecoveryError::NotEndorsed { seat, wallet }.into());
        }
    }
    Ok((keys, recovery))
}

/// Action: settles a recovery. The original notice still has to end before the wallet can take the seat.
pub(crate) fn settle_recovery_by_decision(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    decision: ProposalId,
    seat: SeatId,
    wallet: Option<Wallet>,
) -> Result<Response, ContractError> {
    if may_load_active(deps.storage, seat)?.is_none() {
        return Ok(report_seat_gone(response, seat));
    }
    let wallet = wallet.map(|wallet| check_new_wallet(deps.as_ref(), env, seat, wallet));
    let wallet = wallet.transpose()?;
    let opened = proposal_store::load(deps.storage, decision)?.opened_height();
    let (mut keys, mut recovery) =
        load_recovery_if_settleable(deps.storage, env, opened, seat, wallet.as_ref())?;
    let response = match wallet {
        Some(wallet) => {
            recovery.wallet = wallet;
            recovery.state = RecoveryState::Upheld;
            let wallet = keys.recovery.insert(recovery).wallet.key();
            response.add_event(RecoveryEvent::RecoveryUpheld { seat, wallet })
        }
        None => {
            // A stolen code or hostile guardians could otherwise freeze the seat again before the member can replace them.
            if recovery.contested_by_seat {
                keys.suspend_party(recovery.initiator);
            }
            keys.end_recovery();
            response.add_event(RecoveryEvent::RecoveryEnded { seat })
        }
    };
    keys.save(deps.storage, seat);
    Ok(response)
}
