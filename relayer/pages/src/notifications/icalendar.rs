//! Writes iCalendar files (RFC 5545).

use crate::request::{Answer, RequestContext};
use crate::ui::rfc3339;

/// The longest line in bytes, excluding the space that begins a continuation line.
const MAX_LINE: usize = 74;

/// A calendar must have at least one component, even if it has no events. A time zone is one that programs don't display.
const UTC: [&str; 8] = [
    "BEGIN:VTIMEZONE",
    "TZID:UTC",
    "BEGIN:STANDARD",
    "DTSTART:19700101T000000",
    "TZOFFSETFROM:+0000",
    "TZOFFSETTO:+0000",
    "END:STANDARD",
    "END:VTIMEZONE",
];

#[derive(Default)]
pub(crate) struct CalendarEvent {
    pub key: String,
    pub at: u64,
    pub summary: String,
    pub url: String,
    /// The end time, if the event has a duration.
    pub until: Option<u64>,
    pub status: EventStatus,
    /// Must never decrease: a program that imports the file again keeps the highest revision.
    pub revision: u32,
}

#[derive(Default, Clone, Copy)]
pub(crate) enum EventStatus {
    Tentative,
    #[default]
    Confirmed,
    Cancelled,
}

pub(crate) fn calendar(req: &RequestContext, name: &str, dates: &[CalendarEvent]) -> Answer {
    let head = [
        "BEGIN:VCALENDAR".to_owned(),
        "VERSION:2.0".to_owned(),
        "PRODID:-//Folkmoot//Pages//EN".to_owned(),
        // RFC 7986 defines `NAME`, but most programs read only `X-WR-CALNAME`.
        format!("NAME:{}", escaped(name)),
        format!("X-WR-CALNAME:{}", escaped(name)),
    ];
    let lines = (head.into_iter().chain(UTC.map(str::to_owned)))
        .chain(dates.iter().flat_map(|date| event(date, req.now())))
        .chain(["END:VCALENDAR".to_owned()]);
    let lines = lines.map(|line| folded(&line.replace(char::is_control, " ")));
    Answer::Document("text/calendar; charset=utf-8", lines.collect())
}

fn event(date: &CalendarEvent, now: u64) -> Vec<String> {
    let time = |at| rfc3339(at).replace(['-', ':'], "");
    let status = match date.status {
        EventStatus::Tentative => "TENTATIVE",
        EventStatus::Confirmed => "CONFIRMED",
        EventStatus::Cancelled => "CANCELLED",
    };
    let mut lines = vec![
        "BEGIN:VEVENT".to_owned(),
        format!("UID:{}", escaped(&date.key)),
        format!("DTSTAMP:{}", time(now)),
        format!("SEQUENCE:{}", date.revision),
        format!("DTSTART:{}", time(date.at)),
    ];
    lines.extend(date.until.map(|until| format!("DTEND:{}", time(until))));
    lines.extend([
        format!("STATUS:{status}"),
        format!("SUMMARY:{}", escaped(&date.summary)),
        format!("DESCRIPTION:{}", escaped(&date.url)),
        format!("URL:{}", date.url),
        "END:VEVENT".to_owned(),
    ]);
    lines
}

fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\")
        .replace(';', "\\;")
        .replace(',', "\\,")
}

fn folded(mut line: &str) -> String {
    let mut parts = Vec::new();
    while !line.is_empty() {
        let (part, rest) = line.split_at(line.floor_char_boundary(MAX_LINE));
        parts.push(part);
        line = rest;
    }
    parts.join("\r\n ") + "\r\n"
}
