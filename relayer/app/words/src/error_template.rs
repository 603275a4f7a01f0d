//! Finds an error's `why-…` message in the catalog: by its code if it has one, and otherwise by its English text.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::LazyLock;

use folkmoot_api::error::{CodedError, ErrorValue};

use crate::catalog::Language;

/// The suffix that follows one of the times in an error.
pub(crate) const MARK: &str = " (unix seconds)";

/// The prefix that cosmwasm-std puts before the text of its own errors.
pub(crate) const LIBRARY_PREFIX: &str = "kind: Other, error: ";

/// A template with so few words of its own that it would match almost any text.
const ONLY_BY_CODE: &str = "why-text-invalid";

/// The templates that texts are matched against, with the longest literal text first so that the most specific one matches.
pub(crate) static TEMPLATES: LazyLock<Vec<Template>> = LazyLock::new(|| {
    let mut all: Vec<_> = Language::English.lines().filter_map(Template::of).collect();
    all.retain(|one| one.key != ONLY_BY_CODE);
    all.sort_by_cached_key(|one| Reverse(one.words.concat().len()));
    all
});

/// An English error message, split into its variables and the literal text around them.
#[derive(Clone)]
pub(crate) struct Template {
    pub(crate) key: &'static str,
    pub(crate) words: Vec<&'static str>,
    pub(crate) variables: Vec<&'static str>,
}

/// A template, and the values of its variables.
pub(crate) type Message = (&'static Template, Vec<Reason>);

/// An error, or a value in one.
#[derive(Clone)]
pub(crate) enum Reason {
    /// Matching it against the templates may find a message.
    Text(String),
    /// Its message is known, and so are the values of that message's variables.
    Known(&'static Template, Vec<Self>),
}

impl Reason {
    /// Looks a group's error up by its code, and formats its times with `date`. An error that only passes another program's
    /// sentence on has no message, and becomes that sentence.
    pub(crate) fn of_code(error: &CodedError, date: &dyn Fn(u64) -> String) -> Self {
        let Some(template) = Template::of_code(error.code()) else {
            return Self::Text(error.to_string().replace(LIBRARY_PREFIX, ""));
        };
        let mut values = Vec::new();
        for (name, value) in template.variables.iter().zip(error.quoted_values()) {
            values.push(match value {
                ErrorValue::Code(detail) => Self::of_code(&detail, date),
                ErrorValue::Text(text) => Self::Text(match text.parse() {
                    Ok(at) if name.ends_with("_at") => date(at),
                    _ if *name == "reason" => text.replace(LIBRARY_PREFIX, ""),
                    _ => text,
                }),
            });
        }
        Self::Known(template, values)
    }

    /// Returns the message and its values. `matching` finds them for a text.
    pub(crate) fn parts(&self, matching: fn(&str) -> Option<Message>) -> Option<Message> {
        match self {
            Self::Text(text) => matching(text),
            Self::Known(template, values) => Some((*template, values.clone())),
        }
    }

    /// Returns the text, unless the reason has a code.
    pub(crate) fn text(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Known(..) => None,
        }
    }
}

fn texts(values: Vec<&str>) -> Vec<Reason> {
    let owned = values.into_iter().map(str::to_owned);
    owned.map(Reason::Text).collect()
}

impl Template {
    /// Returns the message `why-ballot-already-voted` for the code `ballot.already_voted`.
    pub(crate) fn of_code(code: &str) -> Option<&'static Self> {
        static BY_KEY: LazyLock<HashMap<&str, Template>> = LazyLock::new(|| {
            let all = Language::English.lines().filter_map(Template::of);
            all.map(|one| (one.key, one)).collect()
        });
        BY_KEY.get(format!("why-{}", code.replace(['.', '_'], "-")).as_str())
    }

    fn of(line: &'static str) -> Option<Self> {
        let (key, text) = line
            .split_once(" = ")
            .filter(|(key, _)| key.starts_with("why-"))?;
        let mut parts = text.split("{ $");
        let first = parts.next()?;
        let (variables, mut words): (_, Vec<_>) =
            parts.filter_map(|part| part.split_once(" }")).unzip();
        words.insert(0, first);
        Some(Self {
            key,
            words,
            variables,
        })
    }

    pub(crate) fn matching(text: &str) -> Option<Message> {
        TEMPLATES
            .iter()
            .find_map(|one| Some((one, texts(one.values(text)?))))
    }

    /// Like [`Template::matching`], with or without [`MARK`], because the error's times may already be formatted.
    pub(crate) fn matching_unmarked(text: &str) -> Option<Message> {
        static UNMARKED: LazyLock<Vec<Template>> = LazyLock::new(|| {
            let mut all = (*TEMPLATES).clone();
            for word in all.iter_mut().flat_map(|one| &mut one.words) {
                *word = word.trim_start_matches(MARK);
            }
            all
        });
        let text = &text.replace(MARK, "");
        UNMARKED.iter().find_map(|one| {
            let values = one.values(text)?;
            // A variable at the start mustn't swallow the context before the error, which rewording could move.
            let has_context = one.words.first() == Some(&"") && values.first()?.contains(": ");
            (!has_context).then(|| (one, texts(values)))
        })
    }

    /// Returns the values of the variables, if `text` matches this template.
    fn values<'t>(&self, text: &'t str) -> Option<Vec<&'t str>> {
        let [first, between @ .., last] = &self.words[..] else {
            return (self.words == [text]).then(Vec::new);
        };
        let rest = text.strip_prefix(first)?.strip_suffix(last)?;
        match &self.variables[..] {
            // These are numbers. A phrase that ends in one mustn't swallow the rest of a longer error.
            ["seat" | "cycle"] if rest.contains(' ') => None,
            // Likewise, an error that starts with a number mustn't swallow the error that wraps it.
            ["reserved" | "amount", ..]
                if first.is_empty() && !rest.starts_with(|c: char| c.is_ascii_digit()) =>
            {
                None
            }
            _ => split_by(rest, between),
        }
    }
}

/// Splits a text at the first occurrence of each separator in turn.
fn split_by<'t>(mut text: &'t str, separators: &[&str]) -> Option<Vec<&'t str>> {
    let mut values = Vec::new();
    for separator in separators {
        let (value, after) = text.split_once(separator)?;
        values.push(value);
        text = after;
    }
    values.push(text);
    Some(values)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::CONTRACT_ERRORS;
    use crate::words::Words;

    /// The two exceptions only pass on a sentence of the chain or the ballot box.
    #[test]
    fn each_code_has_a_message_with_a_variable_for_each_value() {
        for code in folkmoot_api::error::codes() {
            let variables = Template::of_code(code.name).map(|one| one.variables.len());
            let expected = match code.name {
                "bylaws.ballot_box_refused" | "chain.failed" => None,
                _ => Some(code.sentence.matches('{').count()),
            };
            assert_eq!(variables, expected, "{}", code.name);
        }
    }

    #[test]
    fn each_rewording_is_used_and_keeps_every_value() {
        let words = Words::default();
        for (key, plain) in CONTRACT_ERRORS
            .lines()
            .filter_map(|line| line.split_once(" = "))
        {
            let (kind, original) = key.split_once('-').unwrap();
            let template = TEMPLATES.iter().find(|one| one.key == original).expect(key);
            // An amount is formatted together with its denomination.
            for name in template.variables.iter().filter(|name| **name != "denom") {
                assert!(plain.contains(&format!("${name} ")), "{key} lacks {name}");
            }
            assert!(words.knows(key), "{key}");
            let reworded = words.plain_contract_error(&template.words.join("7"));
            assert_eq!(reworded.is_some(), kind == "error", "{key}");
        }
    }
}
