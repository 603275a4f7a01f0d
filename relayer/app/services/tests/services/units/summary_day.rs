//! The day that a summary covers.

use folkmoot_services::internal::SummaryDay;
use folkmoot_words::TimeZone;
use jiff::Timestamp;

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
