//! The screens that list agreements and costs, with the forms for adding to them.

use askama::Template;
use folkmoot_commons::{
    Aggregate, AidRequest, Caller, Fact, Head, InvestmentProposal, Kind, Labour, MAX_LIST,
    MAX_NAME, Payment, Permission, Share, Status, Uuid,
};
use folkmoot_hub::{Filter, Hub};
use folkmoot_words::say;

use super::context::{FormCommand, MAX_LISTED, PageContext, path};
use super::fields::amount;
use super::payments::{Transfers, own_books};
use crate::query::Query;
use crate::request::RequestContext;
use crate::ui::icalendar::{CalendarEvent, EventStatus, calendar as calendar_of};
use crate::ui::{Avatar, Control, EmptyState, Form, Icon, Link, Pager, ProposalCard, Text};

#[derive(Template)]
#[template(path = "screens/agreements.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    title: String,
    lead: String,
    action: Option<Link>,
    is_searchable: bool,
    lists: Vec<List<'v>>,
    /// The form that adds to the list, with its heading.
    form: Option<(String, Form<'v>)>,
}

struct List<'v> {
    id: &'static str,
    title: Option<String>,
    cards: Vec<ProposalCard>,
    pager: Pager,
    /// Shown if there are no cards. Without it, an empty list is left out.
    empty: Option<EmptyState>,
    forms: Vec<Form<'v>>,
    link: Option<Link>,
}

/// Exports everything that the caller's cooperative has yet to answer, whoever may do so.
pub(super) fn export_awaited(ctx: &mut PageContext<'_>) {
    let Some(own) = ctx.caller.cooperative() else {
        return;
    };
    let audience = ctx.hub.audience(&ctx.caller);
    let waits = |aggregate: &&Aggregate| {
        let mut deciders = aggregate
            .head
            .motion
            .iter()
            .flat_map(|motion| &motion.deciders);
        aggregate.head.awaiting.contains(&own)
            || deciders.any(|decider| *decider == own)
            || aggregate.head.status == Status::Open
                && ctx.caller.sees(aggregate)
                && audience.admits(aggregate)
    };
    // One row is enough to offer the export.
    let is_asked_for = ctx.req.query_param("table") == "awaited";
    let limit = if is_asked_for { usize::MAX } else { 1 };
    let mut waiting: Vec<Aggregate> = ctx.hub.read(|state| {
        // Open requests for aid may have left memory, so they are listed separately.
        let is_open_aid = |aggregate: &Aggregate| {
            aggregate.kind() == Kind::MutualAid && aggregate.head.status == Status::Open
        };
        let others = state
            .in_memory()
            .filter(|aggregate| !is_open_aid(aggregate));
        others.filter(waits).take(limit).cloned().collect()
    });
    if is_asked_for {
        let open_aid = ctx.newest(Filter::Kind(Kind::MutualAid, Some(Status::Open)));
        waiting.extend(open_aid.into_iter().rev());
    }
    waiting.sort_by_key(|aggregate| aggregate.head.created_at);
    export(ctx, "awaited", &waiting);
}

pub(super) fn export(ctx: &mut PageContext<'_>, id: &'static str, all: &[Aggregate]) {
    let req = ctx.req;
    let columns = ["what", "between", "when", "amount", "status"];
    ctx.page.export(id, columns, all, |aggregate| {
        let (when, amount) = req.time_and_amount(aggregate);
        [
            req.head_link(&aggregate.head)
                .noted(req.words.term("aggregate", aggregate.kind().as_str())),
            req.cooperatives(&aggregate.head.participants),
            when,
            amount,
            req.aggregate_status(&aggregate.head),
        ]
    });
}

pub(super) fn of_kind(ctx: &mut PageContext<'_>, name: &str, kind: Kind) {
    ctx.section(name);
    let req = ctx.req;
    let mut all = ctx.newest(Filter::Kind(kind, None));
    let sought = Query::new(req.query_param("search"));
    let is_searchable = !all.is_empty();
    all.retain(|dealing| sought.matches(&[&dealing.head.title]));
    export(ctx, "dealings", &all);
    let (shown, pager) = ctx.page.paginate("dealings", all);
    let cards = shown.iter().map(|dealing| {
        let mut card = req.aggregate_card(dealing);
        let between = req.cooperatives(&dealing.head.participants).text;
        card.details.insert(0, between);
        card.avatar = Some(Avatar::group(&req.aggregate_link(dealing.head.home).text));
        card
    });
    let empty = EmptyState {
        icon: Icon::Inbox,
        text: req.t(if is_searchable {
            "share-no-match"
        } else {
            "none-dealings"
        }),
        action: matches!(kind, Kind::Booking | Kind::Exchange)
            .then(|| req.nav_link("page-find", "/commons")),
    };
    let form = form_for(ctx, kind);
    ctx.page.screen(&Screen {
        req,
        title: req.words.term("page", name),
        lead: req.words.term("commons", name),
        action: (kind == Kind::Booking)
            .then(|| req.nav_link("commons-calendar", path("bookings.ics"))),
        is_searchable,
        lists: vec![List {
            id: "dealings",
            title: None,
            cards: cards.collect(),
            pager,
            empty: Some(empty),
            forms: Vec::new(),
            link: None,
        }],
        form,
    });
}

/// Returns the form that starts an agreement of this kind, with its heading.
fn form_for<'v>(ctx: &mut PageContext<'v>, kind: Kind) -> Option<(String, Form<'v>)> {
    let own = (ctx.caller.cooperative()).filter(|_| ctx.caller.may(Permission::TakePart))?;
    let partners = ctx.hub.partners(&ctx.caller);
    let form = match kind {
        Kind::MutualAid => ctx.form("mutual_aid_requested", |form| {
            let need = form.line("need", MAX_NAME);
            let description = form.optional_text("description");
            Some(FormCommand::record(Fact::AidRequested(AidRequest {
                need: need?,
                description,
            })))
        }),
        Kind::Labour => ctx.form("labor_contribution_recorded", |form| {
            form.preset("beneficiary", own);
            let work = form.line("work", MAX_NAME);
            let beneficiary = form.cooperative("beneficiary", partners.iter().copied());
            let date = form.parsed("day", Control::Date);
            let minutes = form.parsed("minutes", Control::Number);
            Some(FormCommand::record(Fact::LabourRecorded(Labour {
                work: work?,
                beneficiary: beneficiary?,
                date: date?,
                minutes: minutes?,
            })))
        }),
        Kind::Investment => ctx.form("infrastructure_investment_proposed", |form| {
            investment(form, own, &partners)
        }),
        _ => return None,
    };
    ctx.page.check(&form);
    Some((ctx.req.words.term("share-new", kind.as_str()), form))
}

/// Returns a distinct name for each cooperative, by which a line of text can refer to it.
fn distinct_names(req: &RequestContext, partners: &[Uuid]) -> Vec<(Uuid, String)> {
    let mut names: Vec<(Uuid, String)> = Vec::new();
    for &id in partners {
        let name = req.read_commons(|state| Some(state.get(id)?.head.title.clone()));
        let mut name = name.unwrap_or_default();
        if names.iter().any(|(_, earlier)| *earlier == name) {
            name = format!("{name} ({})", names.len() + 1);
        }
        names.push((id, name));
    }
    names
}

fn investment(form: &mut Form<'_>, recipient: Uuid, partners: &[Uuid]) -> Option<FormCommand> {
    let req = form.req;
    let names = distinct_names(req, partners);
    let equal: Vec<_> = names.iter().map(|(_, name)| format!("{name} 1")).collect();
    form.preset("shares", equal.join("\n"));
    let share = |line: &str| {
        let (name, weight) = line.trim().rsplit_once(' ')?;
        Some(Share {
            cooperative: names.iter().find(|(_, known)| known == name.trim())?.0,
            weight: weight.parse().ok()?,
        })
    };
    let title = form.line("name", MAX_NAME);
    let description = form.optional_text("description");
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
    let with_payments = ctx.newest(Filter::WithPayments);
    let is_own = |aggregate: &&Aggregate| ctx.caller.is_among(false, &aggregate.head.participants);
    let of = |head: &Head, payments: &[Payment]| {
        payments
            .iter()
            .map(|payment| (ctx.req.head_link(head), *payment))
            .collect::<Vec<_>>()
    };
    let mut transfers = Transfers::new(ctx.req);
    let mut paid = Vec::new();
    let mut on_the_way = Vec::new();
    for head in with_payments
        .iter()
        .filter(is_own)
        .map(|aggregate| &aggregate.head)
    {
        for (payment, has_arrived) in transfers.of(head) {
            let list = if has_arrived {
                &mut paid
            } else {
                &mut on_the_way
            };
            list.push((ctx.req.head_link(head), payment));
        }
    }
    let owed = ctx.hub.read(|state| {
        let own = state.in_memory().rev().filter(is_own);
        own.flat_map(|aggregate| of(&aggregate.head, aggregate.head.owed()))
            .collect()
    });
    let req = ctx.req;
    let nothing_owed = EmptyState {
        icon: Icon::Check,
        text: req.t("none-owed"),
        action: None,
    };
    let nothing_owed = on_the_way.is_empty().then_some(nothing_owed);
    let books = own_books(req, &ctx.caller).filter(|_| !on_the_way.is_empty());
    let settle = settlement_forms(ctx);
    let lists = vec![
        List {
            forms: settle,
            link: ctx
                .caller
                .cooperative()
                .and_then(|own| super::limit::link(req, own)),
            ..payments(ctx, "owed", owed, nothing_owed)
        },
        List {
            link: books,
            ..payments(ctx, "being-paid", on_the_way, None)
        },
        payments(ctx, "paid", paid, None),
    ];
    ctx.page.screen(&Screen {
        req,
        title: req.t("page-costs"),
        lead: req.t("commons-costs"),
        action: None,
        is_searchable: false,
        lists,
        form: None,
    });
}

/// Returns a button for each payee to whom the caller's cooperative can pay several costs with one vote and one transfer.
fn settlement_forms<'v>(ctx: &mut PageContext<'v>) -> Vec<Form<'v>> {
    let req = ctx.req;
    let own = ctx
        .caller
        .cooperative()
        .filter(|_| ctx.caller.may(Permission::TakePart));
    let Some((own, group)) = own.and_then(|own| Some((own, req.group_of_cooperative(own)?))) else {
        return Vec::new();
    };
    let mut forms = Vec::new();
    for settlement in ctx.hub.settlements(own) {
        let payment = settlement.payment;
        let mut form = Form::about(req, "put-to-vote", payment.to);
        form.relabel(say!(
            req.words,
            "share-pay-together",
            count = settlement.costs,
            amount = req.money(payment.amount).text,
            to = req.aggregate_link(payment.to).text
        ));
        let command = FormCommand::Propose(group.clone(), settlement.proposal);
        ctx.command = form.submitted(Some(command)).or(ctx.command.take());
        forms.push(form);
    }
    forms
}

fn payments<'v>(
    ctx: &mut PageContext<'v>,
    id: &'static str,
    all: Vec<(Text, Payment)>,
    empty: Option<EmptyState>,
) -> List<'v> {
    let req = ctx.req;
    let columns = ["what", "payer", "payee", "amount"];
    ctx.page.export(id, columns, &all, |(link, payment)| {
        let [from, to] = [payment.from, payment.to].map(|id| req.aggregate_link(id));
        [link.clone(), from, to, req.money(payment.amount)]
    });
    let (shown, pager) = ctx.page.paginate(id, all);
    let cards = shown.into_iter().map(|(link, payment)| {
        let [from, to] = [payment.from, payment.to].map(|id| req.aggregate_link(id).text);
        let amount = req.money(payment.amount).text;
        ProposalCard {
            avatar: Some(Avatar::group(&from)),
            details: vec![say!(
                req.words,
                "share-payment",
                amount = amount,
                from = from,
                to = to
            )],
            ..ProposalCard::new(Link::from(link))
        }
    });
    List {
        id,
        title: Some(req.words.term("table", id)),
        cards: cards.collect(),
        pager,
        empty,
        forms: Vec::new(),
        link: None,
    }
}

/// Answers with one booking as a calendar file, together with the other current dates of its series.
pub(super) fn calendar_of_one(ctx: &mut PageContext<'_>, booking: &Aggregate) {
    let req = ctx.req;
    let series = |booking: &Aggregate| booking.booking()?.request.series_id;
    let mut dates: Vec<_> = event(req, booking).into_iter().collect();
    if series(booking).is_some() {
        ctx.hub.read(|state| {
            let others = state.in_memory().filter(|other| {
                series(other) == series(booking)
                    && other.head.id != booking.head.id
                    && ctx.caller.sees(other)
            });
            dates.extend(others.filter_map(|other| event(req, other)));
        });
    }
    (ctx.page).attempt(Ok(calendar_of(req, &booking.head.title, &dates)));
}

pub(super) fn calendar(ctx: &mut PageContext<'_>) {
    let dates = bookings(ctx.req, ctx.hub, &ctx.caller);
    let name = say!(ctx.req.words, "page-bookings");
    ctx.page.attempt(Ok(calendar_of(ctx.req, &name, &dates)));
}

/// Returns the bookings of a group's cooperative, for a member's private calendar.
pub(crate) fn bookings_of(req: &RequestContext, group: &str, wallet: &str) -> Vec<CalendarEvent> {
    let Some(hub) = req.site.commons() else {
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
    let date = |booking: &Aggregate| event(req, booking);
    let mut dates: Vec<_> = hub.read(|state| {
        let current = state
            .in_memory()
            .filter(|booking| booking.slot().is_some() && caller.sees(booking));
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

fn event(req: &RequestContext, booking: &Aggregate) -> Option<CalendarEvent> {
    let id = booking.head.id;
    let period = booking.booking()?.request.period;
    let [at, until] = [period.start, period.end].map(|at| at.timestamp().cast_unsigned());
    let status = match booking.head.status {
        Status::Held => EventStatus::Tentative,
        _ if booking.slot().is_some() => EventStatus::Confirmed,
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
        revision: booking.head.version.saturating_sub(1),
        place: String::new(),
        summary: booking.head.title.clone(),
        url: format!("{}{}", req.site.settings.origin, path(id)),
    })
}
