//! Eligibility checks that need chain state: cooperatives that have left, and mandates lost in a rollback.
//!
//! They block new agreements. Existing ones can still be completed.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_api::books;
use folkmoot_commons::{Aggregate, Kind, Proof, Refusal, State, ensure};
use uuid::Uuid;

use crate::chain::ChainReader;

/// A snapshot of the chain state that a command is checked against.
pub(crate) struct Eligibility {
    /// Cooperatives that have left the network.
    pub(super) departed: Vec<Uuid>,
    /// Decisions that the chain has lost in a rollback.
    pub(super) lost: BTreeSet<Proof>,
    pub(super) chain: Arc<ChainReader>,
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
                "mandate-lost",
                name = state.cooperative(*id)?.registration.legal_name
            );
        }
        for id in after.head.participants.iter().filter(is_new) {
            self.check_partners(state, *id, &after.head.participants)?;
            check_books(state, *id, after)?;
        }
        Ok(())
    }

    fn check_partners(
        &self,
        state: &State,
        id: Uuid,
        participants: &[Uuid],
    ) -> Result<(), Refusal> {
        self.chain.model_with_network()?;
        let own = &state.cooperative(id)?.registration;
        for other in participants.iter().filter(|other| **other != id) {
            let other = &state.cooperative(*other)?.registration;
            ensure!(
                self.chain.are_partners(&own.group, &other.group),
                Closed,
                "not-partners",
                name = own.legal_name,
                other = other.legal_name
            );
        }
        Ok(())
    }

    /// Checks that a cooperative has not left the network.
    pub(crate) fn check_present(&self, state: &State, cooperative: Uuid) -> Result<(), Refusal> {
        ensure!(
            !self.departed.contains(&cooperative),
            Closed,
            "cooperative-departed",
            name = state.cooperative(cooperative)?.registration.legal_name
        );
        Ok(())
    }
}

/// A cooperative that is paid in its books can only be paid from books in the same currency.
fn check_books(state: &State, payer: Uuid, dealing: &Aggregate) -> Result<(), Refusal> {
    let deposit = dealing.booking().and_then(|booking| booking.deposit());
    let mut sums = dealing.head.amount.into_iter().chain(deposit);
    let payee = &state.cooperative(dealing.head.home)?.registration;
    let payer = &state.cooperative(payer)?.registration;
    if let Some(currency) = books::currency(&payee.tender.denom) {
        ensure!(
            payer.tender.denom == payee.tender.denom || sums.all(|sum| sum.cents == 0),
            OtherCurrency,
            "no-books-in-currency",
            payer = payer.legal_name,
            currency,
            payee = payee.legal_name
        );
    }
    Ok(())
}
