//! The errors of reading a configuration.

use std::path::PathBuf;

use thiserror::Error;

use crate::folder::HomeError;

/// Why the configuration can't be used.
#[derive(Debug, Error)]
pub enum ConfigError {
    /// The file can't be read.
    #[error("configuration {path} can't be read: {source}")]
    File {
        /// The file's path.
        path: PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// A path can't be resolved against the home folder.
    #[error(transparent)]
    Home(#[from] HomeError),
    /// A setting is missing or unknown, or has the wrong type.
    #[error("configuration: {0}")]
    Shape(Box<figment::Error>),
    /// A value is invalid.
    #[error("configuration: {key} is {value}, expected {expected}")]
    Value {
        /// The setting's key.
        key: String,
        /// The invalid value.
        value: String,
        /// A description of valid values.
        expected: String,
    },
}

/// Returns [`ConfigError::Value`].
pub fn invalid(
    key: impl Into<String>,
    value: impl ToString,
    expected: impl Into<String>,
) -> ConfigError {
    ConfigError::Value {
        key: key.into(),
        value: value.to_string(),
        expected: expected.into(),
    }
}
