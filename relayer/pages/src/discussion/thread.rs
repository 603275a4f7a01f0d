//! A discussion under a proposal, draft, poll or sharing round: comments with one level of replies, and attachments.

use std::collections::HashSet;

use askama::Template;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::comments::{Comment, handle_delete};
use super::posts::{add_post, require_seat};
use super::store::{Kind, Post};
use super::{anchors, files};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Chip, Form, Link, Page, Pager, Tone};

/// The longest comment, in bytes.
const MAX_COMMENT: usize = 4_000;

/// The details of a comment that replies to another.
#[derive(Serialize, Deserialize)]
struct Details {
    reply_to: i64,
}

#[derive(Template)]
#[template(path = "screens/discussion.html")]
pub(crate) struct Discussion<'a> {
    req: &'a RequestContext,
    /// The page for signing in and attaching files. Only a proposal has one besides the current page.
    own_page: String,
    /// `None` unless the visitor is a signed-in member.
    thread: Option<Thread<'a>>,
}

impl askama::filters::HtmlSafe for Discussion<'_> {}

struct Thread<'a> {
    /// Each comment with its replies.
    comments: Vec<(Comment<'a>, Vec<Comment<'a>>)>,
    pager: Pager,
    /// In a sharing round, each member speaks once and nobody replies.
    is_round: bool,
    may_post: bool,
    speakers: HashSet<SeatId>,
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
    if require_seat(&mut page, group).await?.is_none() {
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
        if let Some(own) = req.signed_in().and_then(|key| group.state.seats.of(key)) {
            let name = anchors::thread_of(id);
            let built = Thread::handle(page, group, own.seat, &name, Kind::Remark, proposer);
            thread = Some(built.await?);
        } else if ["post", "sign-in"].contains(&req.form_value("form")) {
            require_seat(page, group).await?;
        }
        Ok(Self {
            req,
            own_page: format!("{}/talk", paths::proposal(group.address(), id)),
            thread,
        })
    }

    /// Like [`Self::of_proposal`], for a poll, a draft or a sharing round. `seat` is the signed-in member's.
    pub(super) async fn of_post(
        page: &mut Page<'a>,
        group: &Group,
        seat: SeatId,
        post: &Post,
    ) -> Result<Self, Refusal> {
        let kind = match post.kind {
            Kind::Round => Kind::Share,
            _ => Kind::Remark,
        };
        let thread = Thread::handle(page, group, seat, &post.id.to_string(), kind, None).await?;
        Ok(Self {
            req: page.req,
            own_page: page.req.uri.path().to_owned(),
            thread: Some(thread),
        })
    }

    pub(super) fn has_spoken(&self, seat: SeatId) -> bool {
        (self.thread.as_ref()).is_some_and(|thread| thread.speakers.contains(&seat))
    }
}

impl<'a> Thread<'a> {
    async fn handle(
        page: &mut Page<'a>,
        group: &Group,
        seat: SeatId,
        name: &str,
        kind: Kind,
        proposer: Option<SeatId>,
    ) -> Result<Self, Refusal> {
        let (req, is_round) = (page.req, kind == Kind::Share);
        handle_delete(page).await?;
        let posts = req.site.db.thread(group, name).await?;
        let mut form = Form::new(req, "post");
        let text = form.lines("words", MAX_COMMENT);
        if let Some(text) = form.submitted(text) {
            let is_parent = |post: &&Post| !is_round && post.id.to_string() == form.raw("reply-to");
            let details = posts.iter().find(is_parent).map(|parent| {
                let reply_to = parent_of(parent).unwrap_or(parent.id);
                serde_json::json!(Details { reply_to }).to_string()
            });
            let added = add_post(req, group, name, kind, text, details.unwrap_or_default()).await;
            let next = |id| Answer::redirect(format!("{}#comment-{id}", req.uri.path()));
            page.attempt(added.map(next));
        }
        page.check(&form);
        let (comments, pager) = nest(page, group, proposer, &posts);
        let speakers: HashSet<_> = posts.iter().map(|post| SeatId(post.seat)).collect();
        Ok(Self {
            comments,
            pager,
            is_round,
            may_post: !is_round || form.is_sent() || !speakers.contains(&seat),
            speakers,
            typed: form.raw("words").to_owned(),
            reply_to: form.raw("reply-to").to_owned(),
            errors: form.errors(),
        })
    }
}

/// Returns the comment that a post replies to.
pub(super) fn parent_of(post: &Post) -> Option<i64> {
    let details: Details = serde_json::from_str(&post.details).ok()?;
    Some(details.reply_to)
}

/// Returns one page of comments, each with its replies.
fn nest<'a>(
    page: &Page<'a>,
    group: &Group,
    proposer: Option<SeatId>,
    posts: &[Post],
) -> (Vec<(Comment<'a>, Vec<Comment<'a>>)>, Pager) {
    let req = page.req;
    let names: HashSet<&str> = match posts.iter().any(|post| post.text.contains('@')) {
        true => group
            .state
            .seats
            .held()
            .map(|seat| seat.name.as_str())
            .collect(),
        false => HashSet::new(),
    };
    let comment = |post: &Post| {
        let (seat, author) = (SeatId(post.seat), req.member_name(group, SeatId(post.seat)));
        let mut comment = Comment::new(req, post, author, &|name| names.contains(name));
        comment.chip =
            (proposer == Some(seat)).then(|| Chip::new(req.t("proposer"), Tone::Neutral));
        comment
    };
    // A reply whose parent was lost in a rollback becomes a comment of its own.
    let parent =
        |post| parent_of(post).filter(|id| posts.binary_search_by_key(id, |post| post.id).is_ok());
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
