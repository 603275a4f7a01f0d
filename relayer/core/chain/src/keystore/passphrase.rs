//! Reads the passphrase without a prompt, and normalises it.

use std::path::Path;

use secrecy::{ExposeSecret, SecretString};
use unicode_normalization::UnicodeNormalization;
use zeroize::Zeroizing;

use super::KeystoreError;

/// The environment variable that may hold the passphrase.
pub const PASSPHRASE_VARIABLE: &str = "FOLKMOOT_PASSPHRASE";

/// Reads the passphrase from [`PASSPHRASE_VARIABLE`]. Returns `None` if the variable isn't set.
pub fn passphrase_of_environment() -> Result<Option<SecretString>, KeystoreError> {
    match std::env::var(PASSPHRASE_VARIABLE) {
        Ok(text) => {
            let passphrase = SecretString::from(text);
            check(&passphrase)?;
            Ok(Some(passphrase))
        }
        Err(std::env::VarError::NotPresent) => Ok(None),
        Err(std::env::VarError::NotUnicode(_)) => Err(KeystoreError::NoPassphrase(format!(
            "{PASSPHRASE_VARIABLE} is not UTF-8"
        ))),
    }
}

/// Reads the passphrase from the first line of a file, such as a mounted secret.
pub fn passphrase_of_file(path: &Path) -> Result<SecretString, KeystoreError> {
    let text = crate::read_text(path).map(Zeroizing::new);
    let text = text.map_err(|source| KeystoreError::Io {
        path: path.to_owned(),
        source,
    })?;
    let line = text.lines().next().unwrap_or_default();
    if line.is_empty() {
        return Err(KeystoreError::NoPassphrase(format!(
            "the first line of {} is empty",
            path.display()
        )));
    }
    Ok(SecretString::from(line))
}

pub(super) fn check(passphrase: &SecretString) -> Result<(), KeystoreError> {
    if passphrase.expose_secret().is_empty() {
        return Err(KeystoreError::NoPassphrase("it is empty".to_owned()));
    }
    Ok(())
}

/// Normalises a passphrase to NFC for encryption, so that it doesn't matter how a keyboard composes accents.
pub(super) fn normalised(passphrase: &SecretString) -> SecretString {
    passphrase.expose_secret().nfc().collect::<String>().into()
}

/// Returns the other forms with which an existing key may be encrypted: as typed, in NFD, or after a byte order mark.
pub(super) fn other_spellings(passphrase: &SecretString) -> Vec<SecretString> {
    let (typed, normal) = (passphrase.expose_secret(), normalised(passphrase));
    let all = [
        typed.to_owned(),
        typed.nfd().collect(),
        format!("\u{feff}{typed}"),
    ]
    .map(SecretString::from);
    all.into_iter()
        .filter(|one| one.expose_secret() != normal.expose_secret())
        .collect()
}
