//! The error for an invalid value.

use thiserror::Error;

/// An invalid value, with a description of what was expected.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{what} {value:?}: {expected}")]
pub struct ParseError {
    what: &'static str,
    value: String,
    expected: String,
}

/// Creates an error that quotes at most 200 characters of the value.
pub(super) fn invalid(what: &'static str, value: &str, expected: impl Into<String>) -> ParseError {
    ParseError {
        what,
        value: value.chars().take(200).collect(),
        expected: expected.into(),
    }
}
