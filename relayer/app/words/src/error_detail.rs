//! Translates our own errors by their keys.
//!
//! The key `period-past` names the message `detail-period-past`, whose English is also the APIs' text. The web app prefers a
//! `plain-detail-…` message, which may use values that the APIs' sentence leaves out.

use folkmoot_detail::Detail;

use crate::Language;
use crate::argument::Argument;
use crate::words::Words;

/// The variables that hold a term, such as a status or a field's name.
const TERMS: [&str; 4] = ["status", "what", "old", "new"];
/// The variables that can hold a time in RFC 3339. A variable whose name ends in `_at` holds a Unix time.
const TIMESTAMPS: [&str; 4] = ["start", "end", "now", "until"];
/// The variables that can hold money.
const AMOUNTS: [&str; 6] = ["amount", "most", "damage", "deposit", "named", "mandate"];

impl Words {
    /// Returns an error as the web app shows it, and its language. That is English only for another program's text that the
    /// catalogs don't have.
    pub fn reason_for_members(&self, reason: impl Into<Detail>) -> (String, Language) {
        self.explained(&reason.into())
    }

    fn explained(&self, detail: &Detail) -> (String, Language) {
        let Some(key) = detail.key() else {
            return self.reported_reason(detail.code().unwrap_or(detail.as_str()));
        };
        let mut values = Vec::new();
        for (name, value) in detail.values() {
            values.push((*name, self.detail_value(name, value)));
        }
        let arguments: Vec<_> = values
            .iter()
            .map(|(name, value)| (*name, value as &dyn Argument))
            .collect();
        let plain = format!("plain-detail-{key}");
        let message = if self.knows(&plain) {
            plain
        } else {
            format!("detail-{key}")
        };
        (self.message(&message, &arguments), self.language)
    }

    /// Formats a value for the reader. Any value that may be a member's text stays as it is.
    fn detail_value(&self, name: &str, value: &Detail) -> String {
        if value.key().is_some() || value.code().is_some() {
            return self.explained(value).0;
        }
        let text = value.as_str();
        let formatted = if name.ends_with("_at") {
            text.parse().ok().map(|at| self.full_moment(at))
        } else if TIMESTAMPS.contains(&name) {
            unix_time(text).map(|at| self.full_moment(at))
        } else if AMOUNTS.contains(&name) {
            self.reformat_price(text)
                .or_else(|| self.reformat_coin(text))
        } else if TERMS.contains(&name) {
            self.error_term(text)
        } else {
            None
        };
        formatted.unwrap_or_else(|| text.to_owned())
    }

    /// Returns `detail-word-in-use` for `in_use`. Terms that the contracts also use have a `why-word-…` message instead.
    fn error_term(&self, term: &str) -> Option<String> {
        let word = term.replace([' ', '_'], "-").replace('\'', "");
        let topics = ["detail-word", "why-word"];
        let topic = topics
            .into_iter()
            .find(|topic| self.knows(&format!("{topic}-{word}")))?;
        Some(self.term(topic, &word))
    }

    /// Formats the commons' `12.50 EUR`. Returns `None` for any other text.
    fn reformat_price(&self, text: &str) -> Option<String> {
        let (number, currency) = text.split_once(' ')?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let units = [whole, fraction].concat().parse().ok()?;
        let is_currency =
            currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
        is_currency.then(|| self.price(units, fraction.len(), currency))
    }
}

fn unix_time(rfc_3339: &str) -> Option<u64> {
    let time: jiff::Timestamp = rfc_3339.parse().ok()?;
    time.as_second().try_into().ok()
}

#[cfg(test)]
mod tests;
