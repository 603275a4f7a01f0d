//! Keeps a group's [books](folkmoot_api::books). Their balance is the confirmed income minus the payments, both of which
//! the ledger records as it does for coins.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, Response, StdResult, Storage, Uint256};
use folkmoot_api::books::{Entry, PendingEntry, TREASURER_ROLE, currency, is_booked};

use crate::action::Action;
use crate::cells::group::Group;
use crate::checks::check_name;
use crate::error::{BooksError, ContractError, TreasuryError};
use crate::events::BooksEvent;
use crate::limits::MAX_PENDING_ENTRIES;
use crate::permission::{Caller, check_role};
use crate::roles::roster::Roster;
use crate::table::Single;
use crate::treasury::ledger;

const PENDING: Single<Vec<PendingEntry>> = Single::new("2");

pub(crate) fn pending(storage: &dyn Storage) -> StdResult<Vec<PendingEntry>> {
    Ok(PENDING.may_load(storage)?.unwrap_or_default())
}

pub(crate) fn balance(storage: &dyn Storage, denom: &str) -> StdResult<Uint256> {
    let sums = ledger::sums_of(storage, denom)?;
    Ok(sums.given.saturating_sub(sums.paid))
}

/// Fails if the books hold less than this amount.
pub(crate) fn check_balance(storage: &dyn Storage, coin: &Coin) -> Result<(), ContractError> {
    let there = balance(storage, &coin.denom)?;
    if coin.amount > there {
        return Err(TreasuryError::TooLittle {
            fund: "the common fund".into(),
            there,
            asked: coin.amount,
            denom: coin.denom.clone(),
        }
        .into());
    }
    Ok(())
}

/// Rejects an action that would treat an amount in the books as coins.
pub(crate) fn check_action(action: &Action) -> Result<(), BooksError> {
    let is_payment = matches!(action, Action::Spend { cycle: None, .. });
    match action.coins().iter().find(|coin| is_booked(coin)) {
        Some(coin) if !is_payment => Err(BooksError::NotCoins {
            denom: coin.denom.clone(),
        }),
        _ => Ok(()),
    }
}

/// Message: records an entry for another member to confirm.
///
/// # Errors
/// The sender may not record entries, the entry is invalid, or too many are waiting.
#[inline(never)]
pub fn record(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    entry: Entry,
) -> Result<Response, ContractError> {
    Group::ready(&mut deps, env)?;
    let (seat, member) = caller.seat(info)?;
    let treasurers = Roster::load(deps.storage, Some(TREASURER_ROLE))?;
    let is_vacant = treasurers
        .holders(env.block.time.seconds())
        .next()
        .is_none();
    if !(is_vacant && member.is_core()) {
        check_role(deps.storage, env, TREASURER_ROLE, seat)?;
    }
    check_name("reference", &entry.reference)?;
    check_name("denomination", &entry.amount.denom)?;
    ledger::amount_of(&entry.amount)?;
    // Events list amounts with commas between them, so a currency mustn't be able to pass for two.
    let is_code =
        |code: &str| !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if !currency(&entry.amount.denom).is_some_and(is_code) {
        let denom = entry.amount.denom;
        return Err(BooksError::Denom { denom }.into());
    }
    let (mut all, limit) = (pending(deps.storage)?, MAX_PENDING_ENTRIES);
    if all.len() >= limit || all.iter().any(|one| one.entry.reference == entry.reference) {
        return Err(BooksError::Full { limit }.into());
    }
    let response = Response::new().add_event(BooksEvent::EntryRecorded {
        seat,
        amount: &entry.amount,
        reference: &entry.reference,
        reversal: entry.reversal,
    });
    all.push(PendingEntry { seat, entry });
    PENDING.save(deps.storage, &all);
    Ok(response)
}

/// Message: applies another member's entry to the balance.
///
/// # Errors
/// The entry isn't waiting or is the sender's own, or a reversal exceeds the balance.
#[inline(never)]
pub fn confirm(
    deps: DepsMut,
    info: &MessageInfo,
    caller: Caller,
    entry: &Entry,
) -> Result<Response, ContractError> {
    let (seat, _) = caller.seat(info)?;
    if take(deps.storage, entry)?.seat == seat {
        return Err(BooksError::OwnEntry.into());
    }
    if entry.reversal {
        check_balance(deps.storage, &entry.amount)?;
        ledger::take_gift_back(deps.storage, &entry.amount)?;
    } else {
        ledger::record_gift(deps.storage, &entry.amount, false)?;
    }
    Ok(Response::new().add_event(BooksEvent::EntryConfirmed {
        seat,
        amount: &entry.amount,
        reference: &entry.reference,
        reversal: entry.reversal,
    }))
}

/// Message: removes an entry without applying it.
///
/// # Errors
/// The entry isn't waiting.
#[inline(never)]
pub fn discard(
    deps: DepsMut,
    info: &MessageInfo,
    caller: Caller,
    entry: &Entry,
) -> Result<Response, ContractError> {
    let ((seat, _), reference) = (caller.seat(info)?, entry.reference.as_str());
    take(deps.storage, entry)?;
    Ok(Response::new().add_event(BooksEvent::EntryDiscarded { seat, reference }))
}

fn take(storage: &mut dyn Storage, entry: &Entry) -> Result<PendingEntry, ContractError> {
    let mut all = pending(storage)?;
    let place = all.iter().position(|one| one.entry == *entry);
    let found = all.remove(place.ok_or(BooksError::NotPending)?);
    PENDING.save(storage, &all);
    Ok(found)
}
