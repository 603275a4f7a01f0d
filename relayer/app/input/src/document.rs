//! Reads TOML and JSON that people wrote by hand.
//!
//! A valid document means what its format says. In addition, typographic quotes and spaces are accepted as syntax, and a whole
//! number may be written with or without quotes. Errors give the line and the fault. They never quote the line, which may hold
//! a password.

mod lenient;
mod names;
mod syntax;
mod walk;

use std::fmt;

use serde::de::{DeserializeOwned, DeserializeSeed};
use serde_json::Value;
use serde_path_to_error::Segment;

use lenient::Lenient;
use walk::{FailAt, UniqueKeys};

/// The language that a document is written in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names say it all")]
pub enum Format {
    Json,
    Toml,
}

/// A document with valid syntax. It keeps its text, so that later errors can name a line.
#[derive(Clone)]
pub struct Document {
    format: Format,
    text: String,
    value: Value,
}

/// What is wrong with a document, and where. The caller adds the file's name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DocumentError {
    line: Option<usize>,
    path: Vec<String>,
    message: String,
}

/// Reads a whole document into a type.
///
/// # Errors
/// The syntax is invalid, or the content doesn't fit the type.
pub fn parse<T: DeserializeOwned>(format: Format, text: &str) -> Result<T, DocumentError> {
    Document::parse(format, text)?.read()
}

/// Converts a value from another source, such as the environment, by the same rules. Errors have no line.
///
/// # Errors
/// The value doesn't fit the type.
pub fn from_value<T: DeserializeOwned>(value: &Value) -> Result<T, DocumentError> {
    serde_path_to_error::deserialize(Lenient(value)).map_err(|error| {
        let path = error.path().iter().filter_map(|segment| match segment {
            Segment::Seq { index } => Some(index.to_string()),
            Segment::Map { key } | Segment::Enum { variant: key } => Some(key.clone()),
            Segment::Unknown => None,
        });
        DocumentError {
            line: None,
            path: path.collect(),
            message: error.inner().to_string(),
        }
    })
}

impl Document {
    /// Checks the syntax.
    ///
    /// # Errors
    /// The syntax is invalid, or a key appears twice.
    pub fn parse(format: Format, text: &str) -> Result<Self, DocumentError> {
        Self::parse_strictly(format, text.to_owned())
            .or_else(|_| Self::parse_strictly(format, syntax::straighten(format, text)))
    }

    fn parse_strictly(format: Format, text: String) -> Result<Self, DocumentError> {
        let value = match format {
            Format::Json => serde_json::from_slice::<UniqueKeys>(text.as_bytes())
                .and_then(|_| serde_json::from_slice(text.as_bytes()))
                .map_err(|error| (error.line(), json_message(&error))),
            Format::Toml => toml::from_str(&text)
                .map(toml_to_json)
                .map_err(|error| (toml_line(&text, &error), toml_message(&text, &error))),
        };
        match value {
            Ok(value) => Ok(Self {
                format,
                text,
                value,
            }),
            Err((line, message)) => Err(DocumentError {
                line: Some(line.max(1)),
                path: Vec::new(),
                message,
            }),
        }
    }

    /// Removes invisible characters from every string, except below the keys in `verbatim`, such as paths or signed text.
    #[must_use]
    pub fn cleaned(mut self, verbatim: &[&str]) -> Self {
        clean_strings(&mut self.value, verbatim);
        self
    }

    /// Returns the content. TOML's dates become strings.
    pub const fn value(&self) -> &Value {
        &self.value
    }

    /// Reads the whole document into a type.
    ///
    /// # Errors
    /// The content doesn't fit the type.
    pub fn read<T: DeserializeOwned>(&self) -> Result<T, DocumentError> {
        from_value(&self.value).map_err(|error| self.locate(error))
    }

    /// Reads the value of a top-level key, or the whole document if it doesn't have that key.
    ///
    /// # Errors
    /// The content doesn't fit the type.
    pub fn read_nested<T: DeserializeOwned>(&self, key: &str) -> Result<T, DocumentError> {
        let Some(value) = self.value.get(key) else {
            return self.read();
        };
        from_value(value).map_err(|mut error| {
            error.path.insert(0, key.to_owned());
            self.locate(error)
        })
    }

    /// Adds the line to an error of [`from_value`], if this document has the key that the error is about.
    pub fn locate(&self, error: DocumentError) -> DocumentError {
        let (seed, text) = (FailAt(&error.path), self.text.as_str());
        let line = match self.format {
            _ if error.path.is_empty() => None,
            Format::Json => (seed
                .deserialize(&mut serde_json::Deserializer::from_str(text))
                .err())
            .map(|error| error.line()),
            Format::Toml => toml::Deserializer::parse(text)
                .and_then(|document| seed.deserialize(document))
                .err()
                .map(|error| toml_line(text, &error)),
        };
        DocumentError { line, ..error }
    }
}

impl fmt::Debug for Document {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The content may hold a password.
        f.debug_struct("Document")
            .field("format", &self.format)
            .finish_non_exhaustive()
    }
}

impl DocumentError {
    /// Returns the top-level key that the error is about.
    pub fn key(&self) -> Option<&str> {
        self.path.first().map(String::as_str)
    }
}

impl fmt::Display for DocumentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        f.write_str(&self.message)?;
        if !self.path.is_empty() {
            write!(f, " (at {})", self.path.join("."))?;
        }
        Ok(())
    }
}

impl std::error::Error for DocumentError {}

fn clean_strings(value: &mut Value, verbatim: &[&str]) {
    match value {
        Value::String(text) => *text = crate::clean(text),
        Value::Array(items) => items
            .iter_mut()
            .for_each(|item| clean_strings(item, verbatim)),
        Value::Object(table) => (table.iter_mut())
            .filter(|(key, _)| !verbatim.contains(&key.as_str()))
            .for_each(|(_, value)| clean_strings(value, verbatim)),
        _ => {}
    }
}

/// Returns the message without the line number that `serde_json` appends.
fn json_message(error: &serde_json::Error) -> String {
    let message = error.to_string();
    let Some((fault, _)) = message.rsplit_once(" at line ") else {
        return message;
    };
    // For a comment, the parser says only what it expected instead.
    let hint = if error.is_syntax() {
        " (JSON allows no comments)"
    } else {
        ""
    };
    format!("{fault} at column {}{hint}", error.column())
}

/// The parser points at a repeated key without naming it. No other text is quoted, because a value may be a password.
fn toml_message(text: &str, error: &toml::de::Error) -> String {
    let place = error.span().and_then(|span| text.get(span));
    match (error.message(), place) {
        ("duplicate key", Some(key)) => format!("duplicate key `{key}`"),
        (message, _) => message.to_owned(),
    }
}

fn toml_line(text: &str, error: &toml::de::Error) -> usize {
    let before = error.span().and_then(|span| text.get(..span.start));
    before.unwrap_or_default().matches('\n').count() + 1
}

fn toml_to_json(value: toml::Value) -> Value {
    match value {
        toml::Value::String(text) => text.into(),
        toml::Value::Integer(number) => number.into(),
        toml::Value::Float(number) if number.is_finite() => number.into(),
        toml::Value::Float(number) => number.to_string().into(),
        toml::Value::Boolean(switch) => switch.into(),
        toml::Value::Datetime(time) => time.to_string().into(),
        toml::Value::Array(items) => items.into_iter().map(toml_to_json).collect(),
        toml::Value::Table(table) => {
            let entries = table.into_iter();
            entries
                .map(|(key, value)| (key, toml_to_json(value)))
                .collect()
        }
    }
}
