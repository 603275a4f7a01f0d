//! A group's discussion page, with its sharing rounds and draft proposals.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::{Kind, Post, read_post, read_thread};
use folkmoot_services::membership::has_partners;
use folkmoot_words::say;

use super::meetings::{self, Meetings};
use super::mentions;
use super::names::Names;
use super::posts::{add_post, is_own, require_author};
use super::thread::Discussion;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::ui::{Chip, Form, Link, Page, Pager, ProposalCard, Text, Tone};
use crate::views::preview::Preview;
use crate::{paths, signing};

/// The thread that holds a group's sharing rounds and drafts.
const TOPICS: &str = "topics";

/// The largest draft in bytes, including its saved form.
const MAX_DRAFT: usize = 64_000;

#[derive(Template)]
#[template(path = "screens/topics.html")]
struct Index<'a> {
    req: &'a RequestContext,
    /// The latest comment on each proposal that was discussed lately.
    recent: Vec<ProposalCard>,
    /// The ID, cards and pager of the drafts, and of the sharing rounds.
    lists: [(&'static str, Vec<ProposalCard>, Pager); 2],
    new_round: Form<'a>,
    meetings: Meetings<'a>,
    polls: String,
}

#[derive(Template)]
#[template(path = "screens/topic.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    byline: String,
    draft: Option<Preview<'a>>,
    draft_note: String,
    /// The buttons of a draft's author, or of a representative.
    actions: Vec<Form<'a>>,
    discussion: Discussion<'a>,
    /// The speaking order of a sharing round.
    order: Option<(Vec<ProposalCard>, Pager)>,
}

fn path_of(group: &Group, topic: i64) -> String {
    paths::below(group.address(), &format!("talk/{topic}"))
}

/// Lists a group's sharing rounds, drafts and meetings.
pub(crate) async fn index(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let names = Names::load(req, group).await?;
    let topics = read_thread(req.services(), group, TOPICS).await?;
    let lists = [("drafts", Kind::Draft), ("rounds", Kind::Round)].map(|(id, kind)| {
        let is_listed =
            |one: &&Post| one.kind == kind && (kind == Kind::Round || !one.text.is_empty());
        let all: Vec<_> = topics.iter().rev().filter(is_listed).collect();
        page.export(id, ["title", "member", "when"], &all, |one| {
            [
                Text::link(title(req, one), path_of(group, one.id)),
                names.exported(&one.author()),
                req.instant(one.at),
            ]
        });
        let (shown, pager) = page.paginate(id, all);
        let cards = shown.into_iter().map(|one| {
            let (label, href) = (title(req, one), path_of(group, one.id));
            let author = names.full(&one.author());
            ProposalCard {
                avatar: Some(names.avatar(&one.author())),
                details: vec![author, req.words.day(one.at, req.clock())],
                ..ProposalCard::new(Link { label, href })
            }
        });
        (id, cards.collect(), pager)
    });
    let mut form = Form::new(req, "round");
    let question = form.line("question", MAX_TITLE);
    if let Some(question) = form.submitted(question) {
        let added = add_post(req, group, TOPICS, Kind::Round, question, String::new()).await;
        page.attempt(added.map(|id| Answer::redirect(path_of(group, id))));
    }
    page.check(&form);
    let screen = Index {
        req,
        recent: mentions::latest(req, group).await?,
        lists,
        new_round: form,
        meetings: meetings::section(&mut page, group).await?,
        polls: paths::below(group.address(), "polls"),
    };
    page.screen(&screen);
    page.finish()
}

fn title(req: &RequestContext, topic: &Post) -> String {
    if topic.text.is_empty() {
        say!(req.words, "deleted")
    } else {
        req.words.foreign(&topic.text)
    }
}

/// Announces the drafts and sharing rounds that others have started since a Unix time, each with its own time.
pub(crate) async fn recent_topics(
    req: &RequestContext,
    group: &Group,
    since: u64,
) -> Result<Vec<(Link, u64)>, Refusal> {
    let mut topics = read_thread(req.services(), group, TOPICS).await?;
    topics.retain(|topic| topic.at >= since && !topic.text.is_empty() && !is_own(req, topic));
    let announced = topics.iter().map(|topic| {
        let key = if topic.kind == Kind::Draft {
            "update-draft"
        } else {
            "update-round"
        };
        let label = say!(req.words, key, title = req.words.quoted(&topic.text));
        let href = path_of(group, topic.id);
        (Link { label, href }, topic.at)
    });
    Ok(announced.collect())
}

/// Shares a draft proposal with the group, and redirects to it.
pub(crate) async fn share_draft(req: &RequestContext, group: &Group, spec: ProposalSpec) -> Reply {
    let draft = serde_json::json!([spec, Submission::shared(req)]).to_string();
    if draft.len() > MAX_DRAFT {
        return Err(Refusal::forbidden("refused").because(format!(
            "a draft may take {MAX_DRAFT} bytes; this one takes {}",
            draft.len()
        )));
    }
    Ok(Answer::redirect(path_of(
        group,
        add_post(req, group, TOPICS, Kind::Draft, spec.title, draft).await?,
    )))
}

/// Shows a sharing round or a draft.
pub(crate) async fn topic(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    let Some(member) = require_author(&mut page, group).await? else {
        return page.finish();
    };
    let topic = read_post(req.services(), group, req.id()?).await?;
    if topic.thread != TOPICS {
        return Err(Refusal::missing("no-such-path"));
    }
    let mut page = Page::new(req, title(req, &topic));
    let draft = serde_json::from_str::<(ProposalSpec, Submission)>(&topic.details).ok();
    let actions = match &draft {
        Some(draft) => draft_actions(&mut page, group, &topic, draft).await?,
        None => Vec::new(),
    };
    let discussion = Discussion::of_post(&mut page, group, &member, &topic).await?;
    let author = topic.author();
    let name = Names::load(req, group).await?.full(&author);
    let day = req.words.day(topic.at, req.clock());
    let screen = Screen {
        req,
        title: title(req, &topic),
        byline: say!(req.words, "started-by", name = name, day = day),
        actions,
        draft_note: req.t(if has_partners(group) {
            "is-a-joint-draft"
        } else {
            "is-a-draft"
        }),
        draft: (draft.as_ref()).map(|(spec, _)| Preview::new(req, group, spec)),
        // A speaking order would list the partners' members.
        order: (topic.kind == Kind::Round && !has_partners(group))
            .then(|| speaking_order(&mut page, group, author.seat, &discussion)),
        discussion,
    };
    page.screen(&screen);
    page.finish()
}

/// Returns the buttons that the visitor has for a draft, and handles its submission.
async fn draft_actions<'a>(
    page: &mut Page<'a>,
    group: &Group,
    topic: &Post,
    (spec, form): &(ProposalSpec, Submission),
) -> Result<Vec<Form<'a>>, Refusal> {
    let req = page.req;
    let edit = form.edit_button(req, "open-draft");
    if is_own(req, topic) {
        return Ok(vec![edit, Form::about(req, "delete", topic.id)]);
    }
    let proposer = req.proposer_in(group)?;
    if proposer.is_direct() || !proposer.is_representative() {
        return Ok(Vec::new());
    }
    if form
        .action
        .starts_with(&paths::below(group.address(), "propose/"))
    {
        return Ok(vec![edit]);
    }
    // In a representative's hands, the form for "repay me" would pay the representative.
    let submit = Form::new(req, "proposal");
    if submit.is_sent() {
        page.attempt(signing::propose(req, group, spec.clone()).await);
    }
    Ok(vec![submit])
}

/// Returns the speaking order, starting with the member who opened the round. It isn't enforced, so absent members delay
/// nobody.
fn speaking_order(
    page: &mut Page<'_>,
    group: &Group,
    first: SeatId,
    discussion: &Discussion<'_>,
) -> (Vec<ProposalCard>, Pager) {
    let req = page.req;
    let people = group
        .state
        .seats
        .held()
        .filter(|seat| matches!(seat.holder, Holder::Keys { .. }));
    let mut circle: Vec<SeatId> = people.map(|seat| seat.seat).collect();
    circle.sort_by_key(|seat| *seat < first);
    let next = (circle.iter().copied()).find(|seat| !discussion.has_spoken(*seat));
    let state = |seat| match discussion.has_spoken(seat) {
        true => Some((req.t("has-spoken"), Tone::Good)),
        false => (Some(seat) == next).then(|| (req.t("col-next"), Tone::Warn)),
    };
    page.export("circle", ["member", "status"], &circle, |seat| {
        let state = state(*seat).map(|(text, _)| text.into());
        [req.seat_link(group, *seat), state.unwrap_or_default()]
    });
    let (shown, pager) = page.paginate("circle", circle);
    let cards = shown.into_iter().map(|seat| {
        let (avatar, name) = req.person(group, seat);
        ProposalCard {
            avatar: Some(avatar),
            chip: state(seat).map(|(text, tone)| Chip::new(text, tone)),
            ..ProposalCard::new(name)
        }
    });
    (cards.collect(), pager)
}
