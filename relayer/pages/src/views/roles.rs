//! The page with a group's roles, their holders and vacancies.

use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{NominationView, RoleView};
use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::paths;
use crate::respond::Reply;
use crate::ui::{Block, Page, Text};
use crate::visit::Visit;

pub(crate) fn show(visit: &Visit) -> Reply {
    let (group, words) = (visit.group()?, &visit.words);
    let roles = &group.state.about.roles;
    let mut page = Page::named(visit, "roles");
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
                .map(|seat| visit.seat_link(group, seat))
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
            let until = holder.until.map(|at| visit.when(at)).unwrap_or_default();
            [
                words.foreign(role).into(),
                visit.seat_link(group, holder.seat),
                visit.instant(holder.since),
                until,
            ]
        },
    );
    page.cards(roles, |page, view| role(page, group, view));
    page.done()
}

fn role(page: &mut Page<'_>, group: &Group, view: &RoleView) {
    let (visit, words) = (page.visit, &page.visit.words);
    page.add(Block::Heading(words.foreign(&view.role.name).into()));
    page.list(words.role(&view.role));
    let next = view.next.map(|seat| ("next", visit.seat_link(group, seat)));
    let left = view
        .allowance
        .as_ref()
        .map(|left| ("allowance", words.coin(&left.left).into()));
    page.facts(
        view.apprentices
            .iter()
            .map(|seat| ("apprentice", visit.seat_link(group, *seat)))
            .chain(next)
            .chain(left),
    );
    for one in &view.nominations {
        nomination(page, group, &view.role.name, one);
    }
    let named = [("role", view.role.name.as_str())];
    let holds_it = visit
        .seat_in(group)
        .is_some_and(|own| view.holders.iter().any(|holder| holder.seat == own.seat));
    let buttons = [
        (view.vacancies > 0).then(|| match view.role.filling {
            Filling::Decision => visit.proposing(group, "appoint", &named),
            Filling::Acclamation { .. } => visit.doing(group, "nominate", &named),
            Filling::Rotation => visit.doing(group, "rotate", &named),
        }),
        (view.role.filling == Filling::Decision).then(|| {
            let polls = paths::below(group.address(), "polls");
            visit.link(
                "new-election",
                format!("{}#form-election", paths::with(&polls, &named)),
            )
        }),
        (holds_it && view.allowance.is_some())
            .then(|| visit.doing(group, "spend-allowance", &named)),
        holds_it.then(|| visit.doing(group, "resign", &named)),
    ];
    page.buttons(buttons.into_iter().flatten());
}

fn nomination(page: &mut Page<'_>, group: &Group, role: &str, one: &NominationView) {
    let (visit, words) = (page.visit, &page.visit.words);
    page.text(say!(
        words,
        "nominated",
        seat = words.seat(one.seat),
        by = words.seat(one.by),
        until = visit.until(one.until)
    ));
    match &one.objection {
        Some(objection) => page.facts([(
            "objection",
            Text::quote(&objection.reason).noted(visit.seat_link(group, objection.seat).text),
        )]),
        None => {
            let kind = if visit.now() < one.until {
                "object-nomination"
            } else {
                "acclaim"
            };
            page.buttons([visit.doing(
                group,
                kind,
                &[("role", role), ("seat", &one.seat.to_string())],
            )]);
        }
    }
}
