//! The pages that list aggregates, with the forms for adding to them.

use folkmoot_commons::{
    Aggregate, AidRequest, Body, Caller, Fact, InvestmentProposal, Kind, Labour, MAX_LIST,
    MAX_NAME, Payment, Permission, Share, Status, Uuid,
};
use folkmoot_hub::Hub;
use folkmoot_words::say;

use super::desk::{Desk, Wish, path};
use super::fields::amount;
use crate::told::{Date, DateStatus, calendar_of};
use crate::ui::{Control, Form, Text};
use crate::visit::Visit;

pub(super) fn overview(desk: &mut Desk<'_>) {
    desk.section("commons");
    let visit = desk.visit;
    desk.page.say("commons-about");
    let Some(own) = desk.caller.cooperative() else {
        desk.page.say("commons-unregistered");
        return desk
            .page
            .buttons([visit.link("page-network", path("network"))]);
    };
    if !desk.caller.may(Permission::TakePart) {
        desk.page
            .buttons([visit.link("commons-enrol", path("profile"))]);
    }
    let waits = |one: &&Aggregate| {
        one.head.awaiting.contains(&own)
            || one
                .head
                .motion
                .as_ref()
                .is_some_and(|motion| motion.deciders.contains(&own))
            || one.head.status == Status::Open && desk.caller.sees(one)
    };
    let waiting = desk
        .hub
        .read(|state| state.all().iter().filter(waits).cloned().collect());
    table(desk, "awaited", waiting);
}

pub(super) fn table(desk: &mut Desk<'_>, id: &'static str, all: Vec<Aggregate>) {
    let visit = desk.visit;
    desk.page.table(
        id,
        ["what", "between", "when", "amount", "status"],
        all,
        |one| {
            let (when, amount) = match &one.body {
                Body::Booking(booking) => (
                    visit.period(booking.request.period),
                    visit.money(one.effective_amount()),
                ),
                Body::Exchange(exchange) => (
                    visit.exchange_days(&exchange.proposal),
                    visit.money(one.head.amount),
                ),
                Body::Labour(labour) => (
                    Text::of(labour.date).exported("date", labour.date),
                    Text::from(say!(
                        visit.words,
                        "commons-minutes",
                        minutes = labour.minutes
                    ))
                    .exported("minutes", labour.minutes),
                ),
                _ => (
                    visit.time(one.head.created_at),
                    visit.money(one.head.amount),
                ),
            };
            [
                visit
                    .aggregate_link(one.head.id)
                    .noted(visit.words.term("aggregate", one.kind().as_str())),
                visit.cooperatives(&one.head.participants),
                when,
                amount,
                visit.stage(&one.head),
            ]
        },
    );
}

pub(super) fn of_kind(desk: &mut Desk<'_>, name: &str, kind: Kind) {
    desk.section(name);
    desk.page.say(&format!("commons-{name}"));
    table(desk, "dealings", desk.all(kind));
    match (
        kind,
        desk.caller
            .cooperative()
            .filter(|_| desk.caller.may(Permission::TakePart)),
    ) {
        (Kind::Booking, _) => desk
            .page
            .text(desk.visit.link("commons-calendar", path("bookings.ics"))),
        (Kind::MutualAid, Some(_)) => desk.ask("mutual_aid_requested", |form| {
            let (need, description) = (form.line("need", MAX_NAME), form.remark("description"));
            Some(Wish::record(Fact::AidRequested(AidRequest {
                need: need?,
                description,
            })))
        }),
        (Kind::Labour, Some(own)) => desk.ask("labor_contribution_recorded", |form| {
            form.preset("beneficiary", own);
            let (work, beneficiary, date, minutes) = (
                form.line("work", MAX_NAME),
                form.cooperative("beneficiary", |_| true),
                form.parsed("day", Control::Date),
                form.parsed("minutes", Control::Number),
            );
            Some(Wish::record(Fact::LabourRecorded(Labour {
                work: work?,
                beneficiary: beneficiary?,
                date: date?,
                minutes: minutes?,
            })))
        }),
        (Kind::Investment, Some(own)) => desk.ask("infrastructure_investment_proposed", |form| {
            investment(form, own)
        }),
        _ => {}
    }
}

fn investment(form: &mut Form<'_>, recipient: Uuid) -> Option<Wish> {
    let visit = form.visit;
    let domains: Vec<_> = visit.in_commons(|state| {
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
    let (title, description) = (form.line("name", MAX_NAME), form.remark("description"));
    let shares = form.read_by("shares", Control::Area, |text| {
        text.lines().map(share).collect()
    });
    let tranches = form.rows("tranches", 1..=MAX_LIST, |line, _| {
        amount(&visit.words, line, visit.currency_of(recipient))
    });
    Some(Wish::record(Fact::InvestmentProposed(InvestmentProposal {
        title: title?,
        description,
        recipient,
        shares: shares?,
        tranches: tranches?,
    })))
}

pub(super) fn costs(desk: &mut Desk<'_>) {
    desk.section("costs");
    desk.page.say("commons-costs");
    let (mut owed, mut paid) = (Vec::new(), Vec::new());
    desk.hub.read(|state| {
        for Aggregate { head, .. } in state
            .all()
            .iter()
            .rev()
            .filter(|one| desk.caller.is_among(false, &one.head.participants))
        {
            owed.extend(head.owed().iter().map(|payment| (head.id, *payment)));
            paid.extend(head.paid.iter().map(|payment| (head.id, *payment)));
        }
    });
    let visit = desk.visit;
    for (id, all) in [("owed", owed), ("paid", paid)] {
        desk.page.table(
            id,
            ["what", "payer", "payee", "amount"],
            all,
            |(id, Payment { from, to, amount })| {
                [
                    visit.aggregate_link(id),
                    visit.aggregate_link(from),
                    visit.aggregate_link(to),
                    visit.money(amount),
                ]
            },
        );
    }
}

pub(super) fn calendar(desk: &mut Desk<'_>) {
    let dates = bookings(desk.visit, desk.hub, &desk.caller);
    let name = say!(desk.visit.words, "page-bookings");
    desk.page
        .attempt(Ok(calendar_of(desk.visit, &name, &dates)));
}

/// Returns the bookings of a group's cooperative, for a member's private calendar.
pub(crate) fn bookings_of(visit: &Visit, group: &str, wallet: &str) -> Vec<Date> {
    let Some(hub) = visit.site.hub.as_deref() else {
        return Vec::new();
    };
    let caller = hub
        .cooperative_of(group)
        .and_then(|own| hub.caller(wallet, Some(own)).ok());
    caller.map_or_else(Vec::new, |mut caller| {
        // Calendar services store this link, so it must show only the bookings of the member's own cooperative.
        caller.roles.retain(|role| !role.is_network_wide());
        bookings(visit, hub, &caller)
    })
}

fn bookings(visit: &Visit, hub: &Hub, caller: &Caller) -> Vec<Date> {
    let date = |one: &Aggregate| {
        let (id, period) = (one.head.id, one.booking()?.request.period);
        let [at, until] = [period.start, period.end].map(|at| at.timestamp().cast_unsigned());
        let status = match one.head.status {
            Status::Held => DateStatus::Tentative,
            _ if one.slot().is_some() => DateStatus::Confirmed,
            // A program that imported the booking earlier removes it only if it is listed as cancelled.
            Status::Cancelled | Status::Lapsed | Status::Annulled if until > visit.now() => {
                DateStatus::Cancelled
            }
            _ => return None,
        };
        Some(Date {
            key: id.to_string(),
            at,
            until: Some(until),
            status,
            revision: one.head.version.saturating_sub(1),
            summary: one.head.title.clone(),
            url: format!("{}{}", visit.site.settings.origin, path(id)),
        })
    };
    hub.read(|state| {
        let own = state.of(Kind::Booking).filter(|one| caller.sees(one));
        own.filter_map(date).collect()
    })
}
