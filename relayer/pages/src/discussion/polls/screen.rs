//! One poll: the member's answer, the result and the comments.

use askama::Template;
use axum::http::StatusCode;
use folkmoot_journal::Group;
use folkmoot_services::discussion::Author;
use folkmoot_services::membership::Membership;
use folkmoot_words::say;

use super::poll::Poll;
use crate::discussion::names::Names;
use crate::discussion::posts::{is_own, require_author};
use crate::discussion::thread::Discussion;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Bar, Chip, Form, Icon, Link, Page, Text, Tone};

#[derive(Template)]
#[template(path = "screens/poll.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    deadline: Chip,
    byline: String,
    outcome: Option<Outcome>,
    /// Confirms the member's answer.
    answered: Option<String>,
    form: Option<Form<'a>>,
    turnout: String,
    /// Each choice with its count, highest first.
    results: Vec<(String, usize, Bar)>,
    discussion: Discussion<'a>,
    /// The author's buttons.
    close: Option<Form<'a>>,
    delete: Option<Form<'a>>,
}

struct Outcome {
    verdict: String,
    is_role_full: bool,
    /// Turns the result into a proposal.
    propose: Option<Link>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let mut page = Page::named(req, "polls");
    let Some(visitor) = require_author(&mut page, group).await? else {
        return page.finish();
    };
    let poll = Poll::read(req, group, req.segment("id")).await?;
    let (close, delete) = (Form::new(req, "close-poll"), Form::new(req, "delete-poll"));
    if close.is_sent() || delete.is_sent() {
        return end(req, group, poll, delete.is_sent()).await;
    }
    let (title, is_open) = (poll.details.title(words, &poll.post), poll.is_open(req));
    let mut page = Page::new(req, title.clone());
    let id = if is_open { "interim" } else { "result" };
    page.export(
        id,
        ["choice", "answers"],
        poll.result(),
        |(choice, count)| {
            [
                words.foreign(&poll.exported_label(choice)).into(),
                Text::of(count),
            ]
        },
    );
    let (answers, asked) = (poll.answers.len(), poll.electorate(req, group));
    let results = poll.result().into_iter().map(|(choice, count)| {
        let bar = Bar::new(&[("yes", count as u128)], answers as u128);
        (words.foreign(&choice.label), count, bar)
    });
    let member = req.membership_in(group)?;
    let own = own_answer(&member, &poll);
    let name = Names::load(req, group).await?.full(&poll.post.author());
    let day = words.day(poll.post.at, req.clock());
    let closes = say!(
        words,
        "closes",
        at = words.moment(poll.details.closes_at, req.now())
    );
    let screen = Screen {
        req,
        title,
        deadline: match is_open {
            true => Chip::new(closes, Tone::Warn).with_icon(Icon::Clock),
            false => Chip::new(req.t("poll-has-closed"), Tone::Neutral),
        },
        byline: say!(words, "asked-by", name = name, day = day),
        outcome: (!is_open).then(|| Outcome::of(req, group, &poll)),
        answered: (own.and_then(|place| poll.details.choices.get(place)))
            .map(|choice| say!(words, "you-answered", choice = words.quoted(&choice.label))),
        form: answer(&mut page, &member, &poll).await,
        turnout: say!(words, "poll-turnout", part = answers, all = asked),
        results: results.collect(),
        discussion: Discussion::of_post(&mut page, group, &visitor, &poll.post).await?,
        close: (is_open && is_own(req, &poll.post)).then_some(close),
        delete: is_own(req, &poll.post).then_some(delete),
    };
    page.screen(&screen);
    page.finish()
}

/// Closes a poll now or deletes it, which only its author may do.
async fn end(req: &RequestContext, group: &Group, poll: Poll, deletes: bool) -> Reply {
    if !is_own(req, &poll.post) {
        return Err(Refusal::forbidden("not-yours"));
    }
    if deletes {
        req.site.db.posts().erase(poll.post.id).await?;
        return Ok(Answer::redirect(paths::below(group.address(), "polls")));
    }
    let details = serde_json::json!(poll.closed_details(req.now())?).to_string();
    req.site
        .db
        .posts()
        .set_details(poll.post.id, &details)
        .await?;
    Ok(Answer::redirect(req.local_url()))
}

/// Returns the index of the member's choice. The answer of the seat's previous holder isn't theirs to see.
fn own_answer(member: &Membership<'_>, poll: &Poll) -> Option<usize> {
    let author = Author::of(member);
    let keys = member.seat.holder.keys();
    let own = poll
        .answers
        .iter()
        .find(|answer| answer.author == author && keys.contains(&answer.wallet.as_str()))?;
    Some(own.choice as usize)
}

/// Handles a posted answer. Returns the form while the poll is open.
async fn answer<'a>(page: &mut Page<'a>, member: &Membership<'_>, poll: &Poll) -> Option<Form<'a>> {
    let (req, words) = (page.req, &page.req.words);
    let mut form = Form::new(req, "answer");
    if !poll.is_open(req) {
        if form.is_sent() {
            page.refusal(&Refusal::new(StatusCode::CONFLICT, "poll-closed"));
        }
        return None;
    }
    if let Some(place) = own_answer(member, poll) {
        form.preset("poll-answer", place);
    }
    let choices = poll.details.choices.iter().enumerate();
    let choice = form.choice(
        "poll-answer",
        choices.map(|(place, one)| (place, place.to_string(), words.foreign(&one.label))),
    );
    if let Some((choice, wallet)) = form.submitted(choice.zip(req.signed_in())) {
        let kept = req
            .site
            .db
            .posts()
            .answer(member, wallet, poll.post.id, choice, req.clock());
        page.attempt(
            kept.await
                .map_err(Refusal::from)
                .map(|()| Answer::redirect(req.local_url())),
        );
    }
    page.check(&form);
    Some(form)
}

impl Outcome {
    fn of(req: &RequestContext, group: &Group, poll: &Poll) -> Self {
        let (winner, mut roles) = (poll.winner(group), group.state.about.roles.iter());
        let (kind, label) = match winner {
            Some(_) => ("appoint", "propose-the-winner"),
            None => ("statement", "propose-the-result"),
        };
        // Link by ID only, because the content of a private poll must not appear in a URL.
        let form = req.propose_link(group, kind, &[("poll", &poll.post.id.to_string())]);
        Self {
            verdict: poll.verdict(&req.words),
            is_role_full: winner.is_some()
                && roles.any(|one| one.role.name == poll.post.text && one.vacancies == 0),
            propose: (!poll.answers.is_empty()).then(|| req.nav_link(label, form.href)),
        }
    }
}
