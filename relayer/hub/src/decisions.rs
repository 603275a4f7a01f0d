//! Links aggregates to the proposals that decide them.

use folkmoot_api::msg::{ContentView, ProposalView};
use folkmoot_commons::wire::{Decision, DecisionState, Results};
use folkmoot_commons::{Caller, Head, Motion, Refusal};
use folkmoot_rules::{Outcome, Status};
use uuid::Uuid;

use crate::chain::motion_of;
use crate::{Hub, cited, proposal_id};

/// The most proposals of one group that are listed for an aggregate. Any member can open more.
const MAX_LISTED: usize = 50;

impl Hub {
    /// Each decider's progress with the aggregate's current motion. Empty if it has none.
    pub fn decisions(&self, head: &Head) -> Vec<Decision> {
        let Some(motion) = &head.motion else {
            return Vec::new();
        };
        let decision = |&cooperative: &Uuid| {
            let proposal = self.deciding(motion, cooperative);
            let status = proposal.as_ref().map(|one| one.view.status);
            let group = self.group_of(cooperative).ok();
            Decision {
                cooperative,
                state: proposal
                    .as_ref()
                    .map_or(DecisionState::NotProposed, |one| state_of(&one.view)),
                proposal_id: proposal
                    .zip(group)
                    .map(|(one, group)| proposal_id(&group, one.view.proposal.0)),
                proposal_status: status.map(|status| status.as_str().to_owned()),
            }
        };
        motion.deciders.iter().map(decision).collect()
    }

    /// The proposals in its parties' groups and in the network's that say they are about an aggregate, oldest first.
    ///
    /// # Errors
    /// The caller may not read the aggregate.
    pub fn proposals_about(&self, caller: &Caller, id: Uuid) -> Result<Vec<Results>, Refusal> {
        let (head, model) = (self.aggregate(caller, id)?.head, self.model());
        let parties = head.participants.iter();
        let addresses = parties.filter_map(|party| self.group_of(*party).ok());
        let mut found = Vec::new();
        for address in addresses.chain([self.settings.network.clone()]) {
            let Some(group) = model.group(&address) else {
                continue;
            };
            let about = group
                .proposals()
                .rev()
                .filter(|one| cited(&one.content).is_some_and(|(about, _)| about == id));
            found.extend(
                about
                    .take(MAX_LISTED)
                    .map(|one| self.results_of(group, one)),
            );
        }
        found.sort_by_key(|one| (one.created_at, one.proposal));
        Ok(found)
    }

    /// The event whose motion a proposal adopts or pays. A payment names only the aggregate and the hash of its terms.
    pub(crate) fn related_event(&self, content: &ContentView) -> Option<Uuid> {
        let event_of = |document: &str| document.strip_prefix(Motion::PREFIX)?.parse().ok();
        if let Some(document) = content.actions.iter().find_map(motion_of) {
            return event_of(document);
        }
        let (id, hash) = cited(content)?;
        self.read(|state| {
            let head = &state.get(id)?.head;
            let open = head.motion.iter().map(|one| (&one.sha256, &one.document));
            let paid = head.proofs.iter().map(|one| (&one.sha256, &one.document));
            let (_, document) = open.chain(paid).find(|(sha256, _)| **sha256 == hash)?;
            event_of(document)
        })
    }
}

fn state_of(proposal: &ProposalView) -> DecisionState {
    match (proposal.status, proposal.outcome) {
        (Status::Withdrawn, _) => DecisionState::NotProposed,
        (Status::Executed, _) => DecisionState::Approved,
        // A lost vote stays open until its deadline, but no ballot can change it.
        (Status::Open, Outcome::Rejected | Outcome::NoQuorum) => DecisionState::Rejected,
        (status, _) if status.is_final() => DecisionState::Rejected,
        _ => DecisionState::Pending,
    }
}
