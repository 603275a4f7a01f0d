//! The panel in which a member books a resource. Its links and options reload the page with a new price, so the total is
//! known before the button, without JavaScript too.

use askama::Template;
use chrono::{DateTime, DurationRound, TimeDelta, Utc};
use folkmoot_commons::wire::{Reservation, Series};
use folkmoot_commons::{
    Access, Aggregate, MAX_LIST, MAX_TEXT, Period, Permission, Resource, Rule, Share, Unit, Uuid,
};
use folkmoot_rules::Seconds;
use folkmoot_words::say;
use jiff::ToSpan;

use super::calendar::{Calendar, Week};
use super::context::{FormCommand, PageContext, path};
use super::quote::{Booker, Quote};
use super::resources::zone_of;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, Link};

pub(super) const FORM: &str = "booking_requested";
/// The lengths that are offered with one click. Any other is under "More options".
const HOURS: [i64; 6] = [1, 2, 3, 4, 6, 8];
const DAYS: [i64; 4] = [1, 2, 3, 7];

#[derive(Template)]
#[template(path = "screens/resource_booking.html")]
pub(super) struct Panel<'v> {
    req: &'v RequestContext,
    /// The chosen time, if the week has a free one.
    when: Option<String>,
    /// Links to the lengths that can be booked, each with whether it is the chosen one.
    lengths: Vec<(Link, bool)>,
    offer: Option<Offer>,
    /// Present together with `offer`.
    form: Option<Form<'v>>,
    obstacle: Option<Obstacle>,
    /// The cooperative's spending limit, if it rules out a length.
    limit: Option<String>,
    options: Form<'v>,
    shows_options: bool,
}

impl askama::filters::HtmlSafe for Panel<'_> {}

/// The price and conditions of the chosen time.
struct Offer {
    length: String,
    total: String,
    requirements: Vec<String>,
    notes: Vec<String>,
    /// The fields that the button posts.
    fields: Vec<(&'static str, String)>,
}

/// Why the chosen time can't be booked, and what to do instead.
struct Obstacle {
    /// `None` if the top of the page already says it.
    sentence: Option<String>,
    /// The code of the sentence's language.
    language: &'static str,
    action: Option<Link>,
}

/// Builds the calendar and the panel, and saves the command of a submitted booking.
pub(super) fn build<'v>(
    ctx: &mut PageContext<'v>,
    offer: &Aggregate,
    resource: &Resource,
) -> Result<(Calendar<'v>, Panel<'v>), Refusal> {
    let req = ctx.req;
    let booker = Booker::new(ctx, offer)?;
    let mut options = Form::filter(req).with_button("update-price", "#book");
    let (week, wanted) = choose(&booker, resource, &mut options)?;
    let mut panel = Panel::new(req, options);
    if let Some(wanted) = &wanted {
        panel.describe(&booker, resource, wanted);
    }
    // The booking comes from the posted fields, and never from the address: the default time may have changed since.
    let mut posted = Form::new(req, FORM);
    let reservation = read(&mut posted, &booker, resource);
    let reservation = posted.submitted(reservation);
    ctx.page.check(&panel.options);
    ctx.page.check(&posted);
    let form = ctx.form(FORM, |form| {
        for (name, value) in panel.offer.iter().flat_map(|offer| &offer.fields) {
            form.hidden_field(name, value);
        }
        let purpose = form.optional(|form| form.line("what-for", MAX_TEXT));
        let reservation = Reservation {
            purpose: purpose.unwrap_or_default(),
            meets_requirements: form.raw("meets") == "yes",
            ..reservation?
        };
        Some(FormCommand::Reserve(offer.head.id, reservation))
    });
    ctx.page.check(&form);
    panel.form = panel.offer.is_some().then_some(form);
    let chosen = wanted.filter(|_| panel.offer.is_some());
    Ok((
        week.calendar(req, chosen.map(|wanted| wanted.period)),
        panel,
    ))
}

/// Reads the booking that the address describes. The default is the week's first free time.
fn choose(
    booker: &Booker<'_>,
    resource: &Resource,
    options: &mut Form<'_>,
) -> Result<(Week, Option<Reservation>), Refusal> {
    let req = booker.ctx.req;
    let begins = req.words.read_date(req.query_param("begins"));
    let begins = begins.and_then(|at| DateTime::from_timestamp(at.cast_signed(), 0));
    let week = Week::read(booker, begins)?;
    if let Some(start) = begins.or_else(|| week.first_start()) {
        let ends = ends(booker, start);
        let price = |end: &DateTime<Utc>| resource.price(Period { start, end: *end });
        let shortest = ends
            .first()
            .map_or(start + TimeDelta::hours(1), |end| end.0);
        let is_daily = resource
            .cost_model
            .is_some_and(|cost| cost.per == Unit::Day);
        // A price per day pays for the whole day.
        let whole_day = (ends.iter().map(|(end, _)| *end))
            .rfind(|end| is_daily && price(end) == price(&shortest));
        options.preset("begins", req.field_value(start));
        options.preset("ends", req.field_value(whole_day.unwrap_or(shortest)));
    }
    let wanted = read(options, booker, resource);
    match wanted.as_ref().map(|wanted| wanted.period) {
        Some(period) if period.end <= period.start => {
            options.add_error("ends", req.t("fault-ends-first"));
        }
        Some(period) if period.end <= booker.now => {
            options.add_error("ends", req.t("fault-time-is-over"));
        }
        _ => {}
    }
    Ok((week, wanted.filter(|_| !options.has_errors())))
}

/// Returns the usual ends of a booking from `start`, with their lengths, as far as the resource stays free.
fn ends(booker: &Booker<'_>, start: DateTime<Utc>) -> Vec<(DateTime<Utc>, TimeDelta)> {
    let ctx = booker.ctx;
    let end = start + TimeDelta::days(8);
    let free = (ctx.hub).availability(&ctx.caller, booker.resource.head.id, Period { start, end });
    // A time that is out of range has no ends. Its quote explains why.
    let free = free.unwrap_or_default();
    let Some(free) = free.first().filter(|free| free.start == start) else {
        return Vec::new();
    };
    let last = (free.end.duration_trunc(TimeDelta::minutes(1))).unwrap_or(free.end);
    let hours = HOURS.map(TimeDelta::hours).into_iter();
    let hours = hours.chain(Some(last - start).filter(|rest| *rest < TimeDelta::hours(23)));
    // A day has 23 or 25 hours when the clocks change.
    let days = DAYS.into_iter().filter_map(|days| {
        let end = ctx.req.local(start).checked_add(days.days()).ok()?;
        let end = DateTime::from_timestamp(end.timestamp().as_second(), 0)?;
        Some((end, TimeDelta::days(days)))
    });
    let mut ends: Vec<_> = (hours.map(|length| (start + length, length)))
        .chain(days)
        .filter(|(end, _)| start < *end && *end <= last)
        .collect();
    ends.sort();
    ends.dedup();
    ends
}

/// Adds the fields that determine a booking's price, and reads them.
fn read(form: &mut Form<'_>, booker: &Booker<'_>, resource: &Resource) -> Option<Reservation> {
    let req = form.req;
    let own = booker.ctx.caller.cooperative()?;
    let start = form.minute("begins");
    let end = form.minute("ends");
    let weeks = form.optional(|form| form.number("weeks", 1..=MAX_LIST as u64));
    let mut others = booker.ctx.hub.partners(&booker.ctx.caller);
    others.retain(|id| *id != own);
    let sharer = form.optional(|form| form.cooperative("sharer", others));
    let exchanges = booker.exchanges.iter().map(|exchange| {
        let label = match exchange.exchange() {
            Some(terms) if terms.proposal.requested_period.is_some() => {
                req.exchange_days(&terms.proposal)
            }
            _ => req.time(exchange.head.created_at),
        };
        (exchange.head.id, exchange.head.id.to_string(), label.text)
    });
    let exchange_id = match exchanges.len() {
        0 => None,
        _ => form.optional(|form| form.choice("under", exchanges)),
    };
    form.preset("firmly", "book");
    let firmly = form.optional(|form| form.term("firmly", &["book", "hold", "wait"], |word| word));
    let share = |cooperative: Uuid| Share {
        cooperative,
        weight: 1,
    };
    Some(Reservation {
        series: weeks.map(|weeks| Series {
            rrule: format!("FREQ=WEEKLY;COUNT={weeks}"),
            time_zone: zone_of(req, Some(resource)),
        }),
        shares: [own].into_iter().chain(sharer).map(share).collect(),
        hold: firmly == Some("hold"),
        wait: firmly == Some("wait"),
        exchange_id,
        ..Reservation::of(Period {
            start: start?,
            end: end?,
        })
    })
}

impl<'v> Panel<'v> {
    fn new(req: &'v RequestContext, options: Form<'v>) -> Self {
        Self {
            req,
            when: None,
            lengths: Vec::new(),
            offer: None,
            form: None,
            obstacle: None,
            limit: None,
            shows_options: options.has_errors(),
            options,
        }
    }

    fn describe(&mut self, booker: &Booker<'_>, resource: &Resource, wanted: &Reservation) {
        let req = self.req;
        let ctx = booker.ctx;
        let Period { start, end } = wanted.period;
        if !ctx.caller.may(Permission::TakePart) {
            self.obstacle = Some(Obstacle {
                sentence: Some(req.t("share-guest")),
                language: req.words.language.code(),
                action: Some(req.nav_link("commons-enrol", path("profile"))),
            });
            return;
        }
        self.when = Some(req.period(wanted.period).text);
        for (other, length) in ends(booker, start) {
            let period = Period { start, end: other };
            match booker.quote(&Reservation {
                period,
                ..wanted.clone()
            }) {
                Ok(_) => {
                    let [begins, ends] = [start, other].map(|at| req.field_value(at));
                    let href = ctx.page.url_with(&[("begins", &begins), ("ends", &ends)]) + "#book";
                    let label = duration(req, length);
                    self.lengths.push((Link { label, href }, other == end));
                }
                Err(refusal) if refusal.rule == Rule::Unproven => {
                    self.limit = limit(booker, resource);
                }
                Err(_) => {}
            }
        }
        match booker.quote(wanted) {
            Ok(quote) => self.offer = Some(Offer::new(booker, resource, &quote, &self.options)),
            Err(refusal) => {
                if refusal.rule == Rule::Unproven {
                    self.limit = limit(booker, resource);
                }
                self.obstacle = Some(Obstacle::new(booker, wanted, refusal));
            }
        }
    }
}

fn duration(req: &RequestContext, length: TimeDelta) -> String {
    req.words.time(Seconds(length.num_seconds().unsigned_abs()))
}

/// States the cooperative's mandate, if it applies to this resource.
fn limit(booker: &Booker<'_>, resource: &Resource) -> Option<String> {
    let req = booker.ctx.req;
    let own = booker.ctx.caller.cooperative()?;
    let mandate = req.read_commons(|state| {
        let registration = &state.cooperative(own).ok()?.registration;
        registration.arrangements.mandate
    })?;
    let applies = own != booker.resource.head.home && resource.access_model != Access::ByExchange;
    applies.then(|| say!(req.words, "share-limit", limit = req.money(mandate).text))
}

impl Offer {
    fn new(booker: &Booker<'_>, resource: &Resource, quote: &Quote, options: &Form<'_>) -> Self {
        let req = booker.ctx.req;
        let reservation = &quote.reservation;
        let length = duration(req, reservation.period.end - reservation.period.start);
        let mut fields: Vec<_> = ["begins", "ends", "weeks", "sharer", "firmly"]
            .map(|name| (name, options.text(name)))
            .into();
        fields.extend(reservation.exchange_id.map(|id| ("under", id.to_string())));
        if !resource.requirements.is_empty() {
            fields.push(("meets", "yes".to_owned()));
        }
        let requirements = resource.requirements.iter();
        Self {
            length: match quote.dates {
                1 => length,
                dates => say!(req.words, "share-series", count = dates, length = length),
            },
            total: match (quote.total(), reservation.exchange_id) {
                (Some(total), _) => req.money(total).text,
                (None, Some(_)) => req.t("share-covered"),
                (None, None) => req.t("commons-free"),
            },
            requirements: requirements
                .map(|requirement| req.words.foreign(requirement))
                .collect(),
            notes: notes(booker, resource, quote),
            fields,
        }
    }
}

/// Says who pays and who confirms, and what cancelling or damage would cost.
fn notes(booker: &Booker<'_>, resource: &Resource, quote: &Quote) -> Vec<String> {
    let req = booker.ctx.req;
    let reservation = &quote.reservation;
    let words = &req.words;
    let owner = booker.resource.head.home;
    let charges = quote.costs.iter().map(|(payer, share)| {
        let name = req.aggregate_link(*payer).text;
        let amount = req.money(*share).text;
        say!(words, "share-charged", name = name, amount = amount)
    });
    let mut notes: Vec<_> = charges.collect();
    let mut sharers = reservation.shares.iter();
    if resource.cost_model.is_some() && sharers.any(|share| share.cooperative == owner) {
        let name = req.aggregate_link(owner).text;
        notes.push(say!(words, "share-owner-pays-nothing", name = name));
    }
    if booker.ctx.caller.cooperative() != Some(owner) {
        let name = req.aggregate_link(owner).text;
        notes.push(say!(words, "share-owner-sees-name", name = name));
    }
    if reservation.wait {
        notes.push(req.t("share-will-wait"));
    } else if reservation.hold {
        notes.push(req.t("share-will-hold"));
    }
    if !quote.confirmers.is_empty() {
        let names = req.cooperatives(&quote.confirmers).text;
        notes.push(say!(words, "share-will-confirm", names = names));
    }
    let Some(cost) = resource.cost_model.filter(|_| !quote.costs.is_empty()) else {
        return notes;
    };
    if let Some(deposit) = cost.deposit {
        let amount = req.money(deposit).text;
        notes.push(say!(words, "share-deposit", amount = amount));
    }
    notes.push(match cost.cancellation {
        None => req.t("share-cancel-free"),
        Some(rule) => {
            let until = reservation.period.start - TimeDelta::hours(rule.notice_hours.into());
            let percent = u32::from(rule.fee_percent);
            let time = req.time(until).text;
            if until > booker.now {
                say!(words, "share-cancel-until", time = time, percent = percent)
            } else {
                say!(words, "share-cancel-fee", percent = percent)
            }
        }
    });
    notes
}

impl Obstacle {
    fn new(booker: &Booker<'_>, wanted: &Reservation, refusal: folkmoot_commons::Refusal) -> Self {
        let ctx = booker.ctx;
        let req = booker.ctx.req;
        let head = &booker.resource.head;
        let action = match refusal.rule {
            Rule::Taken if req.query_param("firmly") != "wait" => Some(req.nav_link(
                "firmly-wait",
                ctx.page.url_with(&[("firmly", "wait")]) + "#book",
            )),
            Rule::Unproven if ctx.caller.cooperative() != Some(head.home) => Some(req.nav_link(
                "submit-resource_exchange_proposed",
                path(format!("{}/exchange", head.id)),
            )),
            _ => None,
        };
        // Only the rules can say which value is out of range, or which date of a series is in the way.
        let needs_detail = refusal.rule == Rule::Invalid
            || (wanted.series.is_some() && refusal.rule != Rule::Unproven);
        let (sentence, language) = if needs_detail {
            let (detail, language) = req.words.reason_for_members(refusal.detail.clone());
            (req.words.foreign(&detail), language)
        } else {
            (
                Refusal::from(refusal).sentence(&req.words),
                req.words.language,
            )
        };
        let is_repeat = req.form_value("form") == FORM && wanted.series.is_none();
        Self {
            sentence: (!is_repeat).then_some(sentence),
            language: language.code(),
            action,
        }
    }
}
