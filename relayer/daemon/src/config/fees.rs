//! Validates the fee settings.

use folkmoot_chain::GasPrice;

use super::check::{check_address, wrong};
use super::{ConfigError, UncheckedConfig};

/// The limits on fees. All amounts are in one denomination.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fees {
    /// The minimum price to pay for a unit of gas.
    pub gas_price: GasPrice,
    /// The maximum price to pay for a unit of gas.
    pub max_gas_price: GasPrice,
    /// The percentage of the chain's gas price to pay.
    pub gas_price_percent: u64,
    /// The maximum gas for one transaction.
    pub max_gas: u64,
    /// The maximum fees per group per day.
    pub budget: u128,
    /// The address that pays all fees through fee grants, if any.
    pub granter: Option<String>,
}

impl Fees {
    /// Uses this gas price, with limits that normal use never reaches.
    pub fn at(gas_price: GasPrice) -> Self {
        Self {
            max_gas_price: usual_most(&gas_price),
            gas_price,
            gas_price_percent: 110,
            max_gas: 100_000_000,
            budget: u128::MAX,
            granter: None,
        }
    }

    pub(super) fn of(config: &UncheckedConfig) -> Result<Self, ConfigError> {
        let price = |key: &str, number: &str| {
            let price = format!("{number}{}", config.denom).parse();
            match price {
                Ok(price) if number.chars().all(|c| c == '.' || c.is_ascii_digit()) => Ok(price),
                _ => {
                    let expected = "a number such as 0.025, without denomination";
                    Err(wrong(key, number, expected))
                }
            }
        };
        let gas_price: GasPrice = price("gas_price", &config.gas_price)?;
        let max_gas_price = match &config.max_gas_price {
            Some(most) => price("max_gas_price", most)?,
            None => usual_most(&gas_price),
        };
        if gas_price.is_above(&max_gas_price) {
            let most = config.max_gas_price.as_deref().unwrap_or_default();
            let expected = format!("at least gas_price, which is {}", config.gas_price);
            return Err(wrong("max_gas_price", most, expected));
        }
        if !(100..=1_000).contains(&config.gas_price_percent) {
            let expected = "100 to 1000: less than the chain's price is refused";
            let value = config.gas_price_percent;
            return Err(wrong("gas_price_percent", value, expected));
        }
        if config.max_gas < 1_000_000 {
            let expected = "1000000 or more: a vote takes about half of that";
            return Err(wrong("max_gas", config.max_gas, expected));
        }
        if let Some(granter) = &config.fee_granter {
            check_address("fee_granter", granter, &config.prefix)?;
        }
        Ok(Self {
            gas_price,
            max_gas_price,
            gas_price_percent: config.gas_price_percent,
            max_gas: config.max_gas,
            budget: config.budget.into(),
            granter: config.fee_granter.clone(),
        })
    }
}

/// Returns ten times the price, or what busy chains charge if that is more.
fn usual_most(price: &GasPrice) -> GasPrice {
    let busy = GasPrice::of_atomics(250_000_000_000_000_000, price.denom());
    let most = price.percent(1_000);
    match most.is_above(&busy) {
        true => most,
        false => busy,
    }
}
