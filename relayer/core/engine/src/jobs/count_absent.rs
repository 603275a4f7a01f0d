//! Counts seats that have left as not voting, so that the proposal stops waiting for them.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_plan::Key;
use folkmoot_rules::{Heard, ProposalId, SeatId, Status};

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;
use crate::groups::convert::heard;

pub(super) struct CountAbsent {
    pub group: String,
    pub proposal: ProposalId,
    pub seats: Vec<SeatId>,
}

impl Runnable for CountAbsent {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let contract = context.contract(&self.group);
        if contract.proposal(self.proposal).await?.status != Status::Open {
            return context.already_done().await;
        }
        let mut seats = Vec::new();
        for seat in &self.seats {
            let ballot = contract.ballot(self.proposal, *seat).await?;
            if heard(ballot.as_ref()) != Heard::Counted {
                seats.push(*seat);
            }
        }
        if seats.is_empty() {
            return context.already_done().await;
        }
        let proposal = self.proposal;
        let message = ExecuteMsg::CountAbsent { proposal, seats };
        let included = context
            .call(key, &self.group, &message)
            .await
            .map_err(JobError::final_if_refused)?;
        Ok(Done {
            height: included.height,
        })
    }
}
