//! Detects payments that cite an agreement but weren't owed under it.

use std::collections::HashSet;
use std::hash::BuildHasher;

use folkmoot_api::action::Action;
use folkmoot_commons::{Head, Refusal};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use uuid::Uuid;

use super::Reconciler;
use super::citations::fingerprint;
use crate::governance::{SettledCost, adopted_motion, cited};

/// Returns the agreements that an executed proposal says it has paid for.
fn paid_for(Proposal { view, content, .. }: &Proposal) -> Vec<Uuid> {
    // A proposal that adopts a motion may also make unrelated payments.
    let adopts = |action: &Action| adopted_motion(action).is_some();
    if view.status != Status::Executed || content.actions.iter().any(adopts) {
        return Vec::new();
    }
    let together = SettledCost::all_in(content).into_iter().map(|cost| cost.id);
    together.chain(cited(content).map(|(id, _)| id)).collect()
}

impl Reconciler {
    /// Raises a dispute for each payment that wasn't owed: a duplicate, a wrong amount, or one for an agreement that
    /// was annulled during the vote. The contract can't detect these, and the audit trail must account for the money.
    pub(crate) async fn dispute_unmatched_payments(&self) -> Result<(), Refusal> {
        let mut recorded = self.recorded_payments.lock().await;
        let model = self.chain.model();
        for group in model.groups.values() {
            let Some(payer) = self.store.cooperative_of(group.address()) else {
                continue;
            };
            let paid = group
                .proposals()
                .flat_map(|one| paid_for(one).into_iter().map(move |id| (one, id)));
            for (one, id) in paid.collect::<Vec<_>>() {
                if let Some(Head { participants, .. }) =
                    self.overpaid(payer, group, one, id, &mut recorded)
                {
                    let (group, proposal) = (group.address(), one.view.proposal);
                    let reason =
                        format!("Decision {proposal} of group {group} has paid what was not owed");
                    let evidence = serde_json::json!([group, proposal, one.content.actions]);
                    self.disputes
                        .raise(id, &reason, participants, vec![evidence.to_string()])
                        .await?;
                }
            }
        }
        Ok(())
    }

    /// Returns the agreement `id` if a proposal has overpaid it. Only the agreement's home server knows for certain what is
    /// owed.
    fn overpaid(
        &self,
        payer: Uuid,
        group: &Group,
        proposal: &Proposal,
        id: Uuid,
        recorded: &mut HashSet<u64>,
    ) -> Option<Head> {
        let Proposal { view, content, .. } = proposal;
        let key = recorded.hasher();
        let payment = key.hash_one((fingerprint(key, group, proposal), id));
        if recorded.contains(&payment) {
            return None;
        }
        self.store.read(|state| {
            let head = &state.get(id).filter(|one| one.kind().is_dealing())?.head;
            let payees = head
                .participants
                .iter()
                .filter_map(|one| state.group_of(*one));
            let payees: Vec<&str> = payees.collect();
            content.actions.iter().find(
                |one| matches!(one, Action::Spend { to, .. } if payees.contains(&to.as_str())),
            )?;
            let is_recorded = head.proofs.iter().any(|proof| {
                proof.proposal == view.proposal.0 && state.group_of(payer) == Some(&proof.group)
            });
            recorded.extend(is_recorded.then_some(payment));
            // While the payer still owes something, this payment may be about to be recorded.
            let is_unmatched = !is_recorded && head.owed().iter().all(|owed| owed.from != payer);
            (is_unmatched
                && head.participants.contains(&payer)
                && self.accounts.serves(state, head.home))
            .then(|| head.clone())
        })
    }
}
