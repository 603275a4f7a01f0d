//! Formats and parses amounts of money.

use std::borrow::Cow;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_input::{AmountError, AmountFormat};

use crate::denomination::Denomination;
use crate::say;
use crate::words::Words;

impl Words {
    /// Looks up a configured denomination, or the currency of a group's books.
    pub(crate) fn known(&self, denom: &str) -> Option<Cow<'_, Denomination>> {
        let configured = self.denominations.iter().find(|known| known.denom == denom);
        (configured.map(Cow::Borrowed)).or_else(|| Denomination::of_books(denom).map(Cow::Owned))
    }

    /// Returns a denomination's number of decimals, or 0 if it is unknown.
    pub fn decimals(&self, denom: &str) -> usize {
        self.known(denom).map_or(0, |known| known.decimals)
    }

    /// Returns a denomination's display name, or the denomination itself if it is unknown.
    pub fn denomination(&self, denom: &str) -> String {
        self.foreign(
            self.known(denom)
                .as_ref()
                .map_or(denom, |known| &known.name),
        )
    }

    /// Finds the denomination that has this display name.
    pub fn denom_called(&self, name: &str) -> Option<&str> {
        let known = self.denominations.iter().find(|known| known.name == name)?;
        Some(&known.denom)
    }

    /// Shows how to type an amount of the first named denomination, such as `12.50EUR`.
    pub fn example_amount(&self) -> Option<String> {
        let known = self
            .denominations
            .iter()
            .find(|known| known.name != known.denom)?;
        let number = if known.decimals < 2 { "12" } else { "12.50" };
        Some(format!("{number}{}", self.foreign(&known.name)))
    }

    /// Formats an amount given in the smallest unit, without the denomination: `12.50`.
    pub fn amount(&self, amount: impl Into<Uint256>, denom: &str) -> String {
        let decimals = self.decimals(denom);
        // A bank writes all three decimals of a dinar, but nobody wants all six of a token.
        let least = folkmoot_api::books::currency(denom).map_or(2, |_| decimals);
        self.decimal(&amount.into().to_string(), decimals, least)
    }

    /// Formats a coin as `12.50 EUR`, or as `500 ustake` if the denomination is unknown.
    pub fn coin(&self, coin: &Coin) -> String {
        format!(
            "{} {}",
            self.amount(coin.amount, &coin.denom),
            self.denomination(&coin.denom)
        )
    }

    /// Formats an amount of a currency that has `decimals` decimals, given in its smallest unit, without the currency.
    pub fn minor_units(&self, units: i64, decimals: usize) -> String {
        let sign = if units < 0 { "-" } else { "" };
        format!(
            "{sign}{}",
            self.decimal(&units.unsigned_abs().to_string(), decimals, decimals)
        )
    }

    /// Formats several coins as a list.
    pub fn coins(&self, coins: &[Coin]) -> String {
        self.list(coins.iter().map(|coin| self.coin(coin)))
    }

    /// Like [`Words::parse_coin`], without the explanation.
    pub fn read_coin(&self, text: &str, denom: &str) -> Option<Coin> {
        self.parse_coin(text, denom).ok()
    }

    /// Reads an amount of a denomination, as [`AmountFormat`] describes.
    ///
    /// # Errors
    /// A sentence that tells the reader how to write the amount.
    pub fn parse_coin(&self, text: &str, denom: &str) -> Result<Coin, String> {
        let known = self.known(denom);
        let name = known.as_ref().map_or(denom, |known| &known.name);
        let decimals = self.decimals(denom);
        let format = AmountFormat::new(name, decimals, self.decimal_mark());
        match format.read(text) {
            Ok(units) => Ok(Coin::new(units, denom)),
            Err(_) if format.read_signed(text).is_ok_and(i64::is_negative) => Err(say!(
                self,
                "fault-amount-negative",
                amount = self.quoted(text.trim())
            )),
            Err(error) => Err(self.amount_error(&error, decimals)),
        }
    }

    /// Reads an amount of a currency, which may be negative, and returns it in the smallest unit.
    ///
    /// # Errors
    /// A sentence that tells the reader how to write the amount.
    pub fn parse_money(&self, text: &str, currency: &str, decimals: usize) -> Result<i64, String> {
        let read = AmountFormat::new(currency, decimals, self.decimal_mark()).read_signed(text);
        read.map_err(|error| self.amount_error(&error, decimals))
    }

    /// Returns `.` in English and `,` in Spanish.
    pub fn decimal_mark(&self) -> char {
        let mark = say!(self, "decimal", whole = "", fraction = "");
        mark.chars().next().unwrap_or('.')
    }

    /// Tells the reader how to write an amount that was refused.
    pub fn amount_error(&self, error: &AmountError, decimals: usize) -> String {
        match error {
            AmountError::Ambiguous {
                thousands,
                decimal: Some(decimal),
            } => {
                say!(
                    self,
                    "fault-amount-ambiguous",
                    thousands = thousands,
                    decimal = decimal
                )
            }
            AmountError::Ambiguous { thousands, .. } => {
                say!(self, "fault-amount-thousands", thousands = thousands)
            }
            AmountError::TooLarge => say!(self, "fault-amount-large"),
            _ => say!(self, "fault-amount", decimals = decimals),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language;

    #[test]
    fn amounts_are_written_and_read_with_their_decimals() {
        let english = Words {
            denominations: ["ueur:6:EUR".parse().unwrap()].into(),
            ..Words::default()
        };
        let spanish = Words {
            language: Language::Spanish,
            ..english.clone()
        };
        for (units, text) in [(12_500_000_u128, "12.50"), (1, "0.000001"), (0, "0.00")] {
            let coin = Coin::new(units, "ueur");
            assert_eq!(english.coin(&coin), format!("{text} EUR"));
            assert_eq!(
                spanish.read_coin(&text.replace('.', ","), "ueur"),
                Some(coin)
            );
        }
        assert_eq!(spanish.read_coin("1.000", "ueur"), None);
        for text in ["", "1,000", "-1", "+1", "0.0000001", "1e3", &"9".repeat(40)] {
            assert_eq!(english.read_coin(text, "ueur"), None, "{text}");
        }
        assert_eq!(english.read_coin("1.5", "other"), None);
        assert!("ueur:99:EUR".parse::<Denomination>().is_err());
    }
}
