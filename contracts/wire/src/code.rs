//! Writes an error as a stable code with named values, such as `ballot.already_voted seat=2 proposal=1`.
//!
//! A value is a whole number, a JSON string, or another code in parentheses. A contract only writes codes, so the linker
//! leaves the table of [`Code`]s, and with it every sentence, out of its wasm.

use crate::quote;

/// An error that has a code. Derive it together with `thiserror::Error`, and give each variant a `#[code("…")]`.
pub trait Coded {
    /// Appends the code and its values.
    fn write_code(&self, text: &mut Vec<u8>);

    /// Appends the codes of this type, and of the errors that it can contain. A code may be listed repeatedly.
    fn list_codes(codes: &mut Vec<Code>);

    /// Returns the text that a contract reports.
    fn to_code(&self) -> String {
        let mut text = Vec::new();
        self.write_code(&mut text);
        into_string(text)
    }
}

#[inline(never)]
fn into_string(text: Vec<u8>) -> String {
    String::from_utf8(text).unwrap_or_default()
}

/// Describes one code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Code {
    /// The topic and the error, such as `ballot.already_voted`.
    pub name: &'static str,
    /// The names and kinds of the values, in the order in which they are written.
    pub values: &'static [(&'static str, Kind)],
    /// The English sentence, with the name of a value or a constant in each pair of braces.
    pub sentence: &'static str,
    /// Numbers that the sentence quotes, but that the contract doesn't write.
    pub constants: &'static [(&'static str, u128)],
}

/// How a value is written, and what it means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Decimal digits, which may exceed 64 bits.
    Number,
    /// A duration in seconds, in decimal digits.
    Seconds,
    /// A JSON string.
    Text,
    /// Another code with its values, in parentheses.
    Code,
}

impl Kind {
    /// Returns the name that the list of codes in `schema/` uses.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Number => "number",
            Self::Seconds => "seconds",
            Self::Text => "text",
            Self::Code => "code",
        }
    }
}

/// A type that can be a field of a [`Coded`] error.
pub trait Value {
    /// The form in which [`Value::write`] writes it.
    const KIND: Kind;

    /// Writes this as the error's next value.
    fn write(&self, values: &mut Values<'_>);

    /// Appends the codes that a value of this type can contain.
    fn list_nested_codes(_codes: &mut Vec<Code>) {}
}

/// Writes one error's values, each after its name.
pub struct Values<'a> {
    text: &'a mut Vec<u8>,
    /// The words that are still to be written, separated by spaces.
    names: &'static [u8],
}

impl<'a> Values<'a> {
    /// Writes the code of a type's variant. `rows` has a line for each variant, with the rest of its code and the names of
    /// its values. One string takes less room in the wasm than a table of strings.
    #[inline(never)]
    pub fn begin(text: &'a mut Vec<u8>, topic: &str, rows: &'static str, variant: usize) -> Self {
        text.extend(topic.as_bytes());
        let row = rows.as_bytes().split(|byte| *byte == b'\n').nth(variant);
        let mut values = Self {
            text,
            names: row.unwrap_or_default(),
        };
        values.write_word();
        values
    }

    fn write_word(&mut self) {
        while let Some((byte, rest)) = self.names.split_first() {
            self.names = rest;
            if *byte == b' ' {
                return;
            }
            self.text.push(*byte);
        }
    }

    #[inline(never)]
    fn write_name(&mut self) {
        self.text.push(b' ');
        self.write_word();
        self.text.push(b'=');
    }

    /// Writes a number that is already formatted.
    #[inline(never)]
    pub fn digits(&mut self, digits: &str) {
        self.write_name();
        self.text.extend(digits.as_bytes());
    }

    /// Writes a number in decimal.
    #[inline(never)]
    pub fn number(&mut self, number: u64) {
        self.digits(&number.to_string());
    }

    /// Writes a text as a JSON string.
    #[inline(never)]
    pub fn text(&mut self, text: &str) {
        self.write_name();
        quote(text, self.text);
    }
}

impl<T: Coded> Value for T {
    const KIND: Kind = Kind::Code;

    fn write(&self, values: &mut Values<'_>) {
        values.write_name();
        values.text.push(b'(');
        self.write_code(values.text);
        values.text.push(b')');
    }

    fn list_nested_codes(codes: &mut Vec<Code>) {
        T::list_codes(codes);
    }
}

/// Implements [`Value`] for types of one kind, with an expression that writes the value.
#[macro_export]
macro_rules! error_values {
    ($kind:ident: $($type:ty),+ => |$value:ident, $values:ident| $write:expr) => {
        $(impl $crate::code::Value for $type {
            const KIND: $crate::code::Kind = $crate::code::Kind::$kind;

            #[inline(never)]
            fn write(&self, $values: &mut $crate::code::Values<'_>) {
                let $value = self;
                $write;
            }
        })+
    };
}

error_values!(Number: u8, u32 => |number, values| values.number((*number).into()));
error_values!(Number: u64 => |number, values| values.number(*number));
error_values!(Number: usize => |number, values| values.number(*number as u64));
error_values!(Number: u128 => |number, values| values.digits(&number.to_string()));
error_values!(Text: String, &'static str => |text, values| values.text(text));
