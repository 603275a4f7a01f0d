//! When a subscriber's daily summary is due.

use folkmoot_words::TimeZone;
use jiff::Timestamp;
use jiff::civil::Date;

/// The hour of the summary, in the subscriber's time zone.
const HOUR: i8 = 7;

/// The time from one summary to the next, in Unix seconds.
pub(super) struct SummaryDay {
    /// Records that this day's summary was mailed.
    pub(super) key: String,
    pub(super) start: u64,
    pub(super) end: u64,
}

impl SummaryDay {
    pub(super) fn at(now: u64, zone: &TimeZone) -> Self {
        let local = zone.to_datetime(Timestamp::from_second(now.cast_signed()).unwrap_or_default());
        let date = match local.hour() < HOUR {
            true => local.date().yesterday().unwrap_or(Date::MIN),
            false => local.date(),
        };
        let morning_of = |date: Date| {
            let morning = zone.to_timestamp(date.at(HOUR, 0, 0, 0));
            morning.map_or(now, |morning| morning.as_second().cast_unsigned())
        };
        Self {
            key: format!("summary/{date}"),
            start: morning_of(date),
            end: morning_of(date.tomorrow().unwrap_or(Date::MAX)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_runs_from_one_local_morning_to_the_next_when_the_clocks_change() {
        let zone = TimeZone::get("Europe/Madrid").unwrap();
        let unix = |text: &str| {
            text.parse::<Timestamp>()
                .unwrap()
                .as_second()
                .cast_unsigned()
        };
        let day = SummaryDay::at(unix("2026-03-29T04:59:59Z"), &zone);
        assert_eq!(day.key, "summary/2026-03-28");
        assert_eq!(day.start, unix("2026-03-28T06:00:00Z"));
        assert_eq!(day.end, unix("2026-03-29T05:00:00Z"));
        assert_eq!(SummaryDay::at(day.end, &zone).start, day.end);
    }
}
