//! Cleans up and translates error messages from the chain and the commons.
//!
//! Errors arrive as English text with times in Unix seconds. The English catalog has the same text under `why-…` keys,
//! so matching an error against it gives the key and the arguments for a translation. The contracts' text can't change,
//! so `contract-errors.ftl` has its plain English. The web app prefers a `plain-why-…` message, which can omit details
//! and refer to its pages.

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::is_booked;

use crate::Language;
use crate::argument::Argument;
use crate::error_template::{MARK, Template};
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
        with_times(&unwrapped(text), |at| self.instant(at))
    }

    /// Like [`Words::reason`], in the reader's language and formats. Returns `None` for English, or if the catalogs don't
    /// have the error.
    pub fn translated_reason(&self, text: &str) -> Option<String> {
        (self.language != Language::English).then(|| self.translate(&unwrapped(text), MAX_DEPTH))?
    }

    /// Returns an error as the web app shows it, and its language, which is English if the catalogs don't have the error.
    pub fn reason_for_members(&self, text: &str) -> (String, Language) {
        let text = unwrapped(text);
        let plain = self.reword(&text, MAX_DEPTH);
        match plain.or_else(|| self.translate(&text, MAX_DEPTH)) {
            Some(reason) => (reason, self.language),
            None => (
                with_times(&text, |at| self.full_moment(at)),
                Language::English,
            ),
        }
    }

    /// Rewords an error of the contracts in plain English. Its times may already be formatted by [`Words::reason`].
    ///
    /// Returns `None` for any other text, for an error that is already plain, and in other languages.
    pub fn plain_contract_error(&self, text: &str) -> Option<String> {
        self.plain_english("error", text, MAX_DEPTH)
    }

    /// Formats the message `{kind}-why-…` of `contract-errors.ftl` that rewords `text`.
    fn plain_english(&self, kind: &str, text: &str, depth: usize) -> Option<String> {
        let depth = depth.checked_sub(1)?;
        let text = text.replace(MARK, "");
        let (template, values) = Template::matching_unmarked(&text)?;
        let key = format!("{kind}-{}", template.key);
        if !self.knows(&key) {
            return None;
        }
        let mut reworded = Vec::new();
        for (name, value) in template.variables.iter().zip(values) {
            let phrase = if PHRASES.contains(name) {
                self.plain_english("phrase", value, depth)
            } else {
                None
            };
            reworded.push(phrase.unwrap_or_else(|| value.to_owned()));
        }
        let values: Vec<_> = reworded.iter().map(String::as_str).collect();
        Some(self.fill_template(&key, template, &values, depth))
    }

    /// Returns the `plain-why-…` message of an error, or of the error that it wraps.
    fn reword(&self, text: &str, depth: usize) -> Option<String> {
        let depth = depth.checked_sub(1)?;
        let (template, values) = Template::matching(text)?;
        let key = format!("plain-{}", template.key);
        if self.knows(&key) {
            return Some(self.fill_template(&key, template, &values, depth));
        }
        match *template.variables.last()? {
            "reason" | "refusal" => self.reword(values.last()?, depth),
            _ => None,
        }
    }

    fn translate(&self, text: &str, depth: usize) -> Option<String> {
        if let Some(plain) = self.plain_english("error", text, depth) {
            return Some(plain);
        }
        let depth = depth.checked_sub(1)?;
        let (template, values) = Template::matching(text)?;
        Some(self.fill_template(template.key, template, &values, depth))
    }

    /// Formats the message `key` with a template's values, in the reader's language and formats.
    ///
    /// A plain message gets [`UNITS`] as money, and so leaves out `$denom`. Its `$funds` is `books` or `coins`.
    fn fill_template(
        &self,
        key: &str,
        template: &Template,
        values: &[&str],
        depth: usize,
    ) -> String {
        let named = template
            .variables
            .iter()
            .copied()
            .zip(values.iter().copied());
        let is_plain = key != template.key;
        let denom = named.clone().find(|(name, _)| is_plain && *name == "denom");
        let coin = |units: &str| Some(Coin::new(units.parse::<Uint256>().ok()?, denom?.1));
        let funds = if coin("0").as_ref().is_some_and(is_booked) {
            "books"
        } else {
            "coins"
        };
        let said: Vec<_> = named
            .zip(&template.words)
            .map(|((name, value), before)| {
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
                    self.reformat_money(value)
                        .or_else(|| self.translate(value, depth))
                        .unwrap_or_else(|| with_times(value, |at| self.full_moment(at)))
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

    /// Formats the contract's `12500000ueur`, or the commons' `12.50 EUR`. Returns `None` for any other text.
    fn reformat_money(&self, text: &str) -> Option<String> {
        let Some((number, currency)) = text.split_once(' ') else {
            let coin: Coin = text.parse().ok()?;
            return self.known(&coin.denom).map(|_| self.money(&coin));
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let units = [whole, fraction].concat().parse().ok()?;
        let is_currency =
            currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
        is_currency.then(|| self.price(units, fraction.len(), currency))
    }
}

/// Formats the contract's Unix times and the commons' RFC 3339 timestamps with `date`.
fn with_times(text: &str, date: impl Fn(u64) -> String) -> String {
    let local = |word: &str| {
        let time = word.trim_end_matches([' ', ',', ';']);
        let at = time.parse::<jiff::Timestamp>().ok()?.as_second();
        Some(date(at.try_into().ok()?) + &word[time.len()..])
    };
    dated(text, &date)
        .split_inclusive(' ')
        .map(|word| local(word).unwrap_or_else(|| word.to_owned()))
        .collect()
}

fn unwrapped(text: &str) -> String {
    let mut text = text.to_owned();
    for wrapping in [
        "rpc error: code = Unknown desc = ",
        "failed to execute message; ",
        "dispatch: submessages: reply: ",
        "dispatch: submessages: ",
        "kind: Other, error: ",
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
mod tests {
    use std::path::Path;

    use regex::Regex;

    use super::*;
    use crate::error_template::TEMPLATES;

    fn sources(path: &Path) -> String {
        match std::fs::read_dir(path) {
            Ok(all) => all.map(|one| sources(&one.unwrap().path())).collect(),
            Err(_) => std::fs::read_to_string(path).unwrap(),
        }
    }

    #[test]
    fn the_catalogs_have_each_error_that_a_member_can_see() {
        let known: Vec<_> = TEMPLATES.iter().map(|one| one.words.join("{}")).collect();
        let [said, continued, placeholder] = [
            r#"(?s)(?:#\[error\(|(?:because\(|Problem::new\(\s*[\w:]+,|let (?:detail|why) =)\s*(?:format!\()?|ensure!\([^;]*?,\s*[A-Z]\w+,)\s*"((?:[^"\\]|\\.)*)""#,
            r"\\\n\s*|\\",
            r"\{[^}]*\}",
        ].map(|pattern| Regex::new(pattern).unwrap());
        let source = [
            "../../../contracts/api/src",
            "../../../contracts/ballot-box/src",
            "../../../contracts/rules/src",
            "../../resources/commons/src",
            "../../host/daemon/src/api",
            "../../core/engine/src/intake",
            "../../resources/hub/src",
            "../services/src/overview/archive",
            "../../core/wallets/src",
        ]
        .map(|path| sources(path.as_ref()))
        .concat();
        let mut texts: Vec<_> = said
            .captures_iter(&source)
            .map(|found| {
                placeholder
                    .replace_all(&continued.replace_all(&found[1], ""), "{}")
                    .into_owned()
            })
            .collect();
        assert!(texts.len() > 300);
        // A template with hardly any literal text would match everything.
        texts.retain(|text| text.matches(char::is_alphabetic).count() > 3);
        // An amount and its denomination can be one variable in a catalog.
        texts.retain(|text| !known.contains(text) && !known.contains(&text.replace("{}{}", "{}")));
        assert_eq!(
            texts, [""; 0],
            "these are missing in locales/*/*reasons.ftl"
        );
    }

    #[test]
    fn each_reason_is_recognised_inside_a_chain_error() {
        let spanish = Words {
            language: Language::Spanish,
            ..Words::default()
        };
        for one in TEMPLATES.iter() {
            let log = format!(
                "failed to execute message; message index: 0: {}: execute wasm contract failed",
                one.words.join("7")
            );
            let (time, number) = (spanish.full_moment(7), "7".to_owned());
            let value = |name: &str| -> &dyn Argument {
                if name.ends_with("_at") {
                    &time
                } else {
                    &number
                }
            };
            let arguments: Vec<_> = one
                .variables
                .iter()
                .map(|name| (*name, value(name)))
                .collect();
            assert_eq!(
                spanish.translated_reason(&log),
                Some(spanish.message(&one.key, &arguments))
            );
        }
        assert_eq!(spanish.translated_reason("out of gas"), None);
        assert_eq!(
            spanish
                .translated_reason("open has left the network")
                .unwrap(),
            "open ha dejado la red"
        );
    }

    #[test]
    fn each_plain_message_rewords_an_error_however_the_chain_wraps_it() {
        let words = Words::default();
        let lines = Language::English.lines();
        for (key, _) in lines.filter_map(|line| line.strip_prefix("plain-why-")?.split_once(" =")) {
            let template = TEMPLATES.iter().find(|one| one.key == format!("why-{key}"));
            let error = template.expect(key).words.join("7");
            let (plain, _) = words.reason_for_members(&error);
            assert!(
                plain.ends_with('.') && !plain.contains('{'),
                "{key}: {plain}"
            );
            for prefix in [
                "reply: ",
                "the chain would refuse it: dispatch: submessages: reply: ",
            ] {
                assert_eq!(
                    words.reason_for_members(&format!("{prefix}{error}")).0,
                    plain
                );
            }
        }
        assert_eq!(
            words.reason("'My reply: no' is taken"),
            "'My reply: no' is taken"
        );
    }

    #[test]
    fn a_lack_of_funds_is_shown_in_the_groups_currency() {
        let plain = |error| Words::default().reason_for_members(error).0;
        assert!(
            plain("reply: the common fund has 0 books~EUR, 4250 are asked for")
                .starts_with("This needs €42.50, but the books have €0 available. Record")
        );
        assert_eq!(
            plain("the free stake of seat 4 has 4000 ustake, 4001 are asked for"),
            "This needs 4,001 ustake, but only 4,000 ustake is available."
        );
        assert_eq!(
            plain("1050 books~EUR is more than the books can hold, which is 1000"),
            "€10.50 is too large to record. The limit is €10."
        );
    }

    #[test]
    fn members_get_times_and_money_in_their_own_formats() {
        let words = Words {
            denominations: ["ueur:6:EUR".parse().unwrap()].into(),
            ..Words::default()
        };
        for (error, expected) in [
            (
                "role 'Cook' may spend 12500000ueur until 1800000000 (unix seconds), not 13000000ueur",
                "€12.50 until 15 January 2027, 8 am UTC, not €13",
            ),
            (
                "max_cost is -1200.50 EUR, and must be 0 or more",
                "-€1,200.50",
            ),
            (
                "unheard of before 2027-01-15T08:00:00Z",
                "before 15 January 2027, 8 am UTC",
            ),
        ] {
            let (shown, _) = words.reason_for_members(error);
            assert!(shown.contains(expected), "{shown}");
        }
    }

    #[test]
    fn the_code_for_insufficient_funds_is_explained() {
        let words = |language| Words {
            language,
            ..Words::default()
        };
        assert_eq!(
            words(Language::English).reason(INSUFFICIENT_FUNDS),
            "there are not enough funds for this payment"
        );
        assert_eq!(
            words(Language::Spanish)
                .translated_reason(INSUFFICIENT_FUNDS)
                .unwrap(),
            "no hay fondos suficientes para este pago"
        );
        for other in ["codespace: wasm, code: 5", "codespace: sdk, code: 50"] {
            assert_eq!(words(Language::English).reason(other), other);
        }
    }

    #[test]
    fn times_become_dates_and_other_numbers_stay() {
        for (reason, result) in [
            (
                "proposal 3 rests until 9 (unix seconds), it is 7",
                "proposal 3 rests until <9>, it is <7>",
            ),
            (
                "ends after 1 and by 5 (unix seconds), not at 6",
                "ends after <1> and by <5>, not at <6>",
            ),
            (
                "may spend 4 until 9 (unix seconds), not 5",
                "may spend 4 until <9>, not 5",
            ),
            ("only blocks after 4", "only blocks after 4"),
        ] {
            assert_eq!(dated(reason, |at| format!("<{at}>")), result);
        }
    }
}
