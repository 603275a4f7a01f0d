//! Ratios stored as pairs of integers, and compared by cross-multiplication.

use core::fmt;

use folkmoot_wire::{Decode, Encode, Sink, Source};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

/// Keeps ratios readable. No charter needs a precision finer than one billionth.
const MAX_DENOMINATOR: u64 = 1_000_000_000;

/// An exact fraction above 0 and at most 1.
///
/// Equality compares the two numbers, so 1/2 and 2/4 set the same threshold but are not equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(try_from = "UncheckedRatio", into = "UncheckedRatio")]
#[schemars(deny_unknown_fields)]
pub struct Ratio {
    /// From 1 up to the denominator.
    numerator: u64,
    /// From 1 to 1,000,000,000.
    denominator: u64,
}

/// The reason that a pair of integers is not a valid ratio.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum RatioError {
    /// The ratio is zero, which any count would reach.
    #[error("ratio {numerator}/{denominator} is zero, it must be above 0")]
    Zero {
        /// Always 0.
        numerator: u64,
        /// The denominator as submitted.
        denominator: u64,
    },
    /// The ratio is above 1, which no count could reach.
    #[error("ratio {numerator}/{denominator} is above 1")]
    AboveOne {
        /// The numerator as submitted.
        numerator: u64,
        /// The denominator as submitted.
        denominator: u64,
    },
    /// The denominator is 0.
    #[error("ratio {numerator}/0 has no meaning")]
    ZeroDenominator {
        /// The numerator as submitted.
        numerator: u64,
    },
    /// The denominator is above 1,000,000,000.
    #[error("denominator {denominator} of the ratio is above the limit of {MAX_DENOMINATOR}")]
    DenominatorTooLarge {
        /// The denominator as submitted.
        denominator: u64,
    },
}

impl Ratio {
    /// 1/2
    pub const HALF: Self = Self {
        numerator: 1,
        denominator: 2,
    };
    /// 2/3
    pub const TWO_THIRDS: Self = Self {
        numerator: 2,
        denominator: 3,
    };
    /// 3/4
    pub const THREE_QUARTERS: Self = Self {
        numerator: 3,
        denominator: 4,
    };
    /// 66/100, which is slightly less than 2/3
    pub const SIXTY_SIX_PERCENT: Self = Self {
        numerator: 66,
        denominator: 100,
    };
    /// 1/1
    pub const ONE: Self = Self {
        numerator: 1,
        denominator: 1,
    };

    /// The smallest valid ratio, one billionth.
    pub const LEAST: Self = Self {
        numerator: 1,
        denominator: MAX_DENOMINATOR,
    };

    /// Builds the ratio `numerator / denominator`, which must be above 0 and at most 1.
    pub fn new(numerator: u64, denominator: u64) -> Result<Self, RatioError> {
        if denominator == 0 {
            return Err(RatioError::ZeroDenominator { numerator });
        }
        if numerator == 0 {
            return Err(RatioError::Zero {
                numerator,
                denominator,
            });
        }
        if numerator > denominator {
            return Err(RatioError::AboveOne {
                numerator,
                denominator,
            });
        }
        if denominator > MAX_DENOMINATOR {
            return Err(RatioError::DenominatorTooLarge { denominator });
        }
        Ok(Self {
            numerator,
            denominator,
        })
    }

    /// Returns the numerator, from 1 up to the denominator.
    #[must_use]
    pub const fn numerator(self) -> u64 {
        self.numerator
    }

    /// Returns the denominator, from 1 to 1,000,000,000.
    #[must_use]
    pub const fn denominator(self) -> u64 {
        self.denominator
    }

    /// Returns true if the ratio is 100%.
    #[must_use]
    pub const fn is_one(self) -> bool {
        self.numerator == self.denominator
    }

    /// Returns true if `part / whole` is at least this ratio. The comparison is exact for all inputs.
    #[must_use]
    pub fn reached_by(self, part: u128, whole: u128) -> bool {
        wide_product(part, self.denominator) >= wide_product(whole, self.numerator)
    }

    /// Returns true if `part / whole` is above this ratio. The comparison is exact for all inputs.
    #[must_use]
    pub fn exceeded_by(self, part: u128, whole: u128) -> bool {
        wide_product(part, self.denominator) > wide_product(whole, self.numerator)
    }
}

/// Returns the product as `(high, low)`, where `low` is the lowest 64 bits. The pairs compare like the products.
fn wide_product(a: u128, b: u64) -> (u128, u128) {
    const LOW: u128 = u64::MAX as u128;
    let b = u128::from(b);
    // This can't wrap: each factor is below 2^64, and (2^64 - 1)^2 + 2^64 is below 2^128.
    let low = (a & LOW).wrapping_mul(b);
    let high = (a >> 64).wrapping_mul(b).wrapping_add(low >> 64);
    (high, low & LOW)
}

folkmoot_wire::error_values!(Text: Ratio => |ratio, values| values.text(&ratio.to_string()));

impl fmt::Display for Ratio {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.numerator, self.denominator)
    }
}

impl Decode for Ratio {
    fn decode(source: &mut Source<'_>) -> Self {
        let unchecked = UncheckedRatio::decode(source);
        Self::try_from(unchecked).unwrap_or_else(|error| {
            source.refuse(&error.to_string());
            Self::ONE
        })
    }
}

impl Encode for Ratio {
    fn encode(&self, sink: &mut Sink) {
        UncheckedRatio::from(*self).encode(sink);
    }
}

/// The serialized form of a ratio, before validation.
#[derive(Serialize, Encode, Deserialize, Decode)]
#[serde(deny_unknown_fields)]
struct UncheckedRatio {
    numerator: u64,
    denominator: u64,
}

impl TryFrom<UncheckedRatio> for Ratio {
    type Error = RatioError;

    fn try_from(unchecked: UncheckedRatio) -> Result<Self, Self::Error> {
        Self::new(unchecked.numerator, unchecked.denominator)
    }
}

impl From<Ratio> for UncheckedRatio {
    fn from(ratio: Ratio) -> Self {
        Self {
            numerator: ratio.numerator,
            denominator: ratio.denominator,
        }
    }
}
