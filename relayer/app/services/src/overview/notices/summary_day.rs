//! When a subscriber's daily summary is due.

use folkmoot_words::TimeZone;
use jiff::Timestamp;
use jiff::civil::Date;

/// The hour of the summary, in the subscriber's time zone.
const HOUR: i8 = 7;

/// The time from one summary to the next, in Unix seconds.
pub struct SummaryDay {
    /// Records that this day's summary was mailed.
    pub key: String,
    pub start: u64,
    pub end: u64,
}

impl SummaryDay {
    pub fn at(now: u64, zone: &TimeZone) -> Self {
        let local = zone.to_datetime(Timestamp::from_second(now.cast_signed()).unwrap_or_default());
        let date = if local.hour() < HOUR {
            local.date().yesterday().unwrap_or(Date::MIN)
        } else {
            local.date()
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
