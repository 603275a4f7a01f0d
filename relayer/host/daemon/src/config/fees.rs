//! Validates the fee settings.

use folkmoot_chain::GasPrice;
use folkmoot_engine::{Fees, GroupSize};
use folkmoot_home::{ConfigError, invalid};

use super::unchecked::UncheckedConfig;
use super::values::check_address;

pub(super) fn check_fees(config: &UncheckedConfig) -> Result<Fees, ConfigError> {
    let price = |key: &str, number: &str| {
        let price = format!("{number}{}", config.denom).parse();
        match price {
            Ok(price) if number.chars().all(|c| c == '.' || c.is_ascii_digit()) => Ok(price),
            _ => {
                let expected = "a number such as 0.025, without denomination";
                Err(invalid(key, number, expected))
            }
        }
    };
    let gas_price: GasPrice = price("gas_price", &config.gas_price)?;
    let max_gas_price = match &config.max_gas_price {
        Some(most) => price("max_gas_price", most)?,
        None => Fees::at(gas_price.clone()).max_gas_price,
    };
    if gas_price.is_above(&max_gas_price) {
        let most = config.max_gas_price.as_deref().unwrap_or_default();
        let expected = format!("at least gas_price, which is {}", config.gas_price);
        return Err(invalid("max_gas_price", most, expected));
    }
    if !(100..=1_000).contains(&config.gas_price_percent) {
        let expected = "100 to 1000: less than the chain's price is refused";
        let value = config.gas_price_percent;
        return Err(invalid("gas_price_percent", value, expected));
    }
    if config.max_gas < 1_000_000 {
        let expected = "1000000 or more: a vote takes about half of that";
        return Err(invalid("max_gas", config.max_gas, expected));
    }
    if let Some(granter) = &config.fee_granter {
        check_address("fee_granter", granter, &config.prefix)?;
    }
    let sizes = config.groups.iter().map(|group| {
        let size = GroupSize {
            members: group.members.unwrap_or(0),
            partners: group.partners.unwrap_or(0),
        };
        (group.address.clone(), size)
    });
    Ok(Fees {
        gas_price,
        max_gas_price,
        gas_price_percent: config.gas_price_percent,
        max_gas: config.max_gas,
        budget: config.budget.map(u128::from),
        sizes: sizes.collect(),
        granter: config.fee_granter.clone(),
    })
}
