//! Adds and removes a seat's wallets. Both the seat and the new wallet must agree to an addition, so a seat can't claim
//! a wallet without its key. Removing another wallet needs notice, so that one stolen wallet can't take over the seat.

use cosmwasm_std::{DepsMut, Env, MessageInfo, Storage};
use folkmoot_api::books::currency;

use crate::error::{Because, ContractError, SeatError};
use crate::events::{About, Attention, Event};
use crate::msg::SeatId;
use crate::seats::membership::has_stakes_or_claims;
use crate::seats::pending_changes;
use crate::seats::weights::save_seat_with_new_weight;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::permission::Caller;
use crate::state::proposals::status::block_moment;
use crate::state::response::Response;
use crate::state::seats::active::load_active;
use crate::state::seats::keys::KeyChange;
use crate::state::seats::own_wallets::OwnWallets;
use crate::state::seats::registry;
use crate::state::seats::registry::find_seat;
use crate::state::seats::seat::Seat;
use crate::state::treasury::payouts;
use crate::wallet::Wallet;

/// Message: offers a wallet a place in the sender's seat. If the wallet is already in the seat and its removal is
/// announced, this cancels the removal instead, with no need to confirm again.
///
/// # Errors
/// The wallet is invalid or taken, or the seat has too many wallets.
#[inline(never)]
pub fn add_wallet_offer_or_cancel_removal(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    wallet: Wallet,
) -> Result<Response, ContractError> {
    let (id, mut seat) = caller.seat(info)?;
    let wallet = wallet.checked(deps.api)?;
    let now = env.block.time.seconds();
    pending_changes::remove_expired_offers(deps.storage, now, id, &mut seat);
    let own = seat.wallets_mut(id)?;
    own.delete_removed_wallets(now);
    let key = wallet.key();
    let response = if own.cancel_removal(&wallet) {
        Response::new().add_event(Event::WalletKept {
            seat: id,
            wallet: key,
        })
    } else {
        check_wallet_is_free(deps.storage, now, key)?;
        own.add_offer(&wallet)?;
        let offer = KeyChange::Offer(key.into());
        pending_changes::check_sender_and_record_change(deps.storage, env, info, id, &seat, offer)?;
        Response::new()
            .add_event(Event::WalletOffered {
                seat: id,
                wallet: key,
            })
            .add_event(Event::AttentionNeeded {
                what: Attention::WalletOffered,
                subject: About::Seat(id),
                reason: key,
            })
    };
    save_seat_with_new_weight(deps.storage, env, id, seat)?;
    Ok(response)
}

/// Checks that a wallet is not a group account and doesn't act for any seat.
fn check_wallet_is_free(storage: &dyn Storage, now: u64, key: &str) -> Result<(), ContractError> {
    let (_, charter) = charter_in_force(storage);
    let mut accounts = charter.spec().group_accounts.iter();
    if accounts.any(|account| account == key) {
        return Err(SeatError::GroupAccount {
            account: key.into(),
        }
        .into());
    }
    match find_seat(storage, key) {
        Some((seat, holder)) if holder.acts(key, now) => Err(SeatError::Taken {
            holder: key.into(),
            seat,
        }
        .into()),
        _ => Ok(()),
    }
}

/// Message from the offered wallet: accepts the place in a seat.
///
/// # Errors
/// There is no such offer, the seat has ended, or the wallet acts for a seat or is a group account.
#[inline(never)]
pub fn confirm_wallet(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    id: SeatId,
) -> Result<Response, ContractError> {
    let wallet = Wallet::Cosmos(info.sender.to_string());
    add_confirmed_wallet(deps.storage, env, id, &wallet)
}

/// Completes an offer that the wallet has confirmed, by transaction or by signed order.
///
/// # Errors
/// See [`confirm_wallet`].
pub(crate) fn add_confirmed_wallet(
    storage: &mut dyn Storage,
    env: &Env,
    id: SeatId,
    wallet: &Wallet,
) -> Result<Response, ContractError> {
    let mut seat = load_active(storage, id)?;
    let (now, key) = (block_moment(env), wallet.key());
    pending_changes::remove_expired_offers(storage, now.at, id, &mut seat);
    let offers = |own: &OwnWallets| own.offered.contains(wallet);
    if !seat.wallets().is_some_and(offers) {
        return Err(SeatError::NotOffered {
            seat: id,
            wallet: key.into(),
        }
        .into());
    }
    check_wallet_is_free(storage, now.at, key)?;
    registry::free_key_unless_in_use(storage, key, now)?;
    seat.wallets_mut(id)?.accept_offer(wallet, now.at);
    save_seat_with_new_weight(storage, env, id, seat)?;
    Ok(Response::new().add_event(Event::WalletAdded {
        seat: id,
        wallet: key,
    }))
}

/// Message: removes a wallet from the sender's seat. The removal is immediate for the sender itself, an offered wallet,
/// or a wallet whose notice has ended. Otherwise it waits for the key notice. Changes that the wallet began end
/// immediately.
///
/// # Errors
/// The wallet doesn't belong to the seat, or too few wallets would remain.
#[inline(never)]
pub fn drop_wallet_now_or_after_notice(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    wallet: &Wallet,
) -> Result<Response, ContractError> {
    let (id, mut seat) = caller.seat(info)?;
    let now = env.block.time.seconds();
    let own = seat.wallets_mut(id)?;
    let is_gone = own.is_removed(wallet.key(), now);
    own.delete_removed_wallets(now);
    if own.withdraw_offer(wallet).is_some() || is_gone {
        save_seat_with_new_weight(deps.storage, env, id, seat)?;
        return Ok(Response::new().add_event(Event::WalletDropped {
            seat: id,
            wallet: wallet.key(),
        }));
    }
    let wallet = own.find(id, wallet)?;
    own.check_enough_remain(id, &wallet)?;
    check_payable_without_wallet(deps.storage, now, id, &seat, &wallet)?;
    let its_own = wallet.key() == info.sender.as_str();
    let notice = charter_in_force(deps.storage).1.spec().key_notice;
    let from = if its_own { now } else { notice.after(now) };
    let key = wallet.key();
    if !its_own {
        let removal = KeyChange::Removal(key.into());
        pending_changes::check_sender_and_record_change(
            deps.storage,
            env,
            info,
            id,
            &seat,
            removal,
        )?;
    }
    let own = seat.wallets_mut(id)?;
    let response = pending_changes::cancel_changes_begun_by(deps.storage, env, id, own, key)?;
    own.announce_removal(&wallet, from);
    own.delete_removed_wallets(now);
    save_seat_with_new_weight(deps.storage, env, id, seat)?;
    Ok(response.add_event(if from <= now {
        Event::WalletDropped {
            seat: id,
            wallet: key,
        }
    } else {
        Event::AttentionNeeded {
            what: Attention::WalletDropping,
            subject: About::Seat(id),
            reason: key,
        }
    }))
}

/// Message: cancels the announced removal of a wallet.
///
/// # Errors
/// No removal is announced.
#[inline(never)]
pub fn keep_wallet(
    deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    wallet: &Wallet,
) -> Result<Response, ContractError> {
    let (id, mut seat) = caller.seat(info)?;
    let now = env.block.time.seconds();
    let own = seat.wallets_mut(id)?;
    own.delete_removed_wallets(now);
    let wallet = own.find(id, wallet)?;
    if !own.cancel_removal(&wallet) {
        return Err(SeatError::Change {
            seat: id,
            why: Because::RemovalNotAnnounced,
        }
        .into());
    }
    save_seat_with_new_weight(deps.storage, env, id, seat)?;
    Ok(Response::new().add_event(Event::WalletKept {
        seat: id,
        wallet: wallet.key(),
    }))
}

/// Checks that a seat with stakes or claims can still be paid after losing this wallet.
fn check_payable_without_wallet(
    storage: &dyn Storage,
    now: u64,
    id: SeatId,
    seat: &Seat,
    wallet: &Wallet,
) -> Result<(), ContractError> {
    let paid_to = payouts::payout_address_after_removals(storage, now, id, seat, Some(wallet));
    if paid_to.is_none() && has_stakes_or_claims(storage, id, |denom| currency(denom).is_none()) {
        return Err(SeatError::Change {
            seat: id,
            why: Because::NoPayOut,
        }
        .into());
    }
    Ok(())
}
