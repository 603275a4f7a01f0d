//! The decoder for both JSON and records.

use crate::json::Values;
use crate::record::Record;
use crate::{Decode, DecodeError, Names, Tree, Version};

/// Supplies a type's values in declaration order. It remembers the first error, and returns empty values from then on.
pub struct Source<'a>(Form<'a>);

enum Form<'a> {
    Json(Values),
    Record(Record<'a>),
    /// Decoding has failed with this error.
    Refused(DecodeError),
}

macro_rules! ask {
    ($self:ident, $form:ident => $read:expr) => {{
        let read = match &mut $self.0 {
            Form::Json($form) => $read,
            Form::Record($form) => $read,
            Form::Refused(_) => return Default::default(),
        };
        $self.taken(read)
    }};
}

impl<'a> Source<'a> {
    pub(crate) fn tree(tree: Tree) -> Self {
        Self(Form::Json(Values::of(tree)))
    }

    pub(crate) fn record(bytes: &'a [u8], version: Version) -> Self {
        Self(Form::Record(Record::of(bytes, version)))
    }

    /// Finishes decoding. Returns the first error, or an error if a record has unread bytes.
    pub(crate) fn end(self) -> Result<(), DecodeError> {
        match self.0 {
            Form::Json(_) => Ok(()),
            Form::Record(record) => record.end().map_err(|error| error.at(&record.place())),
            Form::Refused(error) => Err(error),
        }
    }

    fn taken<T: Default>(&mut self, read: Result<T, DecodeError>) -> T {
        read.unwrap_or_else(|error| {
            self.refuse_with(error);
            T::default()
        })
    }

    /// Records an error with its position, unless there already is one.
    #[cold]
    fn refuse_with(&mut self, error: DecodeError) {
        let place = match &self.0 {
            Form::Json(values) => values.place(),
            Form::Record(record) => record.place(),
            Form::Refused(_) => return,
        };
        self.0 = Form::Refused(error.at(&place));
    }

    /// Marks the most recently read value as invalid. Only the first error is kept.
    #[cold]
    pub fn refuse(&mut self, reason: &str) {
        self.refuse_with(DecodeError::new(reason));
    }

    /// Returns true if decoding has failed.
    #[must_use]
    pub const fn is_refused(&self) -> bool {
        matches!(self.0, Form::Refused(_))
    }

    /// Returns true unless reading a record. In JSON, bytes are encoded as text.
    #[must_use]
    pub const fn is_for_people(&self) -> bool {
        !matches!(self.0, Form::Record(_))
    }

    /// Returns true if the next field, which was added in version `since`, is present. Otherwise skips it.
    pub fn is_there(&mut self, since: Version) -> bool {
        match &mut self.0 {
            Form::Json(values) => values.is_there(),
            Form::Record(record) => record.has(since),
            Form::Refused(_) => false,
        }
    }

    /// Reads the next field, which was added in version `since`, or returns its type's default if it is missing.
    pub fn or_default<T: Decode + Default>(&mut self, since: Version) -> T {
        if self.is_there(since) {
            T::decode(self)
        } else {
            T::default()
        }
    }

    /// Reads a boolean, which must be 0 or 1 in a record.
    pub fn boolean(&mut self) -> bool {
        ask!(self, form => form.boolean())
    }

    /// Reads a `u8`, which takes one byte in a record.
    pub fn byte(&mut self) -> u8 {
        match &mut self.0 {
            Form::Record(record) => {
                let byte = record.byte();
                self.taken(byte)
            }
            _ => u8::try_from(self.up_to(u8::MAX.into())).unwrap_or_default(),
        }
    }

    /// Reads an unsigned integer of up to 64 bits.
    pub fn unsigned(&mut self) -> u64 {
        ask!(self, form => form.unsigned())
    }

    /// Reads an unsigned integer, and records an error if it exceeds `limit`.
    pub fn up_to(&mut self, limit: u64) -> u64 {
        let number = self.unsigned();
        if number <= limit {
            return number;
        }
        self.refuse(&format!("expected a number up to {limit}, found {number}"));
        0
    }

    /// Reads an unsigned integer of up to 128 bits from a record, or 64 bits from JSON.
    pub fn wide(&mut self) -> u128 {
        ask!(self, form => form.wide())
    }

    /// Reads a UTF-8 string.
    pub fn text(&mut self) -> String {
        ask!(self, form => form.text())
    }

    /// Reads length-prefixed bytes from a record. In JSON, this is an error.
    pub fn bytes(&mut self) -> Vec<u8> {
        ask!(self, form => form.bytes())
    }

    /// Reads a unit value, which is `null` in JSON and takes no space in a record.
    pub fn nothing(&mut self) {
        ask!(self, form => form.nothing())
    }

    /// Starts reading an option. If this returns true, read its value next.
    pub fn some(&mut self) -> bool {
        ask!(self, form => form.some())
    }

    /// Starts reading a list, and returns its number of items.
    pub fn items(&mut self) -> usize {
        ask!(self, form => form.items())
    }

    /// Starts reading a tuple of exactly `length` values.
    pub fn tuple(&mut self, length: usize) {
        ask!(self, form => form.tuple(length))
    }

    /// Accepts `alias` for the field or variant `name` of the next value. Records hold no names, so only JSON is affected.
    pub fn alias(&mut self, alias: &str, name: &str) {
        if let Form::Json(values) = &mut self.0 {
            values.alias(alias, name);
        }
    }

    /// Starts reading a struct. Read its fields next, in the order of `names`.
    pub fn fields(&mut self, names: Names) {
        ask!(self, form => form.fields(names))
    }

    /// Returns a variant's index in `names`, or 0 after an error. Read the variant's content next.
    pub fn variant(&mut self, names: Names) -> usize {
        ask!(self, form => form.variant(names))
    }
}
