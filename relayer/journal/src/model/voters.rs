//! Recognises two states of a group that differ only in the ballots of open proposals.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_rules::{SeatId, Status};

use super::history::Group;
use super::state::Proposal;

impl Group {
    /// Internal. Returns the seats whose ballots have changed since `earlier`, including those that a delegate voted for.
    ///
    /// Returns `None` if anything differs besides the ballots and tallies of open proposals, such as an outcome or an
    /// objection.
    #[doc(hidden)]
    pub fn voters_since(&self, earlier: &Self) -> Option<BTreeSet<SeatId>> {
        let mut voters = BTreeSet::new();
        // Comparing whole groups makes every field count as a change unless it is copied here.
        let mut expected = earlier.clone();
        for (id, before) in &mut expected.state.proposals {
            if before.view.status != Status::Open {
                continue;
            }
            let now = self.state.proposals.get(id)?;
            if !Arc::ptr_eq(before, now) {
                voters.extend(changed_seats(before, now));
                copy_ballots(now, Arc::make_mut(before));
            }
            if let Some(timeline) = self.history.timelines.get(id) {
                let before = expected.history.timelines.entry(*id).or_default();
                if !Arc::ptr_eq(before, timeline) {
                    Arc::make_mut(before).ballots.clone_from(&timeline.ballots);
                }
            }
        }
        (expected.state == self.state && expected.history == self.history).then_some(voters)
    }
}

/// Includes the seats that have lost a ballot.
fn changed_seats(before: &Proposal, now: &Proposal) -> Vec<SeatId> {
    let mut seats = Vec::new();
    for proposal in [before, now] {
        seats.extend(proposal.ballots.iter().map(|ballot| ballot.seat));
        seats.extend(proposal.box_ballots().iter().map(|ballot| ballot.seat));
    }
    seats.retain(|seat| {
        before.ballot(*seat) != now.ballot(*seat)
            || before.box_ballot(*seat) != now.box_ballot(*seat)
    });
    seats
}

fn copy_ballots(from: &Proposal, to: &mut Proposal) {
    to.ballots.clone_from(&from.ballots);
    to.view.tally = from.view.tally;
    to.view.rounds.tally = from.view.rounds.tally;
    to.view.rounds.fallback = from.view.rounds.fallback;
    let vote = to.electorate.vote.as_mut();
    let in_box = vote.and_then(|vote| vote.in_box.as_mut());
    if let Some((from, to)) = from.in_box().zip(in_box) {
        to.ballots.clone_from(&from.ballots);
        to.view.turnout = from.view.turnout;
        to.view.totals.clone_from(&from.view.totals);
    }
}
