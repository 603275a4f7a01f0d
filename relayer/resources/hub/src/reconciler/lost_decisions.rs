//! Detects recorded decisions that the chain has lost, for example in a rollback.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_commons::{Head, Kind, Proof, Refusal};
use uuid::Uuid;

use super::Reconciler;
use super::citations::is_confirmed;

impl Reconciler {
    /// Checks the recorded proofs against the chain. Each lost one raises a dispute and blocks new agreements that rely on it.
    pub(crate) async fn check_proofs(&self) -> Result<(), Refusal> {
        let mut lost = BTreeSet::new();
        for (proof, about) in self.unconfirmed_proofs().await? {
            if self.proofs.verify(&proof, None).await? {
                continue;
            }
            if let Some(Head {
                id, participants, ..
            }) = about.and_then(|id| self.store.read(|state| Some(state.get(id)?.head.clone())))
            {
                let reason = format!(
                    "The chain no longer has decision {} of group {}",
                    proof.proposal, proof.group
                );
                let evidence = vec![serde_json::json!(proof).to_string()];
                self.disputes
                    .raise(id, &reason, participants, evidence)
                    .await?;
            }
            lost.insert(proof);
        }
        self.store.set_lost_decisions(lost);
        Ok(())
    }

    /// Returns the proofs that the journal doesn't confirm, each with the first dependent aggregate that involves this
    /// server's cooperatives. Another cooperative's mandate may have no such aggregate yet.
    async fn unconfirmed_proofs(&self) -> Result<BTreeMap<Proof, Option<Uuid>>, Refusal> {
        let mut citations = self.citations.lock().await;
        let model = self.chain.model();
        citations.update(&model, &self.store).await?;
        Ok(self.store.read(|state| {
            let own = citations.unconfirmed.iter().filter_map(|(proof, firsts)| {
                let own = firsts
                    .iter()
                    .filter(|(cooperative, _)| self.accounts.serves(state, **cooperative));
                let (_, id) = own.map(|(_, first)| first).min()?;
                Some((proof, Some(*id)))
            });
            let mandates = state
                .of(Kind::Cooperative)
                .filter_map(|one| one.head.proofs.last());
            let mut all: BTreeMap<&Proof, _> = mandates.map(|proof| (proof, None)).collect();
            all.extend(own);
            all.into_iter()
                .filter(|(proof, _)| !is_confirmed(&model, proof))
                .map(|(proof, about)| (proof.clone(), about))
                .collect()
        }))
    }
}
