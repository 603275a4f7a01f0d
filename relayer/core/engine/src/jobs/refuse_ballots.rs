//! Rejects pending ballots that can no longer be submitted.

use folkmoot_api::msg::ProposalView;
use folkmoot_plan::{Key, Kind, Refused};
use folkmoot_rules::ProposalId;
use folkmoot_store::ReceiptId;

use super::error::JobError;
use super::missed::{MissedJob, proposal_name};
use super::perform::{Done, Runnable};
use super::results::{ReceiptResult, on_chain, save_results};
use crate::context::Context;

/// It only updates receipts, and sends no transaction.
pub(super) struct RefuseBallots {
    pub group: String,
    pub refused: Vec<(String, Refused)>,
}

impl Runnable for RefuseBallots {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let done = context.already_done().await?;
        let mut results = Vec::new();
        let contract = context.contract(&self.group);
        let proposal = ProposalId(key.subject);
        let is_past_deadline = ran_to_deadline(&contract.proposal(proposal).await?);
        let mut lost = 0_usize;
        for (receipt, why) in &self.refused {
            let receipt: ReceiptId = receipt.parse()?;
            // Someone else may have submitted the ballot.
            let outcome = match on_chain(context, contract, &receipt).await? {
                Some(carried) => carried,
                None => ReceiptResult::Refused {
                    reason: why.to_string(),
                    height: None,
                },
            };
            let is_late = is_past_deadline || matches!(why, Refused::Expired { .. });
            lost += usize::from(is_late && matches!(outcome, ReceiptResult::Refused { .. }));
            results.push((receipt, outcome));
        }
        // This comes first, because nothing would remind the relayer of rejected ballots.
        if lost > 0 {
            let name = proposal_name(context, &self.group, proposal);
            let sentence =
                format!("{name} lost {lost} of its ballots: not submitted before the deadline");
            let kind = Kind::CarryBallots;
            let key = Key {
                kind,
                ..key.clone()
            };
            MissedJob::new(&key, sentence).report(context).await?;
        }
        save_results(context, results).await?;
        Ok(done)
    }
}

/// Whether time closed the vote. Ballots aren't needed after an early decision or a withdrawal.
fn ran_to_deadline(view: &ProposalView) -> bool {
    match view.facts.moved {
        Some(moved) => moved.at >= view.deadline,
        None => view.facts.ended.is_none(),
    }
}
