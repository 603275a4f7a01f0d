//! The votes in which a visitor has a say on a joint decision, and their deadline.

use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::SeatId;

use super::status;
use crate::request::RequestContext;

/// Returns every vote in which the visitor has a say on a proposal: the proposal itself, and its mirrors at any depth.
pub(crate) fn own_votes<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    proposal: &'a Proposal,
) -> Vec<(&'a Group, &'a Proposal, SeatId)> {
    let parent = |mirror: &&'a Proposal| {
        let (above, id) = mirror.mirrors()?;
        req.model.group(above)?.proposal(id)
    };
    let leads_here = |mirror: &&'a Proposal| {
        let mut chain =
            std::iter::successors(Some(*mirror), parent).take(usize::from(MAX_DEPTH) + 2);
        chain.any(|one| std::ptr::eq(one, proposal))
    };
    let votes = req.seats().into_iter().filter_map(|(own, seat)| {
        let vote = if own.address() == group.address() {
            proposal
        } else if proposal.asks.is_empty() && proposal.view.stages.is_empty() {
            return None;
        } else {
            own.changed_since(proposal.view.opened_at)
                .rfind(leads_here)?
        };
        vote.electorate
            .contains(seat.seat)
            .then_some((own, vote, seat.seat))
    });
    votes.collect()
}

/// Returns the one deadline to show for an open vote, in Unix seconds. While the visitor's own group is voting on a
/// joint decision, it is that group's.
pub(crate) fn deadline(req: &RequestContext, group: &Group, proposal: &Proposal) -> u64 {
    if proposal.asks.is_empty() {
        return proposal.closes_at();
    }
    let votes = own_votes(req, group, proposal).into_iter();
    let open = votes.filter(|(_, vote, _)| status::is_voting(vote));
    let next = open.min_by_key(|(_, vote, seat)| !vote.waits_for(*seat));
    next.map_or(proposal, |(_, vote, _)| vote).closes_at()
}
