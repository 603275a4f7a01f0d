//! A resource's calendar: seven days by the hour, in the visitor's time zone. Each hour that can be booked is a link.

use std::ops::Range;

use askama::Template;
use chrono::{DateTime, DurationRound, TimeDelta, Utc};
use folkmoot_commons::{Access, Period, Refusal, Uuid};
use folkmoot_words::say;
use jiff::ToSpan;
use jiff::civil::Date;

use super::context::{PageContext, path};
use super::display::unix;
use super::quote::Booker;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::Link;

/// The hours that are shown at first for a resource that is open around the clock.
const DAYTIME: Range<i8> = 7..21;
/// The last week that can be shown. Bookings can start at most two years ahead.
const LAST_WEEK: i32 = 104;
/// How far ahead the pages look for the next free time.
pub(super) const LOOKAHEAD: TimeDelta = TimeDelta::weeks(8);

/// Whether the visitor can book an hour.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Hour {
    /// A booking can start at this time.
    Bookable(DateTime<Utc>),
    /// Free from this time, but the rules don't let the visitor book it.
    Free(DateTime<Utc>),
    Own,
    Taken,
    Closed,
}

/// The state of each hour in the week that the visitor is looking at.
pub(super) struct Week {
    /// The number of weeks from today.
    number: i32,
    dates: Vec<Date>,
    /// A row for each hour of the day, with a cell for each date.
    rows: Vec<(i8, Vec<(Period, Hour)>)>,
    hides_night: bool,
}

#[derive(Template)]
#[template(path = "screens/resource_calendar.html")]
pub(super) struct Calendar<'a> {
    req: &'a RequestContext,
    title: String,
    zone: String,
    previous: Option<Link>,
    next: Option<Link>,
    all_hours: Option<Link>,
    /// Each day's weekday and number.
    days: Vec<(String, i8)>,
    rows: Vec<(String, Vec<Cell>)>,
}

impl askama::filters::HtmlSafe for Calendar<'_> {}

struct Cell {
    class: &'static str,
    label: String,
    /// Empty unless a booking can start here.
    href: String,
    /// Whether the label is visible. Screen readers always get it.
    shows_label: bool,
    is_chosen: bool,
}

impl Week {
    /// Reads the week that the address asks for. The default is the first with a free time.
    pub fn read(booker: &Booker<'_>, begins: Option<DateTime<Utc>>) -> Result<Self, Refusal> {
        let ctx = booker.ctx;
        let req = booker.ctx.req;
        let id = booker.resource.head.id;
        let today = req.local(booker.now).date();
        let week_of = |at| (req.local(at).date() - today).get_days() / 7;
        let asked = |name| req.query_param(name).parse::<u8>().ok().map(i32::from);
        let fortnight = asked("ahead").map(|ahead| 2 * ahead);
        let number = match begins.map(week_of).or(asked("week")).or(fortnight) {
            Some(number) => number,
            None => first_free(booker)?.map_or(0, week_of),
        };
        let number = number.clamp(0, LAST_WEEK);
        let first = today.saturating_add(number.weeks());
        let dates: Vec<Date> = first.series(1.day()).take(7).collect();
        let whole = Period {
            start: at_hour(req, first, 0),
            end: at_hour(req, first.saturating_add(1.week()), 0),
        };
        let free = ctx.hub.availability(&ctx.caller, id, whole)?;
        let (own, taken) = reserved(ctx, id, whole);
        let cell = |date, hour| {
            let start = at_hour(req, date, hour);
            let end = at_hour(req, date, hour + 1);
            let time = Period { start, end };
            let overlaps = |all: &[Period]| all.iter().any(|period| period.overlaps(time));
            let state = match slot_in(time, &free, booker.now) {
                Some(slot) if booker.can_book(slot) => Hour::Bookable(slot.start),
                Some(slot) => Hour::Free(slot.start),
                None if overlaps(&own) => Hour::Own,
                None if overlaps(&taken) => Hour::Taken,
                None => Hour::Closed,
            };
            (time, state)
        };
        let row = |hour| (hour, dates.iter().map(|date| cell(*date, hour)).collect());
        let mut week = Self {
            number,
            rows: (0..24).map(row).collect(),
            dates,
            hides_night: false,
        };
        let is_at_night = begins.is_some_and(|at| !DAYTIME.contains(&req.local(at).hour()));
        week.trim(is_at_night || req.query_param("hours") == "all");
        Ok(week)
    }

    /// Drops the hours in which the resource is closed all week, and the night if it is open during the day too.
    fn trim(&mut self, keeps_night: bool) {
        let rows = &mut self.rows;
        rows.retain(|(_, cells)| cells.iter().any(|(_, hour)| *hour != Hour::Closed));
        self.hides_night = !keeps_night && rows.len() > DAYTIME.len() + 2;
        if self.hides_night {
            rows.retain(|(hour, _)| DAYTIME.contains(hour));
        }
    }

    /// Returns the earliest time shown that can be booked, or else the earliest that is free.
    pub fn first_start(&self) -> Option<DateTime<Utc>> {
        let cells = self.rows.iter().flat_map(|(_, cells)| cells);
        let starts = cells.filter_map(|(_, hour)| match hour {
            Hour::Bookable(start) => Some((false, *start)),
            Hour::Free(start) => Some((true, *start)),
            _ => None,
        });
        starts.min().map(|(_, start)| start)
    }

    pub fn calendar<'a>(&self, req: &'a RequestContext, chosen: Option<Period>) -> Calendar<'a> {
        let words = &req.words;
        let link = |key, week: i32, hours| {
            let href = here(req, ("week", &week.to_string()), hours);
            (0..=LAST_WEEK)
                .contains(&week)
                .then(|| req.nav_link(key, href))
        };
        let hours = req.query_param("hours");
        let date = |date: &Date| req.date(at_hour(req, *date, 12));
        let day = |date: &Date| {
            let weekday = u32::from(date.weekday().to_monday_one_offset().unsigned_abs());
            (say!(words, "format-weekday", number = weekday), date.day())
        };
        let rows = self.rows.iter().enumerate().map(|(nth, (hour, cells))| {
            let above = nth.checked_sub(1).map(|above| &self.rows[above].1);
            let cells = cells.iter().enumerate().map(|(day, (time, state))| Cell {
                is_chosen: matches!(state, Hour::Bookable(_))
                    && chosen.is_some_and(|chosen| chosen.overlaps(*time)),
                ..Cell::new(req, *state, above.map(|above| above[day].1))
            });
            // The clocks never change on this day.
            let label = req.clock_time(at_hour(req, Date::constant(2020, 1, 15), *hour));
            (label, cells.collect())
        });
        Calendar {
            req,
            title: say!(
                words,
                "share-period",
                start = self.dates.first().map(date).unwrap_or_default(),
                end = self.dates.last().map(date).unwrap_or_default()
            ),
            zone: words.zone.iana_name().unwrap_or("UTC").replace('_', " "),
            previous: link("rows-before", self.number - 1, hours),
            next: link("rows-next", self.number + 1, hours),
            all_hours: link("share-all-hours", self.number, "all").filter(|_| self.hides_night),
            days: self.dates.iter().map(day).collect(),
            rows: rows.collect(),
        }
    }
}

impl Cell {
    fn new(req: &RequestContext, hour: Hour, above: Option<Hour>) -> Self {
        let (class, label) = match hour {
            Hour::Bookable(start) => ("bookable", req.time(start).text),
            Hour::Free(_) => ("free", req.t("share-hour-free")),
            Hour::Own => ("own", req.t("share-hour-own")),
            Hour::Taken => ("taken", req.t("share-hour-taken")),
            Hour::Closed => ("closed", req.t("share-hour-closed")),
        };
        let href = match hour {
            Hour::Bookable(start) => {
                let begins = ("begins", &*req.field_value(start));
                here(req, begins, req.query_param("hours")) + "#book"
            }
            _ => String::new(),
        };
        Self {
            class,
            label,
            href,
            shows_label: matches!(hour, Hour::Own | Hour::Taken) && above != Some(hour),
            is_chosen: false,
        }
    }
}

fn here(req: &RequestContext, parameter: (&str, &str), hours: &str) -> String {
    let query = [parameter, ("hours", hours)];
    let query = if hours == "all" { &query } else { &query[..1] };
    paths::with(&path(req.segment("id")), query)
}

/// Returns the shortest booking that starts within an hour: on a whole minute, and not before the next quarter hour.
pub fn slot_in(hour: Period, free: &[Period], now: DateTime<Utc>) -> Option<Period> {
    let earliest = now.duration_round_up(TimeDelta::minutes(15)).ok()?;
    free.iter().find_map(|free| {
        let start = free.start.max(hour.start).max(earliest);
        let start = start.duration_round_up(TimeDelta::minutes(1)).ok()?;
        let end = free.end.min(start + TimeDelta::hours(1));
        let end = end.duration_trunc(TimeDelta::minutes(1)).ok()?;
        (start < end.min(hour.end)).then_some(Period { start, end })
    })
}

/// Looks from now, or from the first day of an exchange if the visitor can book only under one.
fn first_free(booker: &Booker<'_>) -> Result<Option<DateTime<Utc>>, Refusal> {
    let ctx = booker.ctx;
    let resource = booker.resource;
    let access = resource.resource().map(|offer| offer.access_model);
    let days = (booker.exchanges.iter())
        .filter(|_| access == Some(Access::ByExchange))
        .filter_map(|exchange| exchange.exchange()?.proposal.requested_period);
    let first_day = days.map(|days| days.start_date).min();
    let start = first_day.and_then(|day| day.and_hms_opt(12, 0, 0));
    let start = start.map_or(booker.now, |start| start.and_utc().max(booker.now));
    let end = start + LOOKAHEAD;
    let free = (ctx.hub).availability(&ctx.caller, resource.head.id, Period { start, end })?;
    Ok(free.first().map(|free| free.start))
}

/// Returns the bookings of the visitor's cooperative, and all times that it can't book.
fn reserved(ctx: &PageContext<'_>, resource: Uuid, time: Period) -> (Vec<Period>, Vec<Period>) {
    let cooperative = ctx.caller.cooperative();
    ctx.hub.read(|state| {
        let own = (state.in_memory())
            .filter(|aggregate| Some(aggregate.head.initiator.cooperative) == cooperative)
            .filter_map(|aggregate| aggregate.slot())
            .filter(|(id, period)| *id == resource && period.overlaps(time));
        let taken = state.unavailable(resource, cooperative);
        (
            own.map(|(_, period)| period).collect(),
            taken.filter(|period| period.overlaps(time)).collect(),
        )
    })
}

/// Hour 24 is the next midnight. An hour that the clocks skip starts when the next one does, so it is empty.
fn at_hour(req: &RequestContext, date: Date, hour: i8) -> DateTime<Utc> {
    let civil = date.at(0, 0, 0, 0).saturating_add(hour.hours());
    let at = req.words.zone.to_timestamp(civil).unwrap_or_default();
    DateTime::from_timestamp(at.as_second(), 0).unwrap_or_default()
}

/// Exports the free times of two weeks, from a Monday. The parameter `ahead` counts fortnights.
pub(super) fn export(ctx: &mut PageContext<'_>, resource: Uuid) -> Result<(), Refusal> {
    let req = ctx.req;
    let now = ctx.hub.now()?;
    let ahead: u8 = req.query_param("ahead").parse().unwrap_or(0);
    let today = req.local(now).date();
    let skipped = 14 * i32::from(ahead) - i32::from(today.weekday().to_monday_zero_offset());
    let midnight = |days: i32| at_hour(req, today.saturating_add(days.days()), 0);
    let start = midnight(skipped).max(now);
    let end = midnight(skipped + 14);
    let free = (ctx.hub).availability(&ctx.caller, resource, Period { start, end })?;
    (ctx.page).export("free-times", ["begins", "until"], free, |time| {
        [time.start, time.end].map(|at| req.instant(unix(at)))
    });
    Ok(())
}
