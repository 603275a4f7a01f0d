//! Describes the terms of each kind of aggregate.

use folkmoot_commons::{
    Aggregate, Body, Cooperative, CostModel, Dispute, Exchange, Money, MutualAid, Resource, Share,
    Uuid,
};
use folkmoot_words::say;

use super::context::PageContext;
use super::network;
use crate::request::RequestContext;
use crate::ui::Text;

type Facts = Vec<(&'static str, Text)>;

fn lines(all: impl IntoIterator<Item = String>) -> Text {
    Text::quote(
        &all.into_iter()
            .collect::<Vec<_>>()
            .join("\n")
            .replace(['\u{2068}', '\u{2069}'], ""),
    )
}

fn whether(req: &RequestContext, is_so: bool) -> Text {
    req.say(if is_so { "whether-yes" } else { "whether-no" })
}

/// Lists who pays how much.
fn split(req: &RequestContext, costs: Vec<(Uuid, Money)>) -> Text {
    lines(costs.into_iter().map(|(payer, amount)| {
        format!(
            "{}: {}",
            req.aggregate_link(payer).text,
            req.money(amount).text
        )
    }))
}

pub(super) fn terms(ctx: &PageContext<'_>, one: &Aggregate) -> Facts {
    let req = ctx.req;
    match &one.body {
        Body::Cooperative(cooperative) => of_cooperative(req, cooperative),
        Body::Member(member) => vec![("role", network::roles(req, &member.roles))],
        Body::Resource(it) => of_resource(req, it),
        Body::Booking(it) => [
            vec![
                ("what", resource_link(ctx, it.request.resource_id)),
                ("when", req.period(it.request.period)),
                ("purpose", Text::quote(&it.request.purpose)),
                ("price", req.money(it.damage.and(one.head.amount))),
                ("damage", req.money(it.damage)),
                ("cost-shares", split(req, one.booking_costs())),
            ],
            conditions(req, it.cost_model),
        ]
        .concat(),
        Body::Exchange(exchange) => of_exchange(ctx, exchange),
        Body::MutualAid(aid) => of_aid(req, one, aid),
        Body::Labour(it) => vec![(
            "when",
            req.calendar_date(it.date).noted(say!(
                req.words,
                "commons-minutes",
                minutes = it.minutes
            )),
        )],
        Body::Investment(it) => {
            let tranches = ticked(
                it.proposal
                    .tranches
                    .iter()
                    .map(|tranche| req.money(*tranche).text),
                it.tranches_paid,
            );
            let shares = one
                .head
                .amount
                .map(|whole| Share::of(whole, &it.proposal.shares));
            vec![
                ("about", Text::quote(&it.proposal.description)),
                ("payee", req.aggregate_link(it.proposal.recipient)),
                ("cost-shares", split(req, shares.unwrap_or_default())),
                ("tranches", tranches),
            ]
        }
        Body::Dispute(it) => of_dispute(ctx, it),
    }
}

/// A former partner can no longer open the resource. The agreement's title still has its name.
fn resource_link(ctx: &PageContext<'_>, id: Uuid) -> Text {
    let resource = ctx.hub.aggregate(&ctx.caller, id);
    resource
        .map(|one| ctx.req.head_link(&one.head))
        .unwrap_or_default()
}

fn ticked(all: impl IntoIterator<Item = String>, done: usize) -> Text {
    lines(
        all.into_iter()
            .zip(1..)
            .map(|(one, nth)| format!("{nth}. {one}{}", if nth <= done { " ✓" } else { "" })),
    )
}

fn conditions(req: &RequestContext, cost: Option<CostModel>) -> Facts {
    let late = cost.and_then(|cost| cost.cancellation).map(|rule| {
        say!(
            req.words,
            "commons-late",
            hours = u32::from(rule.notice_hours),
            percent = u32::from(rule.fee_percent)
        )
    });
    vec![
        ("pledge", req.money(cost.and_then(|cost| cost.deposit))),
        ("cancelling", late.unwrap_or_default().into()),
    ]
}

fn of_cooperative(
    req: &RequestContext,
    Cooperative {
        registration,
        proposed,
        ..
    }: &Cooperative,
) -> Facts {
    let said = |it: &folkmoot_commons::Arrangements| -> Text {
        let mandate = it
            .mandate
            .map_or_else(|| req.say("commons-no-mandate"), |most| req.money(most));
        let Some(group) = req.model.group(&registration.group) else {
            return say!(req.words, "commons-limit-only", mandate = mandate.text).into();
        };
        let stewards = it
            .stewards
            .iter()
            .map(|seat| req.member_name(group, folkmoot_rules::SeatId(*seat)));
        let text = Text::from(say!(
            req.words,
            "commons-arrangements",
            stewards = stewards.collect::<Vec<_>>().join(", "),
            mandate = mandate.text
        ));
        if it.server == req.site.settings.origin {
            text
        } else {
            text.noted(it.server.clone())
        }
    };
    let group = req.group_link(&registration.group);
    let audience = say!(req.words, "sharing-who-sees", group = group.text.as_str());
    let tender = &registration.tender;
    let cent = cosmwasm_std::Coin::new(tender.units_per_cent, &tender.denom);
    // A coin without a display name is spelled out in the exact terms.
    let is_named = req.words.denomination(&tender.denom) != req.words.foreign(&tender.denom);
    let currency = if folkmoot_api::books::is_booked(&cent) {
        say!(
            req.words,
            "commons-paid-in-books",
            currency = tender.currency.to_string()
        )
    } else if is_named {
        format!("{} = {}", tender.currency.cents(1), req.words.money(&cent))
    } else {
        tender.currency.to_string()
    };
    vec![
        (
            "group",
            group.noted(registration.real_domain().unwrap_or_default().to_owned()),
        ),
        ("about", audience.into()),
        ("paid-in", currency.into()),
        ("arrangements", said(&registration.arrangements)),
        ("proposal", proposed.as_ref().map(said).unwrap_or_default()),
    ]
}

fn of_exchange(
    ctx @ PageContext { req, .. }: &PageContext<'_>,
    Exchange {
        proposal,
        deposit,
        steps_done,
    }: &Exchange,
) -> Facts {
    let terms = &proposal.exchange_terms;
    vec![
        ("what", resource_link(ctx, proposal.resource_id)),
        (
            "asked-by",
            req.aggregate_link(proposal.requesting_cooperative),
        ),
        ("when", req.exchange_days(proposal)),
        ("purpose", Text::quote(&proposal.purpose)),
        ("barter", Text::quote(&terms.barter_offered)),
        ("hours", Text::of(terms.labor_exchange_hours)),
        ("pledge", req.money(*deposit)),
        ("insured", whether(req, proposal.insurance_arranged)),
        ("steps", ticked(proposal.steps.clone(), *steps_done)),
    ]
}

fn of_resource(req: &RequestContext, it: &Resource) -> Facts {
    [
        vec![
            ("about", Text::quote(&it.description)),
            (
                "address",
                lines(it.location.iter().map(|place| place.address.clone())),
            ),
        ],
        vec![
            (
                "access",
                req.words.term("access", it.access_model.as_str()).into(),
            ),
            ("price", req.rate(it)),
        ],
        conditions(req, it.cost_model),
        vec![("requirement", lines(it.requirements.clone()))],
    ]
    .concat()
}

fn of_aid(req: &RequestContext, one: &Aggregate, aid: &MutualAid) -> Facts {
    let offers = aid
        .offers
        .iter()
        .filter(|(id, _)| aid.helper.is_none_or(|helper| helper == **id));
    let offers = offers.map(|(id, offer)| {
        format!(
            "{}: {} {}",
            req.aggregate_link(*id).text,
            offer.help,
            req.money(offer.amount).text
        )
    });
    vec![
        ("asked-by", req.aggregate_link(one.head.home)),
        ("about", Text::quote(&aid.request.description)),
        ("offers", lines(offers)),
    ]
}

fn of_dispute(ctx @ PageContext { req, .. }: &PageContext<'_>, it: &Dispute) -> Facts {
    let about = ctx
        .hub
        .aggregate(&ctx.caller, it.complaint.about)
        .map(|about| req.aggregate_link(about.head.id));
    let way_out = it.resolution.iter().flat_map(|way| {
        [
            ("agreement", Text::quote(&way.agreement)),
            ("annuls", whether(req, way.annul)),
        ]
    });
    [("about", about.unwrap_or_default())]
        .into_iter()
        .chain(way_out)
        .collect()
}
