//! Settings that may contain a password.

use std::fmt;
use std::path::{Path, PathBuf};

use secrecy::SecretString;

use crate::error::{ConfigError, invalid};

/// A URL that may contain a password, or `file:` followed by the name of a file that contains it. It is never printed.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(pub String);

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[redacted]")
    }
}

impl Secret {
    /// Returns the URL. A file name is relative to systemd's credentials folder, if there is one.
    ///
    /// # Errors
    /// The file can't be read.
    pub fn reveal(&self) -> Result<SecretString, ConfigError> {
        let Some(name) = self.0.strip_prefix("file:") else {
            return Ok(self.0.as_str().into());
        };
        let path =
            PathBuf::from(std::env::var_os("CREDENTIALS_DIRECTORY").unwrap_or_default()).join(name);
        Ok(read_named_file(&path)?.trim().into())
    }

    /// Checks the value of the setting `key`, without reading any file.
    ///
    /// # Errors
    /// The value starts with neither `file:` nor one of `schemes`.
    pub fn of(
        key: &str,
        text: Option<&String>,
        schemes: &[&str],
    ) -> Result<Option<Self>, ConfigError> {
        match text {
            Some(text)
                if !schemes
                    .iter()
                    .chain(&["file:"])
                    .any(|scheme| text.starts_with(scheme)) =>
            {
                Err(invalid(
                    key,
                    "unreadable",
                    format!("it to start with {} or file:", schemes.join(", ")),
                ))
            }
            text => Ok(text.cloned().map(Self)),
        }
    }
}

/// Reads a text file that a setting names.
///
/// # Errors
/// The file can't be read.
pub fn read_named_file(path: &Path) -> Result<String, ConfigError> {
    folkmoot_chain::read_text(path).map_err(|source| ConfigError::File {
        path: path.to_owned(),
        source,
    })
}
