//! Pays the coins that a group owes: a leaver's stake, the shares of an ended funding cycle, the deposit of a finished
//! proposal, and an inheritance.

use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::Node;
use folkmoot_plan::Key;

use super::error::JobError;
use super::perform::{Done, Runnable};
use super::transactions::call;
use crate::context::Context;
use crate::contract::Debts;

const MESSAGES_PER_TRANSACTION: usize = 10;

pub(super) struct PayClaims {
    pub group: String,
}

impl Runnable for PayClaims {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let now = context.client.status().await?.time;
        let settlements = self.debts(context).await?.settlements(now).await?;
        let settling = self.send_all(context, key, &settlements).await?;
        for proposal in self.debts(context).await?.deposits().await? {
            let message = ExecuteMsg::ReturnDeposit { proposal };
            let refusal = self.try_to_send(context, key, &message).await?;
            if refusal.is_none() && self.debts(context).await?.deposits().await?.is_empty() {
                break;
            }
        }
        let claims = self.due_claims(context, now).await?;
        let paying = self.send_all(context, key, &claims).await?;
        // A message is also refused if somebody else has just sent it.
        if let Some(refusal) = paying.or(settling)
            && self
                .debts(context)
                .await?
                .due_at()
                .await?
                .is_some_and(|at| at <= now)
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

    /// Sends several messages in each transaction, and one at a time where that fails. Returns the last refusal.
    async fn send_all(
        &self,
        context: &Context,
        key: &Key,
        messages: &[ExecuteMsg],
    ) -> Result<Option<JobError>, JobError> {
        let mut refusal = None;
        for chunk in messages.chunks(MESSAGES_PER_TRANSACTION) {
            let writer = context.paying_writer(&self.group)?;
            let calls = chunk
                .iter()
                .map(|message| call(&writer, &self.group, message));
            let calls = calls.collect::<Result<Vec<_>, _>>()?;
            if calls.len() > 1 && context.write(&writer, key, calls, Vec::new()).await.is_ok() {
                continue;
            }
            for message in chunk {
                refusal = self.try_to_send(context, key, message).await?.or(refusal);
            }
        }
        Ok(refusal)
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
