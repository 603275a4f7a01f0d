//! A discussion under a proposal, draft, poll or sharing round: comments with one level of replies, and attachments.

use std::collections::HashSet;

use askama::Template;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::comments::{MAX_COMMENT, add_to_thread, readers_of};
use folkmoot_services::discussion::routes::NewComment;
use folkmoot_services::discussion::{
    Author, Kind, PartnerAuthors, Post, anchors, participant_in, read_thread, threads,
};
use folkmoot_services::member_names::is_member_name;
use folkmoot_services::permissions::Operation;

use super::comments::{Comment, handle_delete};
use super::thread_pages::{self, Row};
use super::{audience, files};
use crate::describe::authors::Names;
use crate::error::Refusal;
use crate::paths;
use crate::paths::COMMENT;
use crate::request::{Reply, RequestContext};
use crate::signing::author::require_author_in;
use crate::ui::{Chip, Form, Link, Page, Pager, Tone};

#[derive(Template)]
#[template(path = "screens/discussion.html")]
pub(crate) struct Discussion<'a> {
    req: &'a RequestContext,
    /// The page for signing in and attaching files. Only a proposal has one besides the current page.
    own_page: String,
    /// The page that takes new comments, if it isn't the current one.
    post_to: Option<String>,
    /// `None` unless the visitor is a signed-in member.
    thread: Option<Thread<'a>>,
    /// The discussions of a joint decision, each with whether it is this one.
    tabs: Vec<(Link, bool)>,
    /// The thread that a proposal came from.
    origin: Option<Link>,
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
    let id = proposal.view.proposal;
    let mut page = Page::named(req, "talk");
    if require_author_in(&mut page, group, &anchors::thread_of(id))
        .await?
        .is_none()
    {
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
        upload: files::upload_form(&mut page, group, files::Destination::Proposal(id)).await,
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
        let req = page.req;
        let asked = group.address();
        let (group, proposal) = audience::opening(req, group, proposal).await?;
        let id = proposal.view.proposal;
        let proposer = match proposal.view.origin {
            Origin::Own { seat } => Some(seat),
            _ => None,
        };
        let mut thread = None;
        let mut tabs = Vec::new();
        let mut origin = None;
        let name = anchors::thread_of(id);
        if let Ok(member) = participant_in(req.services(), group, &name, Operation::ReadDiscussion)
        {
            let own = Author::of(&member);
            let (posts, began_in) = threads::discussion_of(req.services(), group, proposal).await?;
            let built = Thread::handle(page, group, &own, &name, &posts, Kind::Comment, proposer);
            thread = Some(built.await?);
            tabs = audience::tabs(req, group, proposal, &posts).await?;
            origin = began_in.map(|thread| {
                req.nav_link(
                    "earlier-discussion",
                    paths::thread(group.address(), thread.post.id),
                )
            });
        } else if is_posted_here(req) {
            require_author_in(page, group, &name).await?;
        }
        Ok(Self {
            req,
            own_page: format!("{}/talk", paths::proposal(group.address(), id)),
            post_to: (group.address() != asked).then(|| paths::proposal(group.address(), id)),
            thread,
            tabs,
            origin,
        })
    }

    /// Like [`Self::of_proposal`], for a thread, a poll, a draft or a sharing round. `own` is the signed-in member.
    pub(super) async fn of_post(
        page: &mut Page<'a>,
        group: &Group,
        own: &Author,
        post: &Post,
    ) -> Result<Self, Refusal> {
        let kind = match post.kind {
            Kind::Round => Kind::Share,
            _ => Kind::Comment,
        };
        let name = post.id.to_string();
        let posts = read_thread(page.req.services(), group, &name).await?;
        let thread = Thread::handle(page, group, own, &name, &posts, kind, None).await?;
        Ok(Self {
            req: page.req,
            own_page: page.req.uri.path().to_owned(),
            post_to: None,
            thread: Some(thread),
            tabs: Vec::new(),
            origin: None,
        })
    }

    /// Removes a post that the page shows elsewhere, unless it has replies. Returns whether it did.
    pub(super) fn leave_out(&mut self, id: i64) -> bool {
        self.thread.as_mut().is_some_and(|thread| {
            let count = thread.comments.len();
            let comments = &mut thread.comments;
            comments.retain(|(comment, replies)| comment.id != id || !replies.is_empty());
            comments.len() < count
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
        posts: &[Post],
        kind: Kind,
        proposer: Option<SeatId>,
    ) -> Result<Self, Refusal> {
        let req = page.req;
        let is_round = kind == Kind::Share;
        handle_delete(page).await?;
        let mut form = Form::new(req, "post");
        let text = form.lines("words", MAX_COMMENT);
        if let Some(text) = form.submitted(text) {
            let is_parent = |post: &&Post| !is_round && post.id.to_string() == form.raw("reply-to");
            let reply_to = posts.iter().find(is_parent).map(|parent| parent.id);
            let is_on_first_page = thread_pages::has_room(posts, &text);
            let comment = NewComment { text, reply_to };
            let added = add_to_thread(req.services(), group, name, kind, comment).await;
            let path = req.uri.path();
            page.redirect_after(added.map(|id| {
                if is_on_first_page {
                    format!("{path}#comment-{id}")
                } else {
                    format!("{path}?{COMMENT}={id}#comment-{id}")
                }
            }));
        }
        page.check(&form);
        let (rows, pager) = thread_pages::paginate(page, posts);
        let comments = nest(req, group, proposer, &rows).await?;
        let speakers: HashSet<_> = posts.iter().map(Post::author).collect();
        Ok(Self {
            comments,
            pager,
            is_round,
            may_post: !is_round || form.is_sent() || !speakers.contains(own),
            readers: readers_of(req.services(), group, name),
            speakers,
            typed: form.raw("words").to_owned(),
            reply_to: form.raw("reply-to").to_owned(),
            errors: form.errors(),
        })
    }
}

/// Whether the posted form is one of a discussion's.
fn is_posted_here(req: &RequestContext) -> bool {
    let form = req.form_value("form");
    let is_deletion = form
        .strip_prefix("delete")
        .is_some_and(|id| id.parse::<i64>().is_ok());
    is_deletion || ["post", "sign-in"].contains(&form)
}

/// Returns each comment of a page with its replies.
async fn nest<'a>(
    req: &'a RequestContext,
    group: &Group,
    proposer: Option<SeatId>,
    rows: &[Row<'_>],
) -> Result<Vec<(Comment<'a>, Vec<Comment<'a>>)>, Refusal> {
    let mut shown: Vec<_> = rows.iter().map(|row| row.post).collect();
    shown.extend(rows.first().and_then(|row| row.parent));
    let has_mentions = shown.iter().any(|post| post.text.contains('@'));
    let authors = if has_mentions {
        Names::new(
            req,
            group,
            PartnerAuthors::load(req.services(), group).await?,
        )
    } else {
        Names::of(req, group, &shown).await?
    };
    let partners = authors.partners.all();
    let partners_names: HashSet<&str> = partners.map(|(_, member)| member.name.as_str()).collect();
    let is_member = |name: &str| partners_names.contains(name) || is_member_name(group, name);
    let comment = |post: &Post| {
        let author = post.author();
        let mut comment = Comment::new(req, post, authors.short(&author), &is_member);
        let label = match authors.partners.get(&author) {
            Some(member) => Some(member.group.clone()),
            None => (proposer.map(Author::direct) == Some(author)).then(|| req.t("proposer")),
        };
        comment.chip = label.map(|label| Chip::new(label, Tone::Neutral));
        comment
    };
    let mut comments: Vec<(Comment<'a>, Vec<Comment<'a>>)> = Vec::new();
    for row in rows {
        match (row.parent, comments.last_mut()) {
            (None, _) => comments.push((comment(row.post), Vec::new())),
            (Some(_), Some((_, replies))) => replies.push(comment(row.post)),
            (Some(parent), None) => comments.push((comment(parent), vec![comment(row.post)])),
        }
    }
    Ok(comments)
}
