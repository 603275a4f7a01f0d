//! Cleans up and translates errors that arrive as text: a chain's log, or a stored refusal.
//!
//! A group's error has a code, which gives the key of its `why-…` message. The proxy, the ballot box, group contracts up to
//! 0.4.4 and stored refusals have only an English sentence. The English `why-…` messages are those sentences, so matching an
//! error against them gives the key and the arguments for a translation. They can't change, so `contract-errors.ftl` has their
//! plain English. The web app prefers a `plain-why-…` message, which can omit details and refer to its pages.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;
use folkmoot_api::error::{CodedError, with_sentence};

use crate::Language;
use crate::argument::Argument;
use crate::error_template::{LIBRARY_PREFIX, MARK, Reason, Template};
use crate::words::Words;

/// How deeply errors may be nested within errors.
const MAX_DEPTH: usize = 5;
/// The prefixes that mark the error's other times.
const LEADS: [&str; 3] = ["it is ", "after ", "not at "];

/// The variables that count the smallest unit of their error's `denom`.
const UNITS: [&str; 6] = ["there", "asked", "reserved", "balance", "amount", "max"];

/// The variables in which a contract puts a phrase of its own, and never a member's text.
const PHRASES: [&str; 9] = [
    "what", "why", "status", "fund", "claimant", "only", "ending", "owner", "parties",
];

/// All that a contract learns, and can report, when the bank refuses a payment for lack of funds.
const INSUFFICIENT_FUNDS: &str = "codespace: sdk, code: 5";

impl Words {
    /// Returns an error in English, with its times formatted and without the wrapping that the chain and its libraries
    /// add.
    #[must_use]
    pub fn reason(&self, text: &str) -> String {
        dated(&unwrapped(&with_sentence(text)), |at| self.instant(at))
    }

    /// Returns a reported error as the web app shows it, and its language, which is English if the catalogs don't have it.
    pub(crate) fn reported_reason(&self, text: &str) -> (String, Language) {
        let date = |at| self.full_moment(at);
        let reason = read(text, &date);
        let plain = self.reword(&reason, MAX_DEPTH);
        match plain.or_else(|| self.translate(&reason, MAX_DEPTH)) {
            Some(reason) => (reason, self.language),
            None => (
                dated(reason.text().unwrap_or(text), date),
                Language::English,
            ),
        }
    }

    /// Rewords an error of the contracts in plain English. Its times may already be formatted by [`Words::reason`].
    ///
    /// Returns `None` for any other text, for an error that is already plain, and in other languages.
    pub fn plain_contract_error(&self, text: &str) -> Option<String> {
        let reason = match CodedError::find(text) {
            Some((_, error)) => Reason::of_code(&error, &|at| self.instant(at)),
            None => Reason::Text(text.to_owned()),
        };
        self.plain_english("error", &reason, MAX_DEPTH)
    }

    /// Formats the message `{kind}-why-…` of `contract-errors.ftl` that rewords `reason`.
    fn plain_english(&self, kind: &str, reason: &Reason, depth: usize) -> Option<String> {
        let depth = depth.checked_sub(1)?;
        let (template, mut values) = reason.parts(Template::matching_unmarked)?;
        let key = format!("{kind}-{}", template.key);
        if !self.knows(&key) {
            return None;
        }
        for (name, value) in template.variables.iter().zip(&mut values) {
            if PHRASES.contains(name)
                && let Some(phrase) = self.plain_english("phrase", value, depth)
            {
                *value = Reason::Text(phrase);
            }
        }
        Some(self.fill_template(&key, template, &values, depth))
    }

    /// Returns the `plain-why-…` message of an error, or of the error that it wraps.
    fn reword(&self, reason: &Reason, depth: usize) -> Option<String> {
        let depth = depth.checked_sub(1)?;
        let (template, values) = reason.parts(Template::matching)?;
        let key = format!("plain-{}", template.key);
        if self.knows(&key) {
            return Some(self.fill_template(&key, template, &values, depth));
        }
        match *template.variables.last()? {
            "reason" | "refusal" | "why" => self.reword(values.last()?, depth),
            _ => None,
        }
    }

    fn translate(&self, reason: &Reason, depth: usize) -> Option<String> {
        if let Some(plain) = self.plain_english("error", reason, depth) {
            return Some(plain);
        }
        let depth = depth.checked_sub(1)?;
        let (template, values) = reason.parts(Template::matching)?;
        Some(self.fill_template(template.key, template, &values, depth))
    }

    /// Formats the message `key` with a template's values, in the reader's language and formats.
    ///
    /// A plain message gets [`UNITS`] as money, and so leaves out `$denom`. Its `$funds` is `books` or `coins`.
    fn fill_template(
        &self,
        key: &str,
        template: &Template,
        values: &[Reason],
        depth: usize,
    ) -> String {
        let named = template.variables.iter().copied().zip(values);
        let is_plain = key != template.key;
        let denom = named.clone().find(|(name, _)| is_plain && *name == "denom");
        let denom = denom.and_then(|(_, denom)| denom.text());
        let coin = |units: &str| Some(Coin::new(units.parse::<Uint256>().ok()?, denom?));
        let funds = if coin("0").as_ref().is_some_and(is_booked) {
            "books"
        } else {
            "coins"
        };
        let said: Vec<_> = named
            .zip(&template.words)
            .map(|((name, reason), before)| {
                let Some(value) = reason.text() else {
                    return (name, self.translate(reason, depth).unwrap_or_default());
                };
                // Never translate text that a member wrote.
                let said = if matches!(name, "name" | "title") || before.ends_with('\'') {
                    value.to_owned()
                } else if name.ends_with("_at")
                    && let Ok(at) = value.parse()
                {
                    self.full_moment(at)
                } else if UNITS.contains(&name)
                    && let Some(coin) = coin(value)
                {
                    self.money(&coin)
                } else {
                    self.reformat_coin(value)
                        .or_else(|| self.translate(reason, depth))
                        .unwrap_or_else(|| dated(value, |at| self.full_moment(at)))
                };
                (name, said)
            })
            .chain([("funds", funds.to_owned())])
            .collect();
        let arguments: Vec<_> = said
            .iter()
            .map(|(name, value)| (*name, value as &dyn Argument))
            .collect();
        self.message(&key, &arguments).replace(MARK, "")
    }

    /// Formats the contract's `12500000ueur`. Returns `None` for any other text.
    pub(crate) fn reformat_coin(&self, text: &str) -> Option<String> {
        let coin: Coin = text.parse().ok()?;
        self.known(&coin.denom).map(|_| self.money(&coin))
    }
}

/// Reads a group's error by its code, and any other error without the chain's wrapping.
fn read(text: &str, date: &dyn Fn(u64) -> String) -> Reason {
    match CodedError::find(text) {
        Some((_, error)) => Reason::of_code(&error, date),
        None => Reason::Text(unwrapped(text)),
    }
}

fn unwrapped(text: &str) -> String {
    let mut text = text.to_owned();
    for wrapping in [
        "rpc error: code = Unknown desc = ",
        "failed to execute message; ",
        "dispatch: submessages: reply: ",
        "dispatch: submessages: ",
        LIBRARY_PREFIX,
    ] {
        text = text.replace(wrapping, "");
    }
    if let Some((before, index)) = text.split_once("message index: ")
        && let Some((_, after)) = index.split_once(": ")
    {
        text = [before, after].concat();
    }
    // Drop the gas figure of a simulation, and the uninformative error code after it.
    text.truncate(text.rfind(" with gas used: '").unwrap_or(text.len()));
    for call in ["execute", "instantiate", "query", "migrate"] {
        // The chain appends more after this phrase, such as gas figures.
        text.truncate(
            text.find(&format!(": {call} wasm contract failed"))
                .unwrap_or(text.len()),
        );
    }
    // The chain adds this to a refusal that the group passes on from the ballot box.
    let text = text.trim_start_matches("reply: ");
    match text.strip_suffix(INSUFFICIENT_FUNDS) {
        Some(before) => format!("{before}there are not enough funds for this payment"),
        None => text.to_owned(),
    }
}

/// Formats the contract's Unix times with `date`.
fn dated(text: &str, date: impl Fn(u64) -> String) -> String {
    if !text.contains(MARK) {
        return text.to_owned();
    }
    let (mut result, mut rest) = (String::new(), text);
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, from) = rest.split_at(start);
        let end = from
            .find(|c: char| !c.is_ascii_digit())
            .unwrap_or(from.len());
        let (digits, after) = from.split_at(end);
        let is_time = after.starts_with(MARK) || LEADS.iter().any(|lead| before.ends_with(lead));
        let time = digits.parse().ok().filter(|_| is_time);
        result.push_str(before);
        result.push_str(&time.map_or_else(|| digits.to_owned(), &date));
        rest = after.strip_prefix(MARK).unwrap_or(after);
    }
    result + rest
}

#[cfg(test)]
mod tests;
