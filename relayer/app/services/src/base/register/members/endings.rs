//! The times during which the list didn't count somebody who has a seat.
//!
//! Officers start such a gap. It ends when the membership is restored, when its member votes, or when the seat passes to
//! somebody else. Votes are read from the chain, so it doesn't matter how they were cast.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Weak};

use folkmoot_api::action::Action;
use folkmoot_api::msg::Cast;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Choice, SeatId};

use super::admitted::Admitted;

/// In Unix seconds, oldest first. A gap that lasts until today ends at `u64::MAX`.
pub(super) type Gaps = BTreeMap<SeatId, Vec<Range<u64>>>;

pub(super) fn gaps(group: &Group, admitted: &Admitted) -> Gaps {
    let mut all = Gaps::new();
    if admitted.seat_steps.is_empty() {
        return all;
    }
    let handovers = group.successions();
    for (&seat, steps) in &admitted.seat_steps {
        for (position, ending) in steps.iter().enumerate() {
            if ending.is_member {
                continue;
            }
            let next_step = steps.get(position + 1).map(|step| step.at);
            let handover = handovers.get(&seat).map(|handover| handover.at);
            let handover = handover.filter(|at| *at > ending.at);
            let vote = first_vote_after(group, seat, ending.at);
            let end = [next_step, handover, vote].into_iter().flatten().min();
            let gap = ending.at..end.unwrap_or(u64::MAX);
            all.entry(seat).or_default().push(gap);
        }
    }
    all
}

/// Returns the Unix time of the first ballot that a seat itself has cast after `since`.
pub(crate) fn first_vote_after(group: &Group, seat: SeatId, since: u64) -> Option<u64> {
    let votes = group.changed_since(since).flat_map(|proposal| {
        let open = open_ballot_at(group, proposal, seat).filter(|at| *at > since);
        open.into_iter().chain(box_ballot_at(proposal, seat, since))
    });
    votes.min()
}

/// Agreeing to the removal of her own seat doesn't make her a member again.
fn open_ballot_at(group: &Group, proposal: &Proposal, seat: SeatId) -> Option<u64> {
    let ballot = group.ballots_from(proposal, seat).next()?;
    let Cast::Choice(choice) = ballot.cast else {
        return None;
    };
    let removal = Action::RemoveSeat { seat };
    let agrees_to_leave = choice == Choice::Yes && proposal.content.actions.contains(&removal);
    (ballot.seat == seat && !agrees_to_leave).then_some(ballot.at)
}

/// The ballot box records no time, so a ballot counts from the start of the vote, if that vote lasted beyond `since`.
fn box_ballot_at(proposal: &Proposal, seat: SeatId, since: u64) -> Option<u64> {
    let ballot = proposal.box_ballot(seat)?;
    let decided_at = proposal.receipt.as_ref().map(|receipt| receipt.decided_at);
    let closed_at = proposal.closes_at().min(decided_at.unwrap_or(u64::MAX));
    let opened_at = proposal.formalities()?.opens_at;
    (ballot.cast_by == seat && closed_at > since).then_some(opened_at.max(since))
}

/// Changes with every ballot.
#[derive(Clone, Default)]
pub(super) struct BallotStamp {
    proposal_count: usize,
    unfinished: Vec<Weak<Proposal>>,
}

impl BallotStamp {
    /// It is empty for a list that no ballot can change.
    pub(super) fn of(group: &Group, admitted: &Admitted) -> Self {
        if admitted.seat_steps.is_empty() {
            return Self::default();
        }
        let proposals = &group.state.proposals;
        let unfinished = group
            .unfinished()
            .filter_map(|proposal| proposals.get(&proposal.view.proposal));
        Self {
            proposal_count: proposals.len(),
            unfinished: unfinished.map(Arc::downgrade).collect(),
        }
    }
}

impl PartialEq for BallotStamp {
    fn eq(&self, other: &Self) -> bool {
        let own = self.unfinished.iter().map(Weak::as_ptr);
        self.proposal_count == other.proposal_count
            && own.eq(other.unfinished.iter().map(Weak::as_ptr))
    }
}
