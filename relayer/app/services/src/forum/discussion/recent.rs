//! Finds comments on proposals and in threads: the latest, those addressed to a member, and those that match a search.

use std::collections::{HashMap, HashSet};

use folkmoot_api::msg::{Origin, SeatView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Seconds;

use super::access::{attendee, is_readable, may_read_thread, participant};
use super::authors::PartnerAuthors;
use super::search::search_comments;
use super::store::Posts;
use super::threads::{THREADS, Thread};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, group_in_seat};
use crate::base::permissions::Operation;
use crate::base::posts::anchors;
use crate::base::posts::post::{Author, Kind, Post};
use crate::base::query::Query;

/// How long a comment stays on the home page.
const RECENT: Seconds = Seconds::days(14);
/// The most comments of one group that the home page reads.
const MAX_RECENT: i64 = 500;
/// The most discussions that a group's discussion page lists.
const MAX_LATEST: usize = 10;
/// The most comments of one group that a search returns.
const MAX_FOUND: usize = 5_000;

/// The ways to write the `@` of a mention in Markdown.
const MENTION_MARKS: [&str; 3] = ["@", "&#", "&commat;"];

/// The subject of a comment.
pub enum Subject<'g> {
    Proposal(&'g Proposal),
    Thread {
        id: i64,
        title: String,
        author: Author,
    },
}

/// A comment, or in a search also a thread's opening post.
pub struct Found<'g> {
    pub group: &'g Group,
    pub subject: Subject<'g>,
    pub post: Post,
    /// The name of a partner's member. Other names are looked up only if they are shown.
    pub partner_author: Option<String>,
}

/// Returns the latest comment of each discussion that replies to the caller, mentions them or is on their proposal or thread,
/// unless they have commented since. `mentions` receives a comment's text and the caller's name.
pub(crate) async fn addressed_to_caller<'g>(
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
    comments.retain(|Found { subject, post, .. }| {
        let is_own = post.author() == author;
        let has_started_it = match subject {
            Subject::Proposal(proposal) => is_proposer(&member, proposal),
            Subject::Thread {
                author: starter, ..
            } => *starter == author,
        };
        let is_addressed = has_started_it
            || post
                .reply_to()
                .is_some_and(|parent| own_comments.contains(&parent))
            || mentions(&post.text, &member.seat.name);
        let is_latest = (is_own || is_addressed) && settled.insert(post.thread.clone());
        is_latest && !is_own
    });
    with_names(cx, comments).await
}

/// Returns every seat for which [`addressed_to_caller`] could return a new comment, or `None` if they aren't known.
pub(super) async fn possible_addressees<'a>(
    cx: Context<'a>,
    group: &'a Group,
    post: &Post,
) -> Option<Vec<&'a SeatView>> {
    if post.kind != Kind::Comment || group.remote().is_some() {
        return None;
    }
    let mut seats = Vec::new();
    let mut earlier_posts: Vec<_> = post.reply_to().into_iter().collect();
    match anchors::proposal_of(&post.thread) {
        Some(id) => seats.extend(proposers(cx, group, group.proposal(id)?)),
        None => earlier_posts.push(post.thread.parse().ok()?),
    }
    for id in earlier_posts {
        let author = Posts(cx.db).get(id).await.ok()?.author();
        let home = author.home_group(cx.chain, group);
        seats.extend(home.and_then(|home| home.state.seats.get(author.seat)));
    }
    if MENTION_MARKS.iter().any(|mark| post.text.contains(mark)) {
        // The caller can't read the names of other groups' members.
        let has_partners = group.state.seats.of_groups().next().is_some();
        if has_partners || !group.state.about.houses.is_empty() {
            return None;
        }
        let members = group.state.seats.held();
        seats.extend(members.filter(|member| post.text.contains(&member.name)));
    }
    Some(seats)
}

/// Returns the seats for which [`is_proposer`] holds.
fn proposers<'a>(cx: Context<'a>, group: &'a Group, proposal: &Proposal) -> Vec<&'a SeatView> {
    let Origin::Own { seat } = proposal.view.origin else {
        return Vec::new();
    };
    let proposer = group.state.seats.get(seat);
    let Some(partner) = proposer.and_then(|proposer| group_in_seat(cx.chain, proposer)) else {
        return proposer.into_iter().collect();
    };
    let representatives = partner.state.about.representatives.iter();
    representatives
        .filter_map(|seat| partner.state.seats.get(*seat))
        .collect()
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

/// Returns the latest comment of each proposal that was discussed lately.
pub async fn latest<'g>(cx: Context<'_>, group: &'g Group) -> Result<Vec<Found<'g>>, Error> {
    participant(cx, group, Operation::ReadDiscussion)?;
    let mut comments = recent(cx, group).await?;
    let mut seen = HashSet::new();
    comments.retain(|found| {
        matches!(found.subject, Subject::Proposal(_)) && seen.insert(found.post.thread.clone())
    });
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
    with_names(cx, readable(cx, group, posts).await?).await
}

async fn recent<'g>(cx: Context<'_>, group: &'g Group) -> Result<Vec<Found<'g>>, Error> {
    let since = cx.clock.saturating_sub(RECENT.0);
    let posts = Posts(cx.db).comments(group, since, MAX_RECENT).await?;
    readable(cx, group, posts).await
}

/// Leaves out the comments on polls and drafts.
async fn readable<'g>(
    cx: Context<'_>,
    group: &'g Group,
    mut posts: Vec<Post>,
) -> Result<Vec<Found<'g>>, Error> {
    posts.retain(|post| is_readable(cx, group, post));
    let mut threads = HashMap::new();
    if posts.iter().any(|post| thread_id(post).is_some()) {
        let mut openings = Posts(cx.db).thread(group, THREADS).await?;
        openings.retain(|post| is_readable(cx, group, post));
        threads.extend(openings.into_iter().map(|post| (post.id, Thread { post })));
    }
    let found = posts.into_iter().filter_map(|post| {
        let subject = match anchors::proposal_of(&post.thread) {
            Some(id) => Subject::Proposal(group.proposal(id)?),
            None => {
                let thread = threads.get(&thread_id(&post)?)?;
                Subject::Thread {
                    id: thread.post.id,
                    title: thread.title().to_owned(),
                    author: thread.post.author(),
                }
            }
        };
        Some(Found {
            group,
            subject,
            post,
            partner_author: None,
        })
    });
    Ok(found.collect())
}

/// Returns the ID of the post that began a comment's thread, unless a proposal did.
fn thread_id(post: &Post) -> Option<i64> {
    if post.thread == THREADS {
        Some(post.id)
    } else {
        post.thread.parse().ok()
    }
}

async fn with_names<'g>(
    cx: Context<'_>,
    mut comments: Vec<Found<'g>>,
) -> Result<Vec<Found<'g>>, Error> {
    let posts: Vec<_> = comments.iter().map(|found| &found.post).collect();
    let authors = PartnerAuthors::of(cx, &posts).await?;
    for found in &mut comments {
        let author = found.post.author();
        if !author.is_direct() {
            found.partner_author = Some(authors.full_name(cx.words, found.group, &author));
        }
    }
    Ok(comments)
}
