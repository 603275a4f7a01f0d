//! Executes a passed proposal.

use std::sync::Arc;

use folkmoot_api::events::Attention;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Event, SimulationCheck};
use folkmoot_plan::Key;
use folkmoot_rules::{ProposalId, Status};

use super::error::{JobError, Reason};
use super::events::attention_reason;
use super::perform::{Done, Runnable};
use crate::context::Context;

/// A failed execution has no effect. Until the execution window ends, it is retried whenever a simulation predicts
/// success.
pub(super) struct Execute {
    pub group: String,
    pub proposal: ProposalId,
}

impl Runnable for Execute {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let contract = context.contract(&self.group);
        let status = contract.proposal(self.proposal).await?.status;
        if status.is_final() {
            return context.already_done().await;
        }
        let proposal = self.proposal;
        if let Status::Referred { .. } = status {
            // The review period is over, but no block has shown that yet.
            let what = format!(
                "proposal {proposal} of {} is still under review",
                self.group
            );
            return Err(Reason::NotDone(what).into());
        }
        let message = ExecuteMsg::Execute { proposal };
        let on_record = status == Status::ExecutionFailed;
        let (included, foreseen) = context
            .send_with_failure_check(key, &self.group, &message, on_record, self.failure_check())
            .await?;
        let view = contract.proposal(self.proposal).await?;
        match view.status {
            Status::ExecutionFailed => {
                let reason = view.failure.unwrap_or_default();
                let what = format!("proposal {proposal} of {} failed: {reason}", self.group);
                Err(Reason::InVain { what, foreseen }.into())
            }
            _ => Ok(Done {
                height: included.height,
            }),
        }
    }
}

impl Execute {
    fn failure_check(&self) -> SimulationCheck {
        let (group, proposal) = (self.group.clone(), self.proposal);
        Arc::new(move |events: &[Event]| {
            attention_reason(events, &group, proposal, Attention::ExecutionFailed)
        })
    }
}
