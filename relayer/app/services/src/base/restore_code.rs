//! The code that opens a site's off-site copies. It is an age private key, of which the site keeps only the public half.

use std::fmt;
use std::str::FromStr;

use age::pq::Identity;
use age::secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Serialize};

use super::secret::id_of;

/// How every code starts. People may leave it out.
pub const PREFIX: &str = "AGE-SECRET-KEY-PQ-1";
/// The number of characters after [`PREFIX`]. The last six are a checksum.
pub const LENGTH: usize = 58;
const ENDING_LENGTH: usize = 4;

#[derive(Clone)]
pub struct RestoreCode(Identity);

/// Why a text isn't a restore code. It never quotes the text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum CodeError {
    #[error("a restore code has {LENGTH} characters after {PREFIX}, and this one has {0}")]
    Length(usize),
    #[error("the restore code has a typing error: compare it with the one that you saved")]
    Mistyped,
}

/// The part of a restore code that a site stores. It can encrypt a copy, but can't open one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreKey {
    /// An age recipient.
    pub recipient: String,
    /// The code's last characters, by which its holder tells it from an earlier one.
    pub ending: String,
    /// In Unix seconds.
    pub saved_at: u64,
}

impl RestoreCode {
    pub fn generate() -> Self {
        Self(Identity::generate())
    }

    /// Returns the code as the `age` command reads it.
    pub fn reveal(&self) -> SecretString {
        self.0.to_string()
    }

    /// Returns the prefix, and then the rest in groups that are easy to copy by hand.
    pub fn reveal_in_groups(&self) -> Vec<String> {
        let code = self.reveal();
        let rest = &code.expose_secret().as_bytes()[PREFIX.len()..];
        let groups = rest.rchunks(ENDING_LENGTH).rev();
        let groups = groups.map(|group| String::from_utf8_lossy(group).into_owned());
        [PREFIX.to_owned()].into_iter().chain(groups).collect()
    }

    pub fn identity(&self) -> Identity {
        self.0.clone()
    }

    /// Returns a hash that identifies the code, and is safe to put in a form.
    pub fn id(&self) -> String {
        id_of(&self.0.to_public().to_string())
    }

    pub fn key(&self, saved_at: u64) -> RestoreKey {
        let code = self.reveal();
        let code = code.expose_secret();
        RestoreKey {
            recipient: self.0.to_public().to_string(),
            ending: code[code.len() - ENDING_LENGTH..].to_owned(),
            saved_at,
        }
    }
}

impl fmt::Debug for RestoreCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RestoreCode([REDACTED])")
    }
}

impl FromStr for RestoreCode {
    type Err = CodeError;

    /// Ignores case, spaces, line breaks and punctuation. If the text has the prefix, notes around the code are ignored too.
    fn from_str(typed: &str) -> Result<Self, CodeError> {
        let characters = significant(typed);
        let (rest, may_have_notes) = match characters.rsplit_once(&significant(PREFIX)) {
            Some((_, rest)) => (rest, true),
            None => (characters.as_str(), false),
        };
        let wrong_length = (rest.len() != LENGTH).then_some(CodeError::Length(rest.len()));
        let code = rest.get(..LENGTH);
        let code = code.filter(|_| may_have_notes || wrong_length.is_none());
        let identity = code.and_then(|code| format!("{PREFIX}{code}").parse().ok());
        identity
            .map(Self)
            .ok_or(wrong_length.unwrap_or(CodeError::Mistyped))
    }
}

/// Returns the letters and digits in upper case. Those that no code has become the ones that they look like.
fn significant(typed: &str) -> String {
    let characters = typed.chars().filter(char::is_ascii_alphanumeric);
    characters
        .map(|character| match character.to_ascii_uppercase() {
            'O' => '0',
            'B' => '8',
            'I' | '1' => 'L',
            other => other,
        })
        .collect()
}
