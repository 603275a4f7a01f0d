//! Refers a proposal to the oversight group of its current stage: as a notice, for ratification, or as an escalation.

use std::sync::Arc;

use folkmoot_api::events::Attention;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Event, SimulationCheck};
use folkmoot_plan::Key;
use folkmoot_rules::ProposalId;

use super::error::{JobError, Reason};
use super::events::attention_reason;
use super::perform::{Done, Runnable};
use crate::context::Context;

/// While time remains, a rejected referral is retried whenever a simulation predicts success. The chain counts
/// unanswered referrals, so those are paid for, at growing intervals.
pub(super) struct Refer {
    pub group: String,
    pub proposal: ProposalId,
}

impl Runnable for Refer {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let contract = context.contract(&self.group);
        if !contract.proposal(self.proposal).await?.is_untold() {
            return context.already_done().await;
        }
        let proposal = self.proposal;
        let message = ExecuteMsg::Refer { proposal };
        let on_record = context.has_paid_for(key).await?;
        let (included, foreseen) = context
            .send_with_failure_check(key, &self.group, &message, on_record, self.refusal_check())
            .await?;
        if contract.proposal(self.proposal).await?.is_untold() {
            let what = format!(
                "the house of proposal {proposal} of {} has not taken it",
                self.group
            );
            return Err(Reason::InVain { what, foreseen }.into());
        }
        Ok(Done {
            height: included.height,
        })
    }
}

impl Refer {
    fn refusal_check(&self) -> SimulationCheck {
        let (group, proposal) = (self.group.clone(), self.proposal);
        Arc::new(move |events: &[Event]| {
            attention_reason(events, &group, proposal, Attention::NoticeRefused)
        })
    }
}
