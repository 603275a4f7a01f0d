//! A resource's availability over two weeks, by day in the visitor's time zone.

use chrono::{DateTime, Utc};
use folkmoot_commons::{Period, Uuid};
use folkmoot_words::say;
use jiff::{Timestamp, ToSpan, ZonedDateTime};

use super::context::{PageContext, path};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Block, Text};

const DAYS: usize = 14;

/// Shows the calendar. Each free period is a link that prefills the booking form.
pub(super) fn show(ctx: &mut PageContext<'_>, resource: Uuid) -> Result<(), Refusal> {
    let (req, now) = (ctx.req, ctx.hub.now()?);
    let ahead: u8 = req.query_param("ahead").parse().unwrap_or(0);
    let days = days(req, now, ahead);
    let (start, end) = days
        .first()
        .zip(days.last())
        .map_or((now, now), |(first, last)| (first.start.max(now), last.end));
    let free = ctx
        .hub
        .availability(&ctx.caller, resource, Period { start, end })?;
    let here = |ahead: u8, more: &[(&str, &str)]| {
        paths::with(
            &path(resource),
            &[&[("ahead", &*ahead.to_string())], more].concat(),
        )
    };
    let written = |at, format| local(req, at).strftime(format).to_string();
    let link = |day: Period, free: &Period| {
        let (start, end) = (free.start.max(day.start), free.end.min(day.end));
        let [begins, ends] = [start, end].map(|at| written(at, "%FT%R"));
        let until = if end == day.end {
            "24:00".to_owned()
        } else {
            written(end, "%R")
        };
        Text::link(
            format!("{}–{until}", written(start, "%R")),
            here(ahead, &[("begins", &begins), ("ends", &ends)]),
        )
    };
    let day = |day: Period| {
        let weekday = req.words.term("weekday", &written(day.start, "%u"));
        let mut times: Vec<_> = free
            .iter()
            .filter(|free| free.overlaps(day))
            .map(|free| link(day, free))
            .collect();
        if times.is_empty() && day.end > now {
            times.push(req.say("commons-not-free"));
        }
        (format!("{weekday} {}", written(day.start, "%-d")), times)
    };
    ctx.page.heading("commons-fortnight");
    ctx.page.text(say!(
        req.words,
        "commons-choose-time",
        first = written(start, "%F"),
        zone = written(start, "%Z")
    ));
    if is_elsewhere(ctx, resource) {
        ctx.page.say("commons-may-be-taken");
    }
    ctx.page
        .add(Block::Days(days.into_iter().map(day).collect()));
    let earlier = ahead.checked_sub(1).map(|to| ("commons-earlier", to));
    let later = ahead.checked_add(1).map(|to| ("commons-later", to));
    let others = earlier.into_iter().chain(later);
    ctx.page
        .buttons(others.map(|(key, to)| req.link(key, here(to, &[]))));
    ctx.page.fold("commons-as-table", |page| {
        page.table("free-times", ["begins", "until"], free, |time| {
            [req.time(time.start), req.time(time.end)]
        });
    });
    Ok(())
}

/// Whether another server is responsible for the resource's bookings.
fn is_elsewhere(ctx: &PageContext<'_>, resource: Uuid) -> bool {
    ctx.hub.read(|state| {
        let owner = state.get(resource).map(|one| one.head.home);
        owner.is_some_and(|owner| !ctx.hub.serves(state, owner))
    })
}

pub(super) fn local(req: &RequestContext, at: DateTime<Utc>) -> ZonedDateTime {
    Timestamp::from_second(at.timestamp())
        .unwrap_or_default()
        .to_zoned_datetime(req.words.zone.clone())
}

/// Returns two weeks of days, starting on a Monday. A day has 23 or 25 hours when the clocks change.
fn days(req: &RequestContext, now: DateTime<Utc>, ahead: u8) -> Vec<Period> {
    let today = local(req, now).date();
    let monday = today.saturating_sub(today.weekday().to_monday_zero_offset().days());
    let midnight = |date: jiff::civil::Date| {
        DateTime::from_timestamp(
            date.to_zoned_datetime(req.words.zone.clone())
                .ok()?
                .timestamp()
                .as_second(),
            0,
        )
    };
    let dates = monday
        .series(1.day())
        .skip(DAYS * usize::from(ahead))
        .take(DAYS);
    dates
        .filter_map(|date| {
            Some(Period {
                start: midnight(date)?,
                end: midnight(date.tomorrow().ok()?)?,
            })
        })
        .collect()
}
