//! Writes iCalendar files (RFC 5545).

use chrono::DateTime;
pub(crate) use icalendar::EventStatus;
use icalendar::{Component, Event, EventLike, Property};

use crate::request::{Answer, RequestContext};

const HEADER: &str = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Folkmoot//Pages//EN\r\n";
/// A calendar must have at least one component, even if it has no events. A time zone is one that programs don't display.
/// The library can't write one.
const UTC: &str = "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n\
                   TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n";

#[derive(Default)]
pub(crate) struct CalendarEvent {
    pub key: String,
    pub at: u64,
    pub summary: String,
    pub url: String,
    /// May be empty.
    pub place: String,
    /// The end time, if the event has a duration.
    pub until: Option<u64>,
    /// `None` means confirmed.
    pub status: Option<EventStatus>,
    /// Must never decrease: a program that imports the file again keeps the highest revision.
    pub revision: u32,
}

pub(crate) fn calendar(req: &RequestContext, name: &str, dates: &[CalendarEvent]) -> Answer {
    let legacy_name: String = Property::new("X-WR-CALNAME", one_line(name))
        .try_into()
        .unwrap_or_default();
    // RFC 7986 defines `NAME`, but most programs read only the other. The library doesn't know to escape `NAME`.
    let name = legacy_name.replacen("X-WR-CALNAME", "NAME", 1);
    let events = dates
        .iter()
        .map(|date| event(date, req.now()).try_into_string());
    let events: String = events.flatten().collect();
    let text = format!("{HEADER}{name}{legacy_name}{UTC}{events}END:VCALENDAR\r\n");
    Answer::Document("text/calendar; charset=utf-8", text)
}

/// The file has no calendar name, because some programs would then create a calendar for the one event.
/// Mail programs expect a method, and a published event needs an organiser (RFC 5546), which is a URI.
pub(crate) fn single_event(date: &CalendarEvent, organiser: &str, now: u64) -> String {
    let mut event = event(date, now);
    event.add_property("ORGANIZER", one_line(organiser));
    let event = event.try_into_string().unwrap_or_default();
    format!("{HEADER}METHOD:PUBLISH\r\n{event}END:VCALENDAR\r\n")
}

fn event(date: &CalendarEvent, now: u64) -> Event {
    let time = |at: u64| DateTime::from_timestamp(at.cast_signed(), 0).unwrap_or_default();
    let mut event = Event::new();
    event
        .uid(&one_line(&date.key))
        .timestamp(time(now))
        .sequence(date.revision)
        .starts(time(date.at))
        .status(date.status.unwrap_or(EventStatus::Confirmed))
        .summary(&one_line(&date.summary))
        .description(&date.url)
        .url(&date.url);
    if !date.place.is_empty() {
        event.location(&one_line(&date.place));
    }
    if let Some(until) = date.until {
        event.ends(time(until));
    }
    event
}

fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}
