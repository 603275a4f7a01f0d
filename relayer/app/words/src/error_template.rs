//! Matches an English error against the `why-…` messages of the catalog.

use std::cmp::Reverse;
use std::sync::LazyLock;

use crate::catalog::Language;

/// The suffix that follows one of the times in an error.
pub(crate) const MARK: &str = " (unix seconds)";

/// The templates, with the longest literal text first so that the most specific one matches.
pub(crate) static TEMPLATES: LazyLock<Vec<Template>> = LazyLock::new(|| {
    let mut all: Vec<_> = Language::English.lines().filter_map(Template::of).collect();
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

impl Template {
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

    pub(crate) fn matching(text: &str) -> Option<(&'static Self, Vec<&str>)> {
        TEMPLATES
            .iter()
            .find_map(|one| Some((one, one.values(text)?)))
    }

    /// Like [`Template::matching`], for an error from which [`MARK`] has been removed.
    pub(crate) fn matching_unmarked(text: &str) -> Option<(&'static Self, Vec<&str>)> {
        static UNMARKED: LazyLock<Vec<Template>> = LazyLock::new(|| {
            let mut all = (*TEMPLATES).clone();
            for word in all.iter_mut().flat_map(|one| &mut one.words) {
                *word = word.trim_start_matches(MARK);
            }
            all
        });
        UNMARKED.iter().find_map(|one| {
            let values = one.values(text)?;
            // A variable at the start mustn't swallow the context before the error, which rewording could move.
            let has_context = one.words.first() == Some(&"") && values.first()?.contains(": ");
            (!has_context).then_some((one, values))
        })
    }

    /// Returns the values of the variables, if `text` matches this template.
    fn values<'t>(&self, text: &'t str) -> Option<Vec<&'t str>> {
        let [first, between @ .., last] = &self.words[..] else {
            return (self.words == [text]).then(Vec::new);
        };
        let rest = text.strip_prefix(first)?.strip_suffix(last)?;
        match (&self.variables[..], between) {
            // A member's title can contain the words that follow it, so the longest possible title wins.
            (["title", ..], [next, later @ ..]) => {
                rest.rmatch_indices(*next).find_map(|(at, _)| {
                    let others = split_by(&rest[at + next.len()..], later)?;
                    Some([vec![&rest[..at]], others].concat())
                })
            }
            // These are numbers. A phrase that ends in one mustn't swallow the rest of a longer error.
            (["seat" | "cycle"], _) if rest.contains(' ') => None,
            // Likewise, an error that starts with a number mustn't swallow the error that wraps it.
            (["reserved" | "amount", ..], _)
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
