//! Keeps a group's [books](folkmoot_api::books). Their balance is the confirmed income and stakes minus the payments and
//! repayments. The ledger reserves stakes, pools and claims within it, as it does for coins.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, Storage, Uint256};
use folkmoot_api::books::{Entry, PendingEntry, TREASURER_ROLE, currency, is_booked};
use folkmoot_rules::Outcome;

use crate::action::Action;
use crate::error::{BooksError, ContractError, FundName, TreasuryError, VentureError};
use crate::events::BooksEvent;
use crate::limits::MAX_PENDING_ENTRIES;
use crate::msg::{ProposalId, SeatId};
use crate::state::checks::check_name;
use crate::state::joint_books::books_store;
use crate::state::lifecycle::group::Group;
use crate::state::permission::{Caller, check_holds_role};
use crate::state::proposals::proposal_store;
use crate::state::proposals::unfinished::unfinished_proposals;
use crate::state::response::Response;
use crate::state::roles::reservations;
use crate::state::roles::roster::Roster;
use crate::state::seats::seat::Seat;
use crate::state::table::Single;
use crate::state::treasury::{budgets, ledger};

const PENDING: Single<Vec<PendingEntry>> = Single::new("2");

pub(crate) fn pending_entries(storage: &dyn Storage) -> Vec<PendingEntry> {
    PENDING.may_load(storage).unwrap_or_default()
}

/// Fails if the common fund in the books holds less than this amount.
pub(crate) fn check_common_fund_covers(
    storage: &dyn Storage,
    coin: &Coin,
) -> Result<(), ContractError> {
    let reserved = ledger::reserved_total(storage, &coin.denom)?;
    let there = ledger::books_balance(storage, &coin.denom).saturating_sub(reserved.into());
    if coin.amount > there {
        return Err(TreasuryError::TooLittle {
            fund: FundName::Common,
            there,
            asked: coin.amount,
            denom: coin.denom.clone(),
        }
        .into());
    }
    Ok(())
}

/// Returns the common fund without the payments that have passed and are waiting to be executed, among the latest 100
/// proposals. A payment that the fund can't cover doesn't count.
pub(crate) fn common_fund_less_passed_payments(
    storage: &dyn Storage,
    env: &Env,
    denom: &str,
) -> Result<Uint256, ContractError> {
    let reserved = ledger::reserved_total(storage, denom)?;
    let mut left = ledger::books_balance(storage, denom).saturating_sub(reserved.into());
    for (id, outcome) in unfinished_proposals(storage, env)? {
        if outcome != Outcome::Passed {
            continue;
        }
        left = left
            .checked_sub(common_fund_cost_of(storage, id, denom))
            .unwrap_or(left);
    }
    Ok(left)
}

/// Returns how much a proposal takes from the common fund.
pub(crate) fn common_fund_cost_of(storage: &dyn Storage, id: ProposalId, denom: &str) -> Uint256 {
    let mut total = Uint256::zero();
    for action in proposal_store::actions(storage, id) {
        for coin in action.coins() {
            if coin.denom == denom && action.cycle().is_none() {
                total = total.saturating_add(coin.amount);
            }
        }
    }
    total
}

/// Rejects an action that would treat an amount in the books as coins.
pub(crate) fn check_books_not_used_as_coins(action: &Action) -> Result<(), BooksError> {
    let denom = match action {
        Action::Spend { .. }
        | Action::Contribute { .. }
        | Action::FoundSubgroup(_)
        | Action::PayShare { .. } => None,
        Action::TakeStake { amount, .. } | Action::Pledge { amount, .. } => Some(&amount.denom),
        _ => action
            .coins()
            .iter()
            .find(|coin| is_booked(coin))
            .map(|coin| &coin.denom),
    };
    match denom {
        Some(denom) if currency(denom).is_some() => Err(BooksError::NotCoins {
            denom: denom.clone(),
        }),
        _ => Ok(()),
    }
}

/// Message: records an entry for another member to confirm.
///
/// # Errors
/// The sender may not record entries, the entry is invalid, or too many are waiting.
#[inline(never)]
pub fn record_entry(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    entry: Entry,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    check_has_own_bank_account(deps.storage)?;
    let seat = require_treasurer(deps.storage, env, info, caller)?;
    add_pending(deps.storage, seat, entry)
}

/// Returns the sender's seat if it may do a treasurer's work.
pub(crate) fn require_treasurer(
    storage: &dyn Storage,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
) -> Result<SeatId, ContractError> {
    check_no_joint_books(storage)?;
    let (seat, member) = caller.seat(info)?;
    check_may_act_as_treasurer(storage, env, seat, &member)?;
    Ok(seat)
}

/// Checks that a seat is a treasurer, or a core member while there is none and the office isn't reserved.
pub(crate) fn check_may_act_as_treasurer(
    storage: &dyn Storage,
    env: &Env,
    seat: SeatId,
    member: &Seat,
) -> Result<(), ContractError> {
    let treasurers = Roster::load(storage, Some(TREASURER_ROLE));
    let now = env.block.time.seconds();
    let is_vacant = treasurers.count_holders_except(None, now) == 0
        && reservations::count_for_role(storage, TREASURER_ROLE, now)? == 0;
    if !(is_vacant && member.is_core()) {
        check_holds_role(storage, env, TREASURER_ROLE, seat)?;
    }
    Ok(())
}

/// Fails if another group's bank account holds the money. Members here could otherwise invent money that it would pay out.
pub(crate) fn check_has_own_bank_account(storage: &dyn Storage) -> Result<(), ContractError> {
    check_no_joint_books(storage)?;
    budgets::check_not_a_committee(storage)
}

/// Fails in a joint group with books, where a person's seat could otherwise bypass the partners.
fn check_no_joint_books(storage: &dyn Storage) -> Result<(), ContractError> {
    match books_store::may_load(storage) {
        Some(_) => Err(VentureError::PartnersOnly.into()),
        None => Ok(()),
    }
}

/// Checks that books can be kept in this denomination.
pub(crate) fn check_denom(denom: &str) -> Result<(), ContractError> {
    check_name("denomination", denom)?;
    // Events list amounts with commas between them, so a currency mustn't be able to pass for two.
    let is_code =
        |code: &str| !code.is_empty() && code.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if !currency(denom).is_some_and(is_code) {
        return Err(BooksError::Denom {
            denom: denom.into(),
        }
        .into());
    }
    Ok(())
}

/// Validates an entry, and adds it to the waiting ones.
pub(crate) fn add_pending(
    storage: &mut dyn Storage,
    seat: SeatId,
    entry: Entry,
) -> Result<Response, ContractError> {
    check_name("reference", &entry.reference)?;
    check_denom(&entry.amount.denom)?;
    ledger::nonzero_amount_of(&entry.amount)?;
    let mut all = pending_entries(storage);
    let limit = MAX_PENDING_ENTRIES;
    if all.len() >= limit
        || all
            .iter()
            .any(|waiting| waiting.entry.reference == entry.reference)
    {
        return Err(BooksError::Full { limit }.into());
    }
    let response = Response::new().add_event(BooksEvent::EntryRecorded {
        seat,
        amount: &entry.amount,
        reference: &entry.reference,
        reversal: entry.reversal,
    });
    all.push(PendingEntry { seat, entry });
    PENDING.save(storage, &all);
    Ok(response)
}

/// Message: applies another member's entry to the balance.
///
/// # Errors
/// The entry isn't waiting or is the sender's own, a reversal exceeds the balance, or the group has ended.
#[inline(never)]
pub fn confirm_entry(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    caller: Caller,
    entry: &Entry,
) -> Result<Response, ContractError> {
    Group::require_active_and_seal(&mut deps, env)?;
    check_has_own_bank_account(deps.storage)?;
    let (seat, _) = caller.seat(info)?;
    if take_pending_entry(deps.storage, entry)?.seat == seat {
        return Err(BooksError::OwnEntry.into());
    }
    check_and_apply_entry(deps.storage, env, seat, entry)
}

/// Changes the balance by an entry that `seat` has confirmed. A reversal takes only the group's own, uncommitted money, so
/// that two members can neither touch a stake nor defeat a payment that has passed.
fn check_and_apply_entry(
    storage: &mut dyn Storage,
    env: &Env,
    seat: SeatId,
    entry: &Entry,
) -> Result<Response, ContractError> {
    if entry.reversal {
        check_common_fund_covers(storage, &entry.amount)?;
        let there = common_fund_less_passed_payments(storage, env, &entry.amount.denom)?;
        if entry.amount.amount > there {
            let denom = entry.amount.denom.clone();
            return Err(BooksError::Promised { there, denom }.into());
        }
    }
    let mut response = Response::new();
    apply_entry_to_balance(storage, &mut response, seat, entry)?;
    Ok(response)
}

/// Changes the balance by an entry that has been checked.
pub(crate) fn apply_entry_to_balance(
    storage: &mut dyn Storage,
    response: &mut Response,
    seat: SeatId,
    entry: &Entry,
) -> Result<(), ContractError> {
    if entry.reversal {
        ledger::reverse_income(storage, &entry.amount);
    } else {
        ledger::record_income(storage, &entry.amount, false)?;
    }
    let event = BooksEvent::EntryConfirmed {
        seat,
        amount: &entry.amount,
        reference: &entry.reference,
        reversal: entry.reversal,
    };
    response.events.push(event.into());
    Ok(())
}

/// Message: removes an entry without applying it.
///
/// # Errors
/// The entry isn't waiting.
#[inline(never)]
pub fn discard_entry(
    deps: DepsMut,
    info: &MessageInfo,
    caller: Caller,
    entry: &Entry,
) -> Result<Response, ContractError> {
    check_no_joint_books(deps.storage)?;
    let (seat, _) = caller.seat(info)?;
    remove_pending(deps.storage, seat, entry)
}

pub(crate) fn remove_pending(
    storage: &mut dyn Storage,
    seat: SeatId,
    entry: &Entry,
) -> Result<Response, ContractError> {
    take_pending_entry(storage, entry)?;
    let reference = &entry.reference;
    Ok(Response::new().add_event(BooksEvent::EntryDiscarded { seat, reference }))
}

pub(crate) fn is_pending(storage: &dyn Storage, entry: &Entry) -> bool {
    pending_entries(storage)
        .iter()
        .any(|waiting| waiting.entry == *entry)
}

pub(crate) fn take_pending_entry(
    storage: &mut dyn Storage,
    entry: &Entry,
) -> Result<PendingEntry, ContractError> {
    let mut all = pending_entries(storage);
    let index = all.iter().position(|waiting| waiting.entry == *entry);
    let removed = all.remove(index.ok_or(BooksError::NotPending)?);
    PENDING.save(storage, &all);
    Ok(removed)
}
