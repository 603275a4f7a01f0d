//! The price that writers pay: the chain's own, between a least and a most.

use std::sync::{Arc, Mutex, PoisonError};

use thiserror::Error;

use super::super::{GasPrice, Refusal};

/// What a price is raised by when a chain refuses it and does not say what it wants.
const RAISED_PERCENT: u64 = 150;

/// Gas costs more than one is ready to pay.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("a unit of gas costs {price}, and max_gas_price is {most}: raise it, or wait")]
pub struct TooDear {
    /// What the chain wants.
    pub price: GasPrice,
    /// The most that is paid.
    pub most: GasPrice,
}

/// The price of gas as it was last heard of, shared by all writers of a chain.
#[derive(Debug, Clone)]
pub struct Prices(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    least: GasPrice,
    most: GasPrice,
    percent: u64,
    heard: Mutex<Option<GasPrice>>,
}

impl Prices {
    /// Pays `percent` of what the chain wants, never less than `least` nor more than `most`.
    pub fn between(least: GasPrice, most: GasPrice, percent: u64) -> Self {
        Self(Arc::new(Shared {
            least,
            most,
            percent,
            heard: Mutex::default(),
        }))
    }

    /// What is paid now.
    ///
    /// # Errors
    /// The chain wants more than the most.
    pub fn current(&self) -> Result<GasPrice, TooDear> {
        let Shared {
            least,
            most,
            percent,
            heard,
        } = self.0.as_ref();
        let heard = heard.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let price = heard.unwrap_or_else(|| least.clone());
        if price.is_above(most) {
            let most = most.clone();
            return Err(TooDear { price, most });
        }
        let wanted = price.percent(*percent);
        Ok(match (wanted.is_above(most), least.is_above(&wanted)) {
            (true, _) => most.clone(),
            (_, true) => least.clone(),
            _ => wanted,
        })
    }

    /// Hears what the chain wants; `None` if it does not say.
    pub fn hear(&self, price: Option<GasPrice>) {
        *self.0.heard.lock().unwrap_or_else(PoisonError::into_inner) = price;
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

/// The fee that a refusal asks for: `insufficient fees; got: 5ustake required: 10ustake,1uatom: insufficient fee`.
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
    fn the_price_is_the_chains_and_something_on_top_between_two_bounds() {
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
        for (heard, expected) in table {
            prices.hear(heard.map(price));
            match (prices.current(), expected) {
                (Ok(found), Ok(expected)) => assert_eq!(found, price(expected)),
                (Err(error), Err(words)) => assert!(error.to_string().contains(words), "{error}"),
                (found, _) => panic!("{heard:?} gives {found:?}"),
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
