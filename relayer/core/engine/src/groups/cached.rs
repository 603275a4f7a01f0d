//! Updates one group's cached state.

use folkmoot_plan::{Proposal, assess, overdue_jobs};
use folkmoot_rules::{Outcome, ProposalId};

use super::CachedGroup;
use super::convert::is_over;
use super::loader::Baseline;
use crate::metrics::Metrics;

impl CachedGroup {
    /// Returns the cached facts that the next read of the group needs.
    pub(super) fn baseline(&self) -> Baseline {
        let proposals = self.group.proposals.iter();
        Baseline {
            seats: self.seats.clone(),
            former: self.former.clone(),
            reviewed: self.reviewed.clone(),
            proposals: proposals.map(|one| one.proposal).collect(),
            finished_through: self.finished_through,
        }
    }

    /// Replaces the cached proposal. `fresh` is `None` for a proposal that this release can't read. Returns whether the
    /// proposal is finished.
    pub(super) fn put(
        &mut self,
        metrics: &Metrics,
        number: ProposalId,
        fresh: Option<Proposal>,
    ) -> bool {
        let proposals = &mut self.group.proposals;
        let position = proposals.iter().position(|one| one.proposal == number);
        let before = position.and_then(|position| proposals.get(position));
        let is_newer =
            |before: &Proposal| fresh.as_ref().is_some_and(|it| it.height < before.height);
        if before.is_some_and(is_newer) {
            // The proposal was refreshed separately while its group was being read.
            return false;
        }
        let before = position.map(|position| proposals.remove(position));
        let Some(fresh) = fresh else {
            self.newer.insert(number);
            return false;
        };
        self.newer.remove(&number);
        observe_outcome(metrics, before.as_ref(), &fresh);
        let mut ballots = self.group.ballots.iter();
        let is_waited_for = ballots.any(|one| one.proposal == number);
        let is_over = !is_waited_for && is_over(&fresh, fresh.as_of);
        if !is_over {
            proposals.push(fresh);
        } else if !overdue_jobs(&fresh, fresh.as_of).is_empty() {
            self.overdue.insert(number);
        }
        is_over
    }
}

/// Counts a proposal that has been decided since it was last read.
fn observe_outcome(metrics: &Metrics, before: Option<&Proposal>, fresh: &Proposal) {
    let outcome = |proposal: &Proposal| assess(proposal, proposal.as_of).outcome;
    let was_open = before.map(outcome) == Some(Outcome::Undecided);
    match outcome(fresh) {
        Outcome::Undecided => {}
        decided if was_open => metrics.decided(decided.as_str()),
        _ => {}
    }
}
