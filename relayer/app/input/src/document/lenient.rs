//! A deserializer that accepts `5` for `"5"`, `"5"` for `5` and `"true"` for `true`, and an enum's variants in any case.
//!
//! It doesn't accept `1.000` for a string: the parser has already turned that into 1, and the writer may have meant 1000.

use serde::de::value::{MapAccessDeserializer, MapDeserializer, SeqDeserializer, StrDeserializer};
use serde::de::{Deserializer, Error as _, IgnoredAny, IntoDeserializer, Visitor};
use serde_json::{Error, Map, Value};

#[derive(Clone, Copy)]
pub struct Lenient<'de>(pub &'de Value);

macro_rules! whole_numbers {
    ($($method:ident)*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            match self.0.as_str().and_then(|text| text.parse().ok()) {
                Some(number) => visitor.visit_u64(number),
                None => self.0.$method(visitor),
            }
        })*
    };
}

impl<'de> Deserializer<'de> for Lenient<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Array(items) => {
                SeqDeserializer::new(items.iter().map(Lenient)).deserialize_any(visitor)
            }
            Value::Object(map) => entries(map).deserialize_any(visitor),
            // Delegating these to `Value` would compile every type's deserializer a second time.
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(*value),
            Value::Number(number) => number.deserialize_any(visitor),
            Value::String(text) => visitor.visit_borrowed_str(text),
        }
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.0 {
            Value::Number(number) if !number.is_f64() => visitor.visit_string(number.to_string()),
            other => other.deserialize_str(visitor),
        }
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_str(visitor)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self
            .0
            .as_str()
            .and_then(|text| text.to_lowercase().parse().ok())
        {
            Some(switch) => visitor.visit_bool(switch),
            None => self.0.deserialize_bool(visitor),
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
        _name: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        match self.0 {
            Value::Object(map) if map.len() == 1 => {
                visitor.visit_enum(MapAccessDeserializer::new(entries(map)))
            }
            Value::String(text) if !variants.contains(&text.as_str()) => {
                let meant = variants
                    .iter()
                    .find(|variant| variant.eq_ignore_ascii_case(text.trim()));
                visitor.visit_enum(StrDeserializer::<Error>::new(
                    meant.copied().unwrap_or(text),
                ))
            }
            Value::String(text) => visitor.visit_enum(StrDeserializer::<Error>::new(text)),
            // No other value is a variant. `Value` words the error.
            other => other
                .deserialize_enum(name, variants, IgnoredAny)
                .and(Err(Error::custom("not a variant"))),
        }
    }

    whole_numbers! {
        deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 deserialize_u128
        deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_i128
    }

    serde::forward_to_deserialize_any! {
        f32 f64 char bytes byte_buf unit unit_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

impl<'de> IntoDeserializer<'de, Error> for Lenient<'de> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

fn entries(
    map: &Map<String, Value>,
) -> MapDeserializer<'_, impl Iterator<Item = (&str, Lenient<'_>)>, Error> {
    MapDeserializer::new(
        map.iter()
            .map(|(key, value)| (key.as_str(), Lenient(value))),
    )
}
