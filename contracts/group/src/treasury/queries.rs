//! Queries for the treasury's totals, stakes, cycles and claims.

use cosmwasm_std::{Coin, Deps, Env, Uint256};
use folkmoot_api::books::currency;
use folkmoot_api::funding::payee;
use folkmoot_rules::share;

use crate::error::ContractError;
use crate::msg::{
    ClaimKey, ClaimView, Claimant, CommittedView, CycleView, PayOutView, SeatId, StakeView,
    TreasurySum, TreasuryView,
};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::seats::registry;
use crate::state::storage::page_size;
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::ledger::TreasurySums;
use crate::state::treasury::stakes::{Committed, Cycle, Stake};
use crate::state::treasury::{ledger, payouts, stakes};
use crate::treasury::funds;
use crate::wallet::written;

pub(crate) fn treasury(deps: Deps, env: &Env) -> Result<TreasuryView, ContractError> {
    let (_, charter) = charter_in_force(deps.storage);
    let (denoms, more) = ledger::first_denoms(deps.storage, charter.spec().denoms());
    let mut sums = sum_views(deps, env, denoms.into_iter())?;
    // The charter may name a denomination that the group has never held.
    sums.retain(|sum| {
        let all = [&sum.balance, &sum.given, &sum.paid];
        all.iter().any(|coin| !coin.amount.is_zero())
    });
    Ok(TreasuryView { sums, more })
}

/// Returns a page of known denominations.
pub(crate) fn sums_of_known_denoms(
    deps: Deps,
    env: &Env,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Result<Vec<TreasurySum>, ContractError> {
    let known = ledger::known_denoms(deps.storage, start_after).map(|(denom, _)| denom);
    sum_views(deps, env, known.take(page_size(limit)))
}

/// Returns a page of shelved denominations, which only strangers have given.
pub(crate) fn shelved_gift_totals(
    deps: Deps,
    env: &Env,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Result<Vec<TreasurySum>, ContractError> {
    let shelf = ledger::shelved_denoms(deps.storage, start_after);
    sum_views(deps, env, shelf.take(page_size(limit)))
}

fn sum_views(
    deps: Deps,
    env: &Env,
    denoms: impl Iterator<Item = String>,
) -> Result<Vec<TreasurySum>, ContractError> {
    let sums = denoms.map(|denom| {
        let sums = ledger::sums_of(deps.storage, &denom);
        sum_view(deps, env, &denom, &sums)
    });
    sums.collect()
}

fn sum_view(
    deps: Deps,
    env: &Env,
    denom: &str,
    sums: &TreasurySums,
) -> Result<TreasurySum, ContractError> {
    let balance = Coin::new(funds::total_balance(deps, env, denom)?, denom);
    let parts = sums.reserved.unwrap_or_default();
    let reserved = Uint256::from(
        parts
            .total()
            .ok_or_else(|| ledger::inconsistent_totals_error(denom))?,
    );
    let coin = |amount: u128| Coin::new(amount, denom);
    Ok(TreasurySum {
        common_fund: Coin::new(balance.amount.saturating_sub(reserved), denom),
        balance,
        free_stakes: coin(parts.stakes),
        pools: coin(parts.pools),
        claims: coin(parts.claims),
        deposits: coin(parts.deposits),
        pledged: coin(parts.pledges),
        last_cycle: (parts.cycles > 0).then_some(parts.cycles),
        given: Coin::new(sums.given, denom),
        paid: Coin::new(sums.paid, denom),
    })
}

pub(crate) fn stakes(deps: Deps, seat: SeatId) -> Result<Vec<StakeView>, ContractError> {
    stakes::stakes_of_seat(deps.storage, seat)
        .into_iter()
        .map(|(denom, stake)| stake_view(deps, denom, &stake))
        .collect()
}

/// Describes a stake's current state, even if its record predates the opening of its cycle.
fn stake_view(deps: Deps, denom: String, stake: &Stake) -> Result<StakeView, ContractError> {
    let last = ledger::load_reserved(deps.storage, &denom).cycles;
    let (waiting, opened) = match stake.pledge {
        Some(pledge) if pledge.cycle <= last => (0, Some((pledge.cycle, pledge.amount))),
        Some(pledge) => (pledge.amount, None),
        None => (0, None),
    };
    let unsettled = |committed: &Committed| !committed.settled;
    let before = stake.committed.filter(unsettled);
    let committed = opened.or_else(|| before.map(|part| (part.cycle, part.amount)));
    let in_pool = opened.map_or(0, |(_, amount)| amount);
    Ok(StakeView {
        free: stake.free.saturating_sub(in_pool).into(),
        pledged: waiting.into(),
        committed: committed
            .map(|(number, pledge)| {
                let cycle = stakes::load_cycle(deps.storage, &denom, number)?;
                Ok::<_, ContractError>(CommittedView {
                    cycle: number,
                    pledge: pledge.into(),
                    share: share(pledge, cycle.pool, cycle.pledges).into(),
                    ends_at: cycle.ends_at,
                })
            })
            .transpose()?,
        denom,
    })
}

pub(crate) fn cycles(
    deps: Deps,
    env: &Env,
    denom: &str,
    start_after: Option<u32>,
    limit: Option<u32>,
) -> Vec<CycleView> {
    let now = cycle_time(deps.storage, env);
    let view = |(number, cycle): (u32, Cycle)| CycleView {
        cycle: number,
        opened_at: cycle.opened_at,
        ends_at: cycle.ends_at,
        ended: cycle.ends_at <= now.at,
        pledges: Coin::new(cycle.pledges, denom),
        pool: Coin::new(cycle.pool, denom),
        unsettled: Coin::new(cycle.unsettled, denom),
    };
    let page = stakes::list_cycles(deps.storage, denom, start_after, limit);
    page.into_iter().map(view).collect()
}

pub(crate) fn claims(
    deps: Deps,
    env: &Env,
    start_after: Option<&ClaimKey>,
    limit: Option<u32>,
) -> Result<Vec<ClaimView>, ContractError> {
    let start = start_after.map(|key| (&key.claimant, key.denom.as_str()));
    ledger::list_claims(deps.storage, start, limit)
        .into_iter()
        .map(|((key, denom), due)| {
            let claimant = claimant_from_key(deps, &key)?;
            let pay_to = match &claimant {
                Claimant::Seat(seat) if currency(&denom).is_some() => Some(payee(*seat)),
                Claimant::Seat(seat) => pay_out_address(deps, env, *seat)?.address,
                Claimant::Address(address) => Some(address.clone()),
            };
            Ok(ClaimView {
                claimant,
                amount: Coin::new(due, denom),
                pay_to,
            })
        })
        .collect()
}

/// Returns what a seat would be paid if it ended now and nothing more were spent: free stakes, cycle shares and claims.
pub(crate) fn money_due_on_leaving(deps: Deps, seat: SeatId) -> Result<Vec<Coin>, ContractError> {
    let mut coins: Vec<Coin> = Vec::new();
    let mut add =
        |amount: Uint256, denom: String| match coins.iter_mut().find(|coin| coin.denom == denom) {
            Some(coin) => coin.amount = coin.amount.saturating_add(amount),
            None if amount.is_zero() => {}
            None => coins.push(Coin { denom, amount }),
        };
    for stake in stakes(deps, seat)? {
        let share = stake.committed.map(|part| part.share).unwrap_or_default();
        add(stake.free.saturating_add(share).into(), stake.denom);
    }
    let own = Claimant::Seat(seat);
    for ((key, denom), due) in ledger::list_claims(deps.storage, Some((&own, "")), None) {
        if claimant_from_key(deps, &key)? == own {
            add(due.into(), denom);
        }
    }
    Ok(coins)
}

fn claimant_from_key(deps: Deps, key: &[u8]) -> Result<Claimant, ContractError> {
    Ok(match ledger::claimant_seat(key) {
        Some(seat) => Claimant::Seat(seat),
        None => Claimant::Address(written(key, deps.api)?),
    })
}

pub(crate) fn pay_out_address(
    deps: Deps,
    env: &Env,
    id: SeatId,
) -> Result<PayOutView, ContractError> {
    let seat = registry::load(deps.storage, id)?;
    let now = env.block.time.seconds();
    let (next, from) = payouts::load(deps.storage, now, id).next.unzip();
    Ok(PayOutView {
        address: payouts::payout_address(deps.storage, now, id, &seat),
        next,
        from,
    })
}
