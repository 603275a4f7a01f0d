//! The page with a group's roles, their holders and vacancies.

use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{NominationView, RoleView};
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Block, Page, Text};

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let roles = &group.state.about.roles;
    let mut page = Page::named(req, "roles");
    page.warn_if_frozen(group);
    let mut open: Vec<_> = roles.iter().filter(|role| role.vacancies > 0).collect();
    open.sort_by_key(|one| &one.role.commitment);
    page.table(
        "vacancies",
        ["commitment", "role", "vacancies", "next"],
        open,
        |one| {
            let next = one
                .next
                .map(|seat| req.seat_link(group, seat))
                .unwrap_or_default();
            [
                words.foreign(&one.role.commitment).into(),
                words.foreign(&one.role.name).into(),
                Text::of(one.vacancies),
                next,
            ]
        },
    );
    let holders = roles.iter().flat_map(|one| {
        one.holders
            .iter()
            .map(move |holder| (&one.role.name, holder))
    });
    page.table(
        "holders",
        ["role", "member", "since", "until"],
        holders,
        |(role, holder)| {
            let until = holder.until.map(|at| req.when(at)).unwrap_or_default();
            [
                words.foreign(role).into(),
                req.seat_link(group, holder.seat),
                req.instant(holder.since),
                until,
            ]
        },
    );
    page.cards(roles, |page, view| role(page, group, view));
    page.finish()
}

fn role(page: &mut Page<'_>, group: &Group, view: &RoleView) {
    let (req, words) = (page.req, &page.req.words);
    page.add(Block::Heading(words.foreign(&view.role.name).into()));
    page.list(words.role(&view.role));
    let next = view.next.map(|seat| ("next", req.seat_link(group, seat)));
    let left = view
        .allowance
        .as_ref()
        .map(|left| ("allowance", words.coin(&left.left).into()));
    page.facts(
        view.apprentices
            .iter()
            .map(|seat| ("apprentice", req.seat_link(group, *seat)))
            .chain(next)
            .chain(left),
    );
    for one in &view.nominations {
        nomination(page, group, &view.role.name, one);
    }
    let named = [("role", view.role.name.as_str())];
    let holds_it = req
        .seat_in(group)
        .is_some_and(|own| view.holders.iter().any(|holder| holder.seat == own.seat));
    let buttons = [
        (view.vacancies > 0).then(|| match view.role.filling {
            Filling::Decision => req.propose_link(group, "appoint", &named),
            Filling::Acclamation { .. } => req.action_link(group, "nominate", &named),
            Filling::Rotation => req.action_link(group, "rotate", &named),
        }),
        (view.role.filling == Filling::Decision).then(|| {
            let polls = paths::below(group.address(), "polls");
            req.link(
                "new-election",
                format!("{}#form-election", paths::with(&polls, &named)),
            )
        }),
        (holds_it && view.allowance.is_some())
            .then(|| req.action_link(group, "spend-allowance", &named)),
        holds_it.then(|| req.action_link(group, "resign", &named)),
    ];
    page.buttons(buttons.into_iter().flatten());
}

fn nomination(page: &mut Page<'_>, group: &Group, role: &str, one: &NominationView) {
    let (req, words) = (page.req, &page.req.words);
    page.text(say!(
        words,
        "nominated",
        seat = words.seat(one.seat),
        by = words.seat(one.by),
        until = req.until(one.until)
    ));
    match &one.objection {
        Some(objection) => page.facts([(
            "objection",
            Text::quote(&objection.reason).noted(req.seat_link(group, objection.seat).text),
        )]),
        None => {
            let kind = if req.now() < one.until {
                "object-nomination"
            } else {
                "acclaim"
            };
            page.buttons([req.action_link(
                group,
                kind,
                &[("role", role), ("seat", &one.seat.to_string())],
            )]);
        }
    }
}
