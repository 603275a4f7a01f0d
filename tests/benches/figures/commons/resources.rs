//! Resources as a large network would have them. No two have the same opening hours.

use std::time::Duration;

use folkmoot_commons::Period;
use serde_json::{Value, json};

use crate::common::pick;

pub const THINGS: [&str; 8] = [
    "van", "oven", "press", "kitchen", "ladder", "tractor", "hall", "lathe",
];
pub const TRAITS: [&str; 5] = ["electric", "large", "mobile", "old", "quiet"];
const ZONES: [&str; 5] = [
    "Europe/Madrid",
    "Europe/Paris",
    "Europe/Lisbon",
    "Europe/Andorra",
    "Atlantic/Canary",
];
const RULES: [&str; 10] = [
    "FREQ=DAILY",
    "FREQ=DAILY;UNTIL=20281231",
    "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR",
    "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR,SA\nEXDATE;VALUE=DATE:20261225,20270101",
    "FREQ=WEEKLY;BYDAY=SA,SU",
    "FREQ=WEEKLY;BYDAY=TU,TH;COUNT=200",
    "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,WE,FR",
    "FREQ=DAILY;BYMONTH=4,5,6,7,8,9,10",
    "FREQ=MONTHLY;BYDAY=1SA,3SA",
    "FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=1,-1",
];
const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
/// Midnight UTC on 1 January 2020.
const FIRST_DAY: u64 = 1_577_836_800;
/// Midnight UTC on 8 June 2026, a week after the story starts.
const NEXT_WEEK: u64 = 1_780_876_800;

fn period(start: u64, seconds: u64) -> Period {
    let [start, end] =
        [start, start + seconds].map(|at| (std::time::UNIX_EPOCH + Duration::from_secs(at)).into());
    Period { start, end }
}

/// A period that starts between 07:00 and 17:00 UTC on one of the next 700 days.
pub fn upcoming(nth: usize, hours: u64) -> Period {
    let (day, hour) = (pick(nth, 20, 700) as u64, 7 + pick(nth, 21, 11) as u64);
    period(NEXT_WEEK + day * DAY + hour * HOUR, hours * HOUR)
}

/// One to three rules. The first rule's date and opening time are different for each of 100,000 resources.
fn schedule(nth: usize) -> Vec<Value> {
    let (day, opens) = (
        (nth % 2_300) as u64,
        6 * HOUR + (nth / 2_300 % 48) as u64 * 300,
    );
    let rule = |index: u64| {
        let start = FIRST_DAY + day * DAY + opens + index * 5 * HOUR;
        let first = period(start, (4 + pick(nth, 1 + index, 7) as u64) * HOUR);
        json!({
            "start": first.start.naive_utc(),
            "end": first.end.naive_utc(),
            "time_zone": ZONES[pick(nth, 4, ZONES.len())],
            "rrule": RULES[pick(nth, 5 + index, RULES.len())],
        })
    };
    (0..=pick(nth, 8, 3) as u64).map(rule).collect()
}

pub fn resource(nth: usize) -> Value {
    let thing = THINGS[pick(nth, 9, THINGS.len())];
    let degrees = |salt| pick(nth, salt, 20_000) as f64 / 10_000.0;
    let per = ["hour", "hour", "day", "booking"][pick(nth, 15, 4)];
    json!({
        "name": format!("{} {thing} {nth}", TRAITS[pick(nth, 10, TRAITS.len())]),
        "resource_type": format!("{thing} class {}", pick(nth, 11, 40)),
        "description": format!("In good order. Ask at gate {} for the key, and bring it back clean", pick(nth, 16, 999)),
        "access_model": "open",
        "location": { "latitude": 42.0 + degrees(12), "longitude": degrees(13) },
        "cost_model": { "rate": { "cents": pick(nth, 14, 5_000), "currency": "EUR" }, "per": per },
        "availability_schedule": schedule(nth),
    })
}

/// A resource whose rules are all of the kind that is slowest to compile and check. The maximum is 14 rules.
pub fn slowest_resource(rules: usize) -> Value {
    let rule = json!({
        "start": "2020-01-01T00:00:00",
        "end": "2020-12-31T00:00:00",
        "time_zone": ZONES[0],
        "rrule": "FREQ=YEARLY;BYDAY=MO,TU,WE,TH,FR,SA,SU;BYSETPOS=1,100,200,-1;COUNT=1000",
    });
    json!({ "name": "Shed", "resource_type": "shed", "access_model": "open", "availability_schedule": vec![rule; rules] })
}
