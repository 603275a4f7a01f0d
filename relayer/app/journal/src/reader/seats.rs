//! Queries the seats, pending changes to their keys, and where a removed member's money would go.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::{ClaimView, Claimant, StakeView};
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::SeatId;

use super::stale::Stale;
use crate::model::funding::Funding;
use crate::model::seats::{Departure, Seats};
use crate::model::state::{Books, State};

/// Returns the current seats without departures. It reads only what may have changed since `before`.
pub(super) async fn read(
    contract: GroupReader<'_>,
    before: Option<&State>,
    stale: &Stale,
) -> Result<Seats, ChainError> {
    let mut seats = Seats::from(Vec::new());
    let mut changes = stale.seat_changes.clone();
    if let Some(before) = before {
        seats.table = before.seats.table.clone();
        seats.keys = before.seats.keys.clone();
        // If seats are weighted by contribution, one member's departure can reweigh all others.
        changes.all |= before.about.charter.charter.weighs_by().is_some();
    }
    let last_known = seats.table.last();
    match seats.table.update(contract, &changes).await? {
        Some(changed) => {
            for seat in changed {
                match or_empty(contract.keys_of(seat).await)? {
                    Some(keys) => seats.keys.put(keys),
                    None => seats.keys.remove(seat),
                }
            }
            for keys in or_empty(contract.keys_after(last_known).await)? {
                seats.keys.put(keys);
            }
        }
        None => seats.keys = or_empty(contract.all_keys().await)?.into_iter().collect(),
    }
    seats.batches = or_empty(contract.invitations().await)?;
    if seats.of_groups().next().is_some() {
        seats.silent = or_empty(contract.silent_groups().await)?;
    }
    Ok(seats)
}

pub(super) async fn books(
    contract: GroupReader<'_>,
    seats: &Seats,
    before: Option<&State>,
    stale: &Stale,
) -> Result<Books, ChainError> {
    let mut books = Books::default();
    if seats.of_groups().next().is_some() {
        books.joint_books = or_empty(contract.joint_books().await)?;
    }
    if books.joint_books.is_some() {
        books.accounts = or_empty(contract.accounts().await)?;
    }
    books.funding = match before.filter(|_| !stale.treasury) {
        Some(before) => before.books.funding.clone(),
        None => funding(contract).await?,
    };
    Ok(books)
}

async fn funding(contract: GroupReader<'_>) -> Result<Option<Funding>, ChainError> {
    let funding = Funding {
        pending_stakes: or_empty(contract.pending_stakes().await)?,
        budget: or_empty(contract.budget().await)?,
    };
    Ok((funding != Funding::default()).then_some(funding))
}

/// Treats an answer as empty if the contract is of a release that doesn't have it.
pub(super) fn or_empty<T: Default>(read: Result<T, ChainError>) -> Result<T, ChainError> {
    match read {
        Err(error) if error.is_unknown_query() => Ok(T::default()),
        read => read,
    }
}

pub(crate) async fn departures(
    contract: GroupReader<'_>,
    seats: BTreeSet<SeatId>,
    claims: &[ClaimView],
) -> Result<Vec<Departure>, ChainError> {
    let mut all = Vec::new();
    for seat in seats {
        let stakes = contract.stakes(seat).await?;
        let pay_out = contract.pay_out(seat).await?;
        all.push(Departure {
            seat,
            coins: owned(seat, &stakes, claims),
            address: pay_out.address,
        });
    }
    Ok(all)
}

fn owned(seat: SeatId, stakes: &[StakeView], claims: &[ClaimView]) -> Vec<Coin> {
    let staked = stakes.iter().map(|stake| {
        let share = stake.committed.as_ref().map(|part| part.share);
        let amount = stake.free.saturating_add(share.unwrap_or_default());
        (&stake.denom, Uint256::from(amount))
    });
    let due = claims
        .iter()
        .filter(|claim| claim.claimant == Claimant::Seat(seat))
        .map(|claim| (&claim.amount.denom, claim.amount.amount));
    let mut sums = BTreeMap::<&String, Uint256>::new();
    for (denom, amount) in staked.chain(due).filter(|(_, amount)| !amount.is_zero()) {
        let sum = sums.entry(denom).or_default();
        *sum = sum.saturating_add(amount);
    }
    let coins = sums.into_iter();
    coins.map(|(denom, sum)| Coin::new(sum, denom)).collect()
}
