//! Estimates how many roll-ups an amount pays for.

use folkmoot_daemon::config::Config;

/// The gas limit of one roll-up, including the safety margin.
const ROLL_UP_GAS: u64 = 240_000;
/// The number of roll-ups that an account should be able to pay for.
pub const MIN_ROLL_UPS: u128 = 100;

/// Returns how many roll-ups `amount` pays for, and the amount that an account should hold. Returns `None` if
/// transactions are free.
pub fn votes(config: &Config, amount: u128) -> Option<(u128, u128)> {
    let price = config.fees.gas_price.percent(config.fees.gas_price_percent);
    let fee = price.fee(ROLL_UP_GAS);
    Some((amount.checked_div(fee)?, MIN_ROLL_UPS.saturating_mul(fee)))
}
