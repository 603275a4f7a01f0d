//! Payments that name a dealing, and that the dealing did not wait for.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ContentView, TextView};
use folkmoot_commons::{Head, Refusal};
use folkmoot_journal::Proposal;
use folkmoot_rules::Status;
use uuid::Uuid;

use crate::Hub;
use crate::chain::motion_of;

/// The aggregate that a proposal links to, and the hash that it gives for the terms, in hex. It is only the proposer's word.
pub fn cited(content: &ContentView) -> Option<(Uuid, String)> {
    let adopted = content.actions.iter().find_map(|action| match action {
        Action::AdoptDocument(one) if motion_of(action).is_some() => Some((&one.uri, &one.sha256)),
        _ => None,
    });
    let (uri, sha256) = adopted.or(match &content.text {
        TextView::Linked { uri, sha256 } => Some((uri, sha256)),
        _ => None,
    })?;
    Some((
        uri.rsplit_once("/commons/")?.1.parse().ok()?,
        sha256.to_hex(),
    ))
}

impl Hub {
    /// Raises a dispute for each: a treasury has paid twice, paid another amount, or paid for what was annulled while it
    /// voted. The contract can't know that, and the money must not be missing from the trail.
    pub(crate) async fn dispute_stray_payments(&self) -> Result<(), Refusal> {
        let model = self.model();
        for group in model.groups.values() {
            let Some(payer) = self.cooperative_of(group.address()) else {
                continue;
            };
            for one in group.proposals() {
                if let Some(Head {
                    id, participants, ..
                }) = self.overpaid(payer, one)
                {
                    let (group, proposal) = (group.address(), one.view.proposal);
                    let reason =
                        format!("Decision {proposal} of group {group} has paid what was not owed");
                    let evidence = serde_json::json!([group, proposal, one.content.actions]);
                    self.raise(id, &reason, participants, vec![evidence.to_string()])
                        .await?;
                }
            }
        }
        Ok(())
    }

    /// Only the dealing's home server knows for certain what is owed.
    fn overpaid(&self, payer: Uuid, Proposal { view, content, .. }: &Proposal) -> Option<Head> {
        // one that adopts a motion may pay for anything besides
        let is_paid = view.status == Status::Executed
            && !content.actions.iter().any(|one| motion_of(one).is_some());
        let (id, _) = is_paid.then(|| cited(content))??;
        self.read(|state| {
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
            // while the payer owes something, this may be a payment that is about to be recorded
            let is_stray = !is_recorded && head.owed().iter().all(|owed| owed.from != payer);
            (is_stray && head.participants.contains(&payer) && self.serves(state, head.home))
                .then(|| head.clone())
        })
    }
}
