//! Amounts as the signed 64-bit numbers in which statements and transfers are compared. Larger ones saturate.

use cosmwasm_std::{Coin, Uint128, Uint256};

pub(crate) fn units(coin: &Coin) -> i64 {
    saturated(coin.amount)
}

pub(super) fn saturated(amount: Uint256) -> i64 {
    Uint128::try_from(amount).map_or(i64::MAX, signed)
}

pub(crate) fn total(amounts: impl IntoIterator<Item = i64>) -> i64 {
    amounts.into_iter().fold(0, i64::saturating_add)
}

pub(crate) fn signed(amount: Uint128) -> i64 {
    amount.u128().try_into().unwrap_or(i64::MAX)
}
