//! Reads and posts comments, and says who can read them.

use folkmoot_detail::{Detail, detail};
use folkmoot_journal::{Group, Model};
use folkmoot_rules::ProposalId;
use folkmoot_words::say;
use serde_json::json;

use super::access::{new_post, read_post, read_thread};
use super::authors::PartnerAuthors;
use super::recent::possible_addressees;
use super::routes::{Comment, Comments, NewComment, PostedComment};
use super::sharing::sharing_groups;
use super::store::Posts;
use super::text;
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::group_names::label;
use crate::base::membership::{group_in_seat, has_joined, memberships, stayed_to_the_end};
use crate::base::paging::{PageQuery, PageRequest};
use crate::base::posts::anchors::thread_of;
use crate::base::posts::post::{Kind, Post};
use crate::links::status::spans_sites;

/// The longest comment, in bytes.
pub const MAX_COMMENT: usize = 4_000;
/// The most partners that the sentence about a discussion's readers names.
const MAX_NAMED: usize = 6;

/// Says who can read what the caller writes in one of a group's threads.
pub fn readers_of(cx: Context<'_>, group: &Group, thread: &str) -> String {
    let overseers = sharing_groups(cx.chain, group, thread);
    if overseers.is_empty() {
        return readers(cx, group);
    }
    let groups: Vec<_> = [group].into_iter().chain(overseers).collect();
    let key = if groups.iter().any(|group| spans_sites(cx.chain, group)) {
        "readers-oversight-sites"
    } else {
        "readers-oversight"
    };
    let names = groups
        .into_iter()
        .map(|group| label(cx.chain, cx.words, group));
    say!(cx.words, key, groups = cx.words.list(names))
}

/// Says who can read what the caller writes in a thread that no oversight group shares.
fn readers(cx: Context<'_>, group: &Group) -> String {
    let words = cx.words;
    let name = words.foreign(group.name());
    let mut seats: Vec<_> = group
        .state
        .seats
        .of_groups()
        .filter(|seat| has_joined(seat))
        .collect();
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
    let key = if spans_sites(cx.chain, group) {
        "readers-joint-sites"
    } else {
        "readers-joint"
    };
    let in_partners = say!(words, key, group = name, partners = partners);
    // A copy of a federation on another site needn't list its people.
    let has_people =
        group.is_federation() || group.state.seats.held().any(|seat| !seat.holder.is_group());
    if !has_people {
        return in_partners;
    }
    let people = say!(words, "readers-people", group = name);
    format!("{in_partners} {people}")
}

/// Returns one page of the comments on a proposal, oldest first. Deleted comments and attachments are left out.
pub async fn list(
    cx: Context<'_>,
    group: &Group,
    proposal: ProposalId,
    query: &PageQuery,
) -> Result<Comments, Error> {
    list_thread(cx, group, &proposal_thread(group, proposal)?, query).await
}

/// Like [`list`], in any thread.
pub(super) async fn list_thread(
    cx: Context<'_>,
    group: &Group,
    thread: &str,
    query: &PageQuery,
) -> Result<Comments, Error> {
    let posts = read_thread(cx, group, thread).await?;
    let request = PageRequest::<i64>::new(query)?;
    let rest = posts.iter().filter(|post| {
        post.kind == Kind::Comment && !post.text.is_empty() && Some(post.id) > request.after
    });
    let page = request.take(rest, |post| post.id);
    let authors = PartnerAuthors::of(cx, &page.items).await?;
    let page = page.map(|post| {
        let (author, author_group) = authors.as_fields(cx.words, group, &post.author());
        Comment {
            id: post.id,
            author,
            author_group,
            at: post.at,
            reply_to: post.reply_to(),
            text: post.text.clone(),
        }
    });
    Ok(Comments {
        readers: readers_of(cx, group, thread),
        comments: page.items,
        next: page.next,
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
    let id = add_to_thread(cx, group, &thread, Kind::Comment, comment).await?;
    Ok(PostedComment {
        id,
        readers: readers_of(cx, group, &thread),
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
    let mut post = new_post(cx, group, thread, kind, String::new(), String::new())?;
    post.text = text::lines("the comment", &comment.text, MAX_COMMENT)
        .map_err(|error| invalid(error.detail))?;
    if let Some(id) = comment.reply_to {
        let parent = match read_post(cx, group, id).await {
            Ok(parent) if parent.thread == thread => parent,
            Err(error) if error.status != 404 => return Err(error),
            _ => return Err(invalid(detail!("no-such-comment", id))),
        };
        post.details = json!({ "reply_to": parent.reply_to().unwrap_or(id) }).to_string();
    }
    if let Some(seats) = Box::pin(possible_addressees(cx, group, &post)).await {
        cx.mail_hints.only_caller_and(seats);
    }
    Posts(cx.db).add(&post).await
}

/// Posts a comment for a member of a demo site, who has no session, as if at the Unix time `at`.
pub async fn add_for_demo(
    db: &Database,
    chain: &Model,
    group: &Group,
    proposal: ProposalId,
    wallet: &str,
    at: u64,
    text: &str,
) -> Result<i64, Error> {
    let found = memberships(chain, wallet, group.address());
    let member = found
        .first()
        .ok_or_else(|| Error::forbidden("not-a-member"))?;
    let post = Post {
        text: text.to_owned(),
        ..Post::blank(member, wallet, &thread_of(proposal), Kind::Comment, at)
    };
    Posts(db).add(&post).await
}

pub(super) fn proposal_thread(group: &Group, proposal: ProposalId) -> Result<String, Error> {
    match group.proposal(proposal) {
        Some(_) => Ok(thread_of(proposal)),
        None => Err(Error::missing("proposal-unknown")
            .because(detail!("no-such-proposal", number = proposal))),
    }
}

fn invalid(detail: impl Into<Detail>) -> Error {
    Error::invalid("comment-invalid").because(detail)
}
