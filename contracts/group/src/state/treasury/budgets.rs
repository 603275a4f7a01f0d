//! [Committees' budgets](folkmoot_api::funding). A committee's money stays in its parent's bank account, so a payment
//! between the two needs no transfer and nobody's confirmation.

use cosmwasm_std::{
    Coin, CosmosMsg, Deps, DepsMut, Env, MessageInfo, Storage, SubMsg, Uint128, Uint256, WasmMsg,
};
use folkmoot_api::books::is_booked;
use folkmoot_api::funding::{Budget, CycleBudget};

use crate::client::GroupClient;
use crate::error::{BooksError, ContractError, TreasuryError};
use crate::events::FundingEvent;
use crate::msg::ExecuteMsg;
use crate::state::joint_books::books_store;
use crate::state::lifecycle::group::Group;
use crate::state::links::trust::check_trusted;
use crate::state::querier;
use crate::state::response::Response;
use crate::state::table::Table;
use crate::state::treasury::{ledger, stakes};

/// The amount that a parent has given minus the amount returned, by the other group's address. Both groups keep it.
const BUDGETS: Table<&str, Coin> = Table::new("-");
/// The part of a committee's budget that came from a cycle's pool and hasn't returned, by cycle and committee.
const FROM_POOLS: Table<(u32, &str), u128> = Table::new("*");
/// A budget returns this long before its cycle ends, so that each funder is normally repaid in one transfer.
const RETURN_LEAD_SECONDS: u64 = 600;

/// Returns this group's budget, if it is a committee.
pub(crate) fn own_budget(storage: &dyn Storage) -> Option<Budget> {
    let parent = Group::load(storage).founder.into_string();
    let received = BUDGETS.may_load(storage, &parent);
    received.map(|received| Budget::new(parent, received))
}

/// Returns a committee's budget from the previous cycle if it hasn't returned yet, or else from the latest cycle.
#[inline(never)]
pub(crate) fn outstanding_budget_from_cycle(
    storage: &dyn Storage,
    committee: &str,
) -> Result<Option<CycleBudget>, ContractError> {
    let Some(Coin { denom, .. }) = BUDGETS.may_load(storage, committee) else {
        return Ok(None);
    };
    let latest = ledger::load_reserved(storage, &denom).cycles;
    for number in [latest.saturating_sub(1), latest] {
        if let Some(drawn @ 1..) = FROM_POOLS.may_load(storage, (number, committee)) {
            let cycle = stakes::load_cycle(storage, &denom, number)?;
            if cycle.unsettled > 0 || stakes::has_settled_contributions(storage, &denom, number) {
                let returns_at = cycle.ends_at.saturating_sub(RETURN_LEAD_SECONDS);
                return Ok(Some(CycleBudget::new(
                    number,
                    Coin::new(drawn, denom),
                    returns_at,
                )));
            }
        }
    }
    Ok(None)
}

/// Returns the budget that this group has to give back now, if it is a committee.
#[inline(never)]
pub(crate) fn budget_due_back(deps: Deps, env: &Env) -> Option<CycleBudget> {
    let part = own_budget(deps.storage)
        .and_then(|budget| querier::cycle_budget(&deps.querier, &budget.parent, env));
    part.filter(|part| part.returns_at <= env.block.time.seconds())
}

/// Fails in a committee. Its members don't see the bank account, so they can't vouch for income, in joint books either.
pub(crate) fn check_not_a_committee(storage: &dyn Storage) -> Result<(), ContractError> {
    match own_budget(storage) {
        Some(_) => Err(BooksError::Committee.into()),
        None => Ok(()),
    }
}

/// Makes a subgroup a committee, if some of the coins are in the books. The subgroup refuses the payment that follows if it
/// can't be one.
pub(crate) fn open_committee_budget(storage: &mut dyn Storage, group: &str, coins: &[Coin]) {
    if let Some(coin) = coins.iter().find(|coin| is_booked(coin))
        && BUDGETS.may_load(storage, group).is_none()
    {
        BUDGETS.save(storage, group, &Coin::new(0_u128, coin.denom.as_str()));
    }
}

/// Passes a payment from the books on to the payee's books, if the payee is this group's committee or parent.
pub(crate) fn forward_to_committee_or_parent(
    deps: &mut DepsMut,
    env: &Env,
    mut response: Response,
    payee: &str,
    coins: &[Coin],
    cycle: Option<u32>,
) -> Result<Response, ContractError> {
    for coin in coins.iter().filter(|coin| is_booked(coin)) {
        let is_return = Group::load(deps.storage).founder.as_str() == payee;
        if !is_return {
            check_budget_due_back_is_unspent(deps.as_ref(), env)?;
        }
        if let Some(budget) = BUDGETS.may_load(deps.storage, payee) {
            cap_cycle_part_at_balance(deps, &response, payee)?;
            let storage = &mut *deps.storage;
            record_grant_or_return(storage, payee, budget, coin, is_return)?;
            if let Some(cycle) = cycle {
                let earlier = FROM_POOLS.may_load(storage, (cycle, payee));
                let total =
                    ledger::nonzero_amount_of(coin)?.saturating_add(earlier.unwrap_or_default());
                FROM_POOLS.save(storage, (cycle, payee), &total);
            }
            let amount = coin.clone();
            let receive = ExecuteMsg::ReceiveBudget { amount };
            response = response.add_message(GroupClient::new(payee).execute(&receive, vec![])?);
        }
    }
    Ok(response)
}

/// Fails if a payment has used money that should have returned to a cycle, so that a late relayer changes nothing.
fn check_budget_due_back_is_unspent(deps: Deps, env: &Env) -> Result<(), ContractError> {
    match budget_due_back(deps, env) {
        Some(part)
            if ledger::books_balance(deps.storage, &part.amount.denom) < part.amount.amount =>
        {
            Err(TreasuryError::CycleEnded {
                cycle: part.cycle,
                denom: part.amount.denom,
                ends_at: part.returns_at,
            }
            .into())
        }
        _ => Ok(()),
    }
}

/// Lowers a cycle's part of a budget to the committee's balance. Otherwise a top-up would repay what has been spent.
fn cap_cycle_part_at_balance(
    deps: &mut DepsMut,
    response: &Response,
    committee: &str,
) -> Result<(), ContractError> {
    // The balance lacks the earlier payments of this decision, the first of which has already lowered the part.
    let is_payment = |sent: &SubMsg| matches!(&sent.msg, CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, .. }) if contract_addr == committee);
    if !response.messages.iter().any(is_payment)
        && let Some(part) = outstanding_budget_from_cycle(deps.storage, committee)?
    {
        let left = querier::group_balance_or_max(&deps.querier, committee, &part.amount.denom)?;
        let left = Uint128::try_from(left.min(part.amount.amount)).unwrap_or_default();
        FROM_POOLS.save(deps.storage, (part.cycle, committee), &left.u128());
    }
    Ok(())
}

/// A committee can't return more than it was given, even if it has replaced its code.
fn record_grant_or_return(
    storage: &mut dyn Storage,
    other: &str,
    mut budget: Coin,
    amount: &Coin,
    is_return: bool,
) -> Result<(), BooksError> {
    let changed = if is_return {
        budget.amount.checked_sub(amount.amount)
    } else {
        budget.amount.checked_add(amount.amount)
    };
    let changed = changed.ok().filter(|_| budget.denom == amount.denom);
    budget.amount = changed.ok_or(BooksError::NoBudget)?;
    BUDGETS.save(storage, other, &budget);
    Ok(())
}

/// Message from a parent or a committee: adds its payment to this group's books.
#[inline(never)]
pub(crate) fn receive_budget_or_its_return(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
    amount: &Coin,
) -> Result<Response, ContractError> {
    let group = info.sender.as_str();
    let is_return = Group::load(deps.storage).founder != info.sender;
    if !is_return {
        Group::require_founded_and_seal(&mut deps, env)?;
    }
    let budget = match BUDGETS.may_load(deps.storage, group) {
        Some(budget) => budget,
        None if is_return || has_books(deps.storage) => return Err(BooksError::NoBudget.into()),
        None => {
            // The founder could be a person, who has no books to pay from.
            check_trusted(deps.as_ref(), env, group).map_err(|_| BooksError::NoBudget)?;
            Coin::new(Uint256::zero(), amount.denom.as_str())
        }
    };
    record_grant_or_return(deps.storage, group, budget, amount, is_return)?;
    ledger::record_income(deps.storage, amount, false)?;
    return_to_cycle_pool(deps.storage, group, amount)?;
    Ok(Response::new().add_event(FundingEvent::BudgetReceived { group, amount }))
}

/// Moves a committee's unspent money back to the cycle that it came from, because it still belongs to the funders.
/// The common fund gets only what exceeds the cycle's part.
fn return_to_cycle_pool(
    storage: &mut dyn Storage,
    committee: &str,
    returned: &Coin,
) -> Result<(), ContractError> {
    let mut rest = ledger::nonzero_amount_of(returned)?;
    while rest > 0
        && let Some(part) = outstanding_budget_from_cycle(storage, committee)?
    {
        let drawn = ledger::nonzero_amount_of(&part.amount)?;
        let amount = rest.min(drawn);
        rest = rest.saturating_sub(amount);
        FROM_POOLS.save(
            storage,
            (part.cycle, committee),
            &drawn.saturating_sub(amount),
        );
        stakes::refill_pool_and_credit_funders(storage, &returned.denom, part.cycle, amount)?;
    }
    Ok(())
}

fn has_books(storage: &dyn Storage) -> bool {
    books_store::may_load(storage).is_some() || ledger::books_denoms(storage).next().is_some()
}
