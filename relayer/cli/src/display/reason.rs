//! Rewords the contracts' errors for the terminal. JSON output has their original sentences.

use folkmoot_api::error::{code_in, with_sentence};
use serde::Serializer;

use super::locale::locale;

/// Returns a contract's error in plain English. `log` is a chain's log, an event's reason or a stored failure.
pub fn contract_reason(log: &str) -> String {
    let words = locale();
    match code_in(log) {
        Some(code) => words
            .plain_contract_error(code)
            .unwrap_or_else(|| words.reason(code)),
        None => plain_reason(&words.reason(log)),
    }
}

/// Serializes a contract's error with its sentence in place of its code.
pub fn as_sentence<S: Serializer>(reason: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&with_sentence(reason))
}

/// Replaces the sentence of a contract's error in `text` with plain English, keeping any context before it and advice after it.
pub fn plain_reason(text: &str) -> String {
    let mut ends = text
        .match_indices(". ")
        .map(|(at, _)| at)
        .chain([text.len()]);
    ends.find_map(|end| {
        let (error, advice) = text.split_at(end);
        Some(format!("{}{advice}", reword_ending(error)?))
    })
    .unwrap_or_else(|| text.to_owned())
}

/// Rewords the shortest ending of `text` that is a contract's error.
fn reword_ending(text: &str) -> Option<String> {
    text.rmatch_indices(": ")
        .map(|(at, separator)| at + separator.len())
        .chain([0])
        .find_map(|start| {
            let (context, reason) = text.split_at(start);
            Some(format!(
                "{context}{}",
                locale().plain_contract_error(reason)?
            ))
        })
}
