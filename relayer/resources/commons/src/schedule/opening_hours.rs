//! Opening hours, compiled so that checking a period costs the same in any year.

use chrono::{DateTime, TimeDelta, Timelike, Utc};
use chrono_tz::Tz;

use super::Recurrence;
use super::pattern::{Day, FilterPool, Pattern};
use super::time_zone::{ByZone, DAY, Offsets};
use crate::Period;

/// The most that a zone's clocks change at once, in seconds.
const MAX_CLOCK_CHANGE: i64 = 2 * 3_600;

/// A resource's whole schedule. `R` holds its rules, or says where the search index keeps them.
#[derive(Clone, Debug)]
pub(crate) struct OpeningHours<R = Vec<Opening>> {
    pub rules: R,
    /// The days that the rules examine outside any period.
    overhead: u32,
    is_always_open: bool,
    /// Whether it closes at some time of every day, which rules out longer periods without a look at the rules.
    closes_daily: bool,
}

/// One rule of a schedule. Times are seconds in local time.
#[derive(Clone, Debug)]
pub(crate) struct Opening {
    pattern: Pattern,
    zone: Tz,
    time_of_day: i32,
    length: i32,
}

impl OpeningHours {
    pub fn of(schedule: &[Recurrence]) -> Self {
        let opening = |one: &Recurrence| {
            let (zone, pattern) = one.compile_stored().0?;
            Some(Opening {
                pattern,
                zone,
                time_of_day: one.start.num_seconds_from_midnight() as i32,
                length: (one.end - one.start).num_seconds() as i32,
            })
        };
        let rules: Vec<Opening> = schedule.iter().filter_map(opening).collect();
        let overhead =
            |one: &Opening| one.length as usize / DAY as usize + one.pattern.lookaround();
        Self {
            overhead: rules.iter().map(overhead).sum::<usize>() as u32,
            is_always_open: schedule.is_empty(),
            closes_daily: closes_daily(&rules),
            rules,
        }
    }

    /// Replaces the rules' filters with the pool's copies.
    pub(crate) fn share_filters(&mut self, pool: &mut FilterPool) {
        for rule in &mut self.rules {
            pool.share(&mut rule.pattern);
        }
    }
}

impl<R> OpeningHours<R> {
    /// Returns this schedule with the same rules in another form.
    pub fn with_rules<T>(&self, rules: T) -> OpeningHours<T> {
        OpeningHours {
            rules,
            overhead: self.overhead,
            is_always_open: self.is_always_open,
            closes_daily: self.closes_daily,
        }
    }
}

impl<R: AsRef<[Opening]>> OpeningHours<R> {
    /// Lets the pool drop the filters that no other schedule shares.
    pub(crate) fn release_filters(&self, pool: &mut FilterPool) {
        for rule in self.rules.as_ref() {
            pool.release(&rule.pattern);
        }
    }

    /// Returns an upper estimate of the days that are examined for a period of this many days.
    pub fn cost(&self, days: usize) -> usize {
        self.rules.as_ref().len() * days + self.overhead as usize
    }

    /// Returns the open parts of a period, in order and with neighbours joined.
    pub fn within(&self, period: Period) -> Vec<Period> {
        let mut window = Window::new(period);
        let at = |seconds| DateTime::from_timestamp(seconds, 0).unwrap_or_default();
        let open = window.openings(self).iter().map(|(start, end)| Period {
            start: at(*start),
            end: at(*end),
        });
        open.collect()
    }

    /// Returns the opening that is under way or comes next, if there is one within two months.
    pub(crate) fn next_opening(&self, at: DateTime<Utc>) -> Option<Period> {
        let openings = self.within(Period {
            start: at - TimeDelta::days(1),
            end: at + TimeDelta::days(62),
        });
        openings.into_iter().find(|open| open.end > at)
    }

    pub fn cover(&self, period: Period) -> bool {
        self.is_always_open || Window::new(period).is_covered_by(self)
    }
}

/// Checks that the rules leave a time of day closed, for longer than a clock change could skip.
fn closes_daily(rules: &[Opening]) -> bool {
    let opens = rules.iter().map(|rule| rule.time_of_day).min();
    let closes = rules.iter().map(|rule| rule.time_of_day + rule.length);
    let is_short = |(opens, closes)| i64::from(closes - opens) + MAX_CLOCK_CHANGE < DAY;
    rules.windows(2).all(|pair| pair[0].zone == pair[1].zone)
        && opens.zip(closes.max()).is_some_and(is_short)
}

/// A period that many schedules are checked against. It keeps each zone's offsets, and allocates only once.
pub(crate) struct Window {
    period: Period,
    /// In Unix time.
    bounds: (i64, i64),
    offsets: ByZone<Offsets>,
    open: Vec<(i64, i64)>,
}

impl Window {
    pub fn new(period: Period) -> Self {
        Self {
            period,
            bounds: (period.start.timestamp(), period.end.timestamp()),
            offsets: ByZone::default(),
            open: Vec::new(),
        }
    }

    /// Returns the number of dates that the period can touch.
    pub fn days(&self) -> usize {
        ((self.bounds.1 - self.bounds.0) / DAY) as usize + 2
    }

    pub(crate) fn is_covered_by(&mut self, hours: &OpeningHours<impl AsRef<[Opening]>>) -> bool {
        let (from, until) = self.bounds;
        let spans_closing = hours.closes_daily && until - from >= DAY;
        !spans_closing && self.openings(hours) == [(from, until)]
    }

    fn openings(&mut self, hours: &OpeningHours<impl AsRef<[Opening]>>) -> &[(i64, i64)] {
        let (from, until) = self.bounds;
        self.open.clear();
        self.open
            .extend(hours.is_always_open.then_some(self.bounds));
        for rule in hours.rules.as_ref() {
            let offsets = self.offsets.around(rule.zone, self.period);
            let (time, length) = (i64::from(rule.time_of_day), i64::from(rule.length));
            let first = (from + offsets.least - length - time).div_euclid(DAY) + 1;
            let last = (until + offsets.greatest - 1 - time).div_euclid(DAY);
            for day in rule.pattern.between(first as Day, last as Day) {
                let start = i64::from(day) * DAY + time;
                let [start, end] = [start, start + length].map(|at| offsets.to_utc(at));
                if start <= from && until <= end {
                    return std::slice::from_ref(&self.bounds);
                }
                if start.max(from) < end.min(until) {
                    self.open.push((start.max(from), end.min(until)));
                }
            }
        }
        self.open.sort_unstable();
        self.open.dedup_by(|next, last| {
            let is_joined = next.0 <= last.1;
            if is_joined {
                last.1 = last.1.max(next.1);
            }
            is_joined
        });
        &self.open
    }
}
