//! [Committees' budgets](folkmoot_api::funding). A committee's money stays in its parent's bank account, so a payment
//! between the two needs no transfer and nobody's confirmation.

use cosmwasm_std::{Coin, DepsMut, Env, MessageInfo, Response, StdResult, Storage, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_api::funding::Budget;

use crate::cells::group::Group;
use crate::client::GroupClient;
use crate::error::{BooksError, ContractError};
use crate::events::FundingEvent;
use crate::joint::trust::check_trusted;
use crate::msg::ExecuteMsg;
use crate::table::Table;
use crate::treasury::clock::clock;
use crate::treasury::{ledger, stakes};
use crate::ventures::state;

/// The amount that a parent has given minus the amount returned, by the other group's address. Both groups keep it.
const BUDGETS: Table<&str, Coin> = Table::new("-");
/// The part of a committee's budget that came from a cycle's pool and hasn't returned, by cycle and committee.
const FROM_POOLS: Table<(u32, &str), u128> = Table::new("*");

/// Returns this group's budget, if it is a committee.
pub(crate) fn own(storage: &dyn Storage) -> StdResult<Option<Budget>> {
    let parent = Group::load(storage)?.founder.into_string();
    let received = BUDGETS.may_load(storage, &parent)?;
    Ok(received.map(|received| Budget::new(parent, received)))
}

/// Fails in a committee. Its members don't see the bank account, so they can't vouch for income, in joint books either.
pub(crate) fn check_no_committee(storage: &dyn Storage) -> Result<(), ContractError> {
    match own(storage)? {
        Some(_) => Err(BooksError::Committee.into()),
        None => Ok(()),
    }
}

/// Makes a subgroup a committee, if some of the coins are in the books. The subgroup refuses the payment that follows if it
/// can't be one.
pub(super) fn open(storage: &mut dyn Storage, group: &str, coins: &[Coin]) -> StdResult<()> {
    if let Some(coin) = coins.iter().find(|coin| is_booked(coin))
        && BUDGETS.may_load(storage, group)?.is_none()
    {
        BUDGETS.save(storage, group, &Coin::new(0_u128, coin.denom.as_str()));
    }
    Ok(())
}

/// Passes a payment from the books on to the payee's books, if the payee is this group's committee or parent.
pub(super) fn pass_on(
    storage: &mut dyn Storage,
    mut response: Response,
    payee: &str,
    coins: &[Coin],
    cycle: Option<u32>,
) -> Result<Response, ContractError> {
    for coin in coins.iter().filter(|coin| is_booked(coin)) {
        if let Some(budget) = BUDGETS.may_load(storage, payee)? {
            let is_return = Group::load(storage)?.founder.as_str() == payee;
            change(storage, payee, budget, coin, is_return)?;
            if let Some(cycle) = cycle {
                let earlier = FROM_POOLS.may_load(storage, (cycle, payee))?;
                let total = ledger::amount_of(coin)?.saturating_add(earlier.unwrap_or_default());
                FROM_POOLS.save(storage, (cycle, payee), &total);
            }
            let amount = coin.clone();
            let receive = ExecuteMsg::ReceiveBudget { amount };
            response = response.add_message(GroupClient::new(payee).execute(&receive, vec![])?);
        }
    }
    Ok(response)
}

/// A committee can't return more than it was given, even if it has replaced its code.
fn change(
    storage: &mut dyn Storage,
    other: &str,
    mut budget: Coin,
    amount: &Coin,
    is_return: bool,
) -> Result<(), BooksError> {
    let changed = match is_return {
        true => budget.amount.checked_sub(amount.amount),
        false => budget.amount.checked_add(amount.amount),
    };
    let changed = changed.ok().filter(|_| budget.denom == amount.denom);
    budget.amount = changed.ok_or(BooksError::NoBudget)?;
    BUDGETS.save(storage, other, &budget);
    Ok(())
}

/// Message from a parent or a committee: adds its payment to this group's books.
#[inline(never)]
pub(crate) fn receive(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    amount: &Coin,
) -> Result<Response, ContractError> {
    let group = info.sender.as_str();
    let is_return = Group::load(deps.storage)?.founder != info.sender;
    if !is_return {
        Group::ready(&mut deps, env)?;
    }
    let budget = match BUDGETS.may_load(deps.storage, group)? {
        Some(budget) => budget,
        None if is_return || has_books(deps.storage)? => return Err(BooksError::NoBudget.into()),
        None => {
            // The founder could be a person, who has no books to pay from.
            check_trusted(deps.as_ref(), env, group).map_err(|_| BooksError::NoBudget)?;
            Coin::new(Uint256::zero(), amount.denom.as_str())
        }
    };
    change(deps.storage, group, budget, amount, is_return)?;
    ledger::record_gift(deps.storage, amount, false)?;
    refill_pool(deps.storage, env, group, amount)?;
    Ok(Response::new().add_event(FundingEvent::BudgetReceived { group, amount }))
}

/// Moves a committee's unspent money back to the running cycle that it came from, because it still belongs to the funders.
/// The common fund gets only what exceeds the cycle's part.
fn refill_pool(
    storage: &mut dyn Storage,
    env: &Env,
    committee: &str,
    returned: &Coin,
) -> Result<(), ContractError> {
    let cycle = ledger::reserved(storage, &returned.denom)?.cycles;
    let Some(drawn) = FROM_POOLS.may_load(storage, (cycle, committee))? else {
        return Ok(());
    };
    let amount = ledger::amount_of(returned)?.min(drawn);
    FROM_POOLS.save(storage, (cycle, committee), &drawn.saturating_sub(amount));
    let now = clock(storage, env)?.at;
    stakes::refill(storage, now, &returned.denom, cycle, amount)?;
    Ok(())
}

fn has_books(storage: &dyn Storage) -> StdResult<bool> {
    Ok(state::may_load(storage)?.is_some() || ledger::booked(storage).next().is_some())
}
