//! The setting that gives a denomination its decimals and display name.

use std::str::FromStr;

/// A 128-bit amount has no more full digits than this.
const MAX_DECIMALS: usize = 38;

/// A denomination's decimals and display name, parsed from text such as `uatom:6:ATOM`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Denomination {
    pub(crate) denom: String,
    pub(crate) decimals: usize,
    pub(crate) name: String,
}

impl Denomination {
    /// Describes a denomination such as `books~EUR`. Returns `None` unless it names an ISO 4217 currency.
    pub fn of_books(denom: &str) -> Option<Self> {
        let currency = iso_currency::Currency::from_code(folkmoot_api::books::currency(denom)?)?;
        Some(Self {
            denom: denom.to_owned(),
            decimals: currency.exponent()?.into(),
            name: currency.code().to_owned(),
        })
    }
}

/// The text isn't a valid [`Denomination`]. The message describes the expected format.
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
