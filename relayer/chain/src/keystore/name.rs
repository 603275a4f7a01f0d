//! A key's name is a file's name, so it is held to what is safe as one.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use super::KeystoreError;

/// The longest name, in bytes: taken apart by a file system, it is still a file's name.
const MAX_LENGTH: usize = 64;

/// The name of a key, in any script, with its accents composed.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct KeyName(String);

impl KeyName {
    /// Its text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether this is what was typed, however a keyboard composes it.
    pub fn is(&self, typed: &str) -> bool {
        typed.nfc().eq(self.0.chars())
    }

    /// As some file systems keep it.
    pub(super) fn decomposed(&self) -> String {
        self.0.nfd().collect()
    }
}

/// Letters and marks that show as nothing: with them two names would look the same.
const fn is_unseen(sign: char) -> bool {
    matches!(
        sign,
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

impl FromStr for KeyName {
    type Err = KeystoreError;

    fn from_str(text: &str) -> Result<Self, KeystoreError> {
        let name: String = text.nfc().collect();
        let start = name.starts_with(|c: char| c.is_alphanumeric() && !is_combining_mark(c));
        let letters = name
            .chars()
            .all(|c| c.is_alphanumeric() || is_combining_mark(c) || c == '-' || c == '_');
        if start && letters && !name.contains(is_unseen) && name.len() <= MAX_LENGTH {
            Ok(Self(name))
        } else {
            Err(KeystoreError::Name(
                text.chars().take(MAX_LENGTH + 16).collect(),
            ))
        }
    }
}

impl TryFrom<String> for KeyName {
    type Error = KeystoreError;

    fn try_from(text: String) -> Result<Self, KeystoreError> {
        text.parse()
    }
}

impl From<KeyName> for String {
    fn from(name: KeyName) -> Self {
        name.0
    }
}
