//! Detects payments that cite an agreement but weren't owed under it.

use std::collections::HashSet;

use folkmoot_api::action::Action;
use folkmoot_commons::{Head, Refusal};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use uuid::Uuid;

use super::Reconciler;
use super::citations::fingerprint;
use crate::governance::{adopted_motion, cited};

impl Reconciler {
    /// Raises a dispute for each payment that wasn't owed: a duplicate, a wrong amount, or one for an agreement that
    /// was annulled during the vote. The contract can't detect these, and the audit trail must account for the money.
    pub async fn dispute_unmatched_payments(&self) -> Result<(), Refusal> {
        let mut recorded = self.recorded_payments.lock().await;
        let model = self.chain.model();
        for group in model.groups.values() {
            let Some(payer) = self.store.cooperative_of(group.address()) else {
                continue;
            };
            for one in group.proposals() {
                if let Some(Head {
                    id, participants, ..
                }) = self.overpaid(payer, group, one, &mut recorded)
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

    /// Returns the agreement that a proposal has overpaid. Only the agreement's home server knows for certain what is
    /// owed.
    fn overpaid(
        &self,
        payer: Uuid,
        group: &Group,
        proposal: &Proposal,
        recorded: &mut HashSet<u64>,
    ) -> Option<Head> {
        let Proposal { view, content, .. } = proposal;
        // A proposal that adopts a motion may also make unrelated payments.
        let is_paid = view.status == Status::Executed
            && !content
                .actions
                .iter()
                .any(|one| adopted_motion(one).is_some());
        let (id, _) = is_paid.then(|| cited(content))??;
        let payment = fingerprint(recorded.hasher(), group, proposal);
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
