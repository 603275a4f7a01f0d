//! Advances a proposal: to its delay if it was decided early, or to resolving if it is blocked.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_plan::Key;
use folkmoot_rules::{ProposalId, Status};

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;

pub(super) struct MoveOn {
    pub group: String,
    pub proposal: ProposalId,
}

impl Runnable for MoveOn {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let view = context
            .contract(&self.group)
            .proposal(self.proposal)
            .await?;
        if view.status != Status::Open {
            return context.already_done().await;
        }
        let proposal = self.proposal;
        let message = ExecuteMsg::MoveOn { proposal };
        let included = context.call(key, &self.group, &message).await?;
        Ok(Done {
            height: included.height,
        })
    }
}
