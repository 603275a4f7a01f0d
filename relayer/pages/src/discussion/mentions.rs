//! Shows the comments that the inbox, a search or a group's discussion page lists.

use folkmoot_journal::Group;
use folkmoot_services::discussion::recent::{self, Subject};

use super::names::shown_title;
use super::thread_pages::COMMENT;
use crate::error::Refusal;
use crate::paths;
use crate::query::Query;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard, Prose};

/// The most characters of a comment that a list shows.
const MAX_EXCERPT: usize = 140;

/// A comment, with the proposal or thread that it is on.
pub(crate) struct Found<'g>(recent::Found<'g>);

/// Returns the comments that await the signed-in member's attention.
pub(crate) async fn addressed_to<'g>(
    req: &RequestContext,
    group: &'g Group,
) -> Result<Vec<Found<'g>>, Refusal> {
    let found = recent::addressed_to_caller(req.services(), group, Prose::mentions).await?;
    Ok(found.into_iter().map(Found).collect())
}

/// Returns the latest comment of each recent discussion.
pub(super) async fn latest(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<ProposalCard>, Refusal> {
    let found = recent::latest(req.services(), group).await?;
    Ok(found
        .into_iter()
        .map(|comment| Found(comment).card(req))
        .collect())
}

/// Returns the comments that match a search, newest first.
pub(crate) async fn matching<'g>(
    req: &RequestContext,
    group: &'g Group,
    sought: &Query,
) -> Result<Vec<Found<'g>>, Refusal> {
    let found = recent::matching(req.services(), group, sought).await?;
    Ok(found.into_iter().map(Found).collect())
}

impl Found<'_> {
    pub(crate) fn id(&self) -> i64 {
        self.0.post.id
    }

    /// When the comment was posted, in Unix seconds.
    pub(crate) fn at(&self) -> u64 {
        self.0.post.at
    }

    pub(crate) fn author(&self, req: &RequestContext) -> String {
        let direct = || req.member_name(self.0.group, self.0.post.author().seat);
        self.0.partner_author.clone().unwrap_or_else(direct)
    }

    pub(crate) fn card(&self, req: &RequestContext) -> ProposalCard {
        let recent::Found {
            group,
            subject,
            post,
            ..
        } = &self.0;
        let author = self.author(req);
        let mut excerpt = Vec::from_iter(post.text.split_whitespace()).join(" ");
        if let Some((end, _)) = excerpt.char_indices().nth(MAX_EXCERPT) {
            excerpt.replace_range(end.., "…");
        }
        let (label, path) = match subject {
            Subject::Proposal(proposal) => (
                req.proposal_title(group, proposal),
                paths::proposal(group.address(), proposal.view.proposal),
            ),
            Subject::Thread { id, title, .. } => {
                (shown_title(req, title), paths::thread(group.address(), *id))
            }
        };
        let id = post.id;
        ProposalCard {
            avatar: Some(Avatar::person(&author)),
            details: vec![format!("{author}: {}", req.words.quoted(&excerpt))],
            ..ProposalCard::new(Link {
                label,
                href: format!("{path}?{COMMENT}={id}#comment-{id}"),
            })
        }
    }
}
