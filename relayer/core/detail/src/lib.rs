//! An error's explanation in English, together with the key and the values that translate it.
//!
//! The English sentences are in `locales/en/details.ftl`, and `folkmoot-words` has their translations.

mod parts;
mod sentences;

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use folkmoot_wire::Coded;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub use sentences::ENGLISH;

/// Builds a [`Detail`] from the message `detail-{key}` and its values. A value is a `Detail`, or anything that can be
/// displayed. A variable can stand for a value of the same name.
///
/// ```
/// let group = "wasm1club";
/// let detail = folkmoot_detail::detail!("group-has-no-proposal", group, proposal = 7);
/// assert_eq!(detail, "group wasm1club has no proposal 7");
/// ```
#[macro_export]
macro_rules! detail {
    (@value $name:ident) => {
        $crate::Detail::from(&$name)
    };
    (@value $name:ident = $value:expr) => {
        $crate::Detail::from(&$value)
    };
    ($key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Detail::keyed(
            $key,
            vec![$((stringify!($name), $crate::detail!(@value $name $(= $value)?))),*],
        )
    };
}

/// The specifics of an error, such as the item, the limit and the value.
///
/// It dereferences to its English text, and is compared and serialized as that text. It doesn't implement `Display`, so
/// that formatting it into another text can't lose its key by accident.
#[derive(Clone, Default)]
pub struct Detail(Option<Arc<Content>>);

struct Content {
    english: String,
    source: Source,
}

enum Source {
    /// A value, or another program's text.
    Text,
    /// A contract's code, with its values.
    Code(String),
    Message {
        key: &'static str,
        values: Vec<(&'static str, Detail)>,
    },
}

impl Detail {
    /// The detail of an error whose type says everything.
    pub const EMPTY: Self = Self(None);

    fn new(english: String, source: Source) -> Self {
        Self(Some(Arc::new(Content { english, source })))
    }

    /// Prefer the [`detail!`] macro. An unknown key becomes the text, or panics in a debug build.
    pub fn keyed(key: &'static str, values: Vec<(&'static str, Self)>) -> Self {
        let english = sentences::format(key, &values);
        debug_assert!(
            english.is_some(),
            "detail-{key} is unknown, or lacks a value"
        );
        match english {
            Some(english) => Self::new(english, Source::Message { key, values }),
            None => key.into(),
        }
    }

    /// Converts one of the contract's own errors, which is translated by its code.
    pub fn of_contract(error: &(impl Coded + fmt::Display)) -> Self {
        Self::with_code(error.to_string(), error.to_code())
    }

    /// Pairs a contract's code, such as `seat.unknown seat=7`, with an English text that has its sentence.
    pub fn with_code(english: String, code: String) -> Self {
        Self::new(english, Source::Code(code))
    }

    /// Returns the English text, which the APIs and the logs show.
    pub fn as_str(&self) -> &str {
        self.0.as_ref().map_or("", |content| &content.english)
    }

    /// Returns the key that [`detail!`] was given.
    pub fn key(&self) -> Option<&'static str> {
        match self.source() {
            Source::Message { key, .. } => Some(*key),
            _ => None,
        }
    }

    /// Returns the named values that [`detail!`] was given.
    pub fn values(&self) -> &[(&'static str, Self)] {
        match self.source() {
            Source::Message { values, .. } => values,
            _ => &[],
        }
    }

    /// Returns the contract's code, if this is a contract's error.
    pub fn code(&self) -> Option<&str> {
        match self.source() {
            Source::Code(code) => Some(code),
            _ => None,
        }
    }

    fn source(&self) -> &Source {
        static TEXT: Source = Source::Text;
        self.0.as_ref().map_or(&TEXT, |content| &content.source)
    }
}

impl<T: fmt::Display> From<T> for Detail {
    fn from(text: T) -> Self {
        Self::new(text.to_string(), Source::Text)
    }
}

impl From<&Self> for Detail {
    fn from(detail: &Self) -> Self {
        detail.clone()
    }
}

impl From<Detail> for String {
    fn from(detail: Detail) -> Self {
        detail.as_str().to_owned()
    }
}

impl Deref for Detail {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl fmt::Debug for Detail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl PartialEq for Detail {
    fn eq(&self, other: &Self) -> bool {
        self.as_str() == other.as_str()
    }
}

impl Eq for Detail {}

impl PartialEq<&str> for Detail {
    fn eq(&self, other: &&str) -> bool {
        self.as_str() == *other
    }
}

impl PartialEq<String> for Detail {
    fn eq(&self, other: &String) -> bool {
        self.as_str() == other.as_str()
    }
}

impl Serialize for Detail {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for Detail {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let english = String::deserialize(deserializer)?;
        Ok(Self::new(english, Source::Text))
    }
}
