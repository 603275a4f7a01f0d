//! Periods, and periods that recur by the clock on the wall.

use std::fmt;

use chrono::{DateTime, Datelike, NaiveDateTime, TimeDelta, TimeZone, Utc};
use chrono_tz::Tz;
use rrule::{Frequency, RRule, RRuleSet, Unvalidated};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{MAX_LIST, Refusal, Rule, ensure};

/// A rule is unrolled from its start, so the years bound the work.
const YEARS: std::ops::RangeInclusive<i32> = 2020..=2099;
const MAX_DAYS: i64 = 366;

/// A time from its start up to, but without, its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Period {
    /// Its first second.
    pub start: DateTime<Utc>,
    /// The first second after it.
    pub end: DateTime<Utc>,
}

impl Period {
    /// Whether both have a second in common.
    pub fn overlaps(self, other: Self) -> bool {
        self.start < other.end && other.start < self.end
    }

    /// Checks its bounds.
    ///
    /// # Errors
    /// It is empty, longer than a year, far away, or has fractions of a second.
    pub fn check(self) -> Result<Self, Refusal> {
        ensure!(
            self.start < self.end,
            Invalid,
            "the period {self} does not end after its start"
        );
        ensure!(
            YEARS.contains(&self.start.year()),
            Invalid,
            "the period {self} does not start in the years {} to {}",
            YEARS.start(),
            YEARS.end()
        );
        ensure!(
            self.end - self.start <= TimeDelta::days(MAX_DAYS),
            Invalid,
            "the period {self} is longer than {MAX_DAYS} days"
        );
        ensure!(
            [self.start, self.end]
                .iter()
                .all(|at| at.timestamp_subsec_nanos() == 0),
            Invalid,
            "the period {self} is not in whole seconds"
        );
        Ok(self)
    }
}

impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "from {:?} to {:?}", self.start, self.end)
    }
}

/// A period that recurs. Nine to five stays nine to five when the clocks change.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Recurrence {
    /// When the first begins, in local time.
    #[schema(value_type = String, example = "2027-01-04T09:00:00")]
    pub start: NaiveDateTime,
    /// When the first ends, in local time.
    #[schema(value_type = String, example = "2027-01-04T17:00:00")]
    pub end: NaiveDateTime,
    /// An IANA name, such as `Europe/Madrid`.
    pub time_zone: String,
    /// A rule of RFC 5545 with at most one occurrence a day, such as `FREQ=WEEKLY;BYDAY=MO,TU`.
    pub rrule: String,
}

impl Recurrence {
    /// The series that begins with a period.
    ///
    /// # Errors
    /// The zone or the period is wrong.
    pub fn of(first: Period, time_zone: &str, rrule: &str) -> Result<Self, Refusal> {
        let (first, zone) = (first.check()?, zone(time_zone)?);
        let [start, end] = [first.start, first.end].map(|at| at.with_timezone(&zone).naive_local());
        Ok(Self {
            start,
            end,
            time_zone: time_zone.to_owned(),
            rrule: rrule.to_owned(),
        })
    }

    /// All its periods.
    ///
    /// # Errors
    /// It is wrong, or has none or more than [`MAX_LIST`].
    pub fn all(&self) -> Result<Vec<Period>, Refusal> {
        self.check()?;
        let (zone, starts) = self.starts()?;
        let all: Vec<_> = starts
            .into_iter()
            .take(MAX_LIST + 1)
            .filter_map(|start| self.period(zone, start.naive_utc()))
            .collect();
        ensure!(
            all.len() <= MAX_LIST,
            Invalid,
            "the series {} has more than {MAX_LIST} dates; end it with COUNT or UNTIL",
            self.rrule
        );
        Ok(all)
    }

    /// Those of its periods that reach into a time.
    pub(crate) fn within(&self, time: Period) -> Vec<Period> {
        let Ok((zone, starts)) = self.starts() else {
            return Vec::new();
        };
        starts
            .into_iter()
            .filter_map(|start| self.period(zone, start.naive_utc()))
            .take_while(|one| one.start < time.end)
            .filter(|one| one.overlaps(time))
            .collect()
    }

    pub(crate) fn check(&self) -> Result<(), Refusal> {
        ensure!(
            self.starts()?.1.into_iter().next().is_some(),
            Invalid,
            "the rule {} has no date",
            self.rrule
        );
        Ok(())
    }

    /// Unrolled in local time as if that were UTC, where every day has the same hours.
    fn starts(&self) -> Result<(Tz, RRuleSet), Refusal> {
        Period {
            start: self.start.and_utc(),
            end: self.end.and_utc(),
        }
        .check()?;
        let wrong = |error| {
            Rule::Invalid.because(format!("the rule {:?} can't be used: {error}", self.rrule))
        };
        ensure!(
            self.rrule.is_ascii(),
            Invalid,
            "the rule {:?} is not in ASCII",
            self.rrule
        );
        let (zone, mut rule) = (
            zone(&self.time_zone)?,
            self.rrule.parse::<RRule<Unvalidated>>().map_err(wrong)?,
        );
        let is_finer = matches!(
            rule.get_freq(),
            Frequency::Hourly | Frequency::Minutely | Frequency::Secondly
        ) || [
            rule.get_by_hour(),
            rule.get_by_minute(),
            rule.get_by_second(),
        ]
        .iter()
        .any(|list| !list.is_empty());
        ensure!(
            !is_finer,
            Invalid,
            "the rule {} is finer than a day; give one rule for each time of day",
            self.rrule
        );
        if let Some(until) = rule.get_until().copied() {
            // without a Z it was read in the machine's zone, which must not matter
            let until = if until.timezone().is_local() {
                until.naive_local()
            } else {
                until.with_timezone(&zone).naive_local()
            };
            rule = rule.until(rrule::Tz::UTC.from_utc_datetime(&until));
        }
        Ok((
            zone,
            rule.build(rrule::Tz::UTC.from_utc_datetime(&self.start))
                .map_err(wrong)?
                .limit(),
        ))
    }

    fn period(&self, zone: Tz, start: NaiveDateTime) -> Option<Period> {
        Some(Period {
            start: instant(zone, start)?,
            end: instant(zone, start.checked_add_signed(self.end - self.start)?)?,
        })
    }
}

fn zone(name: &str) -> Result<Tz, Refusal> {
    name.parse().map_err(|_| {
        Rule::Invalid.because(format!("{name:?} is no time zone such as Europe/Madrid"))
    })
}

/// RFC 5545, 3.3.5: a time that comes twice is the first, and one that is skipped has the offset from before.
fn instant(zone: Tz, local: NaiveDateTime) -> Option<DateTime<Utc>> {
    let (first, day) = (
        |local| zone.from_local_datetime(&local).earliest(),
        TimeDelta::days(1),
    );
    first(local)
        .or_else(|| Some(first(local - day)? + day))
        .map(|at| at.to_utc())
}

/// When a schedule is open within a time, in order and with neighbours joined. An empty schedule is always open.
pub(crate) fn openings(schedule: &[Recurrence], time: Period) -> Vec<Period> {
    if schedule.is_empty() {
        return vec![time];
    }
    let cut = |one: Period| Period {
        start: one.start.max(time.start),
        end: one.end.min(time.end),
    };
    let mut all: Vec<Period> = schedule
        .iter()
        .flat_map(|one| one.within(time))
        .map(cut)
        .collect();
    all.sort_by_key(|one| one.start);
    all.dedup_by(|next, last| {
        let is_joined = next.start <= last.end;
        if is_joined {
            last.end = last.end.max(next.end);
        }
        is_joined
    });
    all
}
