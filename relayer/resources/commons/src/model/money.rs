//! Amounts in the smallest unit of a currency.

use std::cmp::Reverse;
use std::fmt;
use std::str::FromStr;

use folkmoot_detail::detail;
use serde::{Deserialize, Deserializer, Serialize, de};
use utoipa::ToSchema;

use crate::{Refusal, Rule, ensure};

/// Far below 2⁵³, so that JavaScript represents every amount, and the sum of any list, exactly.
const MAX_CENTS: i64 = 10_000_000_000_000;

/// An ISO 4217 currency code, such as `EUR`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(try_from = "String", into = "&str")]
#[schema(value_type = String, example = "EUR")]
pub struct Currency(iso_currency::Currency);

impl Currency {
    /// Returns the number of digits after the decimal point.
    pub fn decimals(self) -> usize {
        self.0.exponent().unwrap_or(0).into()
    }

    /// Creates an amount from a number of the currency's smallest unit.
    pub fn cents(self, cents: i64) -> Money {
        Money {
            cents,
            currency: self,
        }
    }
}

impl FromStr for Currency {
    type Err = Refusal;

    fn from_str(code: &str) -> Result<Self, Refusal> {
        iso_currency::Currency::from_code(code)
            .map(Self)
            .ok_or_else(|| {
                Rule::Invalid.because(detail!("currency-unknown", code = format!("{code:?}")))
            })
    }
}

impl TryFrom<String> for Currency {
    type Error = Refusal;

    fn try_from(code: String) -> Result<Self, Refusal> {
        code.parse()
    }
}

impl From<Currency> for &str {
    fn from(currency: Currency) -> Self {
        currency.0.code()
    }
}

impl fmt::Display for Currency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.0.code())
    }
}

/// An amount of money, written as `12.50 EUR` in text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Money {
    /// In the currency's smallest unit.
    #[serde(deserialize_with = "whole_cents")]
    pub cents: i64,
    /// Determines the size of the smallest unit.
    pub currency: Currency,
}

/// Reads an `i64`, and explains in its error that `12.50` must be written as `1250`.
fn whole_cents<'de, D: Deserializer<'de>>(from: D) -> Result<i64, D::Error> {
    struct Cents;

    impl de::Visitor<'_> for Cents {
        type Value = i64;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a whole number of cents, such as 1250 for 12.50")
        }

        fn visit_i64<E: de::Error>(self, cents: i64) -> Result<i64, E> {
            Ok(cents)
        }

        fn visit_u64<E: de::Error>(self, cents: u64) -> Result<i64, E> {
            i64::try_from(cents)
                .map_err(|_| E::invalid_value(de::Unexpected::Unsigned(cents), &self))
        }
    }

    from.deserialize_i64(Cents)
}

impl Money {
    /// Splits the amount by the largest remainder method, so that the shares add up exactly. Ties go to the earlier
    /// share. Returns no shares if the weights add up to zero.
    pub fn split(self, weights: &[u32]) -> Vec<Self> {
        let whole: i128 = weights.iter().copied().map(i128::from).sum();
        if whole == 0 {
            return Vec::new();
        }
        let exact = |nth: usize| i128::from(self.cents) * i128::from(weights[nth]);
        let mut shares: Vec<i128> = (0..weights.len())
            .map(|nth| exact(nth).div_euclid(whole))
            .collect();
        let left = i128::from(self.cents) - shares.iter().sum::<i128>();
        let mut order: Vec<usize> = (0..weights.len()).collect();
        order.sort_by_key(|nth| Reverse(exact(*nth).rem_euclid(whole)));
        for (nth, _) in order.into_iter().zip(0..left) {
            shares[nth] += 1;
        }
        // The cast is safe, because no share is larger than the whole.
        shares
            .into_iter()
            .map(|share| self.currency.cents(share as i64))
            .collect()
    }

    pub(crate) fn check_size(self, what: &str) -> Result<Self, Refusal> {
        ensure!(
            (-MAX_CENTS..=MAX_CENTS).contains(&self.cents),
            Invalid,
            "amount-too-large",
            what,
            amount = self,
            most = self.currency.cents(MAX_CENTS)
        );
        Ok(self)
    }

    /// Checks an amount that is payable to a cooperative that accepts the currency `taken`.
    pub(crate) fn check(self, what: &str, taken: Currency) -> Result<Self, Refusal> {
        ensure!(
            self.cents >= 0,
            NegativeAmount,
            "amount-negative",
            what,
            amount = self
        );
        ensure!(
            self.currency == taken,
            OtherCurrency,
            "other-currency",
            what,
            amount = self,
            taken
        );
        self.check_size(what)
    }
}

impl fmt::Display for Money {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let decimals = self.currency.decimals();
        let digits = format!(
            "{:0width$}",
            self.cents.unsigned_abs(),
            width = decimals + 1
        );
        let (whole, fraction) = digits.split_at(digits.len() - decimals);
        let sign = if self.cents < 0 { "-" } else { "" };
        let point = if decimals > 0 { "." } else { "" };
        write!(f, "{sign}{whole}{point}{fraction} {}", self.currency)
    }
}

impl FromStr for Money {
    type Err = Refusal;

    fn from_str(text: &str) -> Result<Self, Refusal> {
        let unreadable =
            || Rule::Invalid.because(detail!("amount-unreadable", text = format!("{text:?}")));
        let (number, code) = text.split_at(text.find(char::is_alphabetic).ok_or_else(unreadable)?);
        let number = number.trim();
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        whole.parse::<i64>().map_err(|_| unreadable())?;
        let currency = code.parse::<Currency>()?;
        let decimals = currency.decimals();
        ensure!(
            fraction.len() <= decimals,
            Invalid,
            "too-many-decimals",
            text = format!("{text:?}"),
            decimals,
            currency
        );
        format!("{whole}{fraction:0<decimals$}")
            .parse()
            .map(|cents| currency.cents(cents))
            .map_err(|_| unreadable())
    }
}

#[cfg(test)]
mod tests {
    use super::Money;

    #[test]
    fn cents_with_decimals_are_explained() {
        let read = |cents| {
            serde_json::from_str::<Money>(&format!(r#"{{"cents":{cents},"currency":"EUR"}}"#))
        };
        assert_eq!(read("-1250").unwrap().to_string(), "-12.50 EUR");
        for cents in ["12.50", "\"12,50\"", "9223372036854775808"] {
            let error = read(cents).unwrap_err().to_string();
            assert!(error.contains("such as 1250 for 12.50"), "{error}");
        }
    }
}
