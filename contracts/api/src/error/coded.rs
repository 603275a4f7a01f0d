//! Reads the codes that a group contract reports, and turns them into sentences. No contract calls this.

use std::fmt;
use std::ops::Range;
use std::sync::LazyLock;

use folkmoot_rules::Seconds;
use folkmoot_wire::code::{Code, Kind};
use folkmoot_wire::{Coded, from_json};

use super::Refusal;

/// How deeply codes may be nested. The text can come from any contract, so it must not choose the depth of recursion.
const MAX_DEPTH: usize = 4;

/// How contracts up to 0.4.4 word the errors that programs act on. Those contracts never change, so neither does this list.
const OLD_SENTENCES: [(&str, &str); 3] = [
    ("permission.not_a_member", " holds no seat in this group"),
    ("permission.not_representative", " is not a representative"),
    ("review.in_progress", " is under review by a house until "),
];

/// Returns every code that a group can report, sorted by name.
#[must_use]
pub fn codes() -> &'static [Code] {
    static CODES: LazyLock<Vec<Code>> = LazyLock::new(|| {
        let mut codes = Vec::new();
        Refusal::list_codes(&mut codes);
        codes.sort_by_key(|code| code.name);
        codes.dedup();
        codes
    });
    &CODES
}

/// Replaces a group's error code in a chain's log, an event or a stored failure with its English sentence. Any other text
/// stays as it is: an older contract's sentence, a code that was cut short, or a code of a later release.
///
/// ```
/// let log = "message index: 0: seat.unknown seat=7: execute wasm contract failed";
/// assert_eq!(
///     folkmoot_api::error::with_sentence(log),
///     "message index: 0: there is no seat 7: execute wasm contract failed"
/// );
/// ```
#[must_use]
pub fn with_sentence(text: &str) -> String {
    let mut shown = text.to_owned();
    if let Some((range, error)) = CodedError::find(text) {
        shown.replace_range(range, &error.to_string());
    }
    shown
}

/// Returns a group's error code with its values, without the text around it.
#[must_use]
pub fn code_in(text: &str) -> Option<&str> {
    text.get(CodedError::find(text)?.0)
}

/// Whether a chain's log or an event reports the error with this code. An older contract's sentence is recognised only for the
/// few codes that Folkmoot's own programs act on.
#[must_use]
pub fn has_code(text: &str, code: &str) -> bool {
    match CodedError::find(text) {
        Some((_, error)) => error.code() == code,
        None => (OLD_SENTENCES.iter()).any(|(name, words)| *name == code && text.contains(words)),
    }
}

/// An error that was read from a contract's text. It displays as its English sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodedError {
    code: &'static Code,
    /// In the order of the code's names.
    values: Vec<ErrorValue>,
}

/// One of an error's values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorValue {
    /// A text without its quotes, or a number or duration as the sentence shows it.
    Text(String),
    /// A detail that has a code of its own.
    Code(CodedError),
}

impl CodedError {
    /// Returns the first error in a text, with its position. An error starts a line or follows a colon, and comes before
    /// the line's first quotation, because members' texts are quoted and may look like codes.
    #[must_use]
    pub fn find(text: &str) -> Option<(Range<usize>, Self)> {
        let mut is_quoted = false;
        for (start, character) in text.char_indices() {
            let (before, from) = text.split_at(start);
            let starts_line = before.is_empty() || before.ends_with('\n');
            let starts_word = starts_line || before.ends_with(' ');
            is_quoted &= !starts_line;
            is_quoted |= matches!(character, '"' | '`') || (character == '\'' && starts_word);
            if !is_quoted
                && (starts_line || before.ends_with(": "))
                && let Some((error, rest)) = Self::parse(from, MAX_DEPTH)
                && (rest.is_empty() || rest.starts_with([':', ' ', '\n', '.', ';']))
            {
                return Some((start..text.len().saturating_sub(rest.len()), error));
            }
        }
        None
    }

    /// Reads the error at the start of a text, and returns the text after it. Skips values that a later release has added.
    fn parse(text: &str, depth: usize) -> Option<(Self, &str)> {
        let depth = depth.checked_sub(1)?;
        let (topic, rest) = split_word(text);
        let (name, mut rest) = split_word(rest.strip_prefix('.')?);
        let name = format!("{topic}.{name}");
        let code = codes().iter().find(|code| code.name == name)?;
        let mut values = Vec::new();
        while let Some((name, written)) = split_name(rest) {
            let expected = code.values.get(values.len());
            let (value, after) = parse_value(written, expected.map(|(_, kind)| *kind), depth)?;
            match expected {
                Some((expected, _)) if *expected == name => values.push(value),
                Some(_) => return None,
                None => {}
            }
            rest = after;
        }
        (values.len() == code.values.len()).then_some((Self { code, values }, rest))
    }

    /// Returns the code's name, such as `ballot.already_voted`.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        self.code.name
    }

    /// Returns the value with this name.
    #[must_use]
    pub fn value(&self, name: &str) -> Option<&ErrorValue> {
        let index = self.code.values.iter().position(|(own, _)| *own == name)?;
        self.values.get(index)
    }

    /// Returns the values that the sentence quotes, in its order.
    pub fn quoted_values(&self) -> impl Iterator<Item = ErrorValue> {
        let placeholders = self.code.sentence.split(['{', '}']).skip(1).step_by(2);
        placeholders.filter_map(|placeholder| self.quoted_value(placeholder))
    }

    fn quoted_value(&self, placeholder: &str) -> Option<ErrorValue> {
        if let Some(name) = placeholder.strip_suffix(":04X") {
            let number = self.value(name)?.to_string().parse::<u32>().ok()?;
            return Some(ErrorValue::Text(format!("{number:04X}")));
        }
        let mut constants = self.code.constants.iter();
        match constants.find(|(name, _)| *name == placeholder) {
            Some((_, number)) => Some(ErrorValue::Text(number.to_string())),
            None => self.value(placeholder).cloned(),
        }
    }
}

fn split_word(text: &str) -> (&str, &str) {
    let end = text.find(|character| !matches!(character, 'a'..='z' | '_'));
    text.split_at(end.unwrap_or(text.len()))
}

/// Splits ` name=rest` into the name and the rest.
fn split_name(text: &str) -> Option<(&str, &str)> {
    let (name, rest) = split_word(text.strip_prefix(' ')?);
    Some((name, rest.strip_prefix('=')?))
}

/// Reads a value of the expected kind, or of any kind if none is expected.
fn parse_value(text: &str, kind: Option<Kind>, depth: usize) -> Option<(ErrorValue, &str)> {
    match (text.chars().next()?, kind) {
        ('(', Some(Kind::Code) | None) => {
            let (error, rest) = CodedError::parse(text.get(1..)?, depth)?;
            Some((ErrorValue::Code(error), rest.strip_prefix(')')?))
        }
        ('"', Some(Kind::Text) | None) => {
            let (json, rest) = text.split_at(string_length(text)?);
            Some((ErrorValue::Text(from_json(json.as_bytes()).ok()?), rest))
        }
        ('0'..='9', Some(Kind::Number | Kind::Seconds) | None) => {
            let end = text.find(|character: char| !character.is_ascii_digit());
            let (digits, rest) = text.split_at(end.unwrap_or(text.len()));
            let shown = match kind {
                Some(Kind::Seconds) => Seconds(digits.parse().ok()?).to_string(),
                _ => digits.to_owned(),
            };
            Some((ErrorValue::Text(shown), rest))
        }
        _ => None,
    }
}

/// Returns the length in bytes of the JSON string at the start of a text, with its quotes.
fn string_length(text: &str) -> Option<usize> {
    let mut bytes = text.bytes().enumerate().skip(1);
    loop {
        match bytes.next()? {
            (index, b'"') => return index.checked_add(1),
            (_, b'\\') => {
                bytes.next();
            }
            _ => {}
        }
    }
}

impl fmt::Display for CodedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut values = self.quoted_values();
        for words in self.code.sentence.split(['{', '}']).step_by(2) {
            f.write_str(words)?;
            if let Some(value) = values.next() {
                value.fmt(f)?;
            }
        }
        Ok(())
    }
}

impl fmt::Display for ErrorValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Code(error) => error.fmt(f),
        }
    }
}
