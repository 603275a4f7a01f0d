//! Finds comments on proposals: the latest, those addressed to a member, and those that match a search.
//!
//! The caller must check that the visitor is a signed-in member of the group.

use std::collections::HashSet;

use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Seconds;
use folkmoot_services::discussion::{Author, Post, anchors, is_readable};
use folkmoot_services::membership::Membership;

use super::names::Names;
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
    /// The name of a partner's member. Other names are looked up only if they are shown.
    partner_author: Option<String>,
}

/// Returns the latest comment of each discussion that replies to the member, mentions them or is on their proposal,
/// unless they have commented since.
pub(crate) async fn addressed_to<'g>(
    req: &RequestContext,
    member: &Membership<'g>,
) -> Result<Vec<Found<'g>>, Refusal> {
    let group = member.group();
    let seat = member.seat;
    let author = Author::of(member);
    let mut all = recent(req, group).await?;
    let own: HashSet<i64> = match all.iter().any(|one| one.post.reply_to().is_some()) {
        true => HashSet::from_iter(req.site.db.posts().comment_ids(group, &author).await?),
        false => HashSet::new(),
    };
    let mut settled = HashSet::new();
    all.retain(|Found { proposal, post, .. }| {
        let is_own = post.author() == author;
        let is_addressed = is_proposer(member, proposal)
            || post.reply_to().is_some_and(|parent| own.contains(&parent))
            || Prose::mentions(&post.text, &seat.name);
        let is_latest = (is_own || is_addressed) && settled.insert(proposal.view.proposal);
        is_latest && !is_own
    });
    Ok(all)
}

/// A partner's representatives stand for it as the proposer.
fn is_proposer(member: &Membership<'_>, proposal: &Proposal) -> bool {
    let seat = match member.is_direct() {
        true => Some(member.seat),
        false => member
            .group()
            .state
            .seats
            .of(member.home.address())
            .filter(|_| member.is_representative()),
    };
    seat.is_some_and(|own| proposal.view.origin == Origin::Own { seat: own.seat })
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
    with_proposals(req, group, posts).await
}

async fn recent<'g>(req: &RequestContext, group: &'g Group) -> Result<Vec<Found<'g>>, Refusal> {
    let since = req.clock().saturating_sub(RECENT.0);
    let posts = req
        .site
        .db
        .posts()
        .comments(group, since, MAX_RECENT)
        .await?;
    with_proposals(req, group, posts).await
}

async fn with_proposals<'g>(
    req: &RequestContext,
    group: &'g Group,
    mut posts: Vec<Post>,
) -> Result<Vec<Found<'g>>, Refusal> {
    posts.retain(|post| is_readable(req.services(), group, post));
    let names = Names::load(req, group).await?;
    let found = posts.into_iter().filter_map(|post| {
        let proposal = group.proposal(anchors::proposal_of(&post.thread)?)?;
        Some(Found {
            group,
            proposal,
            partner_author: (!post.home.is_empty()).then(|| names.full(&post.author())),
            post,
        })
    });
    Ok(found.collect())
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
        let direct = || req.member_name(self.group, self.post.author().seat);
        self.partner_author.clone().unwrap_or_else(direct)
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
