//! Reads a configuration file, and says where a wrong setting came from.

use std::path::{Path, PathBuf};

use figment::providers::Serialized;
use figment::value::{Dict, Map};
use figment::{Figment, Metadata, Profile, Provider};
use folkmoot_input::document::{Document, DocumentError, Format, from_value};
use folkmoot_input::read_file;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::error::ConfigError;

/// The prefix of environment variables. The key follows in upper case, as in `FOLKMOOT_LISTEN`.
pub const PREFIX: &str = "FOLKMOOT_";

/// Settings that can name a file, whose name may really contain an invisible character.
const PATHS: [&str; 8] = [
    "postgres",
    "broker",
    "keystore",
    "passphrase_file",
    "database",
    "tls_certificate",
    "tls_key",
    "tls_authorities",
];
/// Settings that are decimals in a string, which people often write without quotes.
const DECIMALS: [&str; 2] = ["gas_price", "max_gas_price"];

/// A configuration file with valid syntax.
#[derive(Debug)]
pub struct ConfigFile {
    path: PathBuf,
    document: Document,
}

impl ConfigFile {
    /// Reads a file without checking its settings.
    ///
    /// # Errors
    /// The file can't be read, or isn't TOML.
    pub fn read(path: &Path) -> Result<Self, ConfigError> {
        let path = path.to_owned();
        let text = match read_file(&path) {
            Ok(text) => text,
            Err(source) => return Err(ConfigError::File { path, source }),
        };
        match Document::parse(Format::Toml, &text) {
            Ok(document) => Ok(Self {
                path,
                document: document.cleaned(&PATHS),
            }),
            Err(error) => Err(shape(format!("{}: {error}", path.display()))),
        }
    }

    /// Extracts settings from this file alone.
    ///
    /// # Errors
    /// A setting doesn't fit the type.
    pub fn settings<T: DeserializeOwned>(&self) -> Result<T, ConfigError> {
        from_value(self.document.value()).map_err(|error| self.locate(error))
    }

    fn locate(&self, error: DocumentError) -> ConfigError {
        shape(format!(
            "{}: {}",
            self.path.display(),
            self.document.locate(error)
        ))
    }
}

impl Provider for ConfigFile {
    fn metadata(&self) -> Metadata {
        Metadata::from("TOML file", self.path.as_path())
    }

    fn data(&self) -> Result<Map<Profile, Dict>, figment::Error> {
        Serialized::defaults(self.document.value()).data()
    }
}

/// Extracts settings from several merged sources.
///
/// # Errors
/// A setting doesn't fit the type. The error names its file and line, or its variable.
pub fn extract<T: DeserializeOwned>(figment: &Figment) -> Result<T, ConfigError> {
    let settings = figment.extract::<serde_json::Map<String, Value>>();
    let mut settings = settings.map_err(|error| ConfigError::Shape(Box::new(error)))?;
    for key in DECIMALS {
        if let Some(price) = settings.get(key).and_then(Value::as_f64) {
            settings.insert(key.to_owned(), price.to_string().into());
        }
    }
    from_value(&settings.into()).map_err(|error| with_origin(figment, error))
}

/// Adds the file and line, or the environment variable, that the setting came from.
fn with_origin(figment: &Figment, error: DocumentError) -> ConfigError {
    let key = error.key().unwrap_or_default().to_owned();
    let origin = figment.find_metadata(&key).filter(|_| !key.is_empty());
    let path = origin.and_then(|origin| origin.source.as_ref()?.file_path());
    match path.map(ConfigFile::read) {
        Some(Ok(file)) => file.locate(error),
        _ if origin.is_some_and(|origin| origin.name.contains(PREFIX)) => {
            shape(format!("{PREFIX}{}: {error}", key.to_uppercase()))
        }
        _ => shape(error.to_string()),
    }
}

fn shape(message: String) -> ConfigError {
    ConfigError::Shape(Box::new(message.into()))
}
