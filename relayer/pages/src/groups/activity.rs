//! Merges a group's proposals, polls and discussions into the two lists of its Activity tab.

use std::cmp::Reverse;

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Seconds;
use folkmoot_services::discussion::author_in;
use folkmoot_services::groups::state;

use crate::describe::{cards, status};
use crate::discussion::{polls, threads, topics};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::ProposalCard;

/// The most earlier items that are listed, and the most discussions of each kind.
const MAX_LISTED: usize = 10;
/// A discussion counts as open for this long after its latest activity.
const DISCUSSION_STAYS_OPEN: Seconds = Seconds::days(14);

pub(super) struct Activity {
    /// Proposals come first, then the decisions that the group reviews, then polls, then discussions.
    pub(super) open: Vec<ProposalCard>,
    pub(super) earlier: Vec<ProposalCard>,
    pub(super) has_polls: bool,
    pub(super) reads_discussions: bool,
}

impl Activity {
    /// `open` is the requested page of the open proposals.
    pub(super) async fn of(
        req: &RequestContext,
        group: &Group,
        open: &[&Proposal],
    ) -> Result<Self, Refusal> {
        let mut open: Vec<_> = open
            .iter()
            .map(|proposal| cards::proposal(req, group, proposal))
            .collect();
        open.extend(crate::oversight::house::open_cards(req, group));
        let mut earlier = decided(req, group).await?;
        let mut has_polls = false;
        let reads_discussions = author_in(req.services(), group).is_ok();
        if reads_discussions {
            for (closes_at, card) in polls::latest(req, group, MAX_LISTED).await? {
                has_polls = true;
                if req.now() < closes_at {
                    open.push(card);
                } else {
                    earlier.push((closes_at, card));
                }
            }
            let mut discussions = threads::latest(req, group, MAX_LISTED).await?;
            discussions.extend(topics::latest(req, group, MAX_LISTED).await?);
            discussions.sort_by_key(|(at, _)| Reverse(*at));
            for (at, card) in discussions {
                if req.clock().saturating_sub(at) < DISCUSSION_STAYS_OPEN.0 {
                    open.push(card);
                } else {
                    earlier.push((at, card));
                }
            }
        }
        earlier.sort_by_key(|(at, _)| Reverse(*at));
        earlier.truncate(MAX_LISTED);
        Ok(Self {
            open,
            earlier: earlier.into_iter().map(|(_, card)| card).collect(),
            has_polls,
            reads_discussions,
        })
    }
}

/// Returns the newest finished proposals, each with its time in Unix seconds.
async fn decided(req: &RequestContext, group: &Group) -> Result<Vec<(u64, ProposalCard)>, Refusal> {
    let decided: Vec<_> = group
        .proposals()
        .rev()
        .filter(|proposal| !status::is_open(req, group, proposal))
        .take(MAX_LISTED)
        .collect();
    state::load_in(req.services(), group, &decided).await?;
    let dated = decided.into_iter().map(|proposal| {
        let receipt = proposal.receipt.as_ref();
        let at = receipt.map_or(proposal.view.opened_at, |receipt| receipt.decided_at);
        (at, cards::proposal(req, group, proposal))
    });
    Ok(dated.collect())
}
