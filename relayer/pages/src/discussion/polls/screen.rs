//! One poll: the member's answer, the result and the comments.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::deletion::delete_post;
use folkmoot_services::discussion::is_own;
use folkmoot_services::discussion::polls::{self, Poll};
use folkmoot_words::say;

use super::dates;
use crate::describe::authors::Names;
use crate::discussion::thread::Discussion;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::author::require_author;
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
    /// Highest first, but dates stay in their order.
    results: Vec<Row>,
    /// Names the members who can make none of the dates.
    absent: Option<String>,
    discussion: Discussion<'a>,
    /// The author's buttons.
    close: Option<Form<'a>>,
    delete: Option<Form<'a>>,
}

struct Row {
    choice: String,
    count: usize,
    bar: Bar,
    /// Who can make a date.
    names: String,
}

struct Outcome {
    verdict: String,
    is_role_full: bool,
    /// Turns the result into a proposal.
    propose: Option<Link>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let mut page = Page::named(req, "polls");
    let Some(visitor) = require_author(&mut page, group).await? else {
        return page.finish();
    };
    let poll = Poll::read(req.services(), group, req.id()?).await?;
    let close = Form::new(req, "close-poll");
    if close.is_sent() {
        polls::close(req.services(), group, poll.post.id).await?;
        return Ok(Answer::redirect(req.local_url()));
    }
    let delete = Form::new(req, "delete-poll");
    if delete.is_sent() {
        delete_post(req.services(), poll.post.id).await?;
        return Ok(Answer::redirect(paths::below(group.address(), "polls")));
    }
    let title = poll.details.title(words, &poll.post);
    let is_open = poll.details.is_open(req.now());
    let is_author = is_own(req.services(), &poll.post);
    let mut page = Page::new(req, title.clone());
    let own = poll.own_choices(req.services(), group);
    let (names, absent) = if poll.details.is_for_date() {
        dates::names(&mut page, group, &poll).await?
    } else {
        (Vec::new(), None)
    };
    let name = Names::of(req, group, &[&poll.post])
        .await?
        .full(&poll.post.author());
    let day = words.day(poll.post.at, req.clock());
    let electorate = poll.electorate(&req.chain, group);
    let screen = Screen {
        req,
        title,
        deadline: deadline(req, &poll),
        byline: say!(words, "asked-by", name = name, day = day),
        outcome: (!is_open).then(|| Outcome::of(req, group, &poll)),
        answered: own.as_ref().and_then(|own| answered(req, &poll, own)),
        results: results(&mut page, &poll, &names),
        absent,
        form: answer_form(&mut page, group, &poll, own.as_deref().unwrap_or_default()).await,
        turnout: say!(
            words,
            "poll-turnout",
            part = poll.turnout(),
            all = electorate
        ),
        discussion: Discussion::of_post(&mut page, group, &visitor, &poll.post).await?,
        close: (is_open && is_author).then_some(close),
        delete: is_author.then_some(delete),
    };
    page.screen(&screen);
    page.finish()
}

fn answered(req: &RequestContext, poll: &Poll, own: &[usize]) -> Option<String> {
    if poll.details.is_for_date() {
        return Some(dates::answered(req, own));
    }
    let choice = poll.details.choices.get(*own.first()?)?;
    Some(say!(
        req.words,
        "you-answered",
        choice = req.words.quoted(&choice.label)
    ))
}

fn deadline(req: &RequestContext, poll: &Poll) -> Chip {
    if !poll.details.is_open(req.now()) {
        return Chip::new(req.t("poll-has-closed"), Tone::Neutral);
    }
    let at = req.words.moment(poll.details.closes_at, req.now());
    Chip::new(say!(req.words, "closes", at = at), Tone::Warn).with_icon(Icon::Clock)
}

/// Returns the result, and offers it for export. `names` has an entry for each date.
fn results(page: &mut Page<'_>, poll: &Poll, names: &[String]) -> Vec<Row> {
    let req = page.req;
    let table = if poll.details.is_open(req.now()) {
        "interim"
    } else {
        "result"
    };
    page.export(
        table,
        ["choice", "answers"],
        poll.result(),
        |(choice, count)| {
            let label = req.words.foreign(&poll.exported_label(choice));
            [label.into(), Text::of(count)]
        },
    );
    let counts = if poll.details.is_for_date() {
        poll.counts()
    } else {
        poll.result()
    };
    let rows = counts
        .into_iter()
        .enumerate()
        .map(|(index, (choice, count))| Row {
            choice: req.words.foreign(&choice.label),
            count,
            bar: Bar::new(&[("yes", count as u128)], poll.turnout() as u128),
            names: names.get(index).cloned().unwrap_or_default(),
        });
    rows.collect()
}

/// Handles a posted answer. Returns the form while the poll is open.
async fn answer_form<'a>(
    page: &mut Page<'a>,
    group: &Group,
    poll: &Poll,
    own: &[usize],
) -> Option<Form<'a>> {
    let req = page.req;
    let mut form = Form::new(req, "answer");
    page.permitted(&form, polls::require_open(req.services(), &poll.details))?;
    let chosen = if poll.details.is_for_date() {
        Some(dates::read_answer(&mut form, poll, own))
    } else {
        read_choice(&mut form, poll, own.first()).map(|choice| vec![choice])
    };
    if let Some(chosen) = form.submitted(chosen) {
        let answered = polls::answer_with(req.services(), group, poll.post.id, &chosen).await;
        page.redirect_after(answered.map(|()| req.local_url()));
    }
    page.check(&form);
    Some(form)
}

fn read_choice(form: &mut Form<'_>, poll: &Poll, own: Option<&usize>) -> Option<usize> {
    if let Some(index) = own {
        form.preset("poll-answer", index);
    }
    let words = &form.req.words;
    let choices = poll.details.choices.iter().enumerate();
    let options =
        choices.map(|(index, choice)| (index, index.to_string(), words.foreign(&choice.label)));
    form.choice("poll-answer", options)
}

impl Outcome {
    fn of(req: &RequestContext, group: &Group, poll: &Poll) -> Self {
        let winner = poll.winner(group);
        let mut roles = group.state.about.roles.iter();
        let (kind, label) = match winner {
            Some(_) => ("appoint", "propose-the-winner"),
            None => ("statement", "propose-the-result"),
        };
        // Link by ID only, because the content of a private poll must not appear in a URL.
        let form = req.propose_link(group, kind, &[("poll", &poll.post.id.to_string())]);
        Self {
            verdict: poll.verdict(&req.words),
            is_role_full: winner.is_some()
                && roles.any(|view| view.role.name == poll.post.text && view.vacancies == 0),
            propose: (poll.turnout() > 0).then(|| req.nav_link(label, form.href)),
        }
    }
}
