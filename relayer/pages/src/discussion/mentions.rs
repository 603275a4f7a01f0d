//! Finds the comments that are addressed to a member, and those that match a search.

use std::collections::HashSet;

use folkmoot_api::msg::{Origin, SeatView};
use folkmoot_chain::folded;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{SeatId, Seconds};

use super::anchors;
use super::store::Post;
use super::thread::parent_of;
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard, Prose};

/// How long a comment stays on the home page.
const RECENT: Seconds = Seconds::days(14);
/// The most comments of one group that the home page reads.
const MAX_RECENT: i64 = 500;
/// The most comments of one group that a search reads.
const MAX_SEARCHED: i64 = 5_000;
/// The most characters of a comment that a list shows.
const MAX_EXCERPT: usize = 140;

/// Returns the latest comment of each discussion that replies to the member, mentions them or is on their proposal,
/// unless they have commented since. The caller must check that the member is signed in.
pub(crate) async fn addressed_to(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
) -> Result<Vec<ProposalCard>, Refusal> {
    let since = req.clock().saturating_sub(RECENT.0);
    let posts = req.site.db.comments(group, since, MAX_RECENT).await?;
    let own = req.site.db.comment_ids(group, seat.seat).await?;
    let own: HashSet<i64> = own.into_iter().collect();
    let (mut settled, mut cards) = (HashSet::new(), Vec::new());
    for (post, proposal) in with_proposals(group, &posts) {
        let is_own = post.seat == seat.seat.0;
        let is_addressed = proposal.view.origin == Origin::Own { seat: seat.seat }
            || parent_of(post).is_some_and(|parent| own.contains(&parent))
            || Prose::mentions(&post.text, &seat.name);
        if (is_own || is_addressed) && settled.insert(&post.thread) && !is_own {
            cards.push(card(req, group, proposal, post));
        }
    }
    Ok(cards)
}

/// Returns the comments that contain `sought`, which is [`folded`]. The caller must check that the member is signed in.
pub(crate) async fn matching(
    req: &RequestContext,
    group: &Group,
    sought: &str,
) -> Result<Vec<ProposalCard>, Refusal> {
    let posts = req.site.db.comments(group, 0, MAX_SEARCHED).await?;
    let found =
        with_proposals(group, &posts).filter(|(post, _)| folded(&post.text).contains(sought));
    Ok(found
        .map(|(post, proposal)| card(req, group, proposal, post))
        .collect())
}

fn with_proposals<'a>(
    group: &'a Group,
    posts: &'a [Post],
) -> impl Iterator<Item = (&'a Post, &'a Proposal)> {
    let proposal = |post: &Post| group.proposal(anchors::proposal_of(&post.thread)?);
    posts
        .iter()
        .filter_map(move |post| Some((post, proposal(post)?)))
}

fn card(req: &RequestContext, group: &Group, proposal: &Proposal, post: &Post) -> ProposalCard {
    let (words, author) = (&req.words, req.member_name(group, SeatId(post.seat)));
    let mut excerpt = post.text.split_whitespace().collect::<Vec<_>>().join(" ");
    if let Some((end, _)) = excerpt.char_indices().nth(MAX_EXCERPT) {
        excerpt.replace_range(end.., "…");
    }
    let path = paths::proposal(group.address(), proposal.view.proposal);
    ProposalCard {
        avatar: Some(Avatar::person(&author)),
        title: Link {
            label: words.foreign(&proposal.view.title),
            href: format!("{path}#comment-{}", post.id),
        },
        details: vec![format!("{author}: {}", words.quoted(&excerpt))],
        bar: None,
        chip: None,
        action: None,
    }
}
