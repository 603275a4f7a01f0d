//! The ratio in which partners split income and costs.

use cosmwasm_std::Uint128;
use folkmoot_api::accounts::Period;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::books::common::amounts::{signed, total};

const fn greatest_common_divisor(first: i64, second: i64) -> i64 {
    match second {
        0 => first,
        _ => greatest_common_divisor(second, first % second),
    }
}

/// Returns the ratio in its smallest numbers, in the order of the accounts.
pub(crate) fn ratio(period: &Period) -> Vec<i64> {
    let weights = period.accounts.iter().map(|account| signed(account.weight));
    let divisor = weights.fold(0, greatest_common_divisor);
    let numbers = period.accounts.iter().map(|account| {
        signed(account.weight)
            .checked_div(divisor)
            .unwrap_or(i64::from(!account.is_withheld))
    });
    numbers.collect()
}

/// Returns the numerator and denominator of the fraction that a group would get by joining with a first share.
pub(crate) fn newcomer_fraction(
    joint: &Group,
    newcomer: &str,
    share: Uint128,
) -> Option<(i64, i64)> {
    let mut accounts = joint.accounts()?.clone();
    if accounts.current.partner(newcomer).is_some() {
        return None;
    }
    // Neither the seat nor the time affects the ratio.
    accounts.join(SeatId(u32::MAX), newcomer, 0);
    accounts.approve(newcomer, share, 0);
    let numbers = ratio(&accounts.current);
    let own = *numbers.last()?;
    Some((own, total(numbers)))
}
