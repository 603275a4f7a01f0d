//! Amounts as people write them.

use std::str::FromStr;

use cosmwasm_std::{Coin, Uint256};

use crate::{Words, say};

/// More decimals than an amount has digits make no sense.
const MAX_DECIMALS: usize = 38;

/// What people call a denomination, written as `uatom:6:ATOM`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Denomination {
    denom: String,
    decimals: usize,
    name: String,
}

/// It is not written as one.
#[derive(Debug, thiserror::Error)]
#[error("a denomination, its decimals up to {MAX_DECIMALS} and its name, such as uatom:6:ATOM")]
pub struct DenominationError;

impl FromStr for Denomination {
    type Err = DenominationError;

    fn from_str(text: &str) -> Result<Self, DenominationError> {
        let parts: Vec<&str> = text
            .rsplitn(3, ':')
            .filter(|part| !part.is_empty())
            .collect();
        let [name, decimals, denom] = parts[..] else {
            return Err(DenominationError);
        };
        let decimals = decimals
            .parse()
            .ok()
            .filter(|decimals| *decimals <= MAX_DECIMALS)
            .ok_or(DenominationError)?;
        Ok(Self {
            denom: denom.to_owned(),
            decimals,
            name: name.to_owned(),
        })
    }
}

impl Words {
    fn known(&self, denom: &str) -> Option<&Denomination> {
        self.denominations.iter().find(|known| known.denom == denom)
    }

    /// How many decimals a denomination has.
    pub fn decimals(&self, denom: &str) -> usize {
        self.known(denom).map_or(0, |known| known.decimals)
    }

    /// Its name.
    pub fn denomination(&self, denom: &str) -> String {
        self.foreign(self.known(denom).map_or(denom, |known| &known.name))
    }

    /// The denomination that people call so.
    pub fn denom_called(&self, name: &str) -> Option<&str> {
        let known = self.denominations.iter().find(|known| known.name == name)?;
        Some(&known.denom)
    }

    /// So many of its smallest units, without its name: `12.50`.
    pub fn amount(&self, amount: impl Into<Uint256>, denom: &str) -> String {
        self.decimal(&amount.into().to_string(), self.decimals(denom), 2)
    }

    /// `12.50 EUR`, or `500 ustake` where nothing is known of the denomination.
    pub fn coin(&self, coin: &Coin) -> String {
        format!(
            "{} {}",
            self.amount(coin.amount, &coin.denom),
            self.denomination(&coin.denom)
        )
    }

    /// Several.
    pub fn coins(&self, coins: &[Coin]) -> String {
        self.list(coins.iter().map(|coin| self.coin(coin)))
    }

    /// What somebody typed. Only the decimal mark of their language is one: `1.000` is no amount in Spanish.
    pub fn read_coin(&self, text: &str, denom: &str) -> Option<Coin> {
        let mark = say!(self, "decimal", whole = "", fraction = "");
        let (whole, fraction) = text.split_once(&mark).unwrap_or((text, ""));
        let decimals = self.decimals(denom);
        let digits = format!("{whole}{fraction:0<decimals$}");
        let is_sound = !whole.is_empty()
            && fraction.len() <= decimals
            && digits.bytes().all(|digit| digit.is_ascii_digit());
        Some(Coin::new(
            digits.parse::<u128>().ok().filter(|_| is_sound)?,
            denom,
        ))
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
