//! Deserializes responses from newer contracts by ignoring unknown fields.
//!
//! The API types deny unknown fields, because a misspelt field in a message would otherwise be lost silently. Serde
//! passes each struct's field names to the deserializer, so this one drops all other fields first. An unknown enum
//! variant is still an error, because it must not be mistaken for a known one.

use serde::de::value::{MapDeserializer, SeqDeserializer, StringDeserializer};
use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, EnumAccess, Error as _, IntoDeserializer,
    VariantAccess, Visitor,
};
use serde::forward_to_deserialize_any;
use serde_json::{Error, Map, Value};

/// Deserializes JSON bytes, ignoring unknown fields.
pub(super) fn from_slice<T: DeserializeOwned>(json: &[u8]) -> Result<T, Error> {
    // Most answers have no unknown field, and reading them directly is several times faster.
    serde_json::from_slice(json).or_else(|_| from_value_lenient(serde_json::from_slice(json)?))
}

/// Deserializes a JSON value, ignoring unknown fields even if the type denies them.
///
/// # Errors
/// Fails if a required field is missing, a value has the wrong type or an enum variant is unknown.
pub fn from_value_lenient<T: DeserializeOwned>(value: Value) -> Result<T, Error> {
    T::deserialize(Lenient(value))
}

/// A deserializer that hides the fields a struct doesn't declare.
///
/// Its methods are compiled once for each type. They iterate through plain functions and never delegate to [`Value`],
/// because a closure or a second deserializer would multiply that code.
struct Lenient(Value);

fn entries(fields: Map<String, Value>) -> impl Iterator<Item = (String, Lenient)> {
    fields.into_iter().map(|(key, value)| (key, Lenient(value)))
}

fn keep_only(known: &[&str], fields: &mut Map<String, Value>) {
    fields.retain(|key, _| known.contains(&key.as_str()));
}

impl IntoDeserializer<'_, Error> for Lenient {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

impl<'de> Deserializer<'de> for Lenient {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Array(items) => {
                let mut items = SeqDeserializer::new(items.into_iter().map(Lenient));
                let value = visitor.visit_seq(&mut items)?;
                items.end()?;
                Ok(value)
            }
            Value::Object(fields) => {
                let mut fields = MapDeserializer::new(entries(fields));
                let value = visitor.visit_map(&mut fields)?;
                fields.end()?;
                Ok(value)
            }
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(value),
            Value::Number(number) => number.deserialize_any(visitor),
            Value::String(text) => visitor.visit_string(text),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        mut self,
        _: &'static str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        if let Value::Object(fields) = &mut self.0 {
            keep_only(known, fields);
        }
        self.deserialize_any(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        match self.0 {
            Value::Object(fields) if fields.len() == 1 => {
                let field = fields.into_iter().next();
                let (name, value) = field.ok_or_else(|| Error::custom("an empty object"))?;
                visitor.visit_enum(Variant { name, value })
            }
            Value::String(name) => visitor.visit_enum(StringDeserializer::new(name)),
            other => Self(other).deserialize_any(visitor),
        }
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct seq tuple
        tuple_struct map identifier ignored_any
    }
}

/// An enum variant's name and content.
struct Variant {
    name: String,
    value: Value,
}

impl<'de> EnumAccess<'de> for Variant {
    type Error = Error;
    type Variant = Lenient;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Lenient), Error> {
        let name = seed.deserialize(StringDeserializer::<Error>::new(self.name))?;
        Ok((name, Lenient(self.value)))
    }
}

impl<'de> VariantAccess<'de> for Lenient {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        match self.0 {
            Value::Null => Ok(()),
            _ => Err(Error::custom("a variant has unexpected data")),
        }
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self)
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_any(visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_struct("", known, visitor)
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;
    use serde_json::json;

    use super::*;

    #[derive(Debug, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields, rename_all = "snake_case")]
    enum Kind {
        Plain,
        Holding(Inner),
        Named { inner: Inner },
        Pair(u8, Inner),
    }

    #[derive(Debug, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Inner {
        count: u64,
    }

    #[derive(Debug, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Outer {
        kinds: Vec<Kind>,
        maybe: Option<Inner>,
        #[serde(default)]
        other: Option<Inner>,
    }

    fn read<T: DeserializeOwned>(value: &Value) -> Result<T, Error> {
        from_slice(value.to_string().as_bytes())
    }

    #[test]
    fn unknown_fields_are_ignored_at_any_depth() {
        let inner = json!({"count": 7, "new": {"count": 8}});
        let input = json!({
            "new": [1, 2],
            "kinds": ["plain", {"holding": inner}, {"named": {"inner": inner, "new": 1}}, {"pair": [1, inner]}],
            "maybe": inner,
        });
        let seven = || Inner { count: 7 };
        let expected = Outer {
            kinds: vec![
                Kind::Plain,
                Kind::Holding(seven()),
                Kind::Named { inner: seven() },
                Kind::Pair(1, seven()),
            ],
            maybe: Some(seven()),
            other: None,
        };
        assert_eq!(read::<Outer>(&input).unwrap(), expected);
    }

    #[test]
    fn other_decoding_errors_are_still_reported() {
        for (input, why) in [
            (json!("unheard"), "unknown variant `unheard`"),
            (json!({"unheard": 1}), "unknown variant `unheard`"),
            (json!({"plain": {"but": 1}}), "unexpected data"),
            (json!({"holding": {}}), "missing field `count`"),
            (json!({"pair": [1, {"count": 1}, 2]}), "invalid length"),
            (json!({"holding": 1, "named": 2}), "invalid"),
        ] {
            let error = read::<Kind>(&input).unwrap_err().to_string();
            assert!(error.contains(why), "{input}: {error}");
        }
    }
}
