//! Reads and posts comments, and says who can read them.

use folkmoot_journal::Group;
use folkmoot_protocol::site_api::comments::{Comment, Comments, NewComment, PostedComment};
use folkmoot_rules::{ProposalId, SeatId, visible};
use folkmoot_words::say;
use serde_json::json;

use super::access::{new_post, read_post, read_thread};
use super::anchors::thread_of;
use super::authors::PartnerAuthors;
use super::post::{Kind, Post};
use super::store::Posts;
use crate::context::Context;
use crate::error::Error;
use crate::group_names::label;
use crate::membership::{group_in_seat, has_joined, stayed_to_the_end};

/// The longest comment, in bytes.
pub const MAX_COMMENT: usize = 4_000;
/// The most partners that the sentence about a discussion's readers names.
const MAX_NAMED: usize = 6;

/// Says who can read what the caller writes in a group.
pub fn readers(cx: Context<'_>, group: &Group) -> String {
    let words = cx.words;
    let name = words.foreign(group.name());
    let mut seats = Vec::from_iter(
        group
            .state
            .seats
            .all()
            .iter()
            .filter(|seat| has_joined(seat)),
    );
    seats.retain(|seat| seat.left_at.is_none() || stayed_to_the_end(group, seat));
    let partners = match seats.len() {
        0 => return say!(words, "readers-own", group = name),
        1..=MAX_NAMED => words.list(
            seats
                .iter()
                .map(|seat| match group_in_seat(cx.chain, seat) {
                    Some(partner) => label(cx.chain, words, partner),
                    None => words.foreign(&seat.name),
                }),
        ),
        count => say!(words, "count-groups", count = count),
    };
    say!(words, "readers-joint", group = name, partners = partners)
}

/// Returns the comments on a proposal, oldest first. Deleted comments and attachments are left out.
pub async fn list(cx: Context<'_>, group: &Group, proposal: ProposalId) -> Result<Comments, Error> {
    let mut posts = read_thread(cx, group, &proposal_thread(group, proposal)?).await?;
    posts.retain(|post| post.kind == Kind::Remark && !post.text.is_empty());
    let authors = PartnerAuthors::load(cx, group).await?;
    let comment = |post: Post| {
        let partner = authors.get(&post.author());
        let name = match post.home.is_empty() {
            true => group
                .state
                .seats
                .get(SeatId(post.seat))
                .map(|seat| seat.name.clone()),
            false => partner.map(|author| author.name.clone()),
        };
        Comment {
            id: post.id,
            author: name.unwrap_or_else(|| say!(cx.words, "author-former")),
            author_group: partner.map(|author| author.group.clone()),
            at: post.at,
            reply_to: post.reply_to(),
            text: post.text,
        }
    };
    Ok(Comments {
        readers: readers(cx, group),
        comments: posts.into_iter().map(comment).collect(),
    })
}

/// Posts a comment on a proposal. The same comment within ten minutes is stored once.
pub async fn add(
    cx: Context<'_>,
    group: &Group,
    proposal: ProposalId,
    comment: NewComment,
) -> Result<PostedComment, Error> {
    let thread = proposal_thread(group, proposal)?;
    let id = add_to_thread(cx, group, &thread, Kind::Remark, comment).await?;
    Ok(PostedComment {
        id,
        readers: readers(cx, group),
    })
}

/// Like [`add`], in any thread. A reply to a reply joins the first comment's replies.
pub async fn add_to_thread(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    kind: Kind,
    comment: NewComment,
) -> Result<i64, Error> {
    let text = folkmoot_input::clean(&comment.text)
        .trim()
        .replace("\r\n", "\n");
    let mut post = new_post(cx, group, thread, kind, text, String::new())?;
    check_text(&post.text)?;
    if let Some(id) = comment.reply_to {
        let parent = match read_post(cx, group, id).await {
            Ok(parent) if parent.thread == thread => parent,
            Err(error) if error.status != 404 => return Err(error),
            _ => return Err(invalid(format!("this discussion has no comment {id}"))),
        };
        post.details = json!({ "reply_to": parent.reply_to().unwrap_or(id) }).to_string();
    }
    Posts(cx.db).add(&post).await
}

fn proposal_thread(group: &Group, proposal: ProposalId) -> Result<String, Error> {
    match group.proposal(proposal) {
        Some(_) => Ok(thread_of(proposal)),
        None => Err(Error::missing("proposal-unknown")
            .because(format!("the group has no proposal {proposal}"))),
    }
}

fn check_text(text: &str) -> Result<(), Error> {
    let bytes = text.len();
    if !(1..=MAX_COMMENT).contains(&bytes) {
        return Err(invalid(format!(
            "a comment must have 1 to {MAX_COMMENT} bytes, and this one has {bytes}"
        )));
    }
    let shown = visible(text, true);
    match text
        .chars()
        .zip(shown.chars())
        .position(|(typed, seen)| typed != seen)
    {
        Some(index) => Err(invalid(format!(
            "character {} of the comment is invisible",
            index + 1
        ))),
        None => Ok(()),
    }
}

fn invalid(detail: String) -> Error {
    Error::invalid("comment-invalid").because(detail)
}
