//! Finds comments on proposals: the latest, those addressed to a member, and those that match a search.

use std::collections::HashSet;

use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Seconds;

use super::access::{attendee, is_readable, may_read_thread, participant};
use super::anchors;
use super::authors::PartnerAuthors;
use super::post::{Author, Post};
use super::search::search_comments;
use super::store::Posts;
use crate::context::Context;
use crate::error::Error;
use crate::membership::Membership;
use crate::permissions::Operation;
use crate::query::Query;

/// How long a comment stays on the home page.
const RECENT: Seconds = Seconds::days(14);
/// The most comments of one group that the home page reads.
const MAX_RECENT: i64 = 500;
/// The most discussions that a group's discussion page lists.
const MAX_LATEST: usize = 10;
/// The most comments of one group that a search returns.
const MAX_FOUND: usize = 5_000;

/// A comment, with the proposal that it is on.
pub struct Found<'g> {
    pub group: &'g Group,
    pub proposal: &'g Proposal,
    pub post: Post,
    /// The name of a partner's member. Other names are looked up only if they are shown.
    pub partner_author: Option<String>,
}

/// Returns the latest comment of each discussion that replies to the caller, mentions them or is on their proposal,
/// unless they have commented since. `mentions` receives a comment's text and the caller's name.
pub async fn addressed_to_caller<'g>(
    cx: Context<'_>,
    group: &'g Group,
    mentions: fn(&str, &str) -> bool,
) -> Result<Vec<Found<'g>>, Error> {
    let member = attendee(cx, group, Operation::ReadDiscussion)?;
    let author = Author::of(&member);
    let mut comments = recent(cx, group).await?;
    if participant(cx, group, Operation::ReadDiscussion).is_err() {
        comments.retain(|found| may_read_thread(cx, group, &found.post.thread));
    }
    let mut own_comments = HashSet::new();
    if comments.iter().any(|found| found.post.reply_to().is_some()) {
        own_comments.extend(Posts(cx.db).comment_ids(group, &author).await?);
    }
    let mut settled = HashSet::new();
    comments.retain(|Found { proposal, post, .. }| {
        let is_own = post.author() == author;
        let is_addressed = is_proposer(&member, proposal)
            || post
                .reply_to()
                .is_some_and(|parent| own_comments.contains(&parent))
            || mentions(&post.text, &member.seat.name);
        let is_latest = (is_own || is_addressed) && settled.insert(proposal.view.proposal);
        is_latest && !is_own
    });
    with_names(cx, comments).await
}

/// A partner's representatives stand for it as the proposer.
fn is_proposer(member: &Membership<'_>, proposal: &Proposal) -> bool {
    let seat = if member.is_direct() {
        Some(member.seat)
    } else if member.is_representative() {
        member.group().state.seats.of(member.home.address())
    } else {
        None
    };
    seat.is_some_and(|own| proposal.view.origin == Origin::Own { seat: own.seat })
}

/// Returns the latest comment of each recent discussion.
pub async fn latest<'g>(cx: Context<'_>, group: &'g Group) -> Result<Vec<Found<'g>>, Error> {
    participant(cx, group, Operation::ReadDiscussion)?;
    let mut comments = recent(cx, group).await?;
    let mut seen = HashSet::new();
    comments.retain(|found| seen.insert(found.proposal.view.proposal));
    comments.truncate(MAX_LATEST);
    with_names(cx, comments).await
}

/// Returns the comments that match a search, newest first.
pub async fn matching<'g>(
    cx: Context<'_>,
    group: &'g Group,
    sought: &Query,
) -> Result<Vec<Found<'g>>, Error> {
    participant(cx, group, Operation::ReadDiscussion)?;
    let posts = search_comments(cx.db, group, sought, MAX_FOUND).await?;
    with_names(cx, readable(cx, group, posts)).await
}

async fn recent<'g>(cx: Context<'_>, group: &'g Group) -> Result<Vec<Found<'g>>, Error> {
    let since = cx.clock.saturating_sub(RECENT.0);
    let posts = Posts(cx.db).comments(group, since, MAX_RECENT).await?;
    Ok(readable(cx, group, posts))
}

fn readable<'g>(cx: Context<'_>, group: &'g Group, mut posts: Vec<Post>) -> Vec<Found<'g>> {
    posts.retain(|post| is_readable(cx, group, post));
    let found = posts.into_iter().filter_map(|post| {
        Some(Found {
            group,
            proposal: group.proposal(anchors::proposal_of(&post.thread)?)?,
            post,
            partner_author: None,
        })
    });
    found.collect()
}

async fn with_names<'g>(
    cx: Context<'_>,
    mut comments: Vec<Found<'g>>,
) -> Result<Vec<Found<'g>>, Error> {
    let posts = Vec::from_iter(comments.iter().map(|found| &found.post));
    let authors = PartnerAuthors::of(cx, &posts).await?;
    for found in &mut comments {
        let author = found.post.author();
        if !author.is_direct() {
            found.partner_author = Some(authors.full_name(cx.words, found.group, &author));
        }
    }
    Ok(comments)
}
