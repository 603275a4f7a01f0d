//! A proposal's discussion: comments with one level of replies, and attachments.

use std::collections::HashSet;

use askama::Template;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};

use super::comments::{MAX_COMMENT, handle_delete};
use super::posts::{add_post, is_own, require_seat};
use super::store::{Kind, Post};
use super::{anchors, files};
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Blocks, Chip, Form, Link, Page, Pager, Prose, Tone};

/// The details of a comment that replies to another.
#[derive(Serialize, Deserialize)]
struct Details {
    reply_to: i64,
}

#[derive(Template)]
#[template(path = "screens/discussion.html")]
pub(crate) struct Discussion<'a> {
    req: &'a RequestContext,
    /// The page for signing in and attaching files.
    own_page: String,
    /// `None` unless the visitor is a signed-in member.
    thread: Option<Thread>,
}

impl askama::filters::HtmlSafe for Discussion<'_> {}

struct Thread {
    /// Each comment with its replies.
    comments: Vec<(Comment, Vec<Comment>)>,
    pager: Pager,
    /// The text of a comment that was refused, and the comment that it replied to.
    typed: String,
    reply_to: String,
    errors: Vec<String>,
}

struct Comment {
    id: i64,
    avatar: Avatar,
    author: String,
    chip: Option<Chip>,
    when: String,
    body: Body,
    is_own: bool,
}

enum Body {
    Text(Prose),
    File(files::Attachment),
    Deleted,
}

#[derive(Template)]
#[template(path = "screens/discussion_page.html")]
struct Screen<'a> {
    proposal: Link,
    discussion: Discussion<'a>,
    upload: Blocks<'a>,
}

/// Shows the discussion on a page of its own, with the form for attaching a file.
pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let mut page = Page::named(req, "talk");
    if require_seat(&mut page, group).await?.is_none() {
        page.say("talk-is-private");
        return page.finish();
    }
    let discussion = of_proposal(&mut page, group, proposal).await?;
    let form = files::upload_form(
        &mut page,
        group,
        &anchors::thread_of(proposal.view.proposal),
    )
    .await;
    let screen = Screen {
        proposal: Link {
            label: req.words.foreign(&proposal.view.title),
            href: paths::proposal(group.address(), proposal.view.proposal),
        },
        discussion,
        upload: form,
    };
    page.screen(&screen);
    page.finish()
}

/// Handles a posted comment or deletion, and builds the discussion.
pub(crate) async fn of_proposal<'a>(
    page: &mut Page<'a>,
    group: &Group,
    proposal: &Proposal,
) -> Result<Discussion<'a>, Refusal> {
    let (req, id) = (page.req, proposal.view.proposal);
    let mut discussion = Discussion {
        req,
        own_page: format!("{}/talk", paths::proposal(group.address(), id)),
        thread: None,
    };
    let mut form = Form::new(req, "post");
    if req
        .signed_in()
        .and_then(|wallet| group.state.seats.of(wallet))
        .is_none()
    {
        if form.is_sent() || req.form_value("form") == "sign-in" {
            require_seat(page, group).await?;
        }
        return Ok(discussion);
    }
    handle_delete(page).await?;
    let thread = anchors::thread_of(id);
    let posts = req.site.db.thread(group, &thread).await?;
    let words = form.lines("words", MAX_COMMENT);
    if let Some(words) = form.submitted(words) {
        let parent = posts
            .iter()
            .find(|post| post.id.to_string() == form.raw("reply-to"));
        let details = parent.map(|parent| Details {
            reply_to: parent_of(parent).unwrap_or(parent.id),
        });
        let details = details.map(|details| serde_json::json!(details).to_string());
        let added = add_post(
            req,
            group,
            &thread,
            Kind::Remark,
            words,
            details.unwrap_or_default(),
        )
        .await;
        page.attempt(added.map(|id| Answer::redirect(format!("{}#comment-{id}", req.uri.path()))));
    }
    page.check(&form);
    let (comments, pager) = nest(page, group, proposal, &posts);
    discussion.thread = Some(Thread {
        comments,
        pager,
        typed: form.raw("words").to_owned(),
        reply_to: form.raw("reply-to").to_owned(),
        errors: form.errors(),
    });
    Ok(discussion)
}

/// Returns the comment that a post replies to.
pub(super) fn parent_of(post: &Post) -> Option<i64> {
    let details: Details = serde_json::from_str(&post.details).ok()?;
    Some(details.reply_to)
}

/// Returns one page of comments, each with its replies.
fn nest(
    page: &Page<'_>,
    group: &Group,
    proposal: &Proposal,
    posts: &[Post],
) -> (Vec<(Comment, Vec<Comment>)>, Pager) {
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
        let is_proposer = proposal.view.origin == Origin::Own { seat };
        Comment {
            id: post.id,
            avatar: Avatar::person(&author),
            author,
            chip: is_proposer.then(|| Chip::new(req.t("proposer"), Tone::Neutral)),
            when: req.words.moment(post.at, req.clock()),
            body: match files::Attachment::of(req, post) {
                _ if post.text.is_empty() => Body::Deleted,
                Some(file) => Body::File(file),
                None => Body::Text(Prose::formatted(&post.text, &|name| names.contains(name))),
            },
            is_own: !post.text.is_empty() && is_own(req, post),
        }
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
