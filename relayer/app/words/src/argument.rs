//! The values that can be interpolated into a message.

use fluent_bundle::FluentValue;
use folkmoot_rules::{ProposalId, Seconds};

/// A value that can be interpolated into a message. Numbers also select the plural form.
pub trait Argument: Sync {
    /// Converts the value for Fluent.
    fn value(&self) -> FluentValue<'_>;
}

impl<T: Argument + ?Sized> Argument for &T {
    fn value(&self) -> FluentValue<'_> {
        T::value(self)
    }
}

impl Argument for str {
    fn value(&self) -> FluentValue<'_> {
        self.into()
    }
}

impl Argument for String {
    fn value(&self) -> FluentValue<'_> {
        self.as_str().into()
    }
}

impl Argument for ProposalId {
    fn value(&self) -> FluentValue<'_> {
        self.0.value()
    }
}

/// Uses unit symbols, such as `1 d 12 h`. [`Words::time`](crate::Words::time) spells the units out.
impl Argument for Seconds {
    fn value(&self) -> FluentValue<'_> {
        self.to_string().into()
    }
}

macro_rules! numbers {
    ($($number:ty),*) => {
        $(impl Argument for $number {
            fn value(&self) -> FluentValue<'_> {
                // Fluent's numbers are floats, so a large one is passed as a string to avoid rounding.
                i32::try_from(*self).map_or_else(|_| self.to_string().into(), Into::into)
            }
        })*
    };
}

numbers!(u32, u64, u128, usize);
