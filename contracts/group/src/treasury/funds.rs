//! Moves coins: receives gifts, makes decided payments and pays claims.

use cosmwasm_std::{
    Addr, BankMsg, Coin, Deps, DepsMut, Env, MessageInfo, QuerierWrapper, Storage, Uint256,
};
use folkmoot_api::books::{currency, is_booked};
use folkmoot_api::funding::{NEW_SUBGROUP, payee};

use crate::action::Action;
use crate::client::GroupClient;
use crate::error::{ContractError, FundName, TreasuryError};
use crate::events::{Event, TreasuryEvent};
use crate::msg::{Claimant, ExecuteMsg, SeatId};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::joint_books::payments;
use crate::state::lifecycle::group::Group;
use crate::state::lifecycle::subgroups;
use crate::state::links::trust::{check_trusted, has_parent_or_review_link};
use crate::state::recovery::freeze;
use crate::state::response::Response;
use crate::state::seats::registry;
use crate::state::seats::registry::find_seat;
use crate::state::seats::seat::Seat;
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::{books, budgets, ledger, payouts, stakes};
use crate::treasury::contributions;

/// Message: accepts a gift to the common fund. It stays the giver's while the group waits for its voters.
///
/// # Errors
/// The group is not founded, is not sealed, or is past its sunset.
#[inline(never)]
pub fn contribute(
    mut deps: DepsMut,
    env: &Env,
    info: &MessageInfo,
) -> Result<Response, ContractError> {
    let group = Group::require_founded_and_seal(&mut deps, env)?;
    if group.current_wait().is_some() {
        contributions::record(deps.storage, info)?;
    }
    for coin in &info.funds {
        let is_from_outsider = !ledger::is_known(deps.storage, &coin.denom)
            && is_outsider(deps.storage, &group, info.sender.as_str());
        ledger::record_income(deps.storage, coin, is_from_outsider)?;
    }
    Ok(Response::new().add_event(Event::ContributionReceived {
        from: info.sender.as_str(),
        coins: &info.funds,
    }))
}

/// Whether the giver is not the founder, a seat holder, a linked group or a group account.
fn is_outsider(storage: &dyn Storage, group: &Group, giver: &str) -> bool {
    let is_known_giver = group.founder.as_str() == giver
        || find_seat(storage, giver).is_some()
        || has_parent_or_review_link(storage, giver)
        || charter_in_force(storage)
            .1
            .spec()
            .group_accounts
            .iter()
            .any(|account| account == giver);
    !is_known_giver
}

/// Debits a decision's outgoing coins from the common fund, or from the pool of the named cycle. [`check_funds_cover_reserves`]
/// accounts for the other payments of the same execution at its end.
///
/// # Errors
/// The fund has too little, or the cycle doesn't exist or has ended.
pub(crate) fn debit_fund_or_pool(
    deps: &mut DepsMut,
    env: &Env,
    cycle: Option<u32>,
    coins: &[Coin],
) -> Result<(), ContractError> {
    for coin in coins {
        if is_booked(coin) && cycle.is_none() {
            books::check_common_fund_covers(deps.storage, coin)?;
            payments::check_joint_books_can_pay(deps.storage, env, coin)?;
        }
        let querier = deps.querier;
        ledger::record_payment(deps.storage, coin, |reserved, _| match cycle {
            Some(_) => Ok(()),
            None if is_booked(coin) => Ok(()),
            None => check_common_fund_covers(querier, env, coin, reserved),
        })?;
        if let Some(cycle) = cycle {
            let (now, amount) = (
                cycle_time(deps.storage, env),
                ledger::nonzero_amount_of(coin)?,
            );
            stakes::debit_pool(deps.storage, now.at, &coin.denom, cycle, amount)?;
        }
    }
    Ok(())
}

fn check_common_fund_covers(
    querier: QuerierWrapper,
    env: &Env,
    coin: &Coin,
    reserved: u128,
) -> Result<(), ContractError> {
    // Nothing in this denomination is reserved, so the bank's own balance check is enough.
    if reserved == 0 {
        return Ok(());
    }
    let balance = bank_balance(querier, env, &coin.denom)?;
    let there = balance.saturating_sub(Uint256::from(reserved));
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

/// Returns the common fund's balance in a denomination.
pub(crate) fn common_fund_balance(
    deps: Deps,
    env: &Env,
    denom: &str,
) -> Result<Uint256, ContractError> {
    let reserved = ledger::reserved_total(deps.storage, denom)?;
    Ok(total_balance(deps, env, denom)?.saturating_sub(Uint256::from(reserved)))
}

/// Returns the group's whole balance in a denomination, in its books or in coins.
pub(crate) fn total_balance(deps: Deps, env: &Env, denom: &str) -> Result<Uint256, ContractError> {
    match currency(denom) {
        Some(_) => Ok(ledger::books_balance(deps.storage, denom)),
        None => bank_balance(deps.querier, env, denom),
    }
}

/// Returns the group's coins. The bank would reject a denomination of the books as malformed.
fn bank_balance(querier: QuerierWrapper, env: &Env, denom: &str) -> Result<Uint256, ContractError> {
    if currency(denom).is_some() {
        return Ok(Uint256::zero());
    }
    let own = env.contract.address.as_str();
    Ok(querier.query_balance(own, denom)?.amount)
}

/// Returns the denominations whose reserves must be checked at the end of an execution. A single action is checked as
/// it runs. A denomination with no reserves needs only the bank's check, unless a called contract could create some
/// meanwhile. The books change as each action runs, so they need no second check.
pub(crate) fn denoms_needing_final_check(
    storage: &dyn Storage,
    actions: &[Action],
) -> Result<Vec<String>, ContractError> {
    let mut denoms: Vec<String> = Vec::new();
    if actions.len() < 2 {
        return Ok(denoms);
    }
    let calls = actions
        .iter()
        .any(|action| matches!(action, Action::Call { .. }));
    for coin in actions.iter().flat_map(Action::coins) {
        let at_risk = calls || ledger::reserved_total(storage, &coin.denom)? > 0;
        if at_risk && !is_booked(coin) && !denoms.contains(&coin.denom) {
            denoms.push(coin.denom.clone());
        }
    }
    Ok(denoms)
}

/// Message from the contract itself, sent last in an execution with several actions: checks that the balance still
/// covers the reserves. Each action saw the balance before the others were paid, and a called contract may have made
/// the group pay again.
///
/// # Errors
/// The balance is below the reserves, which reverts the whole execution.
#[inline(never)]
pub fn check_funds_cover_reserves(
    deps: DepsMut,
    env: &Env,
    denoms: Vec<String>,
) -> Result<Response, ContractError> {
    for denom in denoms {
        let reserved = ledger::reserved_total(deps.storage, &denom)?;
        let balance = bank_balance(deps.querier, env, &denom)?;
        if balance < Uint256::from(reserved) {
            return Err(TreasuryError::Reserved {
                reserved: reserved.into(),
                balance,
                denom,
            }
            .into());
        }
    }
    Ok(Response::new())
}

/// Rejects a payment to the group itself, which would move no coins but would be recorded in the ledger.
fn check_payee_is_not_self(env: &Env, payee: &Addr) -> Result<(), TreasuryError> {
    if *payee == env.contract.address {
        return Err(TreasuryError::PaysItself);
    }
    Ok(())
}

/// Action: pays from the common fund or from a cycle's pool.
pub(crate) fn spend_from_fund_or_pool(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    to: &str,
    mut amount: Vec<Coin>,
    cycle: Option<u32>,
) -> Result<Response, ContractError> {
    let to = deps.api.addr_validate(to)?;
    check_payee_is_not_self(env, &to)?;
    debit_fund_or_pool(deps, env, cycle, &amount)?;
    let response = response.add_event(Event::CoinsPaid {
        to: to.as_str(),
        coins: &amount,
    });
    let response =
        budgets::forward_to_committee_or_parent(deps, env, response, to.as_str(), &amount, cycle)?;
    // The treasurer makes a payment from the books, outside the chain.
    amount.retain(|coin| !is_booked(coin));
    if amount.is_empty() {
        return Ok(response);
    }
    Ok(response.add_message(BankMsg::Send {
        to_address: to.into_string(),
        amount,
    }))
}

/// Records a payment of one coin from the common fund, and returns the bank transfer.
///
/// # Errors
/// As for [`spend_from_fund_or_pool`], or the denomination is [shelved](ledger::record_payment), since a payment unshelves it
/// irreversibly. Nothing is written on an error.
pub(crate) fn record_single_payment(
    deps: &mut DepsMut,
    env: &Env,
    to: &str,
    coin: &Coin,
) -> Result<BankMsg, ContractError> {
    let to = deps.api.addr_validate(to)?;
    check_payee_is_not_self(env, &to)?;
    let querier = deps.querier;
    ledger::record_payment(deps.storage, coin, |reserved, is_shelved| {
        if is_shelved {
            // The caller drops this error, and takes the path that can be reverted.
            return Err(ledger::inconsistent_totals_error(&coin.denom).into());
        }
        check_common_fund_covers(querier, env, coin, reserved)
    })?;
    Ok(BankMsg::Send {
        to_address: to.into_string(),
        amount: vec![coin.clone()],
    })
}

/// Action: gives to another group's common fund.
pub(crate) fn contribute_to_group(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    amount: Vec<Coin>,
    cycle: Option<u32>,
) -> Result<Response, ContractError> {
    if group == NEW_SUBGROUP {
        let subgroup = subgroups::newest_address(deps.storage);
        return pay_into_group(deps, env, response, &subgroup, amount, cycle);
    }
    let group = deps.api.addr_validate(group)?;
    check_payee_is_not_self(env, &group)?;
    check_trusted(deps.as_ref(), env, group.as_str())?;
    pay_into_group(deps, env, response, group.as_str(), amount, cycle)
}

/// Pays into another group's common fund. Money in the books becomes its budget.
pub(crate) fn pay_into_group(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    group: &str,
    mut amount: Vec<Coin>,
    cycle: Option<u32>,
) -> Result<Response, ContractError> {
    debit_fund_or_pool(deps, env, cycle, &amount)?;
    let response = response.add_event(Event::CoinsPaid {
        to: group,
        coins: &amount,
    });
    budgets::open_committee_budget(deps.storage, group, &amount);
    let response =
        budgets::forward_to_committee_or_parent(deps, env, response, group, &amount, cycle)?;
    amount.retain(|coin| !is_booked(coin));
    if amount.is_empty() {
        return Ok(response);
    }
    let msg = GroupClient::new(group).execute(&ExecuteMsg::Contribute {}, amount)?;
    Ok(response.add_message(msg))
}

/// Returns where a seat is repaid. For the books, the treasurer knows the seat's bank account.
pub(super) fn repayment_address(
    storage: &dyn Storage,
    env: &Env,
    id: SeatId,
    seat: &Seat,
    denom: &str,
) -> Result<String, ContractError> {
    if currency(denom).is_some() {
        return Ok(payee(id));
    }
    let to = payouts::payout_address(storage, env.block.time.seconds(), id, seat);
    Ok(to.ok_or(TreasuryError::NoPayOut { seat: id })?)
}

/// Sends money that was reserved for its owner until now, or takes it out of the books for the treasurer to pay.
pub(super) fn send_or_book_repayment(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    to: String,
    coin: Coin,
) -> Result<Response, ContractError> {
    if is_booked(&coin) {
        debit_fund_or_pool(deps, env, None, &[coin])?;
        return Ok(response);
    }
    Ok(response.add_message(BankMsg::Send {
        to_address: to,
        amount: vec![coin],
    }))
}

/// Gives the rest of a committee's budget, up to a limit, back to its parent, whoever the heir is.
pub(crate) fn return_budget(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    limit: Uint256,
) -> Result<Response, ContractError> {
    let Some(budget) = budgets::own_budget(deps.storage) else {
        return Ok(response);
    };
    let mut rest = budget.received;
    rest.amount = ledger::books_balance(deps.storage, &rest.denom).min(limit);
    if rest.amount.is_zero() {
        return Ok(response);
    }
    spend_from_fund_or_pool(deps, env, response, &budget.parent, vec![rest], None)
}

/// Message: pays one claim. Each call covers one payee and one denomination, so a failing transfer blocks no other
/// claim.
///
/// # Errors
/// Nothing is due, or the seat has no pay-out address. If the bank rejects the transfer, the claim stays.
#[inline(never)]
pub fn pay_claim(
    mut deps: DepsMut,
    env: &Env,
    claimant: Claimant,
    denom: String,
) -> Result<Response, ContractError> {
    let (claimant, to) = match claimant {
        Claimant::Seat(id) => {
            let seat = registry::load(deps.storage, id)?;
            freeze::check_not_frozen(deps.storage, env, id)?;
            let to = repayment_address(deps.storage, env, id, &seat, &denom)?;
            (Claimant::Seat(id), to)
        }
        Claimant::Address(address) => {
            let to = deps.api.addr_validate(&address)?.into_string();
            (Claimant::Address(to.clone()), to)
        }
    };
    let due = ledger::take_claim(deps.storage, &claimant, &denom)?;
    let amount = Coin::new(due, denom);
    let event = TreasuryEvent::ClaimPaid {
        claimant: &claimant,
        to: &to,
        amount: &amount,
    };
    let response = Response::new().add_event(event);
    send_or_book_repayment(&mut deps, env, response, to, amount)
}

/// Turns the common fund in these denominations into claims of the heir. Reserved money stays with its owners. A later
/// call can bequeath money that arrives afterwards or that exceeded what the ledger can hold at once.
pub(crate) fn assign_common_fund_to_heir(
    deps: &mut DepsMut,
    env: &Env,
    response: Response,
    heir: &Claimant,
    denoms: &[String],
) -> Result<Response, ContractError> {
    let mut coins = Vec::new();
    for denom in denoms {
        let reserved = ledger::reserved_total(deps.storage, denom)?;
        let rest = bank_balance(deps.querier, env, denom)?.saturating_sub(Uint256::from(reserved));
        let rest = rest.min(Uint256::from(u128::MAX.saturating_sub(reserved)));
        if !rest.is_zero() {
            let coin = Coin::new(rest, denom.as_str());
            ledger::claim_from_common_fund(deps.storage, heir, std::slice::from_ref(&coin))?;
            coins.push(coin);
        }
    }
    if coins.is_empty() {
        return Ok(response);
    }
    Ok(response.add_event(TreasuryEvent::CommonFundBequeathed {
        claimant: heir,
        coins: &coins,
    }))
}
