//! Notifies an overseen group that its oversight group's veto has failed.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_plan::Key;
use folkmoot_rules::ProposalId;

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;

/// Without the report, the overseen group would wait until the hold expires.
pub(super) struct ReportVeto {
    pub group: String,
    pub proposal: ProposalId,
}

impl Runnable for ReportVeto {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let contract = context.contract(&self.group);
        if !contract.holds_by_veto(self.proposal).await? {
            return context.already_done().await;
        }
        let proposal = self.proposal;
        let message = ExecuteMsg::ReportVeto { proposal };
        let included = context.call(key, &self.group, &message).await?;
        Ok(Done {
            height: included.height,
        })
    }
}
