//! Decodes typed values from a [`Tree`], and encodes a tree as JSON.

use crate::{Decode, DecodeError, Encode, Sink, Source, Tree};

impl Tree {
    /// Decodes the tree as a `T`.
    ///
    /// # Errors
    /// The tree doesn't have the shape of a `T`.
    pub fn decode<T: Decode>(self) -> Result<T, DecodeError> {
        let mut source = Source::tree(self);
        let value = T::decode(&mut source);
        source.end()?;
        Ok(value)
    }

    /// Decodes one field of an object and, unlike a struct, ignores the others. A missing field is read as `null`.
    ///
    /// # Errors
    /// The field is not a `T`. Unless `T` accepts `null`, a missing field or a tree that is not an object also fails.
    pub fn field<T: Decode>(&self, name: &str) -> Result<T, DecodeError> {
        let fields = match self {
            Self::Object(fields) => fields.as_slice(),
            _ => &[],
        };
        let found = fields.iter().find(|(key, _)| key == name);
        let value = found.map_or(Self::Null, |(_, value)| value.clone());
        value.decode().map_err(|error| error.at(name))
    }
}

impl Encode for Tree {
    /// Supports only JSON. No record contains a tree.
    fn encode(&self, sink: &mut Sink) {
        match self {
            Self::Null => sink.nothing(),
            Self::Bool(value) => sink.boolean(*value),
            Self::Unsigned(value) => sink.unsigned(*value),
            Self::Negative(value) => sink.negative(*value),
            Self::Text(text) => sink.text(text),
            Self::List(list) => list.encode(sink),
            Self::Object(fields) => {
                sink.fields(&[]);
                for (key, value) in fields {
                    sink.key(key);
                    value.encode(sink);
                }
                sink.end_fields();
            }
        }
    }
}
