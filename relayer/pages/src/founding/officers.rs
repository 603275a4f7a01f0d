//! The page on which members confirm that the officers whom the founder named have joined in person.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::founding::{
    FirstOfficers, WaitingOfficer, confirm_officers, first_officers, officer_line,
};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page, Text};
use crate::{paths, signing};

#[derive(Template)]
#[template(path = "screens/first_officers.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    lead: String,
    form: Option<Form<'a>>,
    /// Each officer, and how far their confirmation is.
    waiting: Vec<(String, String)>,
    links: Vec<Text>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let words = &req.words;
    let group = req.group()?;
    let officers = first_officers(req.services(), group).await?;
    let mut page = Page::named(req, "first-officers");
    let line = |officer: &WaitingOfficer| officer_line(words, &officer.name, &officer.offices);
    let confirmable: Vec<_> = officers
        .waiting
        .iter()
        .filter(|officer| officer.may_confirm)
        .collect();
    let mut form = Form::new(req, "confirm-officers");
    let options = confirmable.iter().filter_map(|officer| {
        let seat = officer.member?;
        Some((
            (seat, line(officer)),
            seat.to_string(),
            line(officer),
            false,
        ))
    });
    let chosen = form.checkboxes("has-joined", options);
    if let Some(chosen) = form.submitted(Some(chosen)) {
        page.attempt(sign(req, group, chosen).await);
    }
    let waiting = officers
        .waiting
        .iter()
        .map(|officer| (line(officer), status(req, group, officer, officers.needed)));
    page.screen(&Screen {
        req,
        lead: match officers.waits_until {
            _ if officers.waiting.is_empty() => req.t("first-officers-none"),
            _ if officers.waits_for_voters => req.t("first-status-waits-for-voters"),
            Some(until) => say!(
                words,
                "first-status-waits",
                day = words.day(until, req.now())
            ),
            None => req.t("first-officers-why"),
        },
        form: (!confirmable.is_empty()).then_some(form),
        waiting: waiting.collect(),
        links: links(req, group, &officers),
    });
    page.finish()
}

async fn sign(req: &RequestContext, group: &Group, chosen: Vec<(SeatId, String)>) -> Reply {
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    let (seats, lines): (Vec<_>, Vec<_>) = chosen.into_iter().unzip();
    let message = confirm_officers(req.services(), group, &seats)?;
    let summary = vec![("first-officers", lines.join("\n"))];
    signing::order(
        req,
        group,
        wallet,
        message,
        "page-first-officers".to_owned(),
        summary,
    )
    .await
}

fn status(req: &RequestContext, group: &Group, officer: &WaitingOfficer, needed: u32) -> String {
    if officer.member.is_none() {
        return req.t("first-officer-absent");
    }
    let names = req.words.list(
        officer
            .confirmed_by
            .iter()
            .map(|seat| req.member_name(group, *seat)),
    );
    say!(
        req.words,
        "first-officer-confirmations",
        count = officer.confirmed_by.len(),
        needed = needed,
        names = names
    )
}

fn links(req: &RequestContext, group: &Group, officers: &FirstOfficers) -> Vec<Text> {
    let mut links = vec![req.link("page-roles", paths::below(group.address(), "roles"))];
    let seat = req.seat_in(group).map(|seat| seat.seat);
    let own = officers
        .waiting
        .iter()
        .filter(|officer| officer.member == seat);
    for office in own.flat_map(|officer| &officer.offices) {
        let label = say!(
            req.words,
            "first-officer-decline",
            role = req.words.preset_label(&office.role)
        );
        let form = paths::with(
            &paths::below(group.address(), "do/resign"),
            &[("role", &office.role)],
        );
        links.push(Text::link(label, form));
    }
    links
}
