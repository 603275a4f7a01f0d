//! The pages that list aggregates, with the forms for adding to them.

use folkmoot_commons::{
    Aggregate, AidRequest, Body, Caller, Fact, Head, InvestmentProposal, Kind, Labour, MAX_LIST,
    MAX_NAME, Payment, Permission, Share, Status, Uuid,
};
use folkmoot_hub::{Filter, Hub};
use folkmoot_words::say;

use super::context::{FormCommand, MAX_LISTED, PageContext, path};
use super::fields::amount;
use crate::notifications::{CalendarEvent, EventStatus, calendar_of};
use crate::request::RequestContext;
use crate::ui::{Control, Form, Text};

pub(super) fn overview(ctx: &mut PageContext<'_>) {
    ctx.section("commons");
    let req = ctx.req;
    ctx.page.say("commons-about");
    let Some(own) = ctx.caller.cooperative() else {
        ctx.page.say("commons-unregistered");
        return ctx
            .page
            .buttons([req.link("page-network", path("network"))]);
    };
    if !ctx.caller.may(Permission::TakePart) {
        ctx.page
            .buttons([req.link("commons-enrol", path("profile"))]);
    }
    let waits = |one: &&Aggregate| {
        one.head.awaiting.contains(&own)
            || one
                .head
                .motion
                .as_ref()
                .is_some_and(|motion| motion.deciders.contains(&own))
            || one.head.status == Status::Open && ctx.caller.sees(one)
    };
    let mut waiting: Vec<Aggregate> = ctx.hub.read(|state| {
        // Open requests for aid may have left memory, so they are listed separately.
        let is_open_aid =
            |one: &Aggregate| one.kind() == Kind::MutualAid && one.head.status == Status::Open;
        let others = state.in_memory().filter(|one| !is_open_aid(one));
        others.filter(waits).cloned().collect()
    });
    waiting.extend(
        ctx.newest(Filter::Kind(Kind::MutualAid, Some(Status::Open)))
            .into_iter()
            .rev(),
    );
    waiting.sort_by_key(|one| one.head.created_at);
    table(ctx, "awaited", waiting);
}

pub(super) fn table(ctx: &mut PageContext<'_>, id: &'static str, all: Vec<Aggregate>) {
    let req = ctx.req;
    ctx.page.table(
        id,
        ["what", "between", "when", "amount", "status"],
        all,
        |one| {
            let (when, amount) = match &one.body {
                Body::Booking(booking) => (
                    req.period(booking.request.period),
                    req.money(one.effective_amount()),
                ),
                Body::Exchange(exchange) => (
                    req.exchange_days(&exchange.proposal),
                    req.money(one.head.amount),
                ),
                Body::Labour(labour) => (
                    Text::of(labour.date).exported("date", labour.date),
                    Text::from(say!(req.words, "commons-minutes", minutes = labour.minutes))
                        .exported("minutes", labour.minutes),
                ),
                _ => (req.time(one.head.created_at), req.money(one.head.amount)),
            };
            [
                req.link_to(&one.head)
                    .noted(req.words.term("aggregate", one.kind().as_str())),
                req.cooperatives(&one.head.participants),
                when,
                amount,
                req.aggregate_status(&one.head),
            ]
        },
    );
}

pub(super) fn of_kind(ctx: &mut PageContext<'_>, name: &str, kind: Kind) {
    ctx.section(name);
    ctx.page.say(&format!("commons-{name}"));
    let all = ctx.newest(Filter::Kind(kind, None));
    table(ctx, "dealings", all);
    match (
        kind,
        ctx.caller
            .cooperative()
            .filter(|_| ctx.caller.may(Permission::TakePart)),
    ) {
        (Kind::Booking, _) => ctx
            .page
            .text(ctx.req.link("commons-calendar", path("bookings.ics"))),
        (Kind::MutualAid, Some(_)) => ctx.add_form("mutual_aid_requested", |form| {
            let (need, description) = (
                form.line("need", MAX_NAME),
                form.optional_text("description"),
            );
            Some(FormCommand::record(Fact::AidRequested(AidRequest {
                need: need?,
                description,
            })))
        }),
        (Kind::Labour, Some(own)) => ctx.add_form("labor_contribution_recorded", |form| {
            form.preset("beneficiary", own);
            let (work, beneficiary, date, minutes) = (
                form.line("work", MAX_NAME),
                form.cooperative("beneficiary", |_| true),
                form.parsed("day", Control::Date),
                form.parsed("minutes", Control::Number),
            );
            Some(FormCommand::record(Fact::LabourRecorded(Labour {
                work: work?,
                beneficiary: beneficiary?,
                date: date?,
                minutes: minutes?,
            })))
        }),
        (Kind::Investment, Some(own)) => ctx
            .add_form("infrastructure_investment_proposed", |form| {
                investment(form, own)
            }),
        _ => {}
    }
}

fn investment(form: &mut Form<'_>, recipient: Uuid) -> Option<FormCommand> {
    let req = form.req;
    let domains: Vec<_> = req.read_commons(|state| {
        Some(
            state
                .cooperatives()
                .map(|(id, one)| (id, one.registration.domain.clone()))
                .collect(),
        )
    })?;
    form.preset(
        "shares",
        domains
            .iter()
            .map(|(_, domain)| format!("{domain} 1\n"))
            .collect::<String>(),
    );
    let share = |line: &str| {
        let (domain, weight) = line.trim().split_once(' ')?;
        Some(Share {
            cooperative: domains.iter().find(|one| one.1 == domain)?.0,
            weight: weight.trim().parse().ok()?,
        })
    };
    let (title, description) = (
        form.line("name", MAX_NAME),
        form.optional_text("description"),
    );
    let shares = form.read_by("shares", Control::Area, |text| {
        text.lines().map(share).collect()
    });
    let tranches = form.rows("tranches", 1..=MAX_LIST, |line, _| {
        amount(&req.words, line, req.currency_of(recipient))
    });
    Some(FormCommand::record(Fact::InvestmentProposed(
        InvestmentProposal {
            title: title?,
            description,
            recipient,
            shares: shares?,
            tranches: tranches?,
        },
    )))
}

pub(super) fn costs(ctx: &mut PageContext<'_>) {
    ctx.section("costs");
    ctx.page.say("commons-costs");
    let with_payments = ctx.newest(Filter::WithPayments);
    let is_own = |one: &&Aggregate| ctx.caller.is_among(false, &one.head.participants);
    let of = |head: &Head, payments: &[Payment]| {
        Vec::from_iter(payments.iter().map(|one| (ctx.req.link_to(head), *one)))
    };
    let paid = (with_payments.iter().filter(is_own)).flat_map(|one| of(&one.head, &one.head.paid));
    let paid: Vec<_> = paid.collect();
    let owed = ctx.hub.read(|state| {
        let own = state.in_memory().rev().filter(is_own);
        own.flat_map(|one| of(&one.head, one.head.owed())).collect()
    });
    let req = ctx.req;
    for (id, all) in [("owed", owed), ("paid", paid)] {
        ctx.page.table(
            id,
            ["what", "payer", "payee", "amount"],
            all,
            |(link, Payment { from, to, amount })| {
                [
                    link,
                    req.aggregate_link(from),
                    req.aggregate_link(to),
                    req.money(amount),
                ]
            },
        );
    }
}

pub(super) fn calendar(ctx: &mut PageContext<'_>) {
    let dates = bookings(ctx.req, ctx.hub, &ctx.caller);
    let name = say!(ctx.req.words, "page-bookings");
    ctx.page.attempt(Ok(calendar_of(ctx.req, &name, &dates)));
}

/// Returns the bookings of a group's cooperative, for a member's private calendar.
pub(crate) fn bookings_of(req: &RequestContext, group: &str, wallet: &str) -> Vec<CalendarEvent> {
    let Some(hub) = req.site.hub.as_deref() else {
        return Vec::new();
    };
    let caller = hub
        .cooperative_of(group)
        .and_then(|own| hub.caller(wallet, Some(own)).ok());
    caller.map_or_else(Vec::new, |mut caller| {
        // Calendar services store this link, so it must show only the bookings of the member's own cooperative.
        caller.roles.retain(|role| !role.is_network_wide());
        bookings(req, hub, &caller)
    })
}

fn bookings(req: &RequestContext, hub: &Hub, caller: &Caller) -> Vec<CalendarEvent> {
    let date = |one: &Aggregate| {
        let (id, period) = (one.head.id, one.booking()?.request.period);
        let [at, until] = [period.start, period.end].map(|at| at.timestamp().cast_unsigned());
        let status = match one.head.status {
            Status::Held => EventStatus::Tentative,
            _ if one.slot().is_some() => EventStatus::Confirmed,
            // A program that imported the booking earlier removes it only if it is listed as cancelled.
            Status::Cancelled | Status::Lapsed | Status::Annulled if until > req.now() => {
                EventStatus::Cancelled
            }
            _ => return None,
        };
        Some(CalendarEvent {
            key: id.to_string(),
            at,
            until: Some(until),
            status: Some(status),
            revision: one.head.version.saturating_sub(1),
            summary: one.head.title.clone(),
            url: format!("{}{}", req.site.settings.origin, path(id)),
        })
    };
    let mut dates: Vec<_> = hub.read(|state| {
        let current = state
            .in_memory()
            .filter(|one| one.slot().is_some() && caller.sees(one));
        current.filter_map(date).collect()
    });
    for status in [Status::Cancelled, Status::Lapsed, Status::Annulled] {
        let ended = hub.newest(
            caller,
            Filter::Kind(Kind::Booking, Some(status)),
            MAX_LISTED,
        );
        dates.extend(ended.unwrap_or_default().iter().rev().filter_map(date));
    }
    dates
}
