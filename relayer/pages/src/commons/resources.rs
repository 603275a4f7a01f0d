//! The forms for offering a resource, and for proposing to exchange one.

use chrono::{NaiveDate, NaiveTime, TimeDelta};
use folkmoot_commons::wire::Request;
use folkmoot_commons::{
    Access, Aggregate, Cancellation, CostModel, Currency, Days, ExchangeProposal, ExchangeTerms,
    Fact, Location, MAX_NAME, Permission, Recurrence, Resource, Unit,
};
use folkmoot_words::say;

use super::context::{FormCommand, PageContext};
use super::fields::line;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Control, Form, FormScreen};

/// The schedules that the form offers, with their recurrence rules. Others can be set with the command line or the API.
const OPEN_ON: [(&str, &str); 3] = [
    ("daily", "FREQ=DAILY"),
    ("weekdays", "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR"),
    ("weekends", "FREQ=WEEKLY;BYDAY=SA,SU"),
];

/// Returns the resource's time zone, or the visitor's if it has none.
pub(super) fn zone_of(req: &RequestContext, resource: Option<&Resource>) -> String {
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
    let local = ctx.req.local(now).date().to_string();
    Ok(local.parse().unwrap_or(now.date_naive()))
}

pub(super) fn offer(ctx: &mut PageContext<'_>, revised: Option<&Aggregate>) -> Result<(), Refusal> {
    ctx.section(revised.map_or("offer", |_| "revise"));
    ctx.caller.needs(Permission::Offer)?;
    let currency = ctx.req.currency_of(ctx.caller.acting()?.cooperative);
    let today = today(ctx)?;
    let old = revised.and_then(Aggregate::resource);
    let form = ctx.form("resource_registered", |form| {
        old.into_iter().for_each(|old| fill(form, old));
        form.preset("access", Access::Open);
        let expected_version = revised.and_then(|old| form.seen_version(old));
        let name = form.line("name", MAX_NAME);
        let resource_type = form.optional(|form| form.line("resource-type", MAX_NAME));
        let description = form.optional_text("description");
        let access_model = form.term("access", Access::ALL, Access::as_str);
        let cost_model = cost(form, currency);
        let requirements = form.entries("requirements");
        let address = form.optional(|form| form.line("street", MAX_NAME));
        let place = if address.is_some() {
            form.coordinates("coordinates")
        } else {
            form.optional(|form| form.coordinates("coordinates"))
        };
        let schedule = schedule(form, old, today)?;
        let resource = Resource {
            name: name?,
            resource_type: resource_type.unwrap_or_else(|| form.req.t("share-other-type")),
            description,
            location: place.map(|(north, east)| Location {
                address: address.unwrap_or_default(),
                latitude: north.into(),
                longitude: east.into(),
            }),
            availability_schedule: schedule,
            access_model: access_model?,
            cost_model,
            requirements,
            photos: old.map(|old| old.photos.clone()).unwrap_or_default(),
        };
        Some(match revised {
            Some(old) => FormCommand::record(Request {
                expected_version,
                ..Request::about(old.head.id, Fact::ResourceRevised(resource))
            }),
            None => FormCommand::record(Fact::ResourceRegistered(resource)),
        })
    });
    FormScreen::new(form).show_on(&mut ctx.page);
    Ok(())
}

/// Reads the opening hours. The form shows the saved ones, and a schedule that it can't show stays unless days are
/// chosen.
fn schedule(
    form: &mut Form<'_>,
    old: Option<&Resource>,
    today: NaiveDate,
) -> Option<Vec<Recurrence>> {
    let saved = old.map(|old| old.availability_schedule.as_slice());
    let shown = match saved {
        Some([only]) if only.end - only.start < TimeDelta::days(1) => Some(only),
        _ => None,
    };
    let mut usual = ["09:00", "17:00"].map(str::to_owned);
    if let Some(Recurrence {
        start, end, rrule, ..
    }) = shown
    {
        usual = [start, end].map(|time| time.time().to_string()[..5].to_owned());
        let days = OPEN_ON.iter().find(|(_, rule)| rule == rrule);
        form.preset("open-on", days.map_or("", |(name, _)| name));
    }
    let days = form.optional(|form| form.term("open-on", &OPEN_ON, |(name, _)| name));
    form.preset("opens", &usual[0]);
    form.preset("closes", &usual[1]);
    let [opens, closes] = ["opens", "closes"].map(|name| form.parsed::<NaiveTime>(name, line()));
    let (opens, closes) = opens.zip(closes)?;
    let Some(rule) = (days.map(|(_, rule)| rule)).or(shown.map(|it| it.rrule.as_str())) else {
        if usual != [form.raw("opens"), form.raw("closes")] {
            form.add_error("open-on", form.req.t("fault-hours-need-days"));
        }
        return Some(saved.map_or_else(|| always_open(form.req), <[_]>::to_vec));
    };
    // A rule such as "every other week" counts from its first day.
    let same = shown.filter(|it| it.rrule == rule);
    let first = same.map_or(today, |it| it.start.date());
    Some(vec![Recurrence {
        start: first.and_time(opens),
        end: first.and_time(closes) + TimeDelta::days((closes <= opens).into()),
        time_zone: zone_of(form.req, old),
        rrule: rule.to_owned(),
    }])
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
    let rate = form.money("rate", currency);
    let per = form.term("per", Unit::ALL, Unit::as_str);
    let deposit = form.optional(|form| form.money("pledge", currency));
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

pub(super) fn exchange(ctx: &mut PageContext<'_>, Aggregate { head, .. }: &Aggregate) {
    let req = ctx.req;
    let own = ctx.caller.cooperative();
    ctx.begin(say!(req.words, "submit-resource_exchange_proposed"));
    let form = ctx.form("resource_exchange_proposed", |form| {
        let purpose = form.optional_text("what-for");
        let first = form.parsed("first-day", Control::Date);
        let last = form.parsed("last-day", Control::Date);
        let exchange_terms = ExchangeTerms {
            cost_sharing_amount: form
                .optional(|form| form.money("money", req.currency_of(head.home)))
                .map_or(0, |money| money.cents),
            barter_offered: form.optional_text("barter"),
            labor_exchange_hours: form
                .optional(|form| form.parsed("hours", Control::Number))
                .unwrap_or(0),
        };
        let steps = form.entries("steps");
        let insurance_arranged = form.yes_no("insured");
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
    let owner = req.aggregate_link(head.home).text;
    let resource = req.aggregate_link(head.id).noted(owner);
    (FormScreen::new(form).intro([resource])).show_on(&mut ctx.page);
}
