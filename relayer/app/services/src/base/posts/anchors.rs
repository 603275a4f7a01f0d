//! Ties each post to one seat and one proposal, although the chain reuses their numbers after a rollback.
//!
//! A seat is identified by the time of its admission. A group that is founded again at the same address has new seats, so
//! it inherits no posts either. Anchors come from contract state, so they survive a rebuilt journal and a pruned node.

use folkmoot_journal::Group;
use folkmoot_rules::{ProposalId, SeatId};

/// `seat_since` of a row from before the column existed. It matches any seat.
pub(crate) const UNANCHORED: i64 = 0;
/// `seat_since` and `opening` where the chain has no such seat or proposal. They match nothing.
const NO_SEAT: i64 = -1;
pub(crate) const NO_PROPOSAL: &str = "none";
const PROPOSAL_THREAD: &str = "proposal-";

pub fn thread_of(proposal: ProposalId) -> String {
    format!("{PROPOSAL_THREAD}{proposal}")
}

pub fn proposal_of(thread: &str) -> Option<ProposalId> {
    thread.strip_prefix(PROPOSAL_THREAD)?.parse().ok()
}

pub fn seat_since(group: &Group, seat: SeatId) -> i64 {
    let seat = group.state.seats.get(seat);
    seat.map_or(NO_SEAT, |seat| seat.since.cast_signed())
}

/// Whether a stored number and admission time refer to a seat that the group has now, or has had.
pub(crate) fn is_same_seat(group: &Group, seat: SeatId, since: i64) -> bool {
    // A group on another site vouches for its own authors.
    since == UNANCHORED
        || group.remote().is_some()
        || (since != NO_SEAT && since == seat_since(group, seat))
}

/// Identifies the proposal of a thread, across amendments. Empty for any other thread, and for an unreadable proposal.
pub fn opening(group: &Group, thread: &str) -> String {
    let id = proposal_of(thread);
    let Some(id) = id.filter(|id| !group.state.unreadable.contains(id)) else {
        return String::new();
    };
    let Some(proposal) = group.proposal(id) else {
        return NO_PROPOSAL.to_owned();
    };
    let (at, hash) = match proposal.versions.first() {
        Some(first) => (first.opened_at, &first.content_hash),
        None => (proposal.view.opened_at, &proposal.view.content_hash),
    };
    format!("{at}/{}", hash.to_hex())
}
