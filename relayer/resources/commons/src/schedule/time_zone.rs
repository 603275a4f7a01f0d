//! Conversions between local time and UTC.

use chrono::{DateTime, NaiveDate, NaiveDateTime, NaiveTime, TimeDelta, TimeZone, Utc};
use chrono_tz::{TZ_VARIANTS, Tz};
use folkmoot_detail::detail;

use crate::{Period, Refusal, Rule};

/// Seconds in a day without a clock change.
pub(crate) const DAY: i64 = 86_400;

/// Looks up an IANA name, ignoring case.
pub(crate) fn zone(name: &str) -> Result<Tz, Refusal> {
    let is_named = |zone: &Tz| zone.name().eq_ignore_ascii_case(name.trim());
    name.parse()
        .ok()
        .or_else(|| TZ_VARIANTS.iter().copied().find(is_named))
        .ok_or_else(|| {
            Rule::Invalid.because(detail!("time-zone-unknown", name = format!("{name:?}")))
        })
}

/// RFC 5545, 3.3.5: a repeated local time means its first occurrence, and a skipped one has the earlier offset.
pub(crate) fn instant(zone: Tz, local: NaiveDateTime) -> Option<DateTime<Utc>> {
    let (first, day) = (
        |local| zone.from_local_datetime(&local).earliest(),
        TimeDelta::days(1),
    );
    first(local)
        .or_else(|| Some(first(local - day)? + day))
        .map(|at| at.to_utc())
}

pub(crate) fn local(zone: Tz, at: DateTime<Utc>) -> NaiveDateTime {
    at.with_timezone(&zone).naive_local()
}

pub(crate) fn midnight(zone: Tz, date: NaiveDate) -> Option<DateTime<Utc>> {
    instant(zone, date.and_time(NaiveTime::MIN))
}

/// Counts the days that a period has begun. Each runs to the same local time on the next date.
pub(crate) fn days_started(zone: Tz, period: Period) -> i64 {
    let start = local(zone, period.start);
    let whole_days = (period.end - period.start).num_days().max(1);
    let is_enough = |days: &i64| {
        instant(zone, start + TimeDelta::days(*days)).is_some_and(|end| end >= period.end)
    };
    (whole_days..whole_days + 2)
        .find(is_enough)
        .unwrap_or(whole_days + 2)
}

/// A zone's UTC offsets around one period. Converting with them is much faster than [`instant`].
pub(crate) struct Offsets {
    first: i64,
    /// The local time from which each later offset applies.
    changes: Vec<(i64, i64)>,
    pub least: i64,
    pub greatest: i64,
}

impl Offsets {
    fn around(zone: Tz, period: Period) -> Self {
        let offset_at = |local: i64| {
            DateTime::from_timestamp(local, 0)
                .and_then(|at| instant(zone, at.naive_utc()))
                .map_or(0, |at| local - at.timestamp())
        };
        let from = period.start.timestamp() - 2 * DAY;
        let first = offset_at(from);
        let (mut changes, mut current) = (Vec::new(), first);
        for day in (from..period.end.timestamp() + 2 * DAY).step_by(DAY as usize) {
            let (mut before, mut after) = (day, day + DAY);
            if offset_at(after) == current {
                continue;
            }
            while after - before > 1 {
                let middle = before.midpoint(after);
                if offset_at(middle) == current {
                    before = middle;
                } else {
                    after = middle;
                }
            }
            current = offset_at(after);
            changes.push((after, current));
        }
        let later = changes.iter().map(|(_, offset)| *offset);
        Self {
            least: later.clone().fold(first, i64::min),
            greatest: later.fold(first, i64::max),
            first,
            changes,
        }
    }

    /// Converts seconds in local time to Unix time. Far outside the period, the result is only on the correct side of it.
    pub fn to_utc(&self, local: i64) -> i64 {
        let change = self.changes.iter().rfind(|(from, _)| *from <= local);
        local - change.map_or(self.first, |(_, offset)| *offset)
    }
}

/// Computes a value once for each time zone.
pub(crate) struct ByZone<T>(Vec<Option<T>>);

impl<T> Default for ByZone<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> ByZone<T> {
    pub fn get(&mut self, zone: Tz, compute: impl FnOnce() -> T) -> &T {
        let index = zone as usize;
        if self.0.len() <= index {
            self.0.resize_with(index + 1, || None);
        }
        self.0[index].get_or_insert_with(compute)
    }
}

impl ByZone<Offsets> {
    pub fn around(&mut self, zone: Tz, period: Period) -> &Offsets {
        self.get(zone, || Offsets::around(zone, period))
    }
}
