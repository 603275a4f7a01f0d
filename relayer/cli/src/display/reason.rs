//! Rewords the contracts' errors for the terminal. JSON output keeps the original text.

use super::locale::locale;

/// Replaces a contract's error in `text` with plain English, keeping any context before it and advice after it.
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
