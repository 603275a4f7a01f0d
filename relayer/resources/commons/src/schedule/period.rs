//! Time spans, and their limits.

use std::fmt;

use chrono::{DateTime, Datelike, SecondsFormat, TimeDelta, Utc};
use chrono_tz::Tz;
use folkmoot_detail::{Detail, detail};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Refusal, ensure};

/// The years in which a period can start. They bound the search for a rule's first and last date.
pub(crate) const YEARS: std::ops::RangeInclusive<i32> = 2020..=2099;

pub(crate) const MAX_DAYS: i64 = 366;

/// How far ahead a booking or an exchange can start.
pub(crate) const MAX_DAYS_AHEAD: i64 = 731;

/// A time span that includes its start and excludes its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Period {
    /// The first second of the period.
    pub start: DateTime<Utc>,
    /// The first second after the period.
    pub end: DateTime<Utc>,
}

impl Period {
    /// Whether the two periods have at least a second in common.
    pub fn overlaps(self, other: Self) -> bool {
        self.start < other.end && other.start < self.end
    }

    /// Validates the period.
    ///
    /// # Errors
    /// The period is empty, is longer than 366 days, starts outside the years 2020 to 2099, or has fractions of a
    /// second.
    pub fn check(self) -> Result<Self, Refusal> {
        self.check_in(Tz::UTC)
    }

    /// Like [`Period::check`], but a refusal gives local times.
    pub(crate) fn check_in(self, zone: Tz) -> Result<Self, Refusal> {
        // Converting an extreme date to local time can overflow.
        let is_usual = |at: DateTime<Utc>| (1970..9999).contains(&at.year());
        let shown = || {
            if is_usual(self.start) && is_usual(self.end) {
                self.in_zone(zone)
            } else {
                Detail::from(self)
            }
        };
        ensure!(
            self.start < self.end,
            Invalid,
            "period-empty",
            period = shown()
        );
        ensure!(
            YEARS.contains(&self.start.year()),
            Invalid,
            "period-out-of-range",
            period = shown(),
            first = YEARS.start(),
            last = YEARS.end()
        );
        ensure!(
            self.end - self.start <= TimeDelta::days(MAX_DAYS),
            Invalid,
            "period-too-long",
            period = shown(),
            max_days = MAX_DAYS
        );
        ensure!(
            [self.start, self.end]
                .iter()
                .all(|at| at.timestamp_subsec_nanos() == 0),
            Invalid,
            "period-with-fraction",
            period = self
        );
        Ok(self)
    }

    /// Returns the part that is neither past nor too far ahead for a booking to start in it.
    pub fn bookable_part(self, now: DateTime<Utc>) -> Option<Self> {
        let start = self.start.max(now);
        let end = self.end.min(now + TimeDelta::days(MAX_DAYS_AHEAD + 1));
        (start < end).then_some(Self { start, end })
    }

    /// A booking can start up to an hour ago, as long as it has not ended.
    pub(crate) fn is_past(self, now: DateTime<Utc>) -> bool {
        self.start + TimeDelta::hours(1) <= now || self.end <= now
    }

    pub(crate) fn is_too_far_ahead(self, now: DateTime<Utc>) -> bool {
        (self.start - now).num_days() > MAX_DAYS_AHEAD
    }

    /// Formats it like `Display`, but in local time with the UTC offset.
    pub(crate) fn in_zone(self, zone: Tz) -> Detail {
        let [start, end] = [self.start, self.end].map(|at| time_in(zone, at));
        detail!("period", start, end)
    }
}

pub(crate) fn time_in(zone: Tz, at: DateTime<Utc>) -> String {
    at.with_timezone(&zone)
        .to_rfc3339_opts(SecondsFormat::Secs, true)
}

impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "from {:?} to {:?}", self.start, self.end)
    }
}

/// Removes periods from a sorted list of periods that don't overlap.
pub(crate) fn without(open: Vec<Period>, mut removed: Vec<Period>) -> Vec<Period> {
    removed.sort_by_key(|one| one.start);
    let (mut removed, mut left) = (removed.into_iter().peekable(), Vec::new());
    let mut removed_until = DateTime::<Utc>::MIN_UTC;
    for Period { start, end } in open {
        let mut keep = |from: DateTime<Utc>, end| {
            let start = start.max(from);
            left.extend((start < end).then_some(Period { start, end }));
        };
        while let Some(next) = removed.next_if(|next| next.start < end) {
            keep(removed_until, next.start);
            removed_until = removed_until.max(next.end);
        }
        keep(removed_until, end);
    }
    left
}
