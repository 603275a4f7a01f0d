//! Queries the details of seats: pending changes to their keys, and where a removed member's money would go.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::msg::{ClaimView, Claimant, StakeView};
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::SeatId;

use crate::model::seats::Departure;

/// Treats an answer as empty if the contract is of a release that doesn't have it.
pub(crate) fn or_empty<T: Default>(read: Result<T, ChainError>) -> Result<T, ChainError> {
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
