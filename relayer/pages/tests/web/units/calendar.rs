//! The slots that a booking calendar offers.

use chrono::{DateTime, Utc};
use folkmoot_commons::Period;
use folkmoot_pages::internal::slot_in;

fn time(text: &str) -> DateTime<Utc> {
    format!("2027-01-15T{text}Z").parse().unwrap()
}

fn period((start, end): (&str, &str)) -> Period {
    Period {
        start: time(start),
        end: time(end),
    }
}

#[test]
fn a_slot_starts_at_the_first_free_minute_of_its_hour() {
    let hour = period(("09:00:00", "10:00:00"));
    for (free, now, slot) in [
        (
            ("08:00:00", "17:00:00"),
            "07:00:00",
            Some(("09:00:00", "10:00:00")),
        ),
        (
            ("09:29:30", "17:00:00"),
            "07:00:00",
            Some(("09:30:00", "10:30:00")),
        ),
        (
            ("08:00:00", "09:20:30"),
            "07:00:00",
            Some(("09:00:00", "09:20:00")),
        ),
        (
            ("09:02:00", "17:00:00"),
            "09:02:00",
            Some(("09:15:00", "10:15:00")),
        ),
        (("09:50:00", "17:00:00"), "09:50:00", None),
        (("10:00:00", "17:00:00"), "07:00:00", None),
    ] {
        assert_eq!(slot_in(hour, &[period(free)], time(now)), slot.map(period));
    }
}
