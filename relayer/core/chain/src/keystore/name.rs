//! Key names, restricted to text that is safe as a file name.

use std::fmt;

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The maximum length in bytes. It leaves room for file systems that decompose accents.
pub(super) const MAX_LENGTH: usize = 64;

/// A key's name, in any script, normalised to Unicode NFC.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct KeyName(String);

impl KeyName {
    /// Normalises and validates a name. Returns `None` if it isn't allowed.
    pub(super) fn new(text: &str) -> Option<Self> {
        let name: String = text.nfc().collect();
        let start = name.starts_with(|c: char| c.is_alphanumeric() && !is_combining_mark(c));
        let letters = name
            .chars()
            .all(|c| c.is_alphanumeric() || is_combining_mark(c) || c == '-' || c == '_');
        let is_valid = start && letters && !name.contains(is_invisible) && name.len() <= MAX_LENGTH;
        is_valid.then_some(Self(name))
    }

    /// Returns the normalised name.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns whether `typed` equals this name after Unicode normalisation.
    pub fn is(&self, typed: &str) -> bool {
        typed.nfc().eq(self.0.chars())
    }

    /// Returns the name in NFD, as some file systems store it.
    pub(super) fn decomposed(&self) -> String {
        self.0.nfd().collect()
    }
}

/// Returns whether a letter or mark is invisible, and could make two names look the same.
const fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{34f}'
            | '\u{115f}'..='\u{1160}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{3164}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{ffa0}'
            | '\u{e0100}'..='\u{e01ef}'
    )
}

impl fmt::Display for KeyName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl From<KeyName> for String {
    fn from(name: KeyName) -> Self {
        name.0
    }
}
