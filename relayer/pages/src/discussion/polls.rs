//! Multiple-choice polls and elections. They aren't binding: the result can become a proposal, which the group then
//! decides under its charter.

use axum::http::StatusCode;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_chain::folded;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, check_line};
use folkmoot_words::{Words, say};
use serde::{Deserialize, Serialize};

use super::anchors;
use super::comments::conversation;
use super::posts::{add_post, is_own, require_seat};
use super::store::{Kind, Post};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page, Text};

/// The thread that holds a group's polls.
const POLLS: &str = "polls";
const MAX_CHOICES: usize = 20;

/// A poll's settings, stored as JSON in its post. The post's text is the question.
#[derive(Serialize, Deserialize)]
struct Details {
    choices: Vec<Choice>,
    /// Block time, in Unix seconds.
    closes_at: u64,
    /// In an election, the question is the name of a role.
    is_election: bool,
}

#[derive(Serialize, Deserialize, PartialEq)]
struct Choice {
    label: String,
    /// The candidate's seat, in an election.
    seat: Option<SeatId>,
    /// When the candidate was admitted. See [`anchors::seat_since`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    seat_since: Option<i64>,
}

/// A poll with its answers.
struct Poll {
    post: Post,
    details: Details,
    /// The seat, the index of its choice, and the wallet that answered.
    answers: Vec<(u32, u32, String)>,
}

impl Details {
    /// Returns `None` if the poll was deleted.
    fn of(post: &Post) -> Option<Self> {
        serde_json::from_str(&post.details).ok()
    }

    fn title(&self, words: &Words, post: &Post) -> String {
        match self.is_election {
            true => say!(words, "election-of", role = words.foreign(&post.text)),
            false => words.foreign(&post.text),
        }
    }
}

impl Poll {
    async fn read(req: &RequestContext, group: &Group, id: &str) -> Result<Self, Refusal> {
        let missing = || Refusal::missing("no-such-path");
        let post = req.site.db.get(id.parse().map_err(|_| missing())?).await?;
        let details =
            Details::of(&post).filter(|_| post.belongs_to(group) && post.kind == Kind::Poll);
        Ok(Self {
            details: details.ok_or_else(missing)?,
            answers: req.site.db.answers(group, post.id).await?,
            post,
        })
    }

    fn is_open(&self, req: &RequestContext) -> bool {
        req.now() < self.details.closes_at
    }

    /// Returns each choice with its count, highest first.
    fn result(&self) -> Vec<(&Choice, usize)> {
        let count = |place| {
            self.answers
                .iter()
                .filter(|(_, choice, _)| *choice == place)
                .count()
        };
        let mut all: Vec<_> = (0..)
            .zip(&self.details.choices)
            .map(|(place, choice)| (choice, count(place)))
            .collect();
        all.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        all
    }

    /// Returns the choices with the highest count, or none if nobody answered.
    fn leaders(&self) -> Vec<&Choice> {
        let all = self.result();
        let most = all.first().map_or(0, |(_, count)| *count);
        let leaders = all
            .into_iter()
            .filter(|(_, count)| *count == most && most > 0);
        leaders.map(|(choice, _)| choice).collect()
    }

    /// Returns the sole winner of an election, unless their seat was lost in a rollback.
    fn winner(&self, group: &Group) -> Option<SeatId> {
        match self.leaders()[..] {
            [only] => only.seat.filter(|seat| {
                anchors::is_same_seat(group, *seat, only.seat_since.unwrap_or(anchors::UNANCHORED))
            }),
            _ => None,
        }
    }

    fn verdict(&self, words: &Words) -> String {
        let leaders = self.leaders();
        let named = words.list(leaders.iter().map(|one| words.quoted(&one.label)));
        match leaders.len() {
            0 => say!(words, "poll-unanswered"),
            1 => say!(words, "poll-won", choice = named),
            _ => say!(words, "poll-tied", choices = named),
        }
    }
}

fn path_of(group: &Group, poll: i64) -> String {
    paths::below(group.address(), &format!("polls/{poll}"))
}

/// Returns the title, path and deadline of each open poll that a seat hasn't answered. The caller must check that the
/// member is signed in.
pub(crate) async fn unanswered(
    req: &RequestContext,
    group: &Group,
    seat: SeatId,
) -> Result<Vec<(String, String, u64)>, Refusal> {
    let mut found = Vec::new();
    for post in req.site.db.thread(group, POLLS).await? {
        let Some(details) = Details::of(&post).filter(|one| req.now() < one.closes_at) else {
            continue;
        };
        let answers = req.site.db.answers(group, post.id).await?;
        if answers.iter().all(|(other, ..)| *other != seat.0) {
            found.push((
                details.title(&req.words, &post),
                path_of(group, post.id),
                details.closes_at,
            ));
        }
    }
    Ok(found)
}

/// Lists a group's polls and elections, with the forms for opening them.
pub(crate) async fn index(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let mut page = Page::named(req, "polls");
    page.say("polls-bind-nobody");
    page.say("talk-is-private");
    if require_seat(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let posts = req.site.db.thread(group, POLLS).await?;
    let polls = posts
        .iter()
        .rev()
        .filter_map(|post| Some((post, Details::of(post)?)));
    page.table(
        "polls",
        ["title", "member", "ends"],
        polls,
        |(post, details)| {
            [
                Text::link(details.title(words, post), path_of(group, post.id)),
                req.seat_link(group, SeatId(post.seat)),
                req.when(details.closes_at),
            ]
        },
    );
    page.heading("new-poll");
    let mut form = Form::new(req, "poll");
    let question = form.line("poll-question", MAX_TITLE);
    let choices = choices(&mut form, "choices", |line| written(words, line));
    open(&mut page, group, form, question.zip(choices)).await;
    if !group.state.about.roles.is_empty() {
        page.heading("new-election");
        let mut form = Form::new(req, "election").prefilled();
        let role = form.role(group);
        let candidates = self::choices(&mut form, "candidates", |line| {
            candidate(words, group, line)
        });
        open(&mut page, group, form, role.zip(candidates)).await;
    }
    page.finish()
}

/// Adds the period to a form that has read a question and its choices, and opens the poll if the form is valid.
async fn open<'v>(
    page: &mut Page<'v>,
    group: &Group,
    mut form: Form<'v>,
    read: Option<(String, Vec<Choice>)>,
) {
    let req = page.req;
    form.preset("period", 7);
    let period = form.days("period");
    if let Some(((question, choices), period)) = form.submitted(read.zip(period)) {
        let details = Details {
            is_election: choices.iter().all(|choice| choice.seat.is_some()),
            closes_at: req.now().saturating_add(period.0),
            choices,
        };
        let details = serde_json::json!(details).to_string();
        let added = add_post(req, group, POLLS, Kind::Poll, question, details).await;
        page.attempt(added.map(|id| Answer::redirect(path_of(group, id))));
    }
    page.form(form);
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
            label: format!("{} ({})", only.name, only.seat),
            seat: Some(only.seat),
            seat_since: Some(anchors::seat_since(group, only.seat)),
        }),
        _ => Err(say!(words, "fault-candidate", count = found.len())),
    }
}

/// Shows a poll with the member's answer, the result and the comments.
pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let mut page = Page::named(req, "polls");
    let Some(seat) = require_seat(&mut page, group).await? else {
        return page.finish();
    };
    let poll = Poll::read(req, group, req.segment("id")).await?;
    let delete = Form::new(req, "delete-poll");
    if delete.is_sent() {
        if !is_own(req, &poll.post) {
            return Err(Refusal::forbidden("not-yours"));
        }
        req.site.db.erase(poll.post.id).await?;
        return Ok(Answer::redirect(paths::below(group.address(), "polls")));
    }
    let mut page = Page::new(req, poll.details.title(words, &poll.post));
    page.warning(say!(words, "polls-bind-nobody"));
    let turnout = say!(
        words,
        "of",
        part = poll.answers.len(),
        all = group.state.seats.held().count()
    );
    page.facts([
        ("asked-by", req.seat_link(group, SeatId(poll.post.seat))),
        ("ends", req.when(poll.details.closes_at)),
        ("answered", turnout.into()),
    ]);
    answer(&mut page, group, &poll, seat).await;
    let id = if poll.is_open(req) {
        "interim"
    } else {
        "result"
    };
    page.table(
        id,
        ["choice", "answers"],
        poll.result(),
        |(choice, count)| [words.foreign(&choice.label).into(), Text::of(count)],
    );
    if !poll.is_open(req) {
        outcome(&mut page, group, &poll);
    }
    page.heading("page-talk");
    conversation(
        &mut page,
        group,
        seat,
        &poll.post.id.to_string(),
        Kind::Remark,
    )
    .await?;
    if is_own(req, &poll.post) {
        page.fold("delete-poll", |page| page.form(delete));
    }
    page.finish()
}

async fn answer(page: &mut Page<'_>, group: &Group, poll: &Poll, seat: SeatId) {
    let (req, words) = (page.req, &page.req.words);
    let mut form = Form::new(req, "answer");
    // Don't show the answer of the seat's previous holder.
    let holds_it = |wallet: &str| {
        group
            .state
            .seats
            .of(wallet)
            .is_some_and(|one| one.seat == seat)
    };
    let mut answers = poll.answers.iter();
    if let Some((_, place, _)) = answers.find(|(own, _, wallet)| *own == seat.0 && holds_it(wallet))
        && let Some(choice) = poll.details.choices.get(*place as usize)
    {
        let said = say!(words, "you-answered", choice = words.quoted(&choice.label));
        page.text(Text::from(said).styled("success"));
        form.preset("poll-answer", place);
    }
    if !poll.is_open(req) {
        if form.is_sent() {
            page.refusal(&Refusal::new(StatusCode::CONFLICT, "poll-closed"));
        }
        return;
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
            .answer(group, poll.post.id, (seat, wallet), choice, req.clock())
            .await;
        page.attempt(kept.map(|()| Answer::redirect(req.local_url())));
    }
    page.form(form);
}

/// Shows the winner, with a link for turning the result into a proposal.
fn outcome(page: &mut Page<'_>, group: &Group, poll: &Poll) {
    let req = page.req;
    page.text(Text::from(poll.verdict(&req.words)).styled("lead"));
    if poll.answers.is_empty() {
        return;
    }
    let mut roles = group.state.about.roles.iter();
    let is_full = roles.any(|one| one.role.name == poll.post.text && one.vacancies == 0);
    let (kind, key) = match poll.winner(group) {
        Some(_) => ("appoint", "propose-the-winner"),
        None => ("statement", "propose-the-result"),
    };
    if is_full && poll.winner(group).is_some() {
        page.say("office-is-full");
    }
    // Link by ID only, because the content of a private poll must not appear in a URL.
    let form = req.propose_link(group, kind, &[("poll", &poll.post.id.to_string())]);
    page.buttons([req.link(key, form.href)]);
}

/// Prefills a proposal form with the result of the poll that the query names, if any. Returns false if the visitor must
/// sign in first, because only members can read a poll.
pub(crate) async fn fill_in(
    page: &mut Page<'_>,
    form: &mut Form<'_>,
    group: &Group,
) -> Result<bool, Refusal> {
    let req = page.req;
    if req.query_param("poll").is_empty() {
        return Ok(true);
    }
    if require_seat(page, group).await?.is_none() {
        return Ok(false);
    }
    let poll = Poll::read(req, group, req.query_param("poll")).await?;
    if poll.is_open(req) {
        return Err(Refusal::new(StatusCode::CONFLICT, "poll-open"));
    }
    // Proposals can't contain invisible characters, which include bidirectional isolates.
    let words = &Words {
        isolates: false,
        ..req.words.clone()
    };
    let title = poll.details.title(words, &poll.post);
    let head = say!(
        words,
        "poll-quoted",
        title = words.quoted(&title),
        at = words.instant(poll.details.closes_at)
    );
    let rows = poll
        .result()
        .into_iter()
        .map(|(choice, count)| format!("{}: {count}", choice.label));
    let text: Vec<String> = [head]
        .into_iter()
        .chain(rows)
        .chain([poll.verdict(words)])
        .collect();
    form.preset("text", text.join("\n"));
    form.preset("title", title);
    if let Some(seat) = poll.winner(group) {
        form.preset("seat", seat);
        form.preset("role", &poll.post.text);
    }
    Ok(true)
}
