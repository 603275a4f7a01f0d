//! Periods, recurrence rules and opening hours.

mod clock;
mod hours;
mod pattern;
mod syntax;

use std::fmt;

use chrono::{
    DateTime, Datelike, NaiveDate, NaiveDateTime, NaiveTime, SecondsFormat, TimeDelta, Utc,
};
use chrono_tz::Tz;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

pub(crate) use self::clock::{ByZone, days_begun, local, midnight, zone};
pub(crate) use self::hours::{Hours, Window};
use self::pattern::{Pattern, date_of};
use self::syntax::{Parsed, Reader};
use crate::{MAX_LIST, Refusal, Rule, ensure};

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
        let shown = || match is_usual(self.start) && is_usual(self.end) {
            true => self.in_zone(zone),
            false => self.to_string(),
        };
        ensure!(
            self.start < self.end,
            Invalid,
            "the period {} does not end after its start",
            shown()
        );
        ensure!(
            YEARS.contains(&self.start.year()),
            Invalid,
            "the period {} does not start in the years {} to {}",
            shown(),
            YEARS.start(),
            YEARS.end()
        );
        ensure!(
            self.end - self.start <= TimeDelta::days(MAX_DAYS),
            Invalid,
            "the period {} is longer than {MAX_DAYS} days",
            shown()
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
    pub(crate) fn in_zone(self, zone: Tz) -> String {
        let [start, end] = [self.start, self.end].map(|at| time_in(zone, at));
        format!("from {start} to {end}")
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

/// A period that recurs in local time. Nine to five stays nine to five when the clocks change.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Recurrence {
    /// The start of the first occurrence, in local time.
    #[schema(value_type = String, example = "2027-01-04T09:00:00")]
    #[serde(deserialize_with = "local_time")]
    pub start: NaiveDateTime,
    /// The end of the first occurrence, in local time.
    #[schema(value_type = String, example = "2027-01-04T17:00:00")]
    #[serde(deserialize_with = "local_time")]
    pub end: NaiveDateTime,
    /// An IANA name, such as `Europe/Madrid`.
    pub time_zone: String,
    /// An RFC 5545 rule with at most one occurrence a day, such as `FREQ=WEEKLY;BYDAY=MO,TU`. It can have `DTSTART`,
    /// `DTEND` and `EXDATE` lines.
    pub rrule: String,
}

fn local_time<'de, D: Deserializer<'de>>(deserializer: D) -> Result<NaiveDateTime, D::Error> {
    let text = String::deserialize(deserializer)?;
    let without_seconds = |_| NaiveDateTime::parse_from_str(&text, "%Y-%m-%dT%H:%M");
    text.parse().or_else(without_seconds).map_err(|_| {
        D::Error::custom(format!(
            "{text:?} is not a local time such as 2027-01-04T09:00, without an offset and before 24:00"
        ))
    })
}

impl Recurrence {
    /// Creates a series from its first period.
    ///
    /// # Errors
    /// The time zone or the period is invalid.
    pub fn of(first: Period, time_zone: &str, rrule: &str) -> Result<Self, Refusal> {
        let zone = zone(time_zone)?;
        let first = first.check_in(zone)?;
        let [start, end] = [first.start, first.end].map(|at| local(zone, at));
        Ok(Self {
            start,
            // When the clocks go back, a period can end at an earlier local time than it starts.
            end: match end > start {
                true => end,
                false => start + (first.end - first.start),
            },
            time_zone: time_zone.to_owned(),
            rrule: rrule.to_owned(),
        })
    }

    /// Returns a schedule that is open all day, every day. It serves only to set a resource's time zone.
    pub fn always(time_zone: &str) -> Self {
        let first = NaiveDate::from_yo_opt(*YEARS.start(), 1).unwrap_or_default();
        let start = first.and_time(NaiveTime::MIN);
        Self {
            start,
            end: start + TimeDelta::days(1),
            time_zone: time_zone.to_owned(),
            rrule: "FREQ=DAILY".to_owned(),
        }
    }

    /// Lists every occurrence.
    ///
    /// # Errors
    /// The rule is invalid, or has no occurrences or more than [`MAX_LIST`].
    pub fn all(&self) -> Result<Vec<Period>, Refusal> {
        let (zone, pattern) = self.compile()?;
        let days = pattern.all().take(MAX_LIST + 1);
        let all: Vec<_> = days.filter_map(|day| self.on(zone, date_of(day))).collect();
        if all.len() <= MAX_LIST {
            return Ok(all);
        }
        let parsed = Reader { of: self, zone }.read()?;
        let last = local(zone, all[MAX_LIST - 1].start).date();
        Err(match (parsed.rule.get_count(), parsed.until) {
            (Some(count), _) => Rule::Invalid.because(format!(
                "COUNT is {count}, and a series has at most {MAX_LIST} dates; lower COUNT, and book the later dates as another series"
            )),
            (None, Some(_)) => Rule::Invalid.because(format!(
                "the series {} has more than {MAX_LIST} dates; set UNTIL to {last} or earlier, and book the later dates as another series",
                self.rrule
            )),
            (None, None) => Rule::Invalid.because(format!(
                "the series {} has more than {MAX_LIST} dates; end it with COUNT or UNTIL",
                self.rrule
            )),
        })
    }

    pub(crate) fn check(&self) -> Result<(), Refusal> {
        self.compile().map(drop)
    }

    /// Returns the number of days that compiling the rule examines.
    pub(crate) fn cost(&self) -> usize {
        self.compile_stored().1
    }

    /// Checks everything but the rule's text.
    pub(crate) fn check_first_period(&self) -> Result<Tz, Refusal> {
        let [start, end] = [self.start, self.end].map(|at| at.and_utc());
        Period { start, end }.check()?;
        zone(&self.time_zone)
    }

    fn compile(&self) -> Result<(Tz, Pattern), Refusal> {
        let zone = self.check_first_period()?;
        let (pattern, _) = self.pattern(&Reader { of: self, zone }.read()?);
        let no_date = || Rule::Invalid.because(format!("the rule {} has no date", self.rrule));
        Ok((zone, pattern.ok_or_else(no_date)?))
    }

    /// Also accepts the rules of earlier releases, and returns the number of days that it examined.
    fn compile_stored(&self) -> (Option<(Tz, Pattern)>, usize) {
        let zone = self.check_first_period().ok();
        let parsed = zone.and_then(|zone| Reader { of: self, zone }.read_stored());
        let (pattern, examined) = parsed.map_or((None, 0), |parsed| self.pattern(&parsed));
        (zone.zip(pattern), examined)
    }

    fn pattern(&self, parsed: &Parsed) -> (Option<Pattern>, usize) {
        Pattern::new(
            &parsed.rule,
            self.start.date(),
            parsed.until,
            &parsed.excluded,
        )
    }

    /// Returns the occurrence on a date. One that starts in an hour that the clocks skip starts an hour later, and
    /// keeps its length.
    fn on(&self, zone: Tz, date: NaiveDate) -> Option<Period> {
        let (first, length) = (date.and_time(self.start.time()), self.end - self.start);
        let start = clock::instant(zone, first)?;
        let end = clock::instant(zone, first + length).filter(|end| *end > start);
        Some(Period {
            start,
            end: end.unwrap_or(start + length),
        })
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
