//! A group's overview page.

use folkmoot_api::document::DocumentKind;
use folkmoot_api::msg::LinkState;
use folkmoot_journal::Group;
use folkmoot_words::say;

use super::{health, proposals};
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Text};

pub(crate) fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "overview");
    proposals::unreadable(&mut page, group);
    summary(&mut page, group);
    page.buttons([
        req.link("page-propose", paths::below(group.address(), "propose")),
        req.link(
            "page-invitations",
            paths::below(group.address(), "invitations"),
        ),
    ]);
    proposals::table(
        &mut page,
        "open",
        group,
        group.proposals().rev().filter(|one| one.until().is_some()),
    );
    links(&mut page, group);
    documents(&mut page, group);
    let for_programs =
        |key, file| req.link(key, req.feed_url(&paths::below(group.address(), file)));
    page.heading("page-notifications");
    page.buttons([
        for_programs("col-feed", "feed.atom"),
        for_programs("col-calendar", "calendar.ics"),
    ]);
    page.finish()
}

/// Summarises each of the group's other pages in one line.
fn summary(page: &mut Page<'_>, group: &Group) {
    let (req, words, about) = (page.req, &page.req.words, &group.state.about);
    let to = |page, text| Text::link(text, paths::below(group.address(), page));
    let purpose = about
        .documents
        .iter()
        .find(|one| one.kind == DocumentKind::Purpose);
    let fund: Vec<_> = super::treasury::sums(group)
        .into_iter()
        .map(|sum| sum.common_fund)
        .collect();
    let vacancies: u32 = about.roles.iter().map(|role| role.vacancies).sum();
    let rule = about
        .charter
        .charter
        .procedures
        .last()
        .and_then(|last| last.round());
    page.facts([
        (
            "purpose",
            purpose
                .map(|one| Text {
                    text: words.foreign(&one.title),
                    ..Text::uri(&one.uri)
                })
                .unwrap_or_default(),
        ),
        (
            "members",
            to(
                "seats",
                say!(
                    words,
                    "seats-in-short",
                    voting = about.group.electorate.seats,
                    all = group.state.seats.held().count()
                ),
            ),
        ),
        (
            "usual-rule",
            rule.map(|round| to("charter", words.rule(&round.rule)))
                .unwrap_or_default(),
        ),
        ("common-fund", to("treasury", words.coins(&fund))),
        (
            "vacancies",
            if vacancies > 0 {
                to("roles", vacancies.to_string())
            } else {
                Text::default()
            },
        ),
        ("health", to("health", health::summary(req, group))),
        (
            "ends",
            about
                .charter
                .charter
                .sunset
                .map(|at| req.when(at))
                .unwrap_or_default(),
        ),
        ("address", Text::code(group.address())),
    ]);
}

/// Lists the adopted documents, and the agreement that meets each requirement.
fn documents(page: &mut Page<'_>, group: &Group) {
    let (req, words, about) = (page.req, &page.req.words, &group.state.about);
    page.table(
        "documents",
        ["document", "version", "proposal", "hash"],
        &about.documents,
        |one| {
            let title = Text {
                text: words.foreign(&one.title),
                ..Text::uri(&one.uri)
            };
            let adopted = group
                .proposal(one.proposal)
                .map(|proposal| req.proposal_link(group, proposal));
            [
                title.noted(format!(
                    "{}: {}",
                    words.document(&one.kind),
                    words.foreign(&one.uri)
                )),
                Text::of(one.version),
                adopted.unwrap_or_default(),
                Text::code(&one.sha256),
            ]
        },
    );
    let answers = about
        .documents
        .iter()
        .flat_map(|document| &document.answers);
    page.table("answers", ["requirement", "agreement"], answers, |one| {
        [
            words.foreign(&one.requirement).into(),
            Text::uri(&one.agreement),
        ]
    });
}

fn links(page: &mut Page<'_>, group: &Group) {
    let (req, about) = (page.req, &group.state.about);
    let below = group
        .state
        .seats
        .held()
        .filter_map(|seat| Some(("below", *seat.holder.keys().first()?, seat.link?)));
    let links = (about
        .uplinks
        .iter()
        .map(|link| ("above", link.group.as_str(), link.state)))
    .chain(below)
    .chain(
        about
            .houses
            .iter()
            .map(|link| ("house", link.group.as_str(), link.state)),
    )
    .chain(
        about
            .reviewed
            .iter()
            .map(|link| ("reviewed", link.group.as_str(), link.state)),
    )
    .chain(
        about
            .subgroups
            .iter()
            .map(|one| ("founded", one.group.as_str(), LinkState::Linked)),
    )
    .chain(
        req.model
            .group(&about.group.founder)
            .map(|parent| ("founder", parent.address(), LinkState::Linked)),
    );
    page.table(
        "links",
        ["group", "relation", "status"],
        links,
        |(relation, other, state)| {
            let state = if state == LinkState::Linked {
                "link-linked"
            } else {
                "link-offered"
            };
            [
                req.group_link(other),
                req.words.term("relation", relation).into(),
                req.say(state),
            ]
        },
    );
}
