//! Rejects pending ballots that can no longer be submitted.

use async_trait::async_trait;
use folkmoot_plan::{Key, Refused};
use folkmoot_store::ReceiptId;

use super::results::{Said, on_chain, settle};
use super::{Context, Done, DutyError, Perform};

/// It only updates receipts, and sends no transaction.
pub(super) struct RefuseBallots {
    pub group: String,
    pub refused: Vec<(String, Refused)>,
}

#[async_trait]
impl Perform for RefuseBallots {
    async fn run(&self, context: &Context, _key: &Key) -> Result<Done, DutyError> {
        let done = context.already().await?;
        let mut results = Vec::new();
        let contract = context.contract(&self.group);
        for (receipt, why) in &self.refused {
            let receipt: ReceiptId = receipt.parse()?;
            // Someone else may have submitted the ballot.
            let said = match on_chain(context, contract, &receipt).await? {
                Some(carried) => carried,
                None => Said::Refused {
                    reason: why.to_string(),
                    height: None,
                },
            };
            results.push((receipt, said));
        }
        settle(context, results).await?;
        Ok(done)
    }
}
