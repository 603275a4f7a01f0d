//! Formats and parses dates, times and durations in the reader's time zone.

use folkmoot_rules::Seconds;
use jiff::Timestamp;
use jiff::civil::{Date, DateTime};

use crate::say;
use crate::words::Words;

const UNITS: [(&str, u64); 4] = [
    ("days", 86_400),
    ("hours", 3_600),
    ("minutes", 60),
    ("seconds", 1),
];

impl Words {
    /// Formats a duration, such as `7 days` or `1 day 12 hours`.
    pub fn time(&self, length: Seconds) -> String {
        self.units(length.0, UNITS.len())
    }

    pub(crate) fn units(&self, mut seconds: u64, most: usize) -> String {
        let counts = UNITS.map(|(key, unit)| {
            let count = seconds / unit;
            seconds %= unit;
            (key, count)
        });
        let counts = counts
            .into_iter()
            .skip_while(|(_, count)| *count == 0)
            .take(most)
            .filter(|(_, count)| *count > 0);
        let parts: Vec<String> = counts
            .map(|(key, count)| say!(self, key, count = count))
            .collect();
        if parts.is_empty() {
            say!(self, "no-time")
        } else {
            parts.join(" ")
        }
    }

    /// Describes one Unix time relative to another, such as `in 6 days 23 hours`.
    pub fn distance(&self, then: u64, now: u64) -> String {
        let key = match then.cmp(&now) {
            std::cmp::Ordering::Greater => "in-time",
            std::cmp::Ordering::Less => "time-ago",
            std::cmp::Ordering::Equal => "now",
        };
        say!(self, key, time = self.units(then.abs_diff(now), 2))
    }

    /// Formats a Unix time in the reader's zone, such as `2026-11-28 05:00:00 CET`.
    pub fn instant(&self, seconds: u64) -> String {
        self.local(seconds, "%F %T %Z")
    }

    /// Formats the month of a Unix time in the reader's zone, such as `2026-11`.
    pub fn month(&self, seconds: u64) -> String {
        self.local(seconds, "%Y-%m")
    }

    fn local(&self, seconds: u64, format: &str) -> String {
        match i64::try_from(seconds)
            .ok()
            .and_then(|seconds| Timestamp::from_second(seconds).ok())
        {
            Some(instant) => instant
                .to_zoned_datetime(self.zone.clone())
                .strftime(format)
                .to_string(),
            None => say!(self, "end-of-time"),
        }
    }

    /// Parses a day such as `2026-11-28` or a minute such as `2026-11-28T19:30` in the reader's zone, and returns its
    /// start in Unix seconds. A time with an offset, such as `2026-11-28T19:30+01:00`, is the same instant for every
    /// reader.
    pub fn read_date(&self, text: &str) -> Option<u64> {
        let local = || {
            // A civil time would accept a zone in brackets, and ignore it.
            let civil: DateTime = text.parse().ok().filter(|_| !text.contains('['))?;
            Some(civil.to_zoned_datetime(self.zone.clone()).ok()?.timestamp())
        };
        let start = text.parse::<Timestamp>().ok().or_else(local)?;
        start.as_second().try_into().ok()
    }

    /// Whether a local time such as `2027-03-28T02:30` doesn't exist for the reader, because the clocks go forward.
    /// [`Words::read_date`] moves such a time forward too. A date without a time is never skipped.
    pub fn is_skipped_time(&self, text: &str) -> bool {
        let is_local = text.contains(':') && text.parse::<Timestamp>().is_err();
        let civil = text.parse::<DateTime>().ok().filter(|_| is_local);
        civil.is_some_and(|civil| {
            let zoned = civil.to_zoned_datetime(self.zone.clone());
            zoned.is_ok_and(|zoned| zoned.time() != civil.time())
        })
    }

    /// Parses a day such as `2026-11-28` in the reader's zone, and returns the start of the next day in Unix seconds.
    pub fn read_end_of_day(&self, text: &str) -> Option<u64> {
        let next = text.parse::<Date>().ok()?.tomorrow().ok()?;
        self.read_date(&next.to_string())
    }
}

#[cfg(test)]
mod tests {
    use crate::{Language, TimeZone, Words};

    #[test]
    fn times_are_formatted_for_the_reader() {
        let zone = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        let words = Words {
            zone,
            language: Language::Spanish,
            ..Words::default()
        };
        assert_eq!(words.instant(1_800_000_000), "2027-01-15 09:00:00 CET");
        let summer = words.read_date("2027-07-01").unwrap();
        assert_eq!(Words::default().instant(summer), "2027-06-30 22:00:00 UTC");
        for nine_utc in [
            "2027-01-15T10:00",
            "2027-01-15T04:00-05:00",
            "2027-01-15T09:00Z",
        ] {
            assert_eq!(words.read_date(nine_utc), Some(1_800_003_600), "{nine_utc}");
        }
        assert_eq!(words.read_date("2027-01-15T10:00[America/Chicago]"), None);
        assert!(words.is_skipped_time("2027-03-28T02:30"));
        for exists in [
            "2027-03-28T03:00",
            "2027-03-28T02:30+01:00",
            "2027-10-31T02:30",
        ] {
            assert!(!words.is_skipped_time(exists), "{exists}");
        }
        // The clocks go forward on this day.
        let short = words.read_date("2027-03-28").unwrap();
        assert_eq!(
            words.read_end_of_day("2027-03-28"),
            Some(short + 23 * 3_600)
        );
        assert_eq!(words.distance(90_061, 0), "dentro de 1 día 1 hora");
        assert_eq!(words.distance(0, 172_801), "hace 2 días");
        assert_eq!(words.percentage(1, 8), "12,5 %");
    }
}
