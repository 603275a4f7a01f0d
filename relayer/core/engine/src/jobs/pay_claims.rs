//! Pays the coins that a group owes: a leaver's stake, the shares of an ended funding cycle, the deposit of a finished
//! proposal, and an inheritance.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::Node;
use folkmoot_plan::Key;

use super::error::JobError;
use super::perform::{Done, Runnable};
use crate::context::Context;
use crate::contract::Debts;

pub(super) struct PayClaims {
    pub group: String,
}

impl Runnable for PayClaims {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let now = context.client.status().await?.time;
        let settlements = self.debts(context).await?.settlements(now).await?;
        for message in &settlements {
            self.try_to_send(context, key, message).await?;
        }
        for proposal in self.debts(context).await?.deposits().await? {
            let message = ExecuteMsg::ReturnDeposit { proposal };
            let refusal = self.try_to_send(context, key, &message).await?;
            if refusal.is_none() && self.debts(context).await?.deposits().await?.is_empty() {
                break;
            }
        }
        let mut refusal = None;
        for message in self.due_claims(context, now).await? {
            refusal = self.try_to_send(context, key, &message).await?.or(refusal);
        }
        // A claim is also refused if somebody else has just paid it.
        if let Some(refusal) = refusal
            && !self.due_claims(context, now).await?.is_empty()
        {
            return Err(refusal);
        }
        context.already_done().await
    }
}

impl PayClaims {
    async fn debts<'a>(&'a self, context: &'a Context) -> Result<Debts<'a>, JobError> {
        Ok(Debts::read(context.contract(&self.group)).await?)
    }

    async fn due_claims(&self, context: &Context, now: u64) -> Result<Vec<ExecuteMsg>, JobError> {
        let claims = self.debts(context).await?.claims().await?;
        let due = claims.into_iter().filter(|(at, _)| *at <= now);
        Ok(due.map(|(_, message)| message).collect())
    }

    /// Returns the contract's refusal as a value, so that one claim can't hold up the others.
    async fn try_to_send(
        &self,
        context: &Context,
        key: &Key,
        message: &ExecuteMsg,
    ) -> Result<Option<JobError>, JobError> {
        let sent = context.call(key, &self.group, message).await;
        match sent.map_err(JobError::final_if_refused) {
            Ok(_) => Ok(None),
            Err(error) if error.is_retry() => Err(error),
            Err(refusal) => Ok(Some(refusal)),
        }
    }
}
