//! Describes the terms of each kind of aggregate.

use folkmoot_commons::{
    Aggregate, Body, Cooperative, CostModel, Dispute, Exchange, MutualAid, Resource, Share,
};
use folkmoot_words::say;

use super::desk::Desk;
use super::{network, resources};
use crate::ui::Text;
use crate::visit::Visit;

type Facts = Vec<(&'static str, Text)>;

fn lines(all: impl IntoIterator<Item = String>) -> Text {
    Text::quote(
        &all.into_iter()
            .collect::<Vec<_>>()
            .join("\n")
            .replace(['\u{2068}', '\u{2069}'], ""),
    )
}

fn whether(visit: &Visit, is_so: bool) -> Text {
    visit.say(if is_so { "whether-yes" } else { "whether-no" })
}

pub(super) fn terms(desk: &Desk<'_>, one: &Aggregate) -> Facts {
    let visit = desk.visit;
    let shares = |shares: &[Share]| {
        lines(
            one.head
                .amount
                .iter()
                .flat_map(|whole| Share::of(*whole, shares))
                .map(|(id, share)| {
                    format!(
                        "{}: {}",
                        visit.aggregate_link(id).text,
                        visit.money(share).text
                    )
                }),
        )
    };
    match &one.body {
        Body::Cooperative(cooperative) => of_cooperative(visit, cooperative),
        Body::Member(member) => vec![("role", network::roles(visit, &member.roles))],
        Body::Resource(it) => of_resource(visit, it),
        Body::Booking(it) => [
            vec![
                ("what", visit.aggregate_link(it.request.resource_id)),
                ("when", visit.period(it.request.period)),
                ("purpose", Text::quote(&it.request.purpose)),
                ("cost-shares", shares(&it.request.shares)),
                ("damage", visit.money(it.damage)),
            ],
            conditions(visit, it.cost_model),
        ]
        .concat(),
        Body::Exchange(exchange) => of_exchange(visit, exchange),
        Body::MutualAid(aid) => of_aid(visit, one, aid),
        Body::Labour(it) => vec![(
            "when",
            Text::of(it.date).noted(say!(visit.words, "commons-minutes", minutes = it.minutes)),
        )],
        Body::Investment(it) => {
            let tranches = ticked(
                it.proposal
                    .tranches
                    .iter()
                    .map(|tranche| visit.money(*tranche).text),
                it.tranches_paid,
            );
            vec![
                ("about", Text::quote(&it.proposal.description)),
                ("payee", visit.aggregate_link(it.proposal.recipient)),
                ("cost-shares", shares(&it.proposal.shares)),
                ("tranches", tranches),
            ]
        }
        Body::Dispute(it) => of_dispute(desk, it),
    }
}

fn ticked(all: impl IntoIterator<Item = String>, done: usize) -> Text {
    lines(
        all.into_iter()
            .zip(1..)
            .map(|(one, nth)| format!("{nth}. {one}{}", if nth <= done { " ✓" } else { "" })),
    )
}

fn conditions(visit: &Visit, cost: Option<CostModel>) -> Facts {
    let late = cost.and_then(|cost| cost.cancellation).map(|rule| {
        say!(
            visit.words,
            "commons-late",
            hours = u32::from(rule.notice_hours),
            percent = u32::from(rule.fee_percent)
        )
    });
    vec![
        ("pledge", visit.money(cost.and_then(|cost| cost.deposit))),
        ("cancelling", late.unwrap_or_default().into()),
    ]
}

fn of_cooperative(
    visit: &Visit,
    Cooperative {
        registration,
        proposed,
        ..
    }: &Cooperative,
) -> Facts {
    let said = |it: &folkmoot_commons::Arrangements| {
        let seat = |seat: &u32| {
            visit.model.group(&registration.group).map_or_else(
                || seat.to_string(),
                |group| visit.seat_link(group, folkmoot_rules::SeatId(*seat)).text,
            )
        };
        let mandate = it
            .mandate
            .map_or_else(|| visit.say("commons-no-mandate"), |most| visit.money(most));
        Text::from(say!(
            visit.words,
            "commons-arrangements",
            stewards = it.stewards.iter().map(seat).collect::<Vec<_>>().join(", "),
            mandate = mandate.text
        ))
        .noted(it.server.clone())
    };
    let tender = &registration.tender;
    vec![
        (
            "group",
            visit
                .group_link(&registration.group)
                .noted(registration.domain.clone()),
        ),
        (
            "denomination",
            Text::code(format!(
                "{} = {} {}",
                tender.currency.cents(1),
                tender.units_per_cent,
                tender.denom
            )),
        ),
        ("arrangements", said(&registration.arrangements)),
        ("proposal", proposed.as_ref().map(said).unwrap_or_default()),
    ]
}

fn of_exchange(
    visit: &Visit,
    Exchange {
        proposal,
        deposit,
        steps_done,
    }: &Exchange,
) -> Facts {
    let terms = &proposal.exchange_terms;
    vec![
        ("what", visit.aggregate_link(proposal.resource_id)),
        (
            "asked-by",
            visit.aggregate_link(proposal.requesting_cooperative),
        ),
        ("when", visit.exchange_days(proposal)),
        ("purpose", Text::quote(&proposal.purpose)),
        ("barter", Text::quote(&terms.barter_offered)),
        ("hours", Text::of(terms.labor_exchange_hours)),
        ("pledge", visit.money(*deposit)),
        ("insured", whether(visit, proposal.insurance_arranged)),
        ("steps", ticked(proposal.steps.clone(), *steps_done)),
    ]
}

fn of_resource(visit: &Visit, it: &Resource) -> Facts {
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
                visit.words.term("access", it.access_model.as_str()).into(),
            ),
            ("price", resources::price(visit, it)),
        ],
        conditions(visit, it.cost_model),
        vec![
            ("requirement", lines(it.requirements.clone())),
            ("photos", Text::code(it.photos.join(" "))),
        ],
    ]
    .concat()
}

fn of_aid(visit: &Visit, one: &Aggregate, aid: &MutualAid) -> Facts {
    let offers = aid
        .offers
        .iter()
        .filter(|(id, _)| aid.helper.is_none_or(|helper| helper == **id));
    let offers = offers.map(|(id, offer)| {
        format!(
            "{}: {} {}",
            visit.aggregate_link(*id).text,
            offer.help,
            visit.money(offer.amount).text
        )
    });
    vec![
        ("asked-by", visit.aggregate_link(one.head.home)),
        ("about", Text::quote(&aid.request.description)),
        ("offers", lines(offers)),
    ]
}

fn of_dispute(desk @ Desk { visit, .. }: &Desk<'_>, it: &Dispute) -> Facts {
    let about = desk
        .hub
        .aggregate(&desk.caller, it.complaint.about)
        .map(|about| visit.aggregate_link(about.head.id));
    let way_out = it.resolution.iter().flat_map(|way| {
        [
            ("agreement", Text::quote(&way.agreement)),
            ("annuls", whether(visit, way.annul)),
        ]
    });
    [("about", about.unwrap_or_default())]
        .into_iter()
        .chain(way_out)
        .chain(
            it.complaint
                .evidence
                .iter()
                .map(|said| ("evidence", Text::code(said))),
        )
        .collect()
}
