//! A discussion under a proposal, draft, poll or sharing round: comments with one level of replies, and attachments.

use std::collections::HashSet;

use askama::Template;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::site_api::comments::NewComment;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::comments::{MAX_COMMENT, add_to_thread, readers};
use folkmoot_services::discussion::{Author, Kind, Post, anchors, author_in, read_thread};

use super::comments::{Comment, handle_delete};
use super::names::Names;
use super::posts::require_author;
use super::{audience, files};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Chip, Form, Link, Page, Pager, Tone};

#[derive(Template)]
#[template(path = "screens/discussion.html")]
pub(crate) struct Discussion<'a> {
    req: &'a RequestContext,
    /// The page for signing in and attaching files. Only a proposal has one besides the current page.
    own_page: String,
    /// `None` unless the visitor is a signed-in member.
    thread: Option<Thread<'a>>,
    /// The discussions of a joint decision, each with whether it is this one.
    tabs: Vec<(Link, bool)>,
}

impl askama::filters::HtmlSafe for Discussion<'_> {}

struct Thread<'a> {
    /// Each comment with its replies.
    comments: Vec<(Comment<'a>, Vec<Comment<'a>>)>,
    pager: Pager,
    /// In a sharing round, each member speaks once and nobody replies.
    is_round: bool,
    may_post: bool,
    speakers: HashSet<Author>,
    /// Says who can read a comment.
    readers: String,
    /// The text of a comment that was refused, and the comment that it replied to.
    typed: String,
    reply_to: String,
    errors: Vec<String>,
}

#[derive(Template)]
#[template(path = "screens/discussion_page.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    proposal: Link,
    discussion: Discussion<'a>,
    upload_limits: String,
    upload: Form<'a>,
}

/// Shows a proposal's discussion on a page of its own, with the form for attaching a file.
pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let (id, mut page) = (proposal.view.proposal, Page::named(req, "talk"));
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    let screen = Screen {
        req,
        proposal: Link {
            label: req.proposal_title(group, proposal),
            href: paths::proposal(group.address(), id),
        },
        discussion: Discussion::of_proposal(&mut page, group, proposal).await?,
        upload_limits: files::limits(&req.words),
        upload: files::upload_form(&mut page, group, &anchors::thread_of(id)).await,
    };
    page.screen(&screen);
    page.finish()
}

impl<'a> Discussion<'a> {
    /// Handles a posted comment or deletion, and builds the discussion of a proposal.
    pub(crate) async fn of_proposal(
        page: &mut Page<'a>,
        group: &Group,
        proposal: &Proposal,
    ) -> Result<Self, Refusal> {
        let (req, id) = (page.req, proposal.view.proposal);
        let proposer = match proposal.view.origin {
            Origin::Own { seat } => Some(seat),
            _ => None,
        };
        let mut thread = None;
        let mut tabs = Vec::new();
        if let Ok(own) = author_in(req.services(), group) {
            let name = anchors::thread_of(id);
            let built = Thread::handle(page, group, &own, &name, Kind::Remark, proposer);
            thread = Some(built.await?);
            tabs = audience::tabs(req, group, proposal).await?;
        } else if ["post", "sign-in"].contains(&req.form_value("form")) {
            require_author(page, group).await?;
        }
        Ok(Self {
            req,
            own_page: format!("{}/talk", paths::proposal(group.address(), id)),
            thread,
            tabs,
        })
    }

    /// Like [`Self::of_proposal`], for a poll, a draft or a sharing round. `own` is the signed-in member.
    pub(super) async fn of_post(
        page: &mut Page<'a>,
        group: &Group,
        own: &Author,
        post: &Post,
    ) -> Result<Self, Refusal> {
        let kind = match post.kind {
            Kind::Round => Kind::Share,
            _ => Kind::Remark,
        };
        let thread = Thread::handle(page, group, own, &post.id.to_string(), kind, None).await?;
        Ok(Self {
            req: page.req,
            own_page: page.req.uri.path().to_owned(),
            thread: Some(thread),
            tabs: Vec::new(),
        })
    }

    pub(super) fn has_spoken(&self, seat: SeatId) -> bool {
        (self.thread.as_ref()).is_some_and(|thread| thread.speakers.contains(&Author::direct(seat)))
    }
}

impl<'a> Thread<'a> {
    async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        own: &Author,
        name: &str,
        kind: Kind,
        proposer: Option<SeatId>,
    ) -> Result<Self, Refusal> {
        let (req, is_round) = (page.req, kind == Kind::Share);
        handle_delete(page).await?;
        let posts = read_thread(req.services(), group, name).await?;
        let mut form = Form::new(req, "post");
        let text = form.lines("words", MAX_COMMENT);
        if let Some(text) = form.submitted(text) {
            let is_parent = |post: &&Post| !is_round && post.id.to_string() == form.raw("reply-to");
            let reply_to = posts.iter().find(is_parent).map(|parent| parent.id);
            let comment = NewComment { text, reply_to };
            let added = add_to_thread(req.services(), group, name, kind, comment).await;
            let next = |id| Answer::redirect(format!("{}#comment-{id}", req.uri.path()));
            page.attempt(added.map(next).map_err(Refusal::from));
        }
        page.check(&form);
        let authors = Names::load(req, group).await?;
        let (comments, pager) = nest(page, &authors, proposer, &posts);
        let speakers: HashSet<_> = posts.iter().map(Post::author).collect();
        Ok(Self {
            comments,
            pager,
            is_round,
            may_post: !is_round || form.is_sent() || !speakers.contains(own),
            readers: readers(req.services(), group),
            speakers,
            typed: form.raw("words").to_owned(),
            reply_to: form.raw("reply-to").to_owned(),
            errors: form.errors(),
        })
    }
}

/// Returns one page of comments, each with its replies.
fn nest<'a>(
    page: &Page<'a>,
    authors: &Names<'_>,
    proposer: Option<SeatId>,
    posts: &[Post],
) -> (Vec<(Comment<'a>, Vec<Comment<'a>>)>, Pager) {
    let req = page.req;
    let names: HashSet<&str> = match posts.iter().any(|post| post.text.contains('@')) {
        true => {
            let direct = authors
                .group
                .state
                .seats
                .held()
                .map(|seat| seat.name.as_str());
            let others = authors
                .partners
                .all()
                .map(|(_, member)| member.name.as_str());
            direct.chain(others).collect()
        }
        false => HashSet::new(),
    };
    let comment = |post: &Post| {
        let author = post.author();
        let mut comment = Comment::new(req, post, authors.short(&author), &|name| {
            names.contains(name)
        });
        let label = match authors.partners.get(&author) {
            Some(member) => Some(member.group.clone()),
            None => (proposer.map(Author::direct) == Some(author)).then(|| req.t("proposer")),
        };
        comment.chip = label.map(|label| Chip::new(label, Tone::Neutral));
        comment
    };
    // A reply whose parent was lost in a rollback becomes a comment of its own.
    let parent = |post: &Post| {
        post.reply_to()
            .filter(|id| posts.binary_search_by_key(id, |post| post.id).is_ok())
    };
    let parents: Vec<_> = posts.iter().map(|post| (parent(post), post)).collect();
    let tops = parents.iter().filter(|(parent, _)| parent.is_none());
    let (shown, pager) = page.paginate("posts", tops.map(|(_, post)| *post).collect());
    let with_replies = |top: &Post| {
        let replies = parents.iter().filter(|(parent, _)| *parent == Some(top.id));
        (
            comment(top),
            replies.map(|(_, post)| comment(post)).collect(),
        )
    };
    (shown.into_iter().map(with_replies).collect(), pager)
}
