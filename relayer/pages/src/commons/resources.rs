//! The pages for finding, offering and booking resources.

use chrono::{NaiveDate, NaiveTime, TimeDelta};
use folkmoot_commons::wire::{Request, Reservation, Series};
use folkmoot_commons::{
    Access, Aggregate, Cancellation, CostModel, Currency, Days, ExchangeProposal, ExchangeTerms,
    Fact, Found, Location, MAX_LIST, MAX_NAME, Period, Permission, Recurrence, Resource, Search,
    Share, Unit, Uuid, ensure,
};
use folkmoot_words::say;

use super::context::{FormCommand, PageContext, path};
use super::fields::line;
use super::filter;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Control, Form, Text};

/// The schedules that the form offers, with their recurrence rules. Others can be set with the command line or the API.
const OPEN_ON: [(&str, &str); 3] = [
    ("daily", "FREQ=DAILY"),
    ("weekdays", "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR"),
    ("weekends", "FREQ=WEEKLY;BYDAY=SA,SU"),
];

/// Returns the resource's time zone, or the visitor's if it has none.
fn zone_of(req: &RequestContext, resource: Option<&Resource>) -> String {
    let zone = resource.and_then(Resource::time_zone);
    (zone.or(req.words.zone.iana_name()).unwrap_or("UTC")).to_owned()
}

/// A resource without opening hours still needs a time zone, in which its days are counted.
fn always_open(req: &RequestContext) -> Vec<Recurrence> {
    let zone = req.words.zone.iana_name().filter(|zone| *zone != "UTC");
    zone.map(Recurrence::always).into_iter().collect()
}

fn today(ctx: &PageContext<'_>) -> Result<NaiveDate, Refusal> {
    let now = ctx.hub.now()?;
    let local = super::calendar::local(ctx.req, now).date().to_string();
    Ok(local.parse().unwrap_or(now.date_naive()))
}

pub(super) fn price(req: &RequestContext, resource: &Resource) -> Text {
    resource.cost_model.map_or_else(
        || req.say("commons-free"),
        |cost| {
            let per = match (cost.per, resource.time_zone()) {
                (Unit::Day, None) => "24-hours",
                (per, _) => per.as_str(),
            };
            let mut price = req.money(cost.rate).exported("per", cost.per.as_str());
            price.text = format!("{} {}", price.text, req.words.term("per", per));
            Text {
                value: None,
                class: "",
                ..price
            }
        },
    )
}

pub(super) fn find(ctx: &mut PageContext<'_>) -> Result<(), Refusal> {
    ctx.section("find");
    let (req, mut form) = (ctx.req, Form::filter(ctx.req));
    let currency = (ctx.caller.cooperative()).and_then(|own| req.currency_of(own));
    let search = filter::read(&mut form, currency);
    let is_readable = ctx.page.filter(form);
    filter::check_parameters(req)?;
    if !is_readable {
        return Ok(());
    }
    if ctx.caller.may(Permission::Offer) {
        ctx.page.buttons([req.link("page-offer", path("offer"))]);
    }
    let found = found(ctx, search)?;
    let with = |name: &str, value: &str| {
        let kept = req
            .query
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .filter(|(other, _)| ![name, "after"].contains(other));
        paths::with(
            &path("find"),
            &kept.chain([(name, value)]).collect::<Vec<_>>(),
        )
    };
    ctx.page.table(
        "resources",
        ["what", "cooperative", "price", "access"],
        found
            .items
            .iter()
            .filter_map(|one| Some((&one.head, one.resource()?))),
        |(head, one)| {
            [
                req.aggregate_link(head.id)
                    .noted(req.words.foreign(&one.resource_type)),
                req.aggregate_link(head.home),
                price(req, one),
                req.words.term("access", one.access_model.as_str()).into(),
            ]
        },
    );
    ctx.page.buttons(
        found
            .next
            .map(|next| req.link("rows-next", with("after", &next.to_string()))),
    );
    ctx.page
        .buttons(found.types.iter().take(MAX_LIST).map(|(name, count)| {
            Text::link(
                format!("{} ({count})", req.words.foreign(name)),
                with("resource-type", name),
            )
        }));
    Ok(())
}

/// The most resources in an export. Each page of results takes a separate search.
const MAX_EXPORT: u64 = 5_000;

/// Returns one page of results, or all of them for an export.
fn found(ctx: &PageContext<'_>, search: Search) -> Result<Found, Refusal> {
    if ctx.req.query_param("table").is_empty() {
        return Ok(ctx.hub.search(&ctx.caller, &search)?);
    }
    let mut search = Search {
        after: None,
        limit: Some(u32::MAX),
        ..search
    };
    let mut found = ctx.hub.search(&ctx.caller, &search)?;
    ensure!(
        found.total <= MAX_EXPORT,
        Invalid,
        "{} resources were found, and a file has at most {MAX_EXPORT}; narrow the search",
        found.total
    );
    while let Some(next) = found.next.take() {
        search.after = Some(next);
        let page = ctx.hub.search(&ctx.caller, &search)?;
        found.items.extend(page.items);
        found.next = page.next;
    }
    Ok(found)
}

pub(super) fn offer(ctx: &mut PageContext<'_>, revised: Option<&Aggregate>) -> Result<(), Refusal> {
    ctx.section(revised.map_or("offer", |_| "revise"));
    ctx.caller.needs(Permission::Offer)?;
    let (currency, today, old) = (
        ctx.req.currency_of(ctx.caller.acting()?.cooperative),
        today(ctx)?,
        revised.and_then(Aggregate::resource),
    );
    ctx.add_form("resource_registered", |form| {
        old.into_iter().for_each(|old| fill(form, old));
        let (name, resource_type, description) = (
            form.line("name", MAX_NAME),
            form.line("resource-type", MAX_NAME),
            form.optional_text("description"),
        );
        let (access_model, cost_model, requirements) = (
            form.term("access", Access::ALL, Access::as_str),
            cost(form, currency),
            form.entries("requirements"),
        );
        let address = form.optional(|form| form.line("street", MAX_NAME));
        let place = if address.is_some() {
            form.coordinates("coordinates")
        } else {
            form.optional(|form| form.coordinates("coordinates"))
        };
        let days = form.optional(|form| form.term("open-on", &OPEN_ON, |(name, _)| name));
        form.preset("opens", "09:00");
        form.preset("closes", "17:00");
        let [opens, closes] = ["opens", "closes"].map(|name| {
            form.parsed::<NaiveTime>(name, line())
                .map(|time| today.and_time(time))
        });
        let (start, end) = opens.zip(closes)?;
        let end = end + TimeDelta::days((end <= start).into());
        let schedule = days.map(|(_, rule)| {
            vec![Recurrence {
                start,
                end,
                time_zone: zone_of(form.req, old),
                rrule: rule.to_owned(),
            }]
        });
        let resource = Resource {
            name: name?,
            resource_type: resource_type?,
            description,
            location: place.map(|(north, east)| Location {
                address: address.unwrap_or_default(),
                latitude: north.into(),
                longitude: east.into(),
            }),
            availability_schedule: schedule
                .or_else(|| old.map(|old| old.availability_schedule.clone()))
                .unwrap_or_else(|| always_open(form.req)),
            access_model: access_model?,
            cost_model,
            requirements,
            photos: old.map(|old| old.photos.clone()).unwrap_or_default(),
        };
        Some(match revised {
            Some(old) => {
                FormCommand::record(Request::about(old.head.id, Fact::ResourceRevised(resource)))
            }
            None => FormCommand::record(Fact::ResourceRegistered(resource)),
        })
    });
    Ok(())
}

fn fill(form: &mut Form<'_>, old: &Resource) {
    for (name, value) in [
        ("name", &old.name),
        ("resource-type", &old.resource_type),
        ("description", &old.description),
        ("requirements", &old.requirements.join("\n")),
    ] {
        form.preset(name, value);
    }
    form.preset("access", old.access_model);
    if let Some(place) = &old.location {
        form.preset("street", &place.address);
        form.preset(
            "coordinates",
            format!(
                "{}, {}",
                f64::from(place.latitude),
                f64::from(place.longitude)
            ),
        );
    }
    if let Some(cost) = old.cost_model {
        form.preset_money("rate", Some(cost.rate));
        form.preset("per", cost.per);
        form.preset_money("pledge", cost.deposit);
        if let Some(rule) = cost.cancellation {
            form.preset("late-hours", rule.notice_hours);
            form.preset("late-fee", rule.fee_percent);
        }
    }
}

fn cost(form: &mut Form<'_>, currency: Option<Currency>) -> Option<CostModel> {
    for (name, usual) in [
        ("rate", "0"),
        ("per", "hour"),
        ("late-hours", "24"),
        ("late-fee", "0"),
    ] {
        form.preset(name, usual);
    }
    let (rate, per, deposit) = (
        form.money("rate", currency),
        form.term("per", Unit::ALL, Unit::as_str),
        form.optional(|form| form.money("pledge", currency)),
    );
    let late = form
        .parsed("late-hours", Control::Number)
        .zip(form.parsed("late-fee", Control::Number));
    let cancellation = late
        .map(|(notice_hours, fee_percent)| Cancellation {
            notice_hours,
            fee_percent,
        })
        .filter(|rule| rule.fee_percent > 0);
    Some(CostModel {
        rate: rate?,
        per: per?,
        deposit,
        cancellation,
    })
    .filter(|cost| cost.rate.cents != 0 || deposit.is_some())
}

/// Shows a resource's calendar, and the ways to book it or propose an exchange.
pub(super) fn book(
    ctx: &mut PageContext<'_>,
    one: &Aggregate,
    resource: &Resource,
) -> Result<(), Refusal> {
    let (req, id) = (ctx.req, one.head.id);
    super::calendar::show(ctx, id)?;
    let Some(own) = ctx
        .caller
        .cooperative()
        .filter(|_| ctx.caller.may(Permission::TakePart))
    else {
        ctx.page
            .buttons([req.link("commons-enrol", path("profile"))]);
        return Ok(());
    };
    let allows = |exchange: &Aggregate| {
        exchange.head.status == folkmoot_commons::Status::Approved
            && exchange.exchange().is_some_and(|it| {
                (it.proposal.resource_id, it.proposal.requesting_cooperative) == (id, own)
            })
    };
    let exchanges: Vec<_> = ctx.hub.read(|state| {
        state
            .pending()
            .filter(|one| ctx.caller.sees(one))
            .filter(|one| allows(one))
            .cloned()
            .collect()
    });
    if resource.access_model != Access::ByExchange || own == one.head.home || !exchanges.is_empty()
    {
        ctx.page.heading("submit-booking_requested");
        ctx.add_form("booking_requested", |form| {
            Some(FormCommand::Reserve(
                id,
                reservation(form, resource, own, &exchanges)?,
            ))
        });
    }
    match own == one.head.home {
        true => ctx.page.buttons(
            ctx.caller
                .may(Permission::Offer)
                .then(|| req.link("page-revise", path(format!("{id}/revise")))),
        ),
        false => ctx.page.buttons([req.link(
            "submit-resource_exchange_proposed",
            path(format!("{id}/exchange")),
        )]),
    }
    Ok(())
}

fn reservation(
    form: &mut Form<'_>,
    resource: &Resource,
    own: Uuid,
    exchanges: &[Aggregate],
) -> Option<Reservation> {
    for name in ["begins", "ends"] {
        form.preset(name, form.req.query_param(name));
    }
    let (req, start, end, purpose) = (
        form.req,
        form.minute("begins"),
        form.minute("ends"),
        form.optional_text("what-for"),
    );
    let weeks = form.optional(|form| form.number("weeks", 1..=MAX_LIST as u64));
    let sharer = form.optional(|form| form.cooperative("sharer", |id| id != own));
    let exchanges = exchanges.iter().map(|one| {
        let label = match one.exchange() {
            Some(it) if it.proposal.requested_period.is_some() => req.exchange_days(&it.proposal),
            _ => req.time(one.head.created_at),
        };
        (one.head.id, one.head.id.to_string(), label.text)
    });
    let exchange_id = if exchanges.len() > 0 {
        form.optional(|form| form.choice("under", exchanges))
    } else {
        None
    };
    let meets_requirements = !resource.requirements.is_empty() && form.yes_no("meets");
    form.preset("firmly", "book");
    let firmly = form.term("firmly", &["book", "hold", "wait"], |word| word)?;
    Some(Reservation {
        period: Period {
            start: start?,
            end: end?,
        },
        series: weeks.map(|weeks| Series {
            rrule: format!("FREQ=WEEKLY;COUNT={weeks}"),
            time_zone: zone_of(req, Some(resource)),
        }),
        purpose,
        shares: [own]
            .into_iter()
            .chain(sharer)
            .map(|cooperative| Share {
                cooperative,
                weight: 1,
            })
            .collect(),
        meets_requirements,
        hold: firmly == "hold",
        wait: firmly == "wait",
        exchange_id,
    })
}

pub(super) fn exchange(ctx: &mut PageContext<'_>, Aggregate { head, .. }: &Aggregate) {
    let (req, own) = (ctx.req, ctx.caller.cooperative());
    ctx.begin(say!(req.words, "submit-resource_exchange_proposed"));
    ctx.page.facts([
        ("what", req.aggregate_link(head.id)),
        ("cooperative", req.aggregate_link(head.home)),
    ]);
    ctx.add_form("resource_exchange_proposed", |form| {
        let (purpose, first, last) = (
            form.optional_text("what-for"),
            form.parsed("first-day", Control::Date),
            form.parsed("last-day", Control::Date),
        );
        let exchange_terms = ExchangeTerms {
            cost_sharing_amount: form
                .optional(|form| form.money("money", req.currency_of(head.home)))
                .map_or(0, |money| money.cents),
            barter_offered: form.optional_text("barter"),
            labor_exchange_hours: form
                .optional(|form| form.parsed("hours", Control::Number))
                .unwrap_or(0),
        };
        let (steps, insurance_arranged) = (form.entries("steps"), form.yes_no("insured"));
        let requested_period = Some(Days {
            start_date: first?,
            end_date: last?,
        });
        Some(FormCommand::record(Fact::ExchangeProposed(
            ExchangeProposal {
                resource_id: head.id,
                requesting_cooperative: own?,
                offering_cooperative: head.home,
                requested_period,
                exchange_terms,
                purpose,
                insurance_arranged,
                steps,
            },
        )))
    });
}
