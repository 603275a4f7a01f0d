//! The planner's inputs, and the checks that several rules share.

use crate::{Group, JobTracker, Key, Kind, Now, Progress, Proposal, View};

/// The planner's inputs.
pub(crate) struct Context<'a> {
    pub view: &'a View,
    pub tracker: &'a JobTracker,
    pub now: Now,
}

impl Context<'_> {
    /// Returns whether the relayer has an account that can pay for the group's permissionless jobs.
    pub(crate) fn can_pay(&self, group: &Group) -> bool {
        group.own_account || self.view.carrier
    }

    /// Returns whether a batch of the proposal's ballots is in flight.
    pub(crate) fn is_relaying_ballots(&self, group: &Group, proposal: &Proposal) -> bool {
        let key = self.carry_key(group, proposal);
        self.tracker.progress(&key) == Some(Progress::Running)
    }

    /// Returns whether the proposal's ballots can be relayed now. If so, jobs that would close the vote wait for
    /// them.
    pub(crate) fn can_relay_ballots(&self, group: &Group, proposal: &Proposal) -> bool {
        let key = self.carry_key(group, proposal);
        // A batch that a restart interrupted has no delay.
        let is_interrupted = matches!(
            self.tracker.progress(&key),
            Some(Progress::BackingOff { since, until }) if since == until
        );
        self.can_pay(group) && (is_interrupted || !self.tracker.is_backing_off(&key))
    }

    fn carry_key(&self, group: &Group, proposal: &Proposal) -> Key {
        Key {
            chain: self.view.chain.clone(),
            group: group.address.clone(),
            subject: proposal.proposal.0,
            kind: Kind::CarryBallots,
        }
    }
}
