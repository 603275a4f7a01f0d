//! The encoder for both JSON and records.

use crate::{Names, quote};

/// Receives a type's values in declaration order, and writes them as JSON or as a record.
pub struct Sink {
    bytes: Vec<u8>,
    /// The stack of open JSON objects and arrays, innermost last. `None` when writing a record.
    open: Option<Vec<Open>>,
    /// The number of leading bytes that must be kept. Only zeros after them can be trimmed.
    committed: usize,
}

/// An object or an array that is being written.
struct Open {
    names: Names,
    /// The index of the next value.
    next: usize,
    /// True if the next value needs a comma before it.
    begun: bool,
}

impl Sink {
    pub(crate) const fn json() -> Self {
        Self {
            bytes: Vec::new(),
            open: Some(Vec::new()),
            committed: 0,
        }
    }

    pub(crate) const fn record(begin: Vec<u8>) -> Self {
        Self {
            committed: begin.len(),
            bytes: begin,
            open: None,
        }
    }

    pub(crate) fn into_json(self) -> Vec<u8> {
        self.bytes
    }

    /// Returns the record without its trailing zeros.
    pub(crate) fn into_record(mut self) -> Vec<u8> {
        let zeros = self.bytes.iter().rev().take_while(|byte| **byte == 0);
        let length = self.bytes.len().saturating_sub(zeros.count());
        self.bytes.truncate(length.max(self.committed));
        self.bytes
    }

    /// Returns true when writing JSON, in which bytes must be encoded as text.
    #[must_use]
    pub const fn is_for_people(&self) -> bool {
        self.open.is_some()
    }

    /// Writes the comma and field name that precede a JSON value. Returns false when writing a record.
    fn before(&mut self) -> bool {
        let Some(open) = &mut self.open else {
            return false;
        };
        if let Some(around) = open.last_mut() {
            if around.begun {
                self.bytes.push(b',');
            }
            around.begun = true;
            if let Some(name) = around.names.get(around.next) {
                quote(name, &mut self.bytes);
                self.bytes.push(b':');
            }
            around.next = around.next.saturating_add(1);
        }
        true
    }

    fn begin(&mut self, bracket: u8, names: Names) {
        if self.before() {
            self.bytes.push(bracket);
            if let Some(open) = &mut self.open {
                open.push(Open {
                    names,
                    next: 0,
                    begun: false,
                });
            }
        }
    }

    fn end(&mut self, bracket: u8) {
        if let Some(open) = &mut self.open {
            open.pop();
            self.bytes.push(bracket);
        }
    }

    fn word(&mut self, word: &str) {
        if self.before() {
            self.bytes.extend(word.as_bytes());
        }
    }

    /// Writes an LEB128 varint.
    fn number(&mut self, mut number: u128) {
        while number >= 0x80 {
            let [low, ..] = number.to_le_bytes();
            self.bytes.push(low | 0x80);
            number = number.wrapping_shr(7);
        }
        let [low, ..] = number.to_le_bytes();
        self.bytes.push(low);
    }

    fn length(&mut self, length: usize) {
        self.number(u128::try_from(length).unwrap_or(u128::MAX));
    }

    /// Writes a boolean, which takes one byte in a record.
    pub fn boolean(&mut self, value: bool) {
        match self.open {
            Some(_) => self.word(if value { "true" } else { "false" }),
            None => self.bytes.push(value.into()),
        }
    }

    /// Writes a `u8`, which takes one byte in a record.
    pub fn byte(&mut self, value: u8) {
        match self.open {
            Some(_) => self.unsigned(value.into()),
            None => self.bytes.push(value),
        }
    }

    /// Writes an unsigned integer, as a varint in a record.
    pub fn unsigned(&mut self, value: u64) {
        if self.before() {
            self.bytes.extend(value.to_string().as_bytes());
        } else {
            self.number(value.into());
        }
    }

    /// Writes a negative integer. Only JSON supports this.
    pub(crate) fn negative(&mut self, value: i64) {
        self.word(&value.to_string());
    }

    /// Writes an unsigned integer of up to 128 bits, as a varint in a record.
    pub fn wide(&mut self, value: u128) {
        if self.before() {
            self.bytes.extend(value.to_string().as_bytes());
        } else {
            self.number(value);
        }
    }

    /// Writes a string, prefixed with its length in a record.
    pub fn text(&mut self, value: &str) {
        if self.before() {
            quote(value, &mut self.bytes);
        } else {
            self.bytes(value.as_bytes());
        }
    }

    /// Writes bytes, prefixed with their length. Use it only for records.
    pub fn bytes(&mut self, value: &[u8]) {
        self.length(value.len());
        self.bytes.extend(value);
        if !value.is_empty() {
            self.committed = self.bytes.len();
        }
    }

    /// Writes a unit value, which is `null` in JSON and takes no space in a record.
    pub fn nothing(&mut self) {
        self.word("null");
    }

    /// Writes an option that is `None`.
    pub fn none(&mut self) {
        match self.open {
            Some(_) => self.word("null"),
            None => self.bytes.push(0),
        }
    }

    /// Starts an option that is `Some`. Write its value next.
    pub fn some(&mut self) {
        if self.open.is_none() {
            self.bytes.push(1);
        }
    }

    /// Starts a list of `length` items.
    pub fn items(&mut self, length: usize) {
        match self.open {
            Some(_) => self.begin(b'[', &[]),
            None => self.length(length),
        }
    }

    /// Ends a list. Its bytes are never trimmed, so that a reader can rely on each item taking at least one byte.
    pub fn end_items(&mut self, length: usize) {
        match self.open {
            Some(_) => self.end(b']'),
            None if length > 0 => self.committed = self.bytes.len(),
            None => {}
        }
    }

    /// Starts a tuple, which is an array in JSON.
    pub fn tuple(&mut self) {
        self.begin(b'[', &[]);
    }

    /// Ends a tuple.
    pub fn end_tuple(&mut self) {
        self.end(b']');
    }

    /// Starts a struct. Write its fields next, in the order of `names`.
    pub fn fields(&mut self, names: Names) {
        self.begin(b'{', names);
    }

    /// Writes the key of the next value, for an object whose keys are only known at run time.
    pub(crate) fn key(&mut self, name: &str) {
        self.text(name);
        if let Some(around) = self.open.as_mut().and_then(|open| open.last_mut()) {
            self.bytes.push(b':');
            around.begun = false;
        }
    }

    /// Skips the next field and returns true, if `may_be` is true and the format is JSON. A record has no field names,
    /// so it can't omit a field.
    pub fn leaves_out(&mut self, may_be: bool) -> bool {
        let Some(open) = self.open.as_mut().filter(|_| may_be) else {
            return false;
        };
        if let Some(around) = open.last_mut() {
            around.next = around.next.saturating_add(1);
        }
        true
    }

    /// Ends a struct.
    pub fn end_fields(&mut self) {
        self.end(b'}');
    }

    /// Writes the unit variant at index `place` in `names`.
    pub fn unit(&mut self, names: Names, place: usize) {
        match self.open {
            Some(_) => self.text(names.get(place).copied().unwrap_or_default()),
            None => self.length(place),
        }
    }

    /// Starts the variant at index `place` in `names`. Write its content next.
    pub fn variant(&mut self, names: Names, place: usize) {
        match self.open {
            Some(_) => self.begin(b'{', names.get(place..).unwrap_or_default()),
            None => self.length(place),
        }
    }

    /// Ends a variant.
    pub fn end_variant(&mut self) {
        self.end(b'}');
    }
}
