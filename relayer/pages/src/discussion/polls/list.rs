//! The list of a group's polls and elections, with the forms for opening them.

use askama::Template;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, check_line};
use folkmoot_services::discussion::polls::routes::NewPoll;
use folkmoot_services::discussion::polls::{self, Listed, MAX_CHOICES, MAX_DAYS};
use folkmoot_words::{Words, say};

use crate::describe::authors::Names;
use crate::error::Refusal;
use crate::paths;
use crate::query::Query;
use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author;
use crate::ui::{Chip, EmptyState, Form, Icon, Link, Page, Pager, ProposalCard, Text, Tone};

const DEFAULT_DAYS: u32 = 7;

#[derive(Template)]
#[template(path = "screens/polls.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    polls: Vec<ProposalCard>,
    pager: Pager,
    empty: EmptyState,
    new_poll: Form<'a>,
    /// Offered if the group has roles.
    new_election: Option<Form<'a>>,
}

pub(crate) async fn index(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "polls");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let all = polls::list(req.services(), group).await?;
    let names = authors(req, group, &all).await?;
    page.export("polls", ["title", "member", "ends"], &all, |poll| {
        let Link { label, href } = link(req, group, poll);
        [
            Text::link(label, href),
            names.exported(&poll.post.author()),
            req.when(poll.details.closes_at),
        ]
    });
    let new_poll = poll_form(&mut page, group).await;
    let new_election = if group.state.about.roles.is_empty() {
        None
    } else {
        Some(election_form(&mut page, group).await)
    };
    let (shown, pager) = page.paginate("polls", all);
    page.screen(&Screen {
        req,
        polls: shown.iter().map(|poll| card(req, &names, poll)).collect(),
        pager,
        empty: EmptyState {
            icon: Icon::Vote,
            text: req.t("none-polls"),
            action: None,
        },
        new_poll,
        new_election,
    });
    page.finish()
}

/// Returns the polls whose question matches a search, newest first.
pub(crate) async fn matching(
    req: &RequestContext,
    group: &Group,
    sought: &Query,
) -> Result<Vec<ProposalCard>, Refusal> {
    let mut found = polls::list(req.services(), group).await?;
    found.retain(|poll| sought.matches(&[&poll.post.text]));
    let names = authors(req, group, &found).await?;
    Ok(found.iter().map(|poll| card(req, &names, poll)).collect())
}

/// Returns the open polls and the `limit` newest, each with its closing time in Unix seconds.
pub(crate) async fn latest(
    req: &RequestContext,
    group: &Group,
    limit: usize,
) -> Result<Vec<(u64, ProposalCard)>, Refusal> {
    let mut latest = Vec::new();
    for poll in polls::list(req.services(), group).await? {
        if latest.len() < limit || poll.details.is_open(req.now()) {
            latest.push(poll);
        }
    }
    let names = authors(req, group, &latest).await?;
    let dated = latest.iter().map(|poll| {
        let mut card = card(req, &names, poll);
        card.details.insert(0, req.t("new-choice-poll"));
        (poll.details.closes_at, card)
    });
    Ok(dated.collect())
}

async fn authors<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    polls: &[Listed],
) -> Result<Names<'a>, Refusal> {
    let posts: Vec<_> = polls.iter().map(|poll| &poll.post).collect();
    Names::of(req, group, &posts).await
}

fn link(req: &RequestContext, group: &Group, poll: &Listed) -> Link {
    Link {
        label: poll.details.title(&req.words, &poll.post),
        href: paths::poll(group.address(), poll.post.id),
    }
}

fn card(req: &RequestContext, names: &Names<'_>, poll: &Listed) -> ProposalCard {
    let author = poll.post.author();
    let closes_at = poll.details.closes_at;
    let (when, chip) = if poll.details.is_open(req.now()) {
        (
            req.words.time_left(closes_at, req.now()),
            Chip::new(req.t("status-open"), Tone::Warn),
        )
    } else {
        (
            req.words.day(closes_at, req.now()),
            Chip::new(req.t("poll-has-closed"), Tone::Neutral),
        )
    };
    ProposalCard {
        avatar: Some(names.avatar(&author)),
        details: vec![names.full(&author), when],
        chip: Some(chip),
        ..ProposalCard::new(link(req, names.group, poll))
    }
}

async fn poll_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "poll");
    let question = form.line("poll-question", MAX_TITLE);
    let labels = choices(&mut form, "choices", |line| written(&req.words, line));
    let days = period(&mut form);
    page.check(&form);
    if let Some(((question, choices), days)) = form.submitted(question.zip(labels).zip(days)) {
        let opened = polls::ask(
            req.services(),
            group,
            NewPoll {
                question,
                choices,
                days,
            },
        )
        .await;
        page.redirect_after(opened.map(|id| paths::poll(group.address(), id)));
    }
    form
}

async fn election_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "election").prefilled();
    let role = form.role(group);
    let candidates = choices(&mut form, "candidates", |line| {
        candidate(&req.words, group, line)
    });
    let days = period(&mut form);
    page.check(&form);
    if let Some(((role, candidates), days)) = form.submitted(role.zip(candidates).zip(days)) {
        let opened = polls::open_election(req.services(), group, role, &candidates, days).await;
        page.redirect_after(opened.map(|id| paths::poll(group.address(), id)));
    }
    form
}

/// Reads how many days a poll stays open.
pub(super) fn period(form: &mut Form<'_>) -> Option<u32> {
    form.preset("period", DEFAULT_DAYS);
    form.number("period", 1..=u64::from(MAX_DAYS))?
        .try_into()
        .ok()
}

/// Reads one choice per line, and rejects duplicates.
fn choices<T: PartialEq>(
    form: &mut Form<'_>,
    name: &'static str,
    read: impl Fn(&str) -> Result<T, String>,
) -> Option<Vec<T>> {
    let words = &form.req.words;
    form.rows(name, 2..=MAX_CHOICES, |line, before: &[T]| {
        let choice = read(line)?;
        if before.contains(&choice) {
            Err(say!(words, "fault-repeated"))
        } else {
            Ok(choice)
        }
    })
}

fn written(words: &Words, line: &str) -> Result<String, String> {
    if let Some(fault) = words.length_fault(line, MAX_NAME) {
        return Err(fault);
    }
    if check_line("choice", line).is_err() {
        return Err(say!(words, "fault-poll-choice"));
    }
    Ok(line.to_owned())
}

/// Finds a candidate by member number or by unique name.
fn candidate(words: &Words, group: &Group, line: &str) -> Result<SeatId, String> {
    let found = polls::candidates_matching(group, line);
    match found[..] {
        [only] => Ok(only),
        _ => Err(say!(words, "fault-candidate", count = found.len())),
    }
}
