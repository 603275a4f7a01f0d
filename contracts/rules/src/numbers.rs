//! Seat and proposal IDs. Each group numbers its own, and separate types keep the two from being confused.

use core::fmt;
use core::str::FromStr;

use folkmoot_wire::code::Value;
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

/// The error returned when a string is not a valid seat or proposal number.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("'{text}' is no number of a {what}: it takes a whole number up to {most}")]
pub struct NumberError {
    what: &'static str,
    text: String,
    most: u64,
}

macro_rules! number {
    ($(#[$words:meta])* $name:ident($integer:ty), $what:literal) => {
        $(#[$words])*
        #[derive(
            Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Encode, Deserialize, Decode,
            JsonSchema,
        )]
        #[serde(transparent)]
        pub struct $name(pub $integer);

        impl $name {
            /// Returns the next number, saturating at the integer's maximum.
            #[must_use]
            pub const fn next(self) -> Self {
                Self(self.0.saturating_add(1))
            }
        }

        folkmoot_wire::error_values!(Number: $name => |number, values| Value::write(&number.0, values));

        impl From<$integer> for $name {
            fn from(number: $integer) -> Self {
                Self(number)
            }
        }

        impl From<$name> for $integer {
            fn from(number: $name) -> Self {
                number.0
            }
        }

        impl PartialEq<$integer> for $name {
            fn eq(&self, number: &$integer) -> bool {
                self.0 == *number
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl FromStr for $name {
            type Err = NumberError;

            fn from_str(text: &str) -> Result<Self, NumberError> {
                let number = text.parse().map_err(|_| NumberError {
                    what: $what,
                    text: text.to_owned(),
                    most: <$integer>::MAX.into(),
                })?;
                Ok(Self(number))
            }
        }
    };
}

number! {
    /// The number of a seat in its group, from 1.
    SeatId(u32), "seat"
}

number! {
    /// The number of a proposal in its group, from 1.
    ProposalId(u64), "proposal"
}
