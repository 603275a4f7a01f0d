//! What the chain bars and the rules can't know. It keeps new dealings from being begun; those under way can be ended.

use std::collections::BTreeSet;

use folkmoot_commons::{Aggregate, Kind, Proof, Refusal, State, ensure};
use uuid::Uuid;

use crate::Hub;

pub(crate) struct Bars {
    /// Cooperatives that have left the network.
    departed: Vec<Uuid>,
    /// Decisions that the chain no longer has.
    lost: BTreeSet<Proof>,
}

impl Hub {
    pub(crate) fn bars(&self) -> Bars {
        Bars {
            departed: self.read(|state| self.departed(state)),
            lost: self.lost.borrow().clone(),
        }
    }
}

impl Bars {
    /// Checks whom a command adds to a dealing or a resource, and under which mandates.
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

    /// Checks that a cooperative has not left.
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
