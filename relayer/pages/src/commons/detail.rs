//! The screen of one booking, exchange or other aggregate: its terms, each cooperative's decision and the next steps.

use askama::Template;
use folkmoot_commons::{Aggregate, Head, Motion, Status};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::audit_trail::{self, Verify};
use super::borrowers;
use super::context::{PageContext, path};
use super::lists;
use super::payments::{Transfers, own_books};
use super::steps::{self, Steps};
use super::terms::terms;
use crate::describe::status;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, Facts, Icon, Link, ProposalCard, Text, Timeline, Tone};

#[derive(Template)]
#[template(path = "screens/agreement.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    kind: String,
    title: String,
    status: Chip,
    confirmation: Option<Confirmation>,
    transfer: Option<Transfer>,
    facts: Facts,
    deciders: Vec<ProposalCard>,
    disputes: Vec<ProposalCard>,
    next_steps: Steps<'v>,
    rare_steps: Steps<'v>,
    contact: Option<Contact>,
    timeline: Timeline,
    verify: Verify<'v>,
}

/// The lead of a booking that still lies ahead.
struct Confirmation {
    icon: Icon,
    headline: String,
    when: String,
    calendar: Option<Link>,
}

/// The approved payments whose bank transfers the payee hasn't confirmed.
struct Transfer {
    sentences: Vec<String>,
    books: Option<Link>,
}

/// The other side of a booking. Members' email addresses are private, so this has the cooperative's public details.
struct Contact {
    avatar: Avatar,
    name: Link,
    domain: Option<String>,
    stewards: Vec<String>,
    /// Where the resource is.
    address: Option<String>,
}

pub(super) async fn show(ctx: &mut PageContext<'_>, aggregate: &Aggregate) -> Result<(), Refusal> {
    let req = ctx.req;
    let head = &aggregate.head;
    let kind = req.words.term("aggregate", aggregate.kind().as_str());
    let title = req.aggregate_link(head.id).text;
    ctx.begin(format!("{kind}: {title}"));
    if ctx.hub.read(|state| state.has_lost_days(aggregate)) {
        ctx.page.warning(req.t("share-days-lost"));
    }
    let confirmation = Confirmation::of(req, aggregate);
    let mut facts = facts(ctx, aggregate);
    if aggregate.booking().is_some() {
        facts.insert(0, ("booked-by", borrowers::booker(ctx, head).await?.into()));
    }
    let transfer = Transfer::of(ctx, head);
    let is_booked = confirmation.is_some() && head.status == Status::Confirmed;
    facts.retain(|(name, _)| match *name {
        "status" => false,
        "when" => confirmation.is_none(),
        // The booker and the contact name both sides.
        "between" => aggregate.booking().is_none(),
        // A single payer's line has the whole amount.
        "amount" => aggregate.booking_costs().len() != 1,
        // For a confirmed booking, these are about the hand-over.
        "awaiting" | "lapses" => !is_booked,
        _ => true,
    });
    let deciders = (head.motion.as_ref()).map(|motion| deciders(ctx, head, motion));
    let events = audit_trail::events(ctx, aggregate).await?;
    let mut steps = steps::build(ctx, aggregate, &events);
    let disputes = disputes(ctx, head);
    let (timeline, verify) = audit_trail::build(ctx, aggregate, events).await?;
    let screen = Screen {
        req,
        kind,
        title,
        status: match transfer {
            Some(_) => Chip::new(req.t("share-being-paid"), Tone::Warn),
            None => req.status_of(head),
        },
        transfer,
        confirmation,
        facts: req.facts(facts),
        deciders: deciders.unwrap_or_default(),
        disputes,
        next_steps: steps.take_open(),
        rare_steps: steps,
        contact: Contact::of(ctx, aggregate),
        timeline,
        verify,
    };
    ctx.page.screen(&screen);
    Ok(())
}

/// Returns the aggregate's status and terms.
pub(super) fn facts(ctx: &PageContext<'_>, aggregate: &Aggregate) -> Vec<(&'static str, Text)> {
    let req = ctx.req;
    let head = &aggregate.head;
    let first = [
        ("status", req.aggregate_status(head)),
        ("between", req.cooperatives(&head.participants)),
        ("amount", req.money(aggregate.effective_amount())),
    ];
    let last = [
        ("awaiting", req.cooperatives(&head.awaiting)),
        (
            "lapses",
            head.lapses_at.map(|at| req.time(at)).unwrap_or_default(),
        ),
    ];
    first
        .into_iter()
        .chain(terms(ctx, aggregate))
        .chain(last)
        .collect()
}

pub(super) fn disputes(ctx: &mut PageContext<'_>, head: &Head) -> Vec<ProposalCard> {
    let audience = ctx.hub.audience(&ctx.caller);
    let disputes: Vec<_> = ctx.hub.read(|state| {
        let all = state.disputes(head.id);
        all.filter(|dispute| ctx.caller.sees(dispute) && audience.admits(dispute))
            .cloned()
            .collect()
    });
    lists::export(ctx, "disputed", &disputes);
    (disputes
        .iter()
        .map(|dispute| ctx.req.aggregate_card(dispute)))
    .collect()
}

/// Lists each cooperative that has to decide, with its proposal once there is one.
fn deciders(ctx: &mut PageContext<'_>, head: &Head, motion: &Motion) -> Vec<ProposalCard> {
    let req = ctx.req;
    let hub = ctx.hub;
    let rows = motion.deciders.iter().map(|&id| {
        let payment = motion.payments.iter().find(|payment| payment.from == id);
        let group = req.read_commons(|state| req.any_group(state.group_of(id)?));
        let (link, status) = match group.zip(hub.deciding(motion, id)) {
            Some((group, vote)) => {
                let link = match req
                    .model
                    .group(group.address())
                    .and(group.proposal(vote.view.proposal))
                {
                    Some(readable) => req.proposal_link(group, readable),
                    None => req.say("private-vote"),
                };
                (
                    link,
                    Some((
                        status::cell(req, group, &vote),
                        status::chip(req, group, &vote),
                    )),
                )
            }
            None if hub.payment_within_limit(head, id).is_some() => {
                (req.say("share-within-limit"), None)
            }
            None if payment.is_some() => (req.say("commons-payment-not-proposed"), None),
            None => (req.say("commons-not-proposed"), None),
        };
        let pays = req.money(payment.map(|payment| payment.amount));
        (req.aggregate_link(id), pays, link, status)
    });
    let rows = rows.collect::<Vec<_>>();
    let columns = ["cooperative", "pays", "proposal", "status"];
    (ctx.page).export(
        "deciders",
        columns,
        rows.clone(),
        |(name, pays, link, status)| {
            let status = status.map(|(cell, _)| cell);
            [name, pays, link, status.unwrap_or_default()]
        },
    );
    let cards = rows.into_iter().map(|(name, pays, link, status)| {
        let pays = Some(pays.text).filter(|amount| !amount.is_empty());
        let pays = pays.map(|amount| say!(req.words, "share-pays", amount = amount));
        ProposalCard {
            avatar: Some(Avatar::group(&name.text)),
            title: Link {
                label: name.text,
                href: Some(link.href)
                    .filter(|href| !href.is_empty())
                    .unwrap_or(name.href),
            },
            details: pays.into_iter().chain([link.text]).collect(),
            bar: None,
            chip: status.map(|(_, chip)| chip),
            action: None,
        }
    });
    cards.collect()
}

impl Transfer {
    fn of(ctx: &PageContext<'_>, head: &Head) -> Option<Self> {
        let req = ctx.req;
        let mut sentences = Vec::new();
        for (payment, has_arrived) in Transfers::new(req).of(head) {
            if !has_arrived && ctx.caller.is_among(false, &[payment.from, payment.to]) {
                sentences.push(say!(
                    req.words,
                    "share-transfer-awaited",
                    amount = req.money(payment.amount).text,
                    from = req.aggregate_link(payment.from).text,
                    to = req.aggregate_link(payment.to).text
                ));
            }
        }
        (!sentences.is_empty()).then(|| Self {
            sentences,
            books: own_books(req, &ctx.caller),
        })
    }
}

impl Confirmation {
    fn of(req: &RequestContext, aggregate: &Aggregate) -> Option<Self> {
        let head = &aggregate.head;
        let period = aggregate.booking()?.request.period;
        let names = req.cooperatives(&head.awaiting).text;
        let (icon, headline) = match head.status {
            Status::Confirmed => (Icon::Check, req.t("share-booked")),
            Status::Held => (Icon::Clock, say!(req.words, "share-held", names = names)),
            Status::Waiting => (Icon::Clock, req.t("share-waiting")),
            _ => return None,
        };
        let file = path(format!("{}/booking.ics", head.id));
        Some(Self {
            icon,
            headline,
            when: req.period(period).text,
            calendar: (aggregate.slot()).map(|_| req.nav_link("share-add-to-calendar", file)),
        })
    }
}

impl Contact {
    fn of(ctx: &PageContext<'_>, aggregate: &Aggregate) -> Option<Self> {
        let req = ctx.req;
        let head = &aggregate.head;
        let resource = aggregate.booking()?.request.resource_id;
        let other = if ctx.caller.cooperative() == Some(head.home) {
            head.initiator.cooperative
        } else {
            head.home
        };
        let registration =
            req.read_commons(|state| Some(state.cooperative(other).ok()?.registration.clone()))?;
        let group = req.model.group(&registration.group);
        let stewards = (registration.arrangements.stewards.iter())
            .filter_map(|seat| group?.state.seats.get(SeatId(*seat)))
            .filter(|seat| seat.left_at.is_none());
        let resource = ctx.hub.aggregate(&ctx.caller, resource).ok();
        let place = (resource.as_ref()).and_then(|offer| offer.resource()?.location.as_ref());
        let name = req.aggregate_link(other);
        Some(Self {
            avatar: Avatar::group(&name.text),
            name: Link {
                label: name.text,
                href: group.map_or(name.href, |group| paths::group(group.address())),
            },
            domain: registration.real_domain().map(str::to_owned),
            stewards: stewards.map(|seat| req.words.foreign(&seat.name)).collect(),
            address: (place.filter(|place| !place.address.is_empty()))
                .map(|place| req.words.foreign(&place.address)),
        })
    }
}
