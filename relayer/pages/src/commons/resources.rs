//! The pages for finding, offering and booking resources.

use chrono::{NaiveDate, NaiveTime, TimeDelta};
use folkmoot_commons::wire::{Request, Reservation, Series};
use folkmoot_commons::{
    Access, Aggregate, Cancellation, CostModel, Currency, Days, ExchangeProposal, ExchangeTerms,
    Fact, Found, Kind, Location, MAX_LIST, MAX_NAME, Period, Permission, Recurrence, Resource,
    Search, Share, Unit, Uuid, ensure,
};
use folkmoot_words::say;

use super::desk::{Desk, Wish, path};
use super::fields::line;
use super::filter;
use crate::intake::Refusal;
use crate::paths;
use crate::ui::{Control, Form, Text};
use crate::visit::Visit;

/// The schedules that the form offers, with their recurrence rules. Others can be set with the command line or the API.
const OPEN_ON: [(&str, &str); 3] = [
    ("daily", "FREQ=DAILY"),
    ("weekdays", "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR"),
    ("weekends", "FREQ=WEEKLY;BYDAY=SA,SU"),
];

/// Returns the resource's time zone, or the visitor's if it has none.
fn zone_of(visit: &Visit, resource: Option<&Resource>) -> String {
    let zone = resource.and_then(Resource::time_zone);
    (zone.or(visit.words.zone.iana_name()).unwrap_or("UTC")).to_owned()
}

/// A resource without opening hours still needs a time zone, in which its days are counted.
fn always_open(visit: &Visit) -> Vec<Recurrence> {
    let zone = visit.words.zone.iana_name().filter(|zone| *zone != "UTC");
    zone.map(Recurrence::always).into_iter().collect()
}

fn today(desk: &Desk<'_>) -> Result<NaiveDate, Refusal> {
    let now = desk.hub.now()?;
    let local = super::calendar::local(desk.visit, now).date().to_string();
    Ok(local.parse().unwrap_or(now.date_naive()))
}

pub(super) fn price(visit: &Visit, resource: &Resource) -> Text {
    resource.cost_model.map_or_else(
        || visit.say("commons-free"),
        |cost| {
            let per = match (cost.per, resource.time_zone()) {
                (Unit::Day, None) => "24-hours",
                (per, _) => per.as_str(),
            };
            let mut price = visit.money(cost.rate).exported("per", cost.per.as_str());
            price.text = format!("{} {}", price.text, visit.words.term("per", per));
            Text {
                value: None,
                class: "",
                ..price
            }
        },
    )
}

pub(super) fn find(desk: &mut Desk<'_>) -> Result<(), Refusal> {
    desk.section("find");
    let (visit, mut form) = (desk.visit, Form::filter(desk.visit));
    let currency = (desk.caller.cooperative()).and_then(|own| visit.currency_of(own));
    let search = filter::read(&mut form, currency);
    let is_readable = desk.page.filter(form);
    filter::check_parameters(visit)?;
    if !is_readable {
        return Ok(());
    }
    if desk.caller.may(Permission::Offer) {
        desk.page.buttons([visit.link("page-offer", path("offer"))]);
    }
    let found = found(desk, search)?;
    let with = |name: &str, value: &str| {
        let kept = visit
            .query
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .filter(|(other, _)| ![name, "after"].contains(other));
        paths::with(
            &path("find"),
            &kept.chain([(name, value)]).collect::<Vec<_>>(),
        )
    };
    desk.page.table(
        "resources",
        ["what", "cooperative", "price", "access"],
        found
            .items
            .iter()
            .filter_map(|one| Some((&one.head, one.resource()?))),
        |(head, one)| {
            [
                visit
                    .aggregate_link(head.id)
                    .noted(visit.words.foreign(&one.resource_type)),
                visit.aggregate_link(head.home),
                price(visit, one),
                visit.words.term("access", one.access_model.as_str()).into(),
            ]
        },
    );
    desk.page.buttons(
        found
            .next
            .map(|next| visit.link("rows-next", with("after", &next.to_string()))),
    );
    desk.page
        .buttons(found.types.iter().take(MAX_LIST).map(|(name, count)| {
            Text::link(
                format!("{} ({count})", visit.words.foreign(name)),
                with("resource-type", name),
            )
        }));
    Ok(())
}

/// The most resources in an export. Each page of results takes a separate search.
const MAX_EXPORT: u64 = 5_000;

/// Returns one page of results, or all of them for an export.
fn found(desk: &Desk<'_>, search: Search) -> Result<Found, Refusal> {
    if desk.visit.asked("table").is_empty() {
        return Ok(desk.hub.search(&desk.caller, &search)?);
    }
    let mut search = Search {
        after: None,
        limit: Some(u32::MAX),
        ..search
    };
    let mut found = desk.hub.search(&desk.caller, &search)?;
    ensure!(
        found.total <= MAX_EXPORT,
        Invalid,
        "{} resources were found, and a file has at most {MAX_EXPORT}; narrow the search",
        found.total
    );
    while let Some(next) = found.next.take() {
        search.after = Some(next);
        let page = desk.hub.search(&desk.caller, &search)?;
        found.items.extend(page.items);
        found.next = page.next;
    }
    Ok(found)
}

pub(super) fn offer(desk: &mut Desk<'_>, revised: Option<&Aggregate>) -> Result<(), Refusal> {
    desk.section(revised.map_or("offer", |_| "revise"));
    desk.caller.needs(Permission::Offer)?;
    let (currency, today, old) = (
        desk.visit.currency_of(desk.caller.acting()?.cooperative),
        today(desk)?,
        revised.and_then(Aggregate::resource),
    );
    desk.ask("resource_registered", |form| {
        old.into_iter().for_each(|old| fill(form, old));
        let (name, resource_type, description) = (
            form.line("name", MAX_NAME),
            form.line("resource-type", MAX_NAME),
            form.remark("description"),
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
                time_zone: zone_of(form.visit, old),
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
                .unwrap_or_else(|| always_open(form.visit)),
            access_model: access_model?,
            cost_model,
            requirements,
            photos: old.map(|old| old.photos.clone()).unwrap_or_default(),
        };
        Some(match revised {
            Some(old) => Wish::record(Request::about(old.head.id, Fact::ResourceRevised(resource))),
            None => Wish::record(Fact::ResourceRegistered(resource)),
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
    desk: &mut Desk<'_>,
    one: &Aggregate,
    resource: &Resource,
) -> Result<(), Refusal> {
    let (visit, id) = (desk.visit, one.head.id);
    super::calendar::show(desk, id)?;
    let Some(own) = desk
        .caller
        .cooperative()
        .filter(|_| desk.caller.may(Permission::TakePart))
    else {
        desk.page
            .buttons([visit.link("commons-enrol", path("profile"))]);
        return Ok(());
    };
    let allows = |exchange: &Aggregate| {
        exchange.head.status == folkmoot_commons::Status::Approved
            && exchange.exchange().is_some_and(|it| {
                (it.proposal.resource_id, it.proposal.requesting_cooperative) == (id, own)
            })
    };
    let exchanges: Vec<_> = desk
        .all(Kind::Exchange)
        .into_iter()
        .filter(allows)
        .collect();
    if resource.access_model != Access::ByExchange || own == one.head.home || !exchanges.is_empty()
    {
        desk.page.heading("submit-booking_requested");
        desk.ask("booking_requested", |form| {
            Some(Wish::Reserve(
                id,
                reservation(form, resource, own, &exchanges)?,
            ))
        });
    }
    match own == one.head.home {
        true => desk.page.buttons(
            desk.caller
                .may(Permission::Offer)
                .then(|| visit.link("page-revise", path(format!("{id}/revise")))),
        ),
        false => desk.page.buttons([visit.link(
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
        form.preset(name, form.visit.asked(name));
    }
    let (visit, start, end, purpose) = (
        form.visit,
        form.minute("begins"),
        form.minute("ends"),
        form.remark("what-for"),
    );
    let weeks = form.optional(|form| form.number("weeks", 1..=MAX_LIST as u64));
    let sharer = form.optional(|form| form.cooperative("sharer", |id| id != own));
    let exchanges = exchanges.iter().map(|one| {
        let label = match one.exchange() {
            Some(it) if it.proposal.requested_period.is_some() => visit.exchange_days(&it.proposal),
            _ => visit.time(one.head.created_at),
        };
        (one.head.id, one.head.id.to_string(), label.text)
    });
    let exchange_id = if exchanges.len() > 0 {
        form.optional(|form| form.choice("under", exchanges))
    } else {
        None
    };
    let meets_requirements = !resource.requirements.is_empty() && form.whether("meets");
    form.preset("firmly", "book");
    let firmly = form.term("firmly", &["book", "hold", "wait"], |word| word)?;
    Some(Reservation {
        period: Period {
            start: start?,
            end: end?,
        },
        series: weeks.map(|weeks| Series {
            rrule: format!("FREQ=WEEKLY;COUNT={weeks}"),
            time_zone: zone_of(visit, Some(resource)),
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

pub(super) fn exchange(desk: &mut Desk<'_>, Aggregate { head, .. }: &Aggregate) {
    let (visit, own) = (desk.visit, desk.caller.cooperative());
    desk.begin(say!(visit.words, "submit-resource_exchange_proposed"));
    desk.page.facts([
        ("what", visit.aggregate_link(head.id)),
        ("cooperative", visit.aggregate_link(head.home)),
    ]);
    desk.ask("resource_exchange_proposed", |form| {
        let (purpose, first, last) = (
            form.remark("what-for"),
            form.parsed("first-day", Control::Date),
            form.parsed("last-day", Control::Date),
        );
        let exchange_terms = ExchangeTerms {
            cost_sharing_amount: form
                .optional(|form| form.money("money", visit.currency_of(head.home)))
                .map_or(0, |money| money.cents),
            barter_offered: form.remark("barter"),
            labor_exchange_hours: form
                .optional(|form| form.parsed("hours", Control::Number))
                .unwrap_or(0),
        };
        let (steps, insurance_arranged) = (form.entries("steps"), form.whether("insured"));
        let requested_period = Some(Days {
            start_date: first?,
            end_date: last?,
        });
        Some(Wish::record(Fact::ExchangeProposed(ExchangeProposal {
            resource_id: head.id,
            requesting_cooperative: own?,
            offering_cooperative: head.home,
            requested_period,
            exchange_terms,
            purpose,
            insurance_arranged,
            steps,
        })))
    });
}
