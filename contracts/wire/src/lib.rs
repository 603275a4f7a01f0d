//! Serialization to and from JSON and compact binary records, designed to keep the contract's wasm small.
//!
//! A type derives [`Decode`] and [`Encode`], which visit its values in order. [`Source`] and [`Sink`] implement the two
//! formats. No individual read or write returns an error. Instead, a source remembers the first error and returns empty
//! values from then on, and the caller checks for it at the end. Each field is therefore a single call with no cleanup
//! path, which takes a fifth of the code of serde's derives. The types keep their serde derives for use outside the
//! contract, and both produce the same formats.
//!
//! Records are versioned. A field that was added later is marked, as in `#[wire(since = 3)]`, and takes its default in
//! earlier records. Types can therefore be renamed and gain fields without a migration of the stored records.

#![deny(clippy::arithmetic_side_effects, clippy::cast_possible_truncation)]

#[cfg(feature = "cosmwasm")]
mod chain;
pub mod code;
mod json;
mod path;
mod record;
mod sink;
mod source;
mod tree;
mod typed;
mod values;

pub use code::Coded;
pub use folkmoot_wire_derive::{Answers, Coded, Decode, Encode, Event, Permissions};
pub use json::quote;
pub use sink::Sink;
pub use source::Source;
pub use tree::Tree;

/// The names of an enum's variants, or of a struct's or variant's fields, in declaration order.
pub type Names = &'static [&'static str];

/// The version of the code that wrote a record, starting at 1.
pub type Version = u8;

/// A type that can be read from JSON or a record.
pub trait Decode: Sized {
    /// Reads the next value. After an error in the source, the result is an arbitrary placeholder.
    fn decode(source: &mut Source<'_>) -> Self;
}

/// A type that can be written as JSON or a record.
pub trait Encode {
    /// Appends the value to the sink.
    fn encode(&self, sink: &mut Sink);
}

/// A decoding error. Its message includes the position of the problem.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct DecodeError(Box<str>);

impl DecodeError {
    /// Builds an error with this message.
    pub fn new(reason: impl Into<Box<str>>) -> Self {
        Self(reason.into())
    }

    /// Prefixes the message with a position, unless that is empty.
    fn at(self, place: &str) -> Self {
        match place {
            "" => self,
            _ => Self::new([place, ": ", &self.0].concat()),
        }
    }
}

/// Decodes a value from JSON.
///
/// # Errors
/// Invalid JSON is reported with a line and column, and a value of the wrong type with its path.
pub fn from_json<T: Decode>(json: &[u8]) -> Result<T, DecodeError> {
    Tree::parse(json)?.decode()
}

/// Decodes a record that was written by the given version of the code. Trailing zeros may be omitted.
///
/// # Errors
/// The record is corrupt or has another type. The error gives the byte offset at which this was detected.
pub fn from_record<T: Decode>(bytes: &[u8], version: Version) -> Result<T, DecodeError> {
    let mut source = Source::record(bytes, version);
    let value = T::decode(&mut source);
    source.end()?;
    Ok(value)
}

/// Encodes a value as JSON, exactly as `serde_json` would.
pub fn to_json<T: Encode + ?Sized>(value: &T) -> Vec<u8> {
    let mut sink = Sink::json();
    value.encode(&mut sink);
    sink.into_json()
}

/// Appends a value to `begin` in postcard's format, without its trailing zeros. Every empty value is a zero, and each
/// stored byte costs gas. A truncated record would be read as ending in zeros, so this relies on storage never
/// truncating one.
pub fn to_record<T: Encode + ?Sized>(value: &T, begin: Vec<u8>) -> Vec<u8> {
    let mut sink = Sink::record(begin);
    value.encode(&mut sink);
    sink.into_record()
}
