//! Formats the English sentences. They use only Fluent's variables, so this needs no Fluent.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::Detail;

/// The Fluent file with the English sentences.
pub const ENGLISH: &str = include_str!("../locales/en/details.ftl");

/// Each sentence by its key, which is the message's name without `detail-`.
pub(crate) static SENTENCES: LazyLock<HashMap<&'static str, &'static str>> = LazyLock::new(|| {
    ENGLISH
        .lines()
        .filter_map(|line| line.strip_prefix("detail-")?.split_once(" = "))
        .collect()
});

/// Returns the names of a sentence's variables.
pub(crate) fn variables(sentence: &'static str) -> impl Iterator<Item = &'static str> {
    let placeholders = sentence.split("{ $").skip(1);
    placeholders.filter_map(|placeholder| Some(placeholder.split_once(" }")?.0))
}

/// Returns `None` if the key is unknown, or a value is missing.
pub(crate) fn format(key: &str, values: &[(&'static str, Detail)]) -> Option<String> {
    let mut pieces = SENTENCES.get(key)?.split("{ $");
    let mut english = pieces.next()?.to_owned();
    for piece in pieces {
        let (variable, words) = piece.split_once(" }")?;
        let (_, value) = values.iter().find(|(name, _)| *name == variable)?;
        english.push_str(value);
        english.push_str(words);
    }
    Some(english)
}
