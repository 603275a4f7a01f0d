//! The page on which officers keep the list of members, and on which every member reads its log.

use std::collections::HashSet;

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::books::accounts::balance_in_words;
use folkmoot_services::invitations::Invitable;
use folkmoot_services::member_names::is_member_name;
use folkmoot_services::members;
use folkmoot_services::members::routes::{ListAnswer, ListRequest, LoggedChange};
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::{EntryChange, ListChange, MemberList, Status};
use folkmoot_words::say;

use super::{ending, entry_card};
use crate::describe::ended_seats::REMOVAL_FORM;
use crate::error::Refusal;
use crate::invitations::propose;
use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Form, Link, Page, Pager, ProposalCard};

/// The most people about whom one form asks.
const MAX_CHECKED: usize = 500;

#[derive(Template)]
#[template(path = "screens/member_list.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Each with its heading.
    waiting: Vec<(String, ListRequest)>,
    unconfirmed: Option<Unconfirmed<'a>>,
    lost: Cards,
    invite: Option<(Form<'a>, Pager)>,
    invited: Cards,
    log: Cards,
}

struct Unconfirmed<'a> {
    form: Form<'a>,
    /// Says how many people don't fit on the form.
    more: Option<String>,
}

struct Cards {
    cards: Vec<ProposalCard>,
    pager: Pager,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    let mut page = Page::named(req, "member-list");
    if let Some(done) = Box::pin(handle_post(req, group)).await {
        page.redirect_after(done.map(|()| req.uri.path()));
    }
    match req.form_value("form") {
        ending::END_FORM => page.attempt(ending::submit(req, group, EntryChange::End).await),
        ending::RESTORE_FORM => {
            page.attempt(ending::submit(req, group, EntryChange::Restore).await)
        }
        REMOVAL_FORM => page.attempt(Box::pin(propose_removal(req, group)).await),
        _ => {}
    }
    let waiting = Box::pin(members::waiting(cx, group)).await?;
    let list = members::require_reader(cx, group)?;
    let headed = |request: ListRequest| {
        let name = req.member_name(group, request.author);
        (say!(req.words, "list-asked-by", name = name), request)
    };
    let screen = Screen {
        req,
        unconfirmed: unconfirmed(req, group, &list, &waiting),
        waiting: waiting.into_iter().map(headed).collect(),
        lost: Box::pin(lost_names(&mut page, group, &list)).await?,
        invite: Box::pin(invite_form(&mut page, group, &list)).await?,
        invited: invited(&page, group, &list),
        log: log(&page, group, &list),
    };
    page.screen(&screen);
    page.finish()
}

async fn handle_post(
    req: &RequestContext,
    group: &Group,
) -> Option<Result<(), folkmoot_services::Error>> {
    let cx = req.services();
    let done = match req.form_value("form") {
        "answer-list" => {
            let answer = ListAnswer {
                id: req.form_value("request").to_owned(),
                confirm: req.form_value("button") == "confirm",
            };
            members::answer(cx, group, answer).await
        }
        "check-members" => members::request(cx, group, ticked(req)).await,
        _ => return None,
    };
    Some(done.map(drop))
}

async fn propose_removal(req: &RequestContext, group: &Group) -> Reply {
    let cx = req.services();
    let proposal = members::pending_removal(cx, group)?.proposal(cx)?;
    signing::propose(req, group, proposal).await
}

/// Only the people whom the form showed count as unselected.
fn ticked(req: &RequestContext) -> Vec<ListChange> {
    let shown = req
        .form_value("shown")
        .split(' ')
        .filter_map(|number| number.parse::<SeatId>().ok());
    let changes = shown.map(|member| ListChange {
        member,
        change: match req.form_value(&format!("listed-members-{member}")) {
            "" => EntryChange::Dismiss,
            _ => EntryChange::Confirm { name: None },
        },
    });
    changes.collect()
}

/// The people on the founding list start out selected, unless a member with the same name has signed in.
fn unconfirmed<'a>(
    req: &'a RequestContext,
    group: &Group,
    list: &MemberList<'_>,
    waiting: &[ListRequest],
) -> Option<Unconfirmed<'a>> {
    if list.counts().unconfirmed == 0 || !req.services().may(group, Operation::DownloadRegister) {
        return None;
    }
    let changes = waiting.iter().flat_map(|request| &request.changes);
    let asked: HashSet<SeatId> = changes.map(|change| change.member).collect();
    let mut people: Vec<_> = list.candidates().collect();
    people.retain(|entry| entry.status == Status::Unconfirmed && !asked.contains(&entry.number));
    let more = people.len().saturating_sub(MAX_CHECKED);
    people.truncate(MAX_CHECKED);
    let mut form = Form::new(req, "check-members");
    let numbers: Vec<_> = people
        .iter()
        .map(|entry| entry.number.to_string())
        .collect();
    form.hidden_field("shown", numbers.join(" "));
    let options = people.iter().map(|entry| {
        let mut label = req.words.foreign(entry.name);
        if !entry.email.is_empty() {
            label = format!("{label} ({})", entry.email);
        }
        let is_likely = entry.is_founding_member(group) && !is_member_name(group, entry.name);
        ((), entry.number.to_string(), label, is_likely)
    });
    form.checkboxes("listed-members", options);
    (!people.is_empty()).then(|| Unconfirmed {
        form,
        more: (more > 0).then(|| say!(req.words, "list-more-unconfirmed", count = more)),
    })
}

async fn lost_names(
    page: &mut Page<'_>,
    group: &Group,
    list: &MemberList<'_>,
) -> Result<Cards, Refusal> {
    let req = page.req;
    let cx = req.services();
    let lost = members::lost_names(cx, group).await?;
    let (numbers, pager) = page.paginate("lost", lost);
    let mut cards = Vec::new();
    for number in numbers {
        let mut details = vec![number.to_string()];
        if cx.may(group, Operation::ReadArrears) {
            details = vec![balance_in_words(cx, group, number).await?.join(" ")];
        }
        let card = list
            .get(number)
            .map(|entry| entry_card::card(req, group, list, &entry));
        cards.extend(card.map(|card| ProposalCard { details, ..card }));
    }
    Ok(Cards { cards, pager })
}

/// Nobody starts out selected, because an inviter could claim the places that stay unused.
async fn invite_form<'a>(
    page: &mut Page<'a>,
    group: &Group,
    list: &MemberList<'_>,
) -> Result<Option<(Form<'a>, Pager)>, Refusal> {
    let req = page.req;
    let mut form = Form::new(req, "invite-members");
    if let Err(refusal) = req.services().require(group, Operation::ProposeInvitations) {
        return if form.is_sent() {
            Err(refusal.into())
        } else {
            Ok(None)
        };
    }
    let invitable = Invitable::new(req.services(), group);
    let (people, pager) = page.paginate_lazily(
        "uninvited",
        list.without_open_places(req.services().now())
            .filter(|entry| invitable.includes(entry)),
    );
    let options: Vec<_> = people
        .iter()
        .map(|entry| {
            (
                entry.number,
                entry.number.to_string(),
                req.words.foreign(entry.name),
                false,
            )
        })
        .collect();
    let chosen = form.checkboxes("members-to-invite", options);
    if let Some(chosen) = form.submitted(Some(chosen)) {
        page.attempt(propose::invite_members(req, group, &chosen).await);
    }
    Ok((!people.is_empty()).then_some((form, pager)))
}

fn invited(page: &Page<'_>, group: &Group, list: &MemberList<'_>) -> Cards {
    let (people, pager) = page.paginate_lazily("invited", list.candidates());
    let cards = people
        .iter()
        .map(|entry| entry_card::card(page.req, group, list, entry));
    Cards {
        cards: cards.collect(),
        pager,
    }
}

fn log(page: &Page<'_>, group: &Group, list: &MemberList<'_>) -> Cards {
    let req = page.req;
    let lines = members::log(list);
    let (lines, pager) = page.paginate_counted("log", lines.len(), lines);
    let card = |logged: LoggedChange| {
        let seats = [logged.author].into_iter().chain(logged.confirmed_by);
        let names = req
            .words
            .list(seats.map(|seat| req.member_name(group, seat)));
        let title = Link {
            label: logged.sentence,
            href: entry_card::path(group, logged.change.member),
        };
        ProposalCard {
            details: vec![req.words.full_date(logged.at), names],
            ..ProposalCard::new(title)
        }
    };
    let described = lines
        .iter()
        .filter_map(|line| line.describe(&req.words, list));
    Cards {
        cards: described.map(card).collect(),
        pager,
    }
}
