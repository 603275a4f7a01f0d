//! Encodes a proof by concatenating its points and scalars.

use serde::ser::{Impossible, SerializeMap, SerializeSeq, SerializeStruct};
use serde::{Serialize, Serializer};

use super::error::Invalid;
use crate::error::Error;

/// Appends a proof's fields in their declared order.
pub(crate) fn write(out: &mut Vec<u8>, proof: &impl Serialize) -> Result<(), Error> {
    proof
        .serialize(Writer(out))
        .map_err(|_| Error::Malformed { what: "proof" })
}

struct Writer<'a>(&'a mut Vec<u8>);

type Written = Result<(), Invalid>;
type Unsupported = Impossible<(), Invalid>;

/// Refuses the parts of serde's data model that no proof uses.
macro_rules! refuse {
    ($($name:ident $(<$value:ident>)? ($($argument:ty),*) -> $output:ty;)*) => {$(
        fn $name $(<$value: Serialize + ?Sized>)? (self $(, _: $argument)*) -> Result<$output, Invalid> {
            Err(Invalid)
        }
    )*};
}

impl Serializer for Writer<'_> {
    type Ok = ();
    type Error = Invalid;
    type SerializeSeq = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeTuple = Unsupported;
    type SerializeTupleStruct = Unsupported;
    type SerializeTupleVariant = Unsupported;
    type SerializeStructVariant = Unsupported;

    fn is_human_readable(&self) -> bool {
        false
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Written {
        self.0.extend_from_slice(bytes);
        Ok(())
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self, Invalid> {
        Ok(self)
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self, Invalid> {
        Ok(self)
    }

    fn serialize_struct(self, _: &str, _: usize) -> Result<Self, Invalid> {
        Ok(self)
    }

    refuse! {
        serialize_bool(bool) -> ();
        serialize_i8(i8) -> ();
        serialize_i16(i16) -> ();
        serialize_i32(i32) -> ();
        serialize_i64(i64) -> ();
        serialize_u8(u8) -> ();
        serialize_u16(u16) -> ();
        serialize_u32(u32) -> ();
        serialize_u64(u64) -> ();
        serialize_f32(f32) -> ();
        serialize_f64(f64) -> ();
        serialize_char(char) -> ();
        serialize_str(&str) -> ();
        serialize_none() -> ();
        serialize_some<T>(&T) -> ();
        serialize_unit() -> ();
        serialize_unit_struct(&str) -> ();
        serialize_unit_variant(&str, u32, &str) -> ();
        serialize_newtype_struct<T>(&str, &T) -> ();
        serialize_newtype_variant<T>(&str, u32, &str, &T) -> ();
        serialize_tuple(usize) -> Unsupported;
        serialize_tuple_struct(&str, usize) -> Unsupported;
        serialize_tuple_variant(&str, u32, &str, usize) -> Unsupported;
        serialize_struct_variant(&str, u32, &str, usize) -> Unsupported;
    }
}

impl SerializeSeq for Writer<'_> {
    type Ok = ();
    type Error = Invalid;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(Writer(self.0))
    }

    fn end(self) -> Written {
        Ok(())
    }
}

impl SerializeMap for Writer<'_> {
    type Ok = ();
    type Error = Invalid;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, _: &T) -> Written {
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        self.serialize_element(value)
    }

    fn end(self) -> Written {
        Ok(())
    }
}

impl SerializeStruct for Writer<'_> {
    type Ok = ();
    type Error = Invalid;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, _: &str, value: &T) -> Written {
        self.serialize_element(value)
    }

    fn end(self) -> Written {
        Ok(())
    }
}
