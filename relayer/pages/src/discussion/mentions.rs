//! Finds comments on proposals: the latest, those addressed to a member, and those that match a search.
//!
//! The caller must check that the visitor is a signed-in member of the group.

use std::collections::HashSet;

use folkmoot_api::msg::{Origin, SeatView};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Seconds};

use super::anchors;
use super::store::Post;
use super::thread::parent_of;
use crate::error::Refusal;
use crate::paths;
use crate::query::Query;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard, Prose};

/// How long a comment stays on the home page.
const RECENT: Seconds = Seconds::days(14);
/// The most comments of one group that the home page reads.
const MAX_RECENT: i64 = 500;
/// The most discussions that a group's discussion page lists.
const MAX_LATEST: usize = 10;
/// The most comments of one group that a search returns.
const MAX_FOUND: usize = 5_000;
/// The most characters of a comment that a list shows.
const MAX_EXCERPT: usize = 140;

/// A comment, with the proposal that it is on.
pub(crate) struct Found<'g> {
    group: &'g Group,
    proposal: &'g Proposal,
    post: Post,
}

/// Returns the latest comment of each discussion that replies to the member, mentions them or is on their proposal,
/// unless they have commented since.
pub(crate) async fn addressed_to<'g>(
    req: &RequestContext,
    group: &'g Group,
    seat: &SeatView,
) -> Result<Vec<Found<'g>>, Refusal> {
    let mut all = recent(req, group).await?;
    let own: HashSet<i64> = match all.iter().any(|one| parent_of(&one.post).is_some()) {
        true => HashSet::from_iter(req.site.db.comment_ids(group, seat.seat).await?),
        false => HashSet::new(),
    };
    let mut settled = HashSet::new();
    all.retain(|Found { proposal, post, .. }| {
        let is_own = post.seat == seat.seat.0;
        let is_addressed = proposal.view.origin == Origin::Own { seat: seat.seat }
            || parent_of(post).is_some_and(|parent| own.contains(&parent))
            || Prose::mentions(&post.text, &seat.name);
        let is_latest = (is_own || is_addressed) && settled.insert(proposal.view.proposal);
        is_latest && !is_own
    });
    Ok(all)
}

/// Returns the latest comment of each recent discussion.
pub(super) async fn latest(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<ProposalCard>, Refusal> {
    let (all, mut seen) = (recent(req, group).await?, HashSet::new());
    let latest = all
        .iter()
        .filter(|one| seen.insert(one.proposal.view.proposal));
    Ok(latest.take(MAX_LATEST).map(|one| one.card(req)).collect())
}

/// Returns the comments that match a search, newest first.
pub(crate) async fn matching<'g>(
    req: &RequestContext,
    group: &'g Group,
    sought: &Query,
) -> Result<Vec<Found<'g>>, Refusal> {
    let posts = req
        .site
        .db
        .search_comments(group, sought, MAX_FOUND)
        .await?;
    Ok(with_proposals(group, posts))
}

async fn recent<'g>(req: &RequestContext, group: &'g Group) -> Result<Vec<Found<'g>>, Refusal> {
    let since = req.clock().saturating_sub(RECENT.0);
    let posts = req.site.db.comments(group, since, MAX_RECENT).await?;
    Ok(with_proposals(group, posts))
}

fn with_proposals(group: &Group, posts: Vec<Post>) -> Vec<Found<'_>> {
    let found = posts.into_iter().filter_map(|post| {
        let proposal = group.proposal(anchors::proposal_of(&post.thread)?)?;
        Some(Found {
            group,
            proposal,
            post,
        })
    });
    found.collect()
}

impl Found<'_> {
    pub(crate) fn id(&self) -> i64 {
        self.post.id
    }

    /// When the comment was posted, in Unix seconds.
    pub(crate) fn at(&self) -> u64 {
        self.post.at
    }

    pub(crate) fn author(&self, req: &RequestContext) -> String {
        req.member_name(self.group, SeatId(self.post.seat))
    }

    pub(crate) fn card(&self, req: &RequestContext) -> ProposalCard {
        let (words, author, view) = (&req.words, self.author(req), &self.proposal.view);
        let mut excerpt = Vec::from_iter(self.post.text.split_whitespace()).join(" ");
        if let Some((end, _)) = excerpt.char_indices().nth(MAX_EXCERPT) {
            excerpt.replace_range(end.., "…");
        }
        let path = paths::proposal(self.group.address(), view.proposal);
        ProposalCard {
            avatar: Some(Avatar::person(&author)),
            details: vec![format!("{author}: {}", words.quoted(&excerpt))],
            ..ProposalCard::new(Link {
                label: req.proposal_title(self.group, self.proposal),
                href: format!("{path}#comment-{}", self.post.id),
            })
        }
    }
}
