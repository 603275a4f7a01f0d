//! The list of a group's polls and elections, with the forms for opening them.

use askama::Template;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_chain::folded;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, check_line};
use folkmoot_services::discussion::{Kind, Post, REPEAT_SECONDS, anchors, read_thread};
use folkmoot_words::{Words, say};

use super::poll::{Choice, Details, POLLS, path_of};
use crate::discussion::names::Names;
use crate::discussion::posts::{add_post, is_own, require_author};
use crate::error::Refusal;
use crate::query::Query;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Chip, EmptyState, Form, Icon, Link, Page, Pager, ProposalCard, Text, Tone};

const MAX_CHOICES: usize = 20;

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
    let (group, words) = (req.group()?, &req.words);
    let mut page = Page::named(req, "polls");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let names = Names::load(req, group).await?;
    let posts = read_thread(req.services(), group, POLLS).await?;
    let polls = posts.iter().rev();
    let polls = Vec::from_iter(polls.filter_map(|post| Some((post, Details::of(post)?))));
    page.export(
        "polls",
        ["title", "member", "ends"],
        &polls,
        |(post, details)| {
            [
                Text::link(details.title(words, post), path_of(group, post.id)),
                names.exported(&post.author()),
                req.when(details.closes_at),
            ]
        },
    );
    let mut new_poll = Form::new(req, "poll");
    let question = new_poll.line("poll-question", MAX_TITLE);
    let read = question.zip(choices(&mut new_poll, "choices", |line| {
        written(words, line)
    }));
    open(&mut page, group, &polls, &mut new_poll, read).await;
    let mut new_election = None;
    if !group.state.about.roles.is_empty() {
        let form = new_election.insert(Form::new(req, "election").prefilled());
        let role = form.role(group);
        let candidates = choices(form, "candidates", |line| candidate(words, group, line));
        open(&mut page, group, &polls, form, role.zip(candidates)).await;
    }
    let (shown, pager) = page.paginate("polls", polls);
    page.screen(&Screen {
        req,
        polls: Vec::from_iter(
            (shown.iter()).map(|(post, details)| card(req, &names, post, details)),
        ),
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

/// Returns the polls whose question matches a search, newest first. The caller must check that the member is signed in.
pub(crate) async fn matching(
    req: &RequestContext,
    group: &Group,
    sought: &Query,
) -> Result<Vec<ProposalCard>, Refusal> {
    let names = Names::load(req, group).await?;
    let posts = read_thread(req.services(), group, POLLS).await?;
    let found = (posts.iter().rev()).filter(|post| sought.matches(&[&post.text]));
    let cards = found.filter_map(|post| Some(card(req, &names, post, &Details::of(post)?)));
    Ok(cards.collect())
}

fn card(req: &RequestContext, names: &Names<'_>, post: &Post, details: &Details) -> ProposalCard {
    let words = &req.words;
    let group = names.group;
    let author = names.full(&post.author());
    let (label, href) = (details.title(words, post), path_of(group, post.id));
    let (when, status, tone) = match req.now() < details.closes_at {
        true => (
            words.time_left(details.closes_at, req.now()),
            "status-open",
            Tone::Warn,
        ),
        false => (
            words.day(details.closes_at, req.now()),
            "poll-has-closed",
            Tone::Neutral,
        ),
    };
    ProposalCard {
        avatar: Some(names.avatar(&post.author())),
        details: vec![author, when],
        chip: Some(Chip::new(req.t(status), tone)),
        ..ProposalCard::new(Link { label, href })
    }
}

/// Adds the period to a form that has read a question and its choices, and opens the poll if the form is valid.
async fn open(
    page: &mut Page<'_>,
    group: &Group,
    polls: &[(&Post, Details)],
    form: &mut Form<'_>,
    read: Option<(String, Vec<Choice>)>,
) {
    let req = page.req;
    form.preset("period", 7);
    let period = form.days("period");
    page.check(form);
    let Some(((question, choices), period)) = form.submitted(read.zip(period)) else {
        return;
    };
    let closes_at = req.now().saturating_add(period.0);
    // A form that is sent twice gives a later closing time, so the store can't recognise it.
    let twin = polls.iter().find(|(post, details)| {
        (is_own(req, post) && post.text == question && details.choices == choices)
            && details.closes_at.abs_diff(closes_at) < REPEAT_SECONDS.unsigned_abs()
    });
    let details = Details {
        is_election: choices.iter().all(|choice| choice.seat.is_some()),
        closes_at,
        choices,
        imported_answers: Vec::new(),
    };
    let details = serde_json::json!(details).to_string();
    let added = match twin {
        Some((post, _)) => Ok(post.id),
        None => add_post(req, group, POLLS, Kind::Poll, question, details).await,
    };
    page.attempt(added.map(|id| Answer::redirect(path_of(group, id))));
}

/// Reads one choice per line, and rejects duplicates.
fn choices(
    form: &mut Form<'_>,
    name: &'static str,
    read: impl Fn(&str) -> Result<Choice, String>,
) -> Option<Vec<Choice>> {
    let words = &form.req.words;
    form.rows(name, 2..=MAX_CHOICES, |line, before: &[Choice]| {
        let choice = read(line)?;
        match before.contains(&choice) {
            true => Err(say!(words, "fault-repeated")),
            false => Ok(choice),
        }
    })
}

fn written(words: &Words, line: &str) -> Result<Choice, String> {
    match line.len() <= MAX_NAME && check_line("choice", line).is_ok() {
        true => Ok(Choice {
            label: line.to_owned(),
            seat: None,
            seat_since: None,
        }),
        false => Err(say!(words, "fault-poll-choice", limit = MAX_NAME)),
    }
}

/// Finds a candidate by seat number or by unique name. Member groups can't hold a role.
fn candidate(words: &Words, group: &Group, line: &str) -> Result<Choice, String> {
    let (number, name) = (line.parse::<SeatId>().ok(), folded(line));
    let people = group
        .state
        .seats
        .held()
        .filter(|seat| !seat.holder.is_group());
    let found: Vec<_> = people
        .filter(|seat| {
            number.map_or_else(|| folded(&seat.name) == name, |number| seat.seat == number)
        })
        .collect();
    match found[..] {
        [only] => Ok(Choice {
            // A private name is looked up when the poll is read, so that erasing it leaves no copy.
            label: match group.on_chain().state.seats.get(only.seat) {
                Some(public) if public.name == only.name => {
                    format!("{} ({})", only.name, only.seat)
                }
                _ => String::new(),
            },
            seat: Some(only.seat),
            seat_since: Some(anchors::seat_since(group, only.seat)),
        }),
        _ => Err(say!(words, "fault-candidate", count = found.len())),
    }
}
