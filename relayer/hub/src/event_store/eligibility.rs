//! Eligibility checks that need chain state: cooperatives that have left, and mandates lost in a rollback.
//!
//! They block new agreements. Existing ones can still be completed.

use std::collections::BTreeSet;

use folkmoot_commons::{Aggregate, Kind, Proof, Refusal, State, ensure};
use uuid::Uuid;

/// A snapshot of the chain state that a command is checked against.
pub(crate) struct Eligibility {
    /// Cooperatives that have left the network.
    pub(super) departed: Vec<Uuid>,
    /// Decisions that the chain has lost in a rollback.
    pub(super) lost: BTreeSet<Proof>,
}

impl Eligibility {
    /// Checks the cooperatives that a command adds to an agreement or resource, and the mandates that it relies on.
    pub fn check(&self, state: &State, after: &Aggregate) -> Result<(), Refusal> {
        if !after.kind().is_dealing() && after.kind() != Kind::Resource {
            return Ok(());
        }
        let before = state.get(after.head.id).map(|one| &one.head.participants);
        let is_new = |id: &&Uuid| before.is_none_or(|before| !before.contains(id));
        for id in after.head.participants.iter().filter(is_new) {
            self.check_present(state, *id)?;
            let decisions = state.get(*id).into_iter().flat_map(|one| &one.head.proofs);
            let mut mandates = decisions.filter(|one| after.head.proofs.contains(one));
            ensure!(
                !mandates.any(|one| self.lost.contains(one)),
                Unproven,
                "the chain no longer has the mandate of {}, which must decide its arrangements again; or propose an exchange",
                state.cooperative(*id)?.registration.legal_name
            );
        }
        Ok(())
    }

    /// Checks that a cooperative has not left the network.
    pub fn check_present(&self, state: &State, cooperative: Uuid) -> Result<(), Refusal> {
        ensure!(
            !self.departed.contains(&cooperative),
            Closed,
            "{} has left the network",
            state.cooperative(cooperative)?.registration.legal_name
        );
        Ok(())
    }
}
