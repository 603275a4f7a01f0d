//! Converts durations between story time and chain time.

use std::fmt;
use std::str::FromStr;

use folkmoot_api::charter::{CharterSpec, Filling, Role, Round, Stage};
use folkmoot_rules::{Fallback, Seconds};
use thiserror::Error;

/// A day in seconds.
pub(crate) const DAY: u64 = 86_400;

/// The number of story seconds per second on the chain. It is 1 where the chain's clock can be moved. Where the story
/// has to wait in real time, a larger scale shortens a day to a few seconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimeScale(u64);

/// A time scale is not a number that divides a day evenly.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error(
    "time scale {0} does not divide the {DAY} seconds of a day: try 8640, which makes a day last 10 seconds"
)]
pub struct TimeScaleError(String);

impl TimeScale {
    /// Story time equals chain time.
    pub const REAL: Self = Self(1);
    /// A day takes ten seconds. With three blocks a second, that is enough for 50 people to vote.
    pub const FAST: Self = Self(8_640);

    /// Creates a time scale. A day must last a whole number of chain seconds, so that sums of days stay exact.
    ///
    /// # Errors
    /// Fails if `factor` does not divide 86,400.
    pub fn new(factor: u64) -> Result<Self, TimeScaleError> {
        match DAY.checked_rem(factor) {
            Some(0) => Ok(Self(factor)),
            _ => Err(TimeScaleError(factor.to_string())),
        }
    }

    /// Converts story time to chain time, rounding up. Whole days convert exactly.
    #[must_use]
    pub fn on_chain(self, duration: Seconds) -> Seconds {
        Seconds(duration.0.div_ceil(self.0))
    }

    /// Converts chain time to story time.
    #[must_use]
    pub fn in_story(self, duration: Seconds) -> Seconds {
        Seconds(duration.0.saturating_mul(self.0))
    }

    /// Converts a charter's durations from story time to chain time.
    #[must_use]
    pub fn charter(self, mut charter: CharterSpec) -> CharterSpec {
        let scaled = |duration: &mut Seconds| *duration = self.on_chain(*duration);
        let stages = charter.procedures.iter_mut().flat_map(|it| &mut it.stages);
        for stage in stages {
            match stage {
                Stage::Decide(round) => self.round(round),
                Stage::Delay { duration } => scaled(duration),
                Stage::Refer(refer) => scaled(&mut refer.window),
            }
        }
        self.round(&mut charter.upstream.round);
        for role in &mut charter.roles {
            self.role(role);
        }
        scaled(&mut charter.relay_buffer);
        scaled(&mut charter.execution_window);
        scaled(&mut charter.key_notice);
        scaled(&mut charter.weight_notice);
        charter
    }

    fn round(self, round: &mut Round) {
        let scaled = |duration: &mut Seconds| *duration = self.on_chain(*duration);
        scaled(&mut round.period);
        if let Some(resolving) = &mut round.resolving {
            scaled(&mut resolving.period);
            if let Fallback::Rule { period, .. } = &mut resolving.fallback {
                scaled(period);
            }
        }
    }

    fn role(self, role: &mut Role) {
        let durations = [
            role.term.as_mut(),
            role.allowance.as_mut().map(|it| &mut it.period),
            match &mut role.filling {
                Filling::Acclamation { window } => Some(window),
                Filling::Decision | Filling::Rotation => None,
            },
        ];
        for duration in durations.into_iter().flatten() {
            *duration = self.on_chain(*duration);
        }
    }
}

impl fmt::Display for TimeScale {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl FromStr for TimeScale {
    type Err = TimeScaleError;

    fn from_str(text: &str) -> Result<Self, TimeScaleError> {
        let factor = text.parse().map_err(|_| TimeScaleError(text.to_owned()))?;
        Self::new(factor)
    }
}
