//! A group's discussion page, with its threads, sharing rounds and draft proposals.

use askama::Template;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::topics::{self, Draft, Submitter};
use folkmoot_services::discussion::{Kind, Post};
use folkmoot_services::membership::has_partners;
use folkmoot_services::proposal_content;
use folkmoot_services::remote::spans_sites;
use folkmoot_words::say;

use super::thread::Discussion;
use super::{mentions, threads};
use crate::describe::authors::{Names, shown_title};
use crate::describe::preview::Preview;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext, Submission};
use crate::signing::author::require_author;
use crate::ui::{Chip, Form, Link, Page, Pager, ProposalCard, Text, Tone};
use crate::{paths, signing};

#[derive(Template)]
#[template(path = "screens/topics.html")]
struct Index<'a> {
    req: &'a RequestContext,
    /// The latest comment on each proposal that was discussed lately.
    recent: Vec<ProposalCard>,
    /// The ID, cards and pager of the drafts, and of the sharing rounds.
    lists: Vec<(&'static str, Vec<ProposalCard>, Pager)>,
    threads: Vec<ProposalCard>,
    thread_pages: Pager,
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

/// Lists a group's threads, sharing rounds and drafts.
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
    lists.retain(|(_, cards, _)| !cards.is_empty());
    let screen = Index {
        req,
        threads,
        thread_pages,
        recent: mentions::latest(req, group).await?,
        lists,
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
    let all: Vec<_> = all.iter().collect();
    let names = Names::of(req, group, &all).await?;
    page.export(id, ["title", "member", "when"], &all, |topic| {
        [
            Text::link(title(req, topic), path_of(group, topic.id)),
            names.exported(&topic.author()),
            req.instant(topic.at),
        ]
    });
    let (shown, pager) = page.paginate(id, all);
    let cards = shown
        .into_iter()
        .map(|topic| card(req, group, &names, topic));
    Ok((id, cards.collect(), pager))
}

fn card(req: &RequestContext, group: &Group, names: &Names<'_>, topic: &Post) -> ProposalCard {
    let author = topic.author();
    ProposalCard {
        avatar: Some(names.avatar(&author)),
        details: vec![names.full(&author), req.words.day(topic.at, req.clock())],
        ..ProposalCard::new(Link {
            label: title(req, topic),
            href: path_of(group, topic.id),
        })
    }
}

/// Returns up to `limit` of the newest drafts and as many sharing rounds, each with its start in Unix seconds.
pub(crate) async fn latest(
    req: &RequestContext,
    group: &Group,
    limit: usize,
) -> Result<Vec<(u64, ProposalCard)>, Refusal> {
    let mut cards = Vec::new();
    for (kind, label) in [
        (Kind::Draft, "kind-of-draft"),
        (Kind::Round, "kind-of-round"),
    ] {
        let all = topics::list(req.services(), group, kind).await?;
        let newest: Vec<_> = all.iter().take(limit).collect();
        let names = Names::of(req, group, &newest).await?;
        for topic in newest {
            if topic.kind == Kind::Draft && has_been_proposed(req, group, topic).await? {
                continue;
            }
            let mut card = card(req, group, &names, topic);
            card.details.insert(0, req.t(label));
            cards.push((topic.at, card));
        }
    }
    Ok(cards)
}

/// Nothing links a draft to its proposal, so this looks for a later proposal with the same content.
async fn has_been_proposed(
    req: &RequestContext,
    group: &Group,
    draft: &Post,
) -> Result<bool, Refusal> {
    let exists = |hash: Option<&cosmwasm_std::HexBinary>| {
        let newest_first = group.proposals().rev();
        newest_first
            .take_while(|proposal| proposal.view.opened_at >= draft.at)
            .any(|proposal| proposal_content::was_prepared(proposal, &draft.text, hash))
    };
    // A listed draft has only its title, so its content is read once that title has been proposed.
    if !exists(None) {
        return Ok(false);
    }
    let whole = topics::read(req.services(), group, draft.id).await?;
    let hash =
        Draft::<Submission>::of(&whole).and_then(|shared| proposal_content::of_spec(&shared.spec));
    Ok(exists(hash.as_ref()))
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
    let state = |seat| {
        if discussion.has_spoken(seat) {
            Some((req.t("has-spoken"), Tone::Good))
        } else {
            (Some(seat) == next).then(|| (req.t("col-next"), Tone::Warn))
        }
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
