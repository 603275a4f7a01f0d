//! Reads a recovery phrase that is typed or pasted in rows. Rows that were left unread would go to the shell.

use std::time::{Duration, Instant};

use secrecy::{ExposeSecret, SecretString};

use crate::CliError;
use crate::keystore::prompt_secret;

const LONGEST_PHRASE: usize = 24;
/// A row that arrives this soon after its prompt was waiting in the terminal, as part of a paste.
const REACTION_TIME: Duration = Duration::from_millis(200);

/// One line of input.
pub struct Row {
    /// Without the line break.
    pub text: SecretString,
    /// Whether it arrived together with the row before.
    pub is_pasted: bool,
}

pub(super) fn prompt() -> Result<SecretString, CliError> {
    read_rows(|prompt| {
        let asked_at = Instant::now();
        let text = prompt_secret(prompt)?;
        let is_pasted = asked_at.elapsed() < REACTION_TIME;
        Ok(Row { text, is_pasted })
    })
}

/// Reads rows until the user enters an empty one. An empty row inside a paste doesn't end the phrase, because the words
/// before it can be the valid phrase of another key.
pub fn read_rows(
    mut ask: impl FnMut(&str) -> Result<Row, CliError>,
) -> Result<SecretString, CliError> {
    let mut rows = vec![ask("Mnemonic, or 64 hexadecimal digits: ")?];
    loop {
        let words = rows
            .iter()
            .flat_map(|row| row.text.expose_secret().split_whitespace());
        let words: Vec<&str> = words.collect();
        // The first row waits for the user even if it is pasted, so it never ends the phrase.
        let has_ended = rows[1..]
            .last()
            .is_some_and(|row| !row.is_pasted && row.text.expose_secret().trim().is_empty());
        let is_private_key = matches!(words[..], [only] if only.len() >= 64);
        if has_ended || is_private_key || words.len() >= LONGEST_PHRASE {
            return Ok(SecretString::from(words.join(" ")));
        }
        let prompt = format!("More words, or Enter if these {} are all: ", words.len());
        rows.push(ask(&prompt)?);
    }
}
