//! The days that one charge covers.

use jiff::Span;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::types::{DuesRate, Frequency};

/// A hundred years of weekly dues. An imported archive could hold any first day.
const MAX_PERIODS: i32 = 5_300;
/// A number that the length of every month divides.
const MONTH: i128 = 377_580;
const DAY: i64 = 86_400;
const EPOCH: Date = Date::constant(1970, 1, 1);

/// Stores a date as `2027-01-04`.
pub(crate) mod day {
    use jiff::civil::Date;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(crate) fn serialize<S: Serializer>(date: &Date, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(date)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Date, D::Error> {
        String::deserialize(from)?
            .parse::<Date>()
            .map_err(serde::de::Error::custom)
    }
}

/// The group's offset from UTC in seconds, so that a charge doesn't depend on the reader's time zone.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Offset(pub(super) i32);

impl Offset {
    pub(crate) fn day_of(self, at: u64) -> Date {
        let local = at.cast_signed().saturating_add(self.0.into());
        EPOCH.saturating_add(Span::new().try_days(local / DAY).unwrap_or_default())
    }

    /// Returns the Unix time at which a day begins.
    pub(crate) fn start_of(self, day: Date) -> u64 {
        let local = day.duration_since(EPOCH).as_secs();
        u64::try_from(local - i64::from(self.0)).unwrap_or_default()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Period {
    #[serde(with = "day")]
    pub(crate) first: Date,
    /// The day after the last.
    #[serde(with = "day")]
    pub(crate) end: Date,
}

fn months_after(first: Date, months: i32) -> Date {
    first.saturating_add(Span::new().try_months(months).unwrap_or_default())
}

impl Period {
    /// Measures the time up to a day in whole months, and the days of the last one.
    fn elapsed(self, day: Date) -> i128 {
        let years = i32::from(day.year() - self.first.year());
        let mut months = years * 12 + i32::from(day.month() - self.first.month());
        if months_after(self.first, months) > day {
            months -= 1;
        }
        let start = months_after(self.first, months);
        let length = (months_after(self.first, months + 1) - start).get_days();
        let days = (day - start).get_days();
        i128::from(months) * MONTH + i128::from(days) * MONTH / i128::from(length.max(1))
    }

    /// Returns the part of an amount that belongs to a day and those after it.
    pub(crate) fn part_from(self, day: Date, amount: i64) -> i64 {
        if day <= self.first {
            return amount;
        }
        let whole = self.elapsed(self.end).max(1);
        let rest = (whole - self.elapsed(day)).max(0);
        i64::try_from(i128::from(amount) * rest / whole).unwrap_or(amount)
    }
}

impl DuesRate {
    pub(crate) fn first(&self) -> Date {
        self.first_day.parse().unwrap_or(Date::MAX)
    }

    pub(crate) fn units(&self) -> i64 {
        i64::try_from(self.amount).unwrap_or(i64::MAX)
    }

    /// Approximates the amount for a year, to compare rates.
    pub(crate) fn yearly(&self) -> u64 {
        self.amount.saturating_mul(match self.every {
            Frequency::Week => 52,
            Frequency::TwoWeeks => 26,
            Frequency::FourWeeks => 13,
            Frequency::Month => 12,
            Frequency::Quarter => 4,
            Frequency::HalfYear => 2,
            Frequency::Year => 1,
        })
    }

    /// Returns the periods that cost anything, without an end.
    pub(crate) fn periods(&self) -> impl Iterator<Item = Period> + use<> {
        let first = self.first();
        let every = self.every;
        // Counted from the first day each time, so that the 31st comes back after a shorter month.
        let start = move |count: i32| match every {
            Frequency::Week => first.saturating_add(Span::new().weeks(count)),
            Frequency::TwoWeeks => first.saturating_add(Span::new().weeks(count * 2)),
            Frequency::FourWeeks => first.saturating_add(Span::new().weeks(count * 4)),
            Frequency::Month => months_after(first, count),
            Frequency::Quarter => months_after(first, count * 3),
            Frequency::HalfYear => months_after(first, count * 6),
            Frequency::Year => months_after(first, count * 12),
        };
        let limit = if self.amount > 0 { MAX_PERIODS } else { 0 };
        (0..limit).map(move |count| Period {
            first: start(count),
            end: start(count + 1),
        })
    }
}
