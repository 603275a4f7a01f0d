//! Recurrence rules as people and calendar programs write them.

use chrono::{NaiveDate, NaiveTime, TimeDelta, TimeZone};
use folkmoot_commons::{Period, Recurrence, Refusal, Resource, decide};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::{Value, json};
use test_support::effort::cases;

use super::fixture::{Scene, hours};

/// From 09:00 to 17:00 in Madrid, starting on Monday, 1 March 2027.
fn office_hours(rule: &str) -> Value {
    json!({ "start": "2027-03-01T09:00:00", "end": "2027-03-01T17:00:00", "time_zone": "Europe/Madrid", "rrule": rule })
}

fn resource(schedule: &[Value]) -> Value {
    json!({ "name": "Hall", "resource_type": "room", "access_model": "open", "availability_schedule": schedule })
}

fn dates(rule: &str) -> Result<String, Refusal> {
    let series: Recurrence = serde_json::from_value(office_hours(rule)).unwrap();
    let day = |one: Period| one.start.format("%-d/%-m").to_string();
    let days: Vec<_> = series.all()?.into_iter().map(day).collect();
    Ok(days.join(" "))
}

fn register(rule: &str) -> Result<(), Refusal> {
    let scene = Scene::new();
    let hall = resource(&[office_hours(rule)]);
    let command = scene.command(0, "resource_registered", None, hall);
    decide(&scene.state, &command, scene.now).map(drop)
}

#[test]
fn rules_are_read_as_meant() {
    let three_mondays = [
        "RRULE:FREQ=WEEKLY;COUNT=3",
        "rrule:freq=weekly;byday=mo;count=3",
        "FREQ=WEEKLY;COUNT=3;",
        " RRULE: FREQ=WEEKLY; COUNT = 3 ;\n",
        "FREQ=WEEKLY;UNTIL=20270315",
        "FREQ=WEEKLY;UNTIL=2027-03-15",
        "FREQ=WEEKLY;UNTIL=20270315T090000",
        "freq=weekly;until=20270315t080000z",
        "FREQ=WEEKLY;UNTIL=20270322T085959",
        "FREQ=WEEKLY;COUNT=3;BYHOUR=9;BYMINUTE=0;BYSECOND=0",
        "DTSTART;TZID=Europe/Madrid:20270301T090000\r\nRRULE:FREQ=WEEK\r\n LY;COUNT=3\r\n",
        "DTSTART:20270301T080000Z\nDTEND:20270301T160000Z\nRRULE:FREQ=WEEKLY;COUNT=3",
        "RRULE:FREQ=WEEKLY;COUNT=4\nEXDATE;VALUE=DATE:20270322",
    ];
    let others = [
        ("FREQ=DAILY;UNTIL=20270301", "1/3"),
        ("FREQ=WEEKLY;BYDAY=MO, WE;COUNT=3", "1/3 3/3 8/3"),
        ("FREQ=MONTHLY;BYDAY=1MO,FR;COUNT=3", "1/3 5/3 12/3"),
        (
            "RRULE:FREQ=DAILY;COUNT=5\nEXDATE;TZID=\"Europe/Madrid\":20270302T090000,20270303T090000\nEXDATE:20270305T080000Z",
            "1/3 4/3",
        ),
    ];
    let all = three_mondays.map(|rule| (rule, "1/3 8/3 15/3"));
    let misread: Vec<_> = (all.into_iter().chain(others))
        .map(|(rule, meant)| (rule, meant, register(rule).and_then(|()| dates(rule))))
        .filter(|(_, meant, read)| read.as_deref() != Ok(*meant))
        .collect();
    assert!(misread.is_empty(), "{misread:#?}");
}

#[test]
fn a_rule_that_cannot_be_followed_is_refused_by_name() {
    let cases = [
        ("EXRULE:FREQ=WEEKLY;COUNT=3", "EXRULE"),
        ("RRULE:FREQ=WEEKLY;COUNT=3\nRDATE:20270302T090000", "RDATE"),
        ("RRULE:FREQ=DAILY;COUNT=3\nRRULE:FREQ=WEEKLY", "one RRULE"),
        (
            "DTSTART:20270302T090000\nRRULE:FREQ=DAILY;COUNT=3",
            "DTSTART",
        ),
        ("FREQ=DAILY;COUNT=3\nEXDATE:20270302T100000", "EXDATE"),
        (
            "FREQ=DAILY;COUNT=3\nEXDATE;TZID=Mars:20270302T090000",
            "Mars",
        ),
        ("FREQ=WEEKLY;BYDAY=MO TU;COUNT=3", "BYDAY"),
        ("FREQ=WEEKLY;BYDAY=MO-FR;COUNT=3", "BYDAY"),
        ("FREQ=WEEKLY;BYDAY=2MO;COUNT=3", "BYDAY"),
        ("FREQ=WEEKLY;UNTIL=15/03/2027", "UNTIL"),
        (
            "FREQ=WEEKLY;COUNT=3;BYHOUR=10",
            "BYHOUR is 10, and must be 9 because the first period starts at 09:00:00 in Europe/Madrid; remove it",
        ),
        (
            "FREQ=DAILY;COUNT=3;BYMINUTE=0,30",
            "BYMINUTE is 0,30, and must be 0",
        ),
        ("FREQ=HOURLY;COUNT=3", "FREQ is HOURLY, and must be DAILY"),
        ("FREQ=WEEKLY;COUNT=3;RSCALE=HEBREW", "RSCALE"),
        ("FREQ=MONTHLY;BYDAY=MO;BYSETPOS=6", "no date"),
    ];
    let unnamed: Vec<_> = cases
        .into_iter()
        .flat_map(|(rule, name)| {
            [register(rule), dates(rule).map(drop)].map(|answer| (rule, name, answer))
        })
        .filter(|(rule, name, answer)| {
            // Quoting the whole rule doesn't count as naming the fault.
            let reason = |refusal: &Refusal| refusal.detail.replace(&format!("{rule:?}"), "");
            !answer.as_ref().is_err_and(|no| reason(no).contains(name))
        })
        .collect();
    assert!(unnamed.is_empty(), "{unnamed:#?}");
}

#[test]
fn a_series_with_too_many_dates_is_refused_with_a_remedy_that_works() {
    for (rule, reason) in [
        (
            "FREQ=DAILY;COUNT=61",
            "COUNT is 61, and a series has at most 60 dates; lower COUNT",
        ),
        (
            "FREQ=DAILY;UNTIL=20271231",
            "more than 60 dates; set UNTIL to 2027-04-29 or earlier",
        ),
        (
            "FREQ=DAILY",
            "more than 60 dates; end it with COUNT or UNTIL",
        ),
    ] {
        let refused = dates(rule).unwrap_err();
        assert!(refused.detail.contains(reason), "{refused}");
    }
    for rule in ["FREQ=DAILY;COUNT=60", "FREQ=DAILY;UNTIL=2027-04-29"] {
        assert_eq!(dates(rule).unwrap().split(' ').count(), 60, "{rule}");
    }
}

#[test]
fn a_series_in_the_hour_that_the_clocks_skip_keeps_its_length() {
    // From 02:00 to 03:00 on Sunday, 21 March.
    let first = hours(20 * 24 + 1, 20 * 24 + 2);
    let series = Recurrence::of(first, "europe/madrid", "FREQ=WEEKLY;COUNT=3");
    let expected = [481, 649, 816].map(|start| hours(start, start + 1));
    assert_eq!(series.and_then(|one| one.all()), Ok(expected.into()));
}

fn part(name: &'static str, values: &'static [&'static str]) -> BoxedStrategy<String> {
    let some = subsequence(values, 1..3).prop_map(move |all| format!(";{name}={}", all.join(",")));
    prop_oneof![Just(String::new()), some].boxed()
}

fn any_rule() -> impl Strategy<Value = String> {
    let weekdays = || part("BYDAY", &["MO", "WE", "FR", "SA", "SU"]);
    let numbered = || part("BYDAY", &["1MO", "-1FR", "2SU", "5WE", "-3SA"]);
    let month_days = || part("BYMONTHDAY", &["1", "13", "29", "31", "-1", "-30"]);
    let year_days = part("BYYEARDAY", &["1", "60", "366", "-1", "-306"]);
    let weeks = part("BYWEEKNO", &["1", "2", "20", "51", "-2"]);
    let days = prop_oneof![
        (Just("DAILY"), weekdays(), month_days()),
        (Just("WEEKLY"), weekdays(), Just(String::new())),
        (select(&["MONTHLY", "YEARLY"][..]), weekdays(), month_days()),
        (
            select(&["MONTHLY", "YEARLY"][..]),
            numbered(),
            Just(String::new())
        ),
        (Just("YEARLY"), weekdays(), prop_oneof![year_days, weeks]),
    ];
    let limits = (
        part("BYMONTH", &["1", "2", "3", "10", "12"]),
        part("BYSETPOS", &["1", "2", "-1", "-2"]),
        select(&["", ";COUNT=7", ";COUNT=100", ";UNTIL=20280601T120000Z"][..]),
    );
    (days, limits, 1..4, select(&["MO", "SU", "TH"][..])).prop_map(
        |((frequency, a, b), (months, positions, end), interval, week_start)| {
            format!("FREQ={frequency};INTERVAL={interval};WKST={week_start}{a}{b}{months}{positions}{end}")
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(cases(8, 64)))]

    /// The library lists every date from the start. The commons evaluate only the year asked for.
    #[test]
    fn openings_are_those_of_the_rrule_library(
        rule in any_rule(),
        zone in select(&[chrono_tz::Europe::Madrid, chrono_tz::America::Santiago, chrono_tz::Australia::Lord_Howe][..]),
        (day, hour, asked) in (0..800_i64, 4..20_u32, 0..700_i64),
    ) {
        let date = NaiveDate::from_ymd_opt(2025, 12, 20).unwrap() + TimeDelta::days(day);
        let start = date.and_time(NaiveTime::from_hms_opt(hour, 0, 0).unwrap());
        let schedule = json!({ "start": start, "end": start + TimeDelta::hours(2), "time_zone": zone.name(), "rrule": rule });
        let hall: Resource = serde_json::from_value(resource(&[schedule])).unwrap();
        let year = hours(asked * 24, (asked + 366) * 24);

        let first = rrule::Tz::Tz(zone).from_local_datetime(&start).unwrap();
        let library = rule.parse::<rrule::RRule<rrule::Unvalidated>>().unwrap().build(first);
        prop_assume!(library.is_ok());
        let expected: Vec<_> = library.unwrap().limit().into_iter()
            .map(|start| Period { start: start.to_utc(), end: start.to_utc() + TimeDelta::hours(2) })
            .take_while(|one| one.start < year.end)
            .filter(|one| one.overlaps(year))
            .map(|one| Period { start: one.start.max(year.start), end: one.end.min(year.end) })
            .collect();
        // A search for one hour takes shortcuts of its own.
        for day in asked..asked + 366 {
            let day = hours(day * 24, (day + 1) * 24);
            let local = day.start.with_timezone(&zone).date_naive() + TimeDelta::days(1);
            let start = zone.from_local_datetime(&local.and_time(start.time())).unwrap().to_utc();
            let hour = Period { start, end: start + TimeDelta::hours(1) };
            if hour.end <= year.end {
                let is_open = expected.iter().any(|one| one.overlaps(hour));
                prop_assert_eq!(hall.free(hour, []) == [hour], is_open, "{} {}", rule, hour);
            }
        }
        prop_assert_eq!(hall.free(year, []), expected, "{}", rule);
    }
}

#[test]
fn local_times_need_no_seconds_and_wrong_ones_are_quoted() {
    let ending = |end: &str| {
        let mut rule = office_hours("FREQ=DAILY");
        rule["end"] = end.into();
        serde_json::from_value::<Recurrence>(rule).map_err(|error| error.to_string())
    };
    assert_eq!(
        ending("2027-03-01T17:00").unwrap(),
        ending("2027-03-01T17:00:00").unwrap()
    );
    for wrong in ["2027-03-01T24:00:00", "2027-03-01T17:00:00Z", "17:00"] {
        let error = ending(wrong).unwrap_err();
        assert!(
            error.starts_with(&format!("{wrong:?} is not a local time such as")),
            "{error}"
        );
    }
}
