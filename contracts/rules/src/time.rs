//! Durations in whole seconds of block time.

use core::fmt;

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

const MINUTE: u64 = 60;
const HOUR: u64 = 3_600;
const DAY: u64 = 86_400;

/// A length of time in seconds.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Encode,
    Deserialize,
    Decode,
    JsonSchema,
)]
#[serde(transparent)]
pub struct Seconds(pub u64);

impl Seconds {
    /// A duration of 0 seconds.
    pub const ZERO: Self = Self(0);

    /// Builds a duration of `count` minutes.
    #[must_use]
    pub const fn minutes(count: u32) -> Self {
        Self((count as u64).saturating_mul(MINUTE))
    }

    /// Builds a duration of `count` hours.
    #[must_use]
    pub const fn hours(count: u32) -> Self {
        Self((count as u64).saturating_mul(HOUR))
    }

    /// Builds a duration of `count` days, each of 24 hours.
    #[must_use]
    pub const fn days(count: u32) -> Self {
        Self((count as u64).saturating_mul(DAY))
    }

    /// Returns true if the duration is 0 seconds.
    #[must_use]
    pub const fn is_zero(self) -> bool {
        self.0 == 0
    }

    /// Adds two durations, or returns `None` on overflow.
    #[must_use]
    pub const fn checked_add(self, other: Self) -> Option<Self> {
        match self.0.checked_add(other.0) {
            Some(sum) => Some(Self(sum)),
            None => None,
        }
    }

    /// Adds two durations, saturating at `u64::MAX` seconds.
    #[must_use]
    pub const fn saturating_add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }

    /// Subtracts a duration, saturating at zero.
    #[must_use]
    pub const fn saturating_sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }

    /// Adds the duration to a time in Unix seconds, saturating at `u64::MAX`.
    #[must_use]
    pub const fn after(self, instant: u64) -> u64 {
        instant.saturating_add(self.0)
    }
}

folkmoot_wire::error_values!(Seconds: Seconds => |seconds, values| values.number(seconds.0));

/// Never rounds, because an error that quotes two durations must show that they differ.
impl fmt::Display for Seconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Durations under two minutes are easier to read in seconds.
        if self.0 < MINUTE.saturating_mul(2) {
            return write!(f, "{} s", self.0);
        }
        let mut rest = self.0;
        let mut gap = "";
        for (unit, name) in [(DAY, "d"), (HOUR, "h"), (MINUTE, "min"), (1, "s")] {
            let count = rest.checked_div(unit).unwrap_or(0);
            rest = rest.checked_rem(unit).unwrap_or(0);
            if count > 0 {
                write!(f, "{gap}{count} {name}")?;
                gap = " ";
            }
        }
        Ok(())
    }
}
