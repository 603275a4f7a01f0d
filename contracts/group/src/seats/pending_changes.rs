//! Ties each pending change to the wallet that began it, so that a stolen wallet leaves nothing behind when it is removed.
//!
//! A wallet's changes end as soon as its removal is announced, and it can begin no new ones. Nothing therefore has to
//! happen when the removal takes effect.

use cosmwasm_std::{Coin, Env, MessageInfo, Storage};

use crate::error::{ContractError, RecoveryError};
use crate::events::{Event, TreasuryEvent};
use crate::msg::SeatId;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::state::seats::delegations;
use crate::state::seats::keys::{ChangeOrigin, KeyChange, KeyChanges};
use crate::state::seats::own_wallets::OwnWallets;
use crate::state::seats::seat::Seat;
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::{payouts, stakes};

/// Records that the sender begins a change.
///
/// # Errors
/// The sender's removal is announced.
pub(crate) fn check_sender_and_record_change(
    storage: &mut dyn Storage,
    env: &Env,
    info: &MessageInfo,
    id: SeatId,
    seat: &Seat,
    change: KeyChange,
) -> Result<(), ContractError> {
    let Some(own) = seat.wallets() else {
        return Ok(());
    };
    // A change that several wallets signed belongs to none of them.
    let by = match own.signatures() {
        1 => info.sender.as_str(),
        _ => "",
    };
    if own.is_removal_announced(by) {
        return Err(RecoveryError::Dropping { key: by.into() }.into());
    }
    let (at, by) = (env.block.time.seconds(), by.into());
    let mut keys = KeyChanges::load_as_of(storage, at, id);
    keys.begun.retain(|begun| {
        let is_pending = match &begun.change {
            KeyChange::Offer(key) => own.offered(key).is_some(),
            KeyChange::Removal(key) => own.is_removal_announced(key),
            KeyChange::Pledge(denom) => stakes::has_pledge(storage, id, denom),
            _ => true,
        };
        is_pending && begun.change != change
    });
    keys.begun.push(ChangeOrigin { change, by, at });
    keys.save(storage, id);
    Ok(())
}

/// Ends the pending changes that a wallet began. An offer or pay-out address of unknown origin ends too.
pub(super) fn cancel_changes_begun_by(
    storage: &mut dyn Storage,
    env: &Env,
    id: SeatId,
    own: &mut OwnWallets,
    key: &str,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let mut keys = KeyChanges::load_as_of(storage, now, id);
    let began = |change: KeyChange| keys.origin_of(&change).map(|begun| begun.by == key);
    own.offered
        .retain(|wallet| began(KeyChange::Offer(wallet.key().into())) == Some(false));
    own.dropping
        .retain(|(wallet, _)| began(KeyChange::Removal(wallet.key().into())) != Some(true));
    if began(KeyChange::PayOut) != Some(false) {
        payouts::cancel_change_or_clear_address(storage, now, id, false);
    }
    let mut response = Response::new();
    if began(KeyChange::Delegation) == Some(true)
        && delegations::end(storage, block_moment(env), id)
    {
        response = response.add_event(Event::DelegationChanged {
            seat: id,
            to: None,
            until: 0,
        });
    }
    for begun in &keys.begun {
        if let KeyChange::Pledge(denom) = &begun.change
            && begun.by == key
            && stakes::has_pledge(storage, id, denom)
        {
            let now = cycle_time(storage, env);
            response = response.add_event(TreasuryEvent::StakePledged {
                seat: id,
                cycle: stakes::pledge(storage, now, id, denom, 0)?,
                amount: &Coin::new(0u128, denom),
            });
        }
    }
    if began(KeyChange::Plan) == Some(true) {
        keys.next_plan = None;
        keys.save(storage, id);
    }
    Ok(response)
}

/// Removes expired offers from a seat that was loaded. The caller saves the seat.
pub(crate) fn remove_expired_offers(storage: &dyn Storage, now: u64, id: SeatId, seat: &mut Seat) {
    if let Ok(own) = seat.wallets_mut(id)
        && !own.offered.is_empty()
    {
        let keys = KeyChanges::load_as_of(storage, now, id);
        let is_valid = |key: &str| keys.offer_expiry(key).is_none_or(|until| now < until);
        own.offered.retain(|wallet| is_valid(wallet.key()));
    }
}
