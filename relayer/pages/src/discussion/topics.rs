//! A group's discussion page, with its threads, sharing rounds and draft proposals.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::topics::{self, Draft, Submitter};
use folkmoot_services::discussion::{Kind, Post};
use folkmoot_services::membership::has_partners;
use folkmoot_services::remote::spans_sites;
use folkmoot_words::say;

use super::thread::Discussion;
use super::{mentions, threads};
use crate::describe::authors::{Names, shown_title};
use crate::describe::preview::Preview;
use crate::error::Refusal;
use crate::meetings::list::Meetings;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::signing::author::require_author;
use crate::ui::{Chip, Form, Icon, Link, Page, Pager, ProposalCard, Text, Tone};
use crate::{meetings, paths, signing};

#[derive(Template)]
#[template(path = "screens/topics.html")]
struct Index<'a> {
    req: &'a RequestContext,
    /// The links for starting something.
    actions: Vec<(Icon, Link)>,
    /// The latest comment on each proposal that was discussed lately.
    recent: Vec<ProposalCard>,
    /// The ID, cards and pager of the drafts, and of the sharing rounds.
    lists: Vec<(&'static str, Vec<ProposalCard>, Pager)>,
    threads: Vec<ProposalCard>,
    thread_pages: Pager,
    new_round: Form<'a>,
    meetings: Meetings<'a>,
    polls: String,
    spans_sites: bool,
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
    paths::topic(group.address(), topic)
}

/// Lists a group's sharing rounds, drafts and meetings.
pub(crate) async fn index(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let mut lists = Vec::new();
    if group.remote().is_none() {
        lists.push(list(&mut page, group, "drafts", Kind::Draft).await?);
    }
    lists.push(list(&mut page, group, "rounds", Kind::Round).await?);
    let (threads, thread_pages) = threads::cards(&mut page, group).await?;
    let link = |label, page| req.nav_link(label, paths::below(group.address(), page));
    let actions = vec![
        (Icon::Comment, link("page-thread", "threads/new")),
        (Icon::Bell, link("page-announcement", "threads/announce")),
        (Icon::Calendar, link("page-date-poll", "polls/dates")),
        (Icon::Document, link("page-documents", "documents")),
    ];
    let meetings = meetings::list::section(&mut page, group).await?;
    let screen = Index {
        req,
        actions,
        threads,
        thread_pages,
        recent: mentions::latest(req, group).await?,
        lists,
        new_round: round_form(&mut page, group).await,
        meetings,
        polls: paths::below(group.address(), "polls"),
        spans_sites: spans_sites(&req.chain, group),
    };
    page.screen(&screen);
    page.finish()
}

/// Returns the ID, one page of cards and the pager of the drafts or of the sharing rounds.
async fn list(
    page: &mut Page<'_>,
    group: &Group,
    id: &'static str,
    kind: Kind,
) -> Result<(&'static str, Vec<ProposalCard>, Pager), Refusal> {
    let req = page.req;
    let all = topics::list(req.services(), group, kind).await?;
    let all = Vec::from_iter(&all);
    let names = Names::of(req, group, &all).await?;
    page.export(id, ["title", "member", "when"], &all, |topic| {
        [
            Text::link(title(req, topic), path_of(group, topic.id)),
            names.exported(&topic.author()),
            req.instant(topic.at),
        ]
    });
    let (shown, pager) = page.paginate(id, all);
    let cards = shown.into_iter().map(|topic| {
        let author = topic.author();
        ProposalCard {
            avatar: Some(names.avatar(&author)),
            details: vec![names.full(&author), req.words.day(topic.at, req.clock())],
            ..ProposalCard::new(Link {
                label: title(req, topic),
                href: path_of(group, topic.id),
            })
        }
    });
    Ok((id, cards.collect(), pager))
}

async fn round_form<'a>(page: &mut Page<'a>, group: &Group) -> Form<'a> {
    let req = page.req;
    let mut form = Form::new(req, "round");
    let question = form.line("question", MAX_TITLE);
    if let Some(question) = form.submitted(question) {
        let opened = topics::open_round(req.services(), group, &question).await;
        page.redirect_after(opened.map(|id| path_of(group, id)));
    }
    page.check(&form);
    form
}

fn title(req: &RequestContext, topic: &Post) -> String {
    shown_title(req, &topic.text)
}

/// Shares a draft proposal with the group, and redirects to it.
pub(crate) async fn share_draft(req: &RequestContext, group: &Group, spec: ProposalSpec) -> Reply {
    let form = Submission::shared(req);
    let id = topics::share_draft(req.services(), group, Draft { spec, form }).await?;
    Ok(Answer::redirect(path_of(group, id)))
}

/// Shows a sharing round or a draft.
pub(crate) async fn topic(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "talk");
    let Some(member) = require_author(&mut page, group).await? else {
        return page.finish();
    };
    let topic = topics::read(req.services(), group, req.id()?).await?;
    let mut page = Page::new(req, title(req, &topic));
    let draft = Draft::<Submission>::of(&topic);
    let actions = match &draft {
        Some(draft) => draft_actions(&mut page, group, &topic, draft).await,
        None => Vec::new(),
    };
    let discussion = Discussion::of_post(&mut page, group, &member, &topic).await?;
    let author = topic.author();
    let name = Names::of(req, group, &[&topic]).await?.full(&author);
    let day = req.words.day(topic.at, req.clock());
    let screen = Screen {
        req,
        title: title(req, &topic),
        byline: say!(req.words, "started-by", name = name, day = day),
        actions,
        draft_note: req.t(if spans_sites(&req.chain, group) {
            "remote-draft"
        } else if has_partners(group) {
            "is-a-joint-draft"
        } else {
            "is-a-draft"
        }),
        draft: draft
            .as_ref()
            .map(|draft| Preview::new(req, group, &draft.spec)),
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
    draft: &Draft<Submission>,
) -> Vec<Form<'a>> {
    let req = page.req;
    let edit = draft.form.edit_button(req, "open-draft");
    let submit = Form::new(req, "proposal");
    let proposal_forms = paths::below(group.address(), "propose/");
    match page.permitted(&submit, topics::submitter(req.services(), group, topic)) {
        None => Vec::new(),
        Some(Submitter::Author) => vec![edit, Form::about(req, "delete", topic.id)],
        Some(Submitter::Representative) if draft.form.action.starts_with(&proposal_forms) => {
            vec![edit]
        }
        // In a representative's hands, the form for "repay me" would pay the representative.
        Some(Submitter::Representative) => {
            if submit.is_sent() {
                page.attempt(signing::propose(req, group, draft.spec.clone()).await);
            }
            vec![submit]
        }
    }
}

/// Returns one page of a round's speaking order. `first` opened the round.
fn speaking_order(
    page: &mut Page<'_>,
    group: &Group,
    first: SeatId,
    discussion: &Discussion<'_>,
) -> (Vec<ProposalCard>, Pager) {
    let req = page.req;
    let circle = topics::speaking_order(group, first);
    let next = circle.clone().find(|seat| !discussion.has_spoken(*seat));
    let state = |seat| match discussion.has_spoken(seat) {
        true => Some((req.t("has-spoken"), Tone::Good)),
        false => (Some(seat) == next).then(|| (req.t("col-next"), Tone::Warn)),
    };
    page.export("circle", ["member", "status"], circle.clone(), |seat| {
        let state = state(seat).map(|(text, _)| text.into());
        [req.seat_link(group, seat), state.unwrap_or_default()]
    });
    let (shown, pager) = page.paginate_lazily("circle", circle);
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
