//! Rejects pending ballots that can no longer be submitted.

use folkmoot_plan::{Key, Refused};
use folkmoot_store::ReceiptId;

use super::error::JobError;
use super::perform::{Done, Runnable};
use super::results::{ReceiptResult, on_chain, save_results};
use crate::context::Context;

/// It only updates receipts, and sends no transaction.
pub(super) struct RefuseBallots {
    pub group: String,
    pub refused: Vec<(String, Refused)>,
}

impl Runnable for RefuseBallots {
    async fn run(&self, context: &Context, _: &Key) -> Result<Done, JobError> {
        let done = context.already_done().await?;
        let mut results = Vec::new();
        let contract = context.contract(&self.group);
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
            results.push((receipt, outcome));
        }
        save_results(context, results).await?;
        Ok(done)
    }
}
