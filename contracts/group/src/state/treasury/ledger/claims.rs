//! The part of the ledger that records what is due to each claimant.

use cosmwasm_std::{Coin, Order, Storage};
use cw_storage_plus::Bound;

use super::{Fund, inconsistent_totals_error, move_between_funds, nonzero_amount_of};
use crate::error::TreasuryError;
use crate::msg::{Claimant, SeatId};
use crate::state::storage::page_size;
use crate::state::table::Table;
use crate::wallet::compact;

const CLAIMS: Table<(&[u8], &str), u128> = Table::new("L");

/// Turns coins from the common fund into a claim. The caller must check that the fund has them.
pub(crate) fn claim_from_common_fund(
    storage: &mut dyn Storage,
    claimant: &Claimant,
    coins: &[Coin],
) -> Result<(), TreasuryError> {
    coins.iter().try_for_each(|coin| {
        let amount = nonzero_amount_of(coin)?;
        move_into_claim(storage, None, claimant, &coin.denom, amount)
    })
}

/// Moves an amount from a fund into a claim.
pub(crate) fn move_into_claim(
    storage: &mut dyn Storage,
    from: Option<Fund>,
    claimant: &Claimant,
    denom: &str,
    amount: u128,
) -> Result<(), TreasuryError> {
    if amount == 0 {
        return Ok(());
    }
    move_between_funds(storage, denom, from, Some(Fund::Claims), amount)?;
    let key = claim_key(claimant);
    let before = CLAIMS.may_load(storage, (&key, denom)).unwrap_or_default();
    let due = before
        .checked_add(amount)
        .ok_or_else(|| inconsistent_totals_error(denom))?;
    CLAIMS.save(storage, (&key, denom), &due);
    Ok(())
}

/// Removes a claim that is being paid, and returns its amount.
pub(crate) fn take_claim(
    storage: &mut dyn Storage,
    claimant: &Claimant,
    denom: &str,
) -> Result<u128, TreasuryError> {
    let key = claim_key(claimant);
    let due = CLAIMS.may_load(storage, (&key, denom));
    let due = due.ok_or_else(|| TreasuryError::NoClaim {
        claimant: claimant.to_string(),
        denom: denom.into(),
    })?;
    CLAIMS.remove(storage, (&key, denom));
    move_between_funds(storage, denom, Some(Fund::Claims), None, due)?;
    Ok(due)
}

/// Transfers all of one claimant's claims to another claimant, who must have none.
pub(crate) fn transfer_claims(storage: &mut dyn Storage, from: &Claimant, to: &Claimant) {
    let (from, to) = (claim_key(from), claim_key(to));
    let claims: Vec<(String, u128)> = CLAIMS.range_with_key_prefix(storage, &from, None).collect();
    for (denom, due) in claims {
        CLAIMS.remove(storage, (&from, &denom));
        CLAIMS.save(storage, (&to, &denom), &due);
    }
}

/// Whether the claimant has a claim in a denomination that `counts`.
pub(crate) fn has_claim(
    storage: &dyn Storage,
    claimant: &Claimant,
    counts: fn(&str) -> bool,
) -> bool {
    let key = claim_key(claimant);
    let mut claims = CLAIMS.range_with_key_prefix::<String>(storage, &key, None);
    claims.any(|(denom, _)| counts(&denom))
}

/// A claim's claimant key, denomination and amount.
pub(crate) type Due = ((Vec<u8>, String), u128);

/// Returns a page of claims in key order.
pub(crate) fn list_claims(
    storage: &dyn Storage,
    start_after: Option<(&Claimant, &str)>,
    limit: Option<u32>,
) -> Vec<Due> {
    let key = start_after.map(|(claimant, denom)| (claim_key(claimant), denom));
    let start = key
        .as_ref()
        .map(|(key, denom)| Bound::exclusive((key.as_slice(), *denom)));
    CLAIMS
        .range(storage, start, None, Order::Ascending)
        .take(page_size(limit))
        .collect()
}

pub(crate) fn all_claims(storage: &dyn Storage) -> impl Iterator<Item = Due> {
    CLAIMS.range::<(Vec<u8>, String)>(storage, None, None, Order::Ascending)
}

/// The first byte of a seat's claimant key, which distinguishes it from an address.
const SEAT_TAG: u8 = 3;

/// Returns the seat that a claimant key names, or `None` for an address.
pub(crate) fn claimant_seat(key: &[u8]) -> Option<SeatId> {
    match key.split_first()? {
        (&SEAT_TAG, id) => id.try_into().ok().map(u32::from_be_bytes).map(SeatId),
        _ => None,
    }
}

/// Encodes a claimant as a compact storage key.
fn claim_key(claimant: &Claimant) -> Vec<u8> {
    match claimant {
        Claimant::Seat(seat) => [SEAT_TAG].into_iter().chain(seat.0.to_be_bytes()).collect(),
        Claimant::Address(address) => compact(address),
    }
}
