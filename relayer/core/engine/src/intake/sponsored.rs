//! Sends transactions on a front end's behalf, from the relayer's account and within a group's budget.

use std::sync::Arc;

use cosmos_sdk_proto::Any;
use folkmoot_api::invitation::InvitationClaim;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Job, WriteError, Writer, execute};
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::SeatId;

use super::{Intake, admission, problems};
use crate::accounts::{BudgetCharge, CARRY_ORDERS};

impl Intake {
    /// Sends a message that anybody may send, and counts it against the seat that asked. Returns its block's height.
    pub async fn sponsor_call(
        &self,
        group: &str,
        seat: SeatId,
        message: &ExecuteMsg,
    ) -> Result<u64, Problem> {
        self.check_texts(group, message.clone()).await?;
        self.quota.take(group, seat)?;
        self.send_call(group, message).await
    }

    /// Submits a claim whose signature the caller has verified, and returns its block's height. A claim can succeed only
    /// once, so it counts against no seat.
    pub async fn claim_invitation(
        &self,
        group: &str,
        claim: InvitationClaim,
    ) -> Result<u64, Problem> {
        let message = ExecuteMsg::ClaimInvitation(claim.into());
        self.check_texts(group, message.clone()).await?;
        self.send_call(group, &message).await
    }

    async fn send_call(&self, group: &str, message: &ExecuteMsg) -> Result<u64, Problem> {
        let writer = self.sponsor_of(group)?;
        let call = execute(writer.address(), group, message, Vec::new());
        let call = call.map_err(problems::node_error)?;
        self.sponsor(&writer, group, vec![call]).await
    }

    /// Returns the account that sends a group's sponsored transactions.
    pub fn sponsor_of(&self, group: &str) -> Result<Writer, Problem> {
        self.context.any_writer(group).map_err(|error| {
            Problem::new(Code::NoCarrier, error.to_string())
                .titled("Nothing is carried for it here")
        })
    }

    /// Sends messages within a group's budget. Returns the height of their block.
    pub async fn sponsor(
        &self,
        writer: &Writer,
        group: &str,
        messages: Vec<Any>,
    ) -> Result<u64, Problem> {
        self.check_not_suspended(group)?;
        admission::check_sponsored(self, group).await?;
        let charge = BudgetCharge::new(&self.context, group, CARRY_ORDERS);
        let job = Job::of(messages).announced_to(Arc::new(charge));
        Ok(writer.write(job).await.map_err(write_problem)?.height)
    }
}

fn write_problem(error: WriteError) -> Problem {
    match error.refusal() {
        Some(refusal) => problems::refused(refusal.log.as_str()),
        None => Problem::new(Code::NotSent, error.to_string()),
    }
}
