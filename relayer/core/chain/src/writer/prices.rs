//! The gas price that writers pay: the chain's current price, kept within configured bounds.

use std::sync::{Arc, Mutex, PoisonError};

use thiserror::Error;

use crate::{GasPrice, Refusal};

/// The new price, as a percentage of the rejected one, if the chain doesn't say what fee it requires.
const RAISED_PERCENT: u64 = 150;

/// The chain's gas price is above the configured maximum.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("a unit of gas costs {price}, and max_gas_price is {most}: raise it, or wait")]
pub struct GasPriceTooHigh {
    /// The price that the chain requires.
    pub price: GasPrice,
    /// The configured maximum.
    pub most: GasPrice,
}

/// The chain's last known gas price, shared by all its writers.
#[derive(Debug, Clone)]
pub struct Prices(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    least: GasPrice,
    most: GasPrice,
    percent: u64,
    chain_price: Mutex<Option<GasPrice>>,
}

impl Prices {
    /// Creates a policy that pays `percent` of the chain's price, clamped between `least` and `most`.
    pub fn between(least: GasPrice, most: GasPrice, percent: u64) -> Self {
        Self(Arc::new(Shared {
            least,
            most,
            percent,
            chain_price: Mutex::default(),
        }))
    }

    /// Returns the price to pay now.
    ///
    /// # Errors
    /// Fails if the chain's price is above the maximum.
    pub fn current(&self) -> Result<GasPrice, GasPriceTooHigh> {
        let Shared {
            least,
            most,
            percent,
            chain_price,
        } = self.0.as_ref();
        let chain_price = chain_price
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .clone();
        let price = chain_price.unwrap_or_else(|| least.clone());
        if price.is_above(most) {
            let most = most.clone();
            return Err(GasPriceTooHigh { price, most });
        }
        let wanted = price.percent(*percent);
        Ok(match (wanted.is_above(most), least.is_above(&wanted)) {
            (true, _) => most.clone(),
            (_, true) => least.clone(),
            _ => wanted,
        })
    }

    /// Records the chain's current price, or `None` if the chain doesn't report one.
    pub fn hear(&self, price: Option<GasPrice>) {
        *self
            .0
            .chain_price
            .lock()
            .unwrap_or_else(PoisonError::into_inner) = price;
    }

    /// Raises the price after a fee was refused as too low. Returns false if the chain asks for other denominations only,
    /// so that no price would help.
    pub(super) fn refused(&self, refusal: &Refusal, paid: &GasPrice, gas: u64) -> bool {
        let required_fees = refusal.log.split_once("required: ");
        if required_fees.is_some_and(|(_, fees)| !fees.contains(paid.denom())) {
            return false;
        }
        let asked = required(&refusal.log, paid.denom());
        let asked = asked.map(|fee| GasPrice::of_fee(fee, gas, paid.denom()));
        let raised = paid.percent(RAISED_PERCENT);
        let price = asked.filter(|asked| asked.is_above(paid)).unwrap_or(raised);
        self.hear(Some(price));
        true
    }
}

/// Parses the required fee from a log such as `insufficient fees; got: 5ustake required: 10ustake,1uatom: insufficient
/// fee`.
fn required(log: &str, denom: &str) -> Option<u128> {
    let (_, required) = log.split_once("required: ")?;
    let coins = required.split([',', ' ', ':', '(']);
    let mut amounts = coins.filter_map(|coin| coin.strip_suffix(denom)?.parse().ok());
    amounts.next()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn price(text: &str) -> GasPrice {
        format!("{text}ustake").parse().unwrap()
    }

    fn refusal(log: &str) -> Refusal {
        Refusal {
            code: 13,
            codespace: "sdk".to_owned(),
            log: log.to_owned(),
        }
    }

    #[test]
    fn the_price_is_the_chain_price_plus_a_margin_within_bounds() {
        let prices = Prices::between(price("0.025"), price("0.1"), 110);
        assert_eq!(prices.current().unwrap(), price("0.0275"));
        let table = [
            (Some("0.001"), Ok("0.025")),
            (Some("0.05"), Ok("0.055")),
            (Some("0.095"), Ok("0.1")),
            (
                Some("0.11"),
                Err("0.11ustake, and max_gas_price is 0.1ustake"),
            ),
            (None, Ok("0.0275")),
        ];
        for (chain_price, expected) in table {
            prices.hear(chain_price.map(price));
            match (prices.current(), expected) {
                (Ok(found), Ok(expected)) => assert_eq!(found, price(expected)),
                (Err(error), Err(words)) => assert!(error.to_string().contains(words), "{error}"),
                (found, _) => panic!("{chain_price:?} gives {found:?}"),
            }
        }
    }

    #[test]
    fn a_refusal_raises_the_price_to_what_it_asks_for() {
        let prices = Prices::between(price("0.01"), price("10"), 100);
        let log =
            "insufficient fees; got: 1000ustake required: 7uatom,5000ustake: insufficient fee";
        prices.refused(&refusal(log), &price("0.01"), 100_000);
        assert_eq!(prices.current().unwrap(), price("0.05"));
        prices.refused(&refusal("fee too low"), &price("0.05"), 100_000);
        assert_eq!(prices.current().unwrap(), price("0.075"));
    }
}
