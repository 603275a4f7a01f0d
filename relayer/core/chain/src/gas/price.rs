//! Exact decimal gas prices.

use std::fmt;
use std::str::FromStr;

use thiserror::Error;

/// The maximum number of decimal places. No chain uses more, and it keeps the arithmetic far from overflow.
const MAX_SCALE: u32 = 18;

/// The error for text that isn't a valid gas price.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("gas price {0} is not an amount and a denomination, such as 0.025ustake")]
pub struct GasPriceError(String);

/// The price of one unit of gas, as an exact decimal amount of a denomination.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GasPrice {
    /// The amount multiplied by 10 to the power of `scale`.
    units: u128,
    /// The number of decimal places.
    scale: u32,
    denom: String,
}

impl GasPrice {
    /// Creates a price from an integer count of 10⁻¹⁸ units, which is how chains encode decimals.
    pub fn of_atomics(units: u128, denom: &str) -> Self {
        Self {
            units,
            scale: MAX_SCALE,
            denom: denom.to_owned(),
        }
        .normalized()
    }

    /// Returns the price at which `gas` costs `fee`, rounded up to nine decimal places. Returns 0 if `gas` is 0.
    pub(crate) fn of_fee(fee: u128, gas: u64, denom: &str) -> Self {
        const SCALE: u32 = 9;
        let units = fee.saturating_mul(10_u128.pow(SCALE));
        Self {
            units: match gas {
                0 => 0,
                gas => units.div_ceil(u128::from(gas)),
            },
            scale: SCALE,
            denom: denom.to_owned(),
        }
        .normalized()
    }

    /// Returns the denomination in which fees are paid.
    pub fn denom(&self) -> &str {
        &self.denom
    }

    /// Returns the fee for `gas`. It rounds up, because the chain rejects a fee that is one unit short.
    pub fn fee(&self, gas: u64) -> u128 {
        let whole = self.units.saturating_mul(u128::from(gas));
        whole.div_ceil(10_u128.pow(self.scale))
    }

    /// Scales the price by a percentage: 110 adds 10%.
    #[must_use]
    pub fn percent(&self, percent: u64) -> Self {
        Self {
            units: self.units.saturating_mul(u128::from(percent)),
            scale: self.scale + 2,
            denom: self.denom.clone(),
        }
        .normalized()
    }

    /// Returns whether this price is higher than `other`, which must have the same denomination.
    pub fn is_above(&self, other: &Self) -> bool {
        let scale = self.scale.max(other.scale);
        let at_scale = |price: &Self| price.units.saturating_mul(10_u128.pow(scale - price.scale));
        at_scale(self) > at_scale(other)
    }

    /// Removes trailing zeros, and rounds up to at most `MAX_SCALE` decimal places.
    fn normalized(mut self) -> Self {
        while self.scale > 0 && (self.units.is_multiple_of(10) || self.scale > MAX_SCALE) {
            self.units = self.units.div_ceil(10);
            self.scale -= 1;
        }
        self
    }
}

impl fmt::Display for GasPrice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let one = 10_u128.pow(self.scale);
        let (whole, rest) = (self.units / one, self.units % one);
        match self.scale {
            0 => write!(f, "{whole}{}", self.denom),
            scale => write!(
                f,
                "{whole}.{rest:0width$}{}",
                self.denom,
                width = scale as usize
            ),
        }
    }
}

impl FromStr for GasPrice {
    type Err = GasPriceError;

    fn from_str(text: &str) -> Result<Self, GasPriceError> {
        let wrong = || GasPriceError(text.to_owned());
        let split = text
            .find(|c: char| c != '.' && !c.is_ascii_digit())
            .ok_or_else(wrong)?;
        let (number, denom) = text.split_at(split);
        let (whole, rest) = number.split_once('.').unwrap_or((number, ""));
        let scale = u32::try_from(rest.len()).map_err(|_| wrong())?;
        if whole.is_empty() || rest.contains('.') || scale > MAX_SCALE || !is_denom(denom) {
            return Err(wrong());
        }
        let units: u64 = format!("{whole}{rest}").parse().map_err(|_| wrong())?;
        Ok(Self {
            units: u128::from(units),
            scale,
            denom: denom.to_owned(),
        })
    }
}

/// Returns whether the text is a valid denomination by the Cosmos SDK's rules.
pub fn is_denom(text: &str) -> bool {
    let mut letters = text.chars();
    letters.next().is_some_and(|c| c.is_ascii_alphabetic())
        && (3..=128).contains(&text.len())
        && letters.all(|c| c.is_ascii_alphanumeric() || "/:._-".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn price(text: &str) -> GasPrice {
        text.parse().unwrap()
    }

    #[test]
    fn a_fee_is_exact_and_rounded_up() {
        let price: GasPrice = "0.025ustake".parse().unwrap();
        assert_eq!(price.fee(200_000), 5_000);
        assert_eq!(price.fee(200_001), 5_001);
        assert_eq!(price.fee(0), 0);
        assert_eq!(
            "2ustake".parse::<GasPrice>().unwrap().fee(u64::MAX),
            u128::from(u64::MAX) * 2
        );
        for text in ["0.025ustake", "2ustake", "10.50ibc/ABC"] {
            assert_eq!(text.parse::<GasPrice>().unwrap().to_string(), text);
        }
        for wrong in [
            "",
            "ustake",
            "0.025",
            "-1ustake",
            "1,5ustake",
            "0.0.1ustake",
            ".5ustake",
            "1us",
            "1 ustake",
        ] {
            let error = wrong.parse::<GasPrice>().unwrap_err();
            assert!(
                error
                    .to_string()
                    .contains(&format!("gas price {wrong} is not")),
                "{wrong}"
            );
        }
    }

    #[test]
    fn price_arithmetic_is_exact() {
        assert_eq!(
            price("0.025ustake").percent(110).to_string(),
            "0.0275ustake"
        );
        let tiny = price("0.000000000000000001ustake").percent(150);
        assert_eq!(tiny.to_string(), "0.000000000000000002ustake");
        assert!(price("0.03ustake").is_above(&price("0.025ustake")));
        assert!(!price("0.025ustake").is_above(&price("0.0250ustake")));
        let of_a_chain = GasPrice::of_atomics(25_000_000_000_000_000, "uosmo");
        assert_eq!(of_a_chain.to_string(), "0.025uosmo");
        let asked = GasPrice::of_fee(3_334, 100_000, "ustake");
        assert_eq!(
            (asked.to_string().as_str(), asked.fee(100_000)),
            ("0.03334ustake", 3_334)
        );
    }
}
