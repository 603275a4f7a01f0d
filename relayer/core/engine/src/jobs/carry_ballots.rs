//! Submits signed ballots in one transaction, one message per batch, together with any roll-up that they make possible.

use std::collections::HashMap;
use std::sync::Arc;

use cosmos_sdk_proto::Any;
use folkmoot_api::msg::{ExecuteMsg, SignedBallot};
use folkmoot_chain::{Included, WriteError, Writer};
use folkmoot_plan::{Key, Refused, accepts_ballots};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Ballot, BallotState};
use serde::Deserialize;
use tracing::info;

use super::error::{JobError, Reason};
use super::perform::{Done, Runnable};
use super::record::JobRecord;
use super::results::{
    ReceiptResult, decode_results, pair_results, recorded_if_sent, recorded_result, save_results,
    settle_and_finish,
};
use super::transactions::call;
use crate::context::Context;

/// The most ballots in one message. It is below the contract's limit.
const MAX_IN_A_MESSAGE: usize = 50;

/// Each ballot gets its own result.
pub(super) struct CarryBallots {
    pub group: String,
    pub proposal: ProposalId,
    pub receipts: Vec<String>,
    pub then_roll_up: bool,
    pub handover: Option<Handover>,
}

/// Data that the scheduler passes to the job, so that a batch needs fewer queries and commits.
pub(crate) struct Handover {
    pub record: Arc<JobRecord>,
    /// The proposal's oldest pending ballots, if the scheduler has just read them.
    pub pending: Option<Vec<Ballot>>,
    pub is_database_shared: bool,
}

impl Runnable for CarryBallots {
    async fn run(&self, context: &Context, key: &Key) -> Result<Done, JobError> {
        let mut ballots = self.waiting(context, self.handed_over()).await?;
        loop {
            match self.submit(context, key, &ballots).await {
                // A transaction can't be recorded if a member has replaced one of its ballots since they were read.
                Err(error @ JobError::Retry(Reason::Write(WriteError::Unannounced(_)))) => {
                    let current = self.waiting(context, None).await?;
                    if current.len() >= ballots.len() {
                        return Err(error);
                    }
                    ballots = current;
                }
                ended => return ended,
            }
        }
    }
}

impl CarryBallots {
    async fn submit(
        &self,
        context: &Context,
        key: &Key,
        ballots: &[Ballot],
    ) -> Result<Done, JobError> {
        if ballots.is_empty() {
            return context.already_done().await;
        }
        let (included, ballots) = match self.send_what_fits(context, key, ballots).await {
            Ok(carried) => carried,
            Err(error) => return self.handle_rejection(context, ballots, error).await,
        };
        let hash = included.hash.to_string();
        let results = decode_results(&hash, &included.data, 0, ballots.len())?;
        let contract = context.contract(&self.group);
        let outcome = pair_results(contract, ballots, results, included.height).await?;
        match &self.handover {
            Some(handover) => {
                let is_shared = handover.is_database_shared;
                settle_and_finish(context, outcome, &handover.record, is_shared).await?;
            }
            None => save_results(context, outcome).await?,
        }
        Ok(Done {
            height: included.height,
        })
    }

    /// Returns the ballots that are still pending. One that was in an earlier transaction may be on chain by now.
    async fn waiting(
        &self,
        context: &Context,
        known: Option<Vec<Ballot>>,
    ) -> Result<Vec<Ballot>, JobError> {
        let pending = match known {
            Some(ballots) => ballots,
            None => self.load(context).await?,
        };
        let contract = context.contract(&self.group);
        let (mut waiting, mut carried) = (Vec::new(), Vec::new());
        for ballot in pending {
            match recorded_if_sent(context, contract, &ballot).await? {
                Some(outcome) => carried.push((ballot.receipt, outcome)),
                None => waiting.push(ballot),
            }
        }
        save_results(context, carried).await?;
        Ok(waiting)
    }

    /// Reads this job's ballots that have no result yet. They are usually the oldest pending ones, so one query finds
    /// them.
    async fn load(&self, context: &Context) -> Result<Vec<Ballot>, JobError> {
        let limit = u32::try_from(self.receipts.len()).unwrap_or(u32::MAX);
        let mut store = context.store.read_latest().await?;
        let mut table = store.ballots();
        let oldest = table.waiting_for(&self.group, self.proposal.0, limit);
        let mut oldest: HashMap<String, Ballot> = (oldest.await?.into_iter())
            .map(|ballot| (ballot.receipt.to_string(), ballot))
            .collect();
        let mut ballots = Vec::with_capacity(self.receipts.len());
        for receipt in &self.receipts {
            ballots.extend(match oldest.remove(receipt) {
                Some(ballot) => Some(ballot),
                None => table.lookup(&receipt.parse()?).await?,
            });
        }
        drop(table);
        store.cancel().await?;
        ballots.retain(|ballot| ballot.state == BallotState::Received);
        Ok(ballots)
    }

    /// Returns this job's ballots, if the scheduler has supplied them all.
    fn handed_over(&self) -> Option<Vec<Ballot>> {
        let pending = self.handover.as_ref()?.pending.as_ref()?;
        let by_receipt: HashMap<&str, &Ballot> = (pending.iter())
            .map(|ballot| (ballot.receipt.as_str(), ballot))
            .collect();
        let find = |receipt: &String| by_receipt.get(receipt.as_str()).copied().cloned();
        self.receipts.iter().map(find).collect()
    }

    /// Handles a rejected transaction. If voting has closed, that is the ballots' result. Otherwise the job is retried.
    async fn handle_rejection(
        &self,
        context: &Context,
        ballots: &[Ballot],
        error: JobError,
    ) -> Result<Done, JobError> {
        let JobError::Retry(Reason::Write(refused)) = &error else {
            return Err(error);
        };
        if refused.refusal().is_none() {
            return Err(error);
        }
        let done = context.already_done().await?;
        let contract = context.contract(&self.group);
        let view = contract.proposal(self.proposal).await?;
        if accepts_ballots(view.status) {
            return Err(error);
        }
        let why = Refused::NotOpen {
            status: view.status.as_str(),
        };
        let mut results = Vec::with_capacity(ballots.len());
        for ballot in ballots {
            let outcome =
                recorded_result(contract, ballot)
                    .await?
                    .unwrap_or(ReceiptResult::Refused {
                        reason: why.to_string(),
                        height: None,
                    });
            results.push((ballot.receipt.clone(), outcome));
        }
        save_results(context, results).await?;
        Ok(done)
    }

    /// Submits as many of the first ballots as fit into a transaction. The rest stay pending.
    async fn send_what_fits<'a>(
        &self,
        context: &Context,
        key: &Key,
        ballots: &'a [Ballot],
    ) -> Result<(Included, &'a [Ballot]), JobError> {
        let (mut part, mut then_roll_up) = (ballots, self.then_roll_up);
        loop {
            match self
                .send_transaction(context, key, part, then_roll_up)
                .await
            {
                Err(JobError::Retry(Reason::Write(error)))
                    if error.is_too_large() && part.len() > 1 =>
                {
                    info!(ballots = part.len(), %error, "splitting the batch in half");
                    part = part.get(..part.len() / 2).unwrap_or_default();
                    then_roll_up = false;
                }
                carried => return Ok((carried?, part)),
            }
        }
    }

    /// Includes the roll-up if a simulation succeeds with it, and otherwise submits only the ballots.
    async fn send_transaction(
        &self,
        context: &Context,
        key: &Key,
        ballots: &[Ballot],
        then_roll_up: bool,
    ) -> Result<Included, JobError> {
        let receipts: Vec<_> = ballots
            .iter()
            .map(|ballot| ballot.receipt.clone())
            .collect();
        let record = (self.handover.as_ref()).map(|handover| Arc::clone(&handover.record));
        let writer = context.paying_writer(&self.group)?;
        let own = context.accounts.own(&self.group);
        if then_roll_up && own.is_some_and(|own| own.address() == writer.address()) {
            let roll_up = ExecuteMsg::RollUp {
                mirror: self.proposal,
            };
            let mut messages = self.batches(&writer, ballots)?;
            messages.push(call(&writer, &self.group, &roll_up)?);
            let written =
                context.write_claiming(&writer, key, record.clone(), messages, receipts.clone());
            match written.await {
                Err(JobError::Retry(Reason::Write(WriteError::Simulated(refusal)))) => {
                    info!(%refusal, "submitting the ballots without the roll-up");
                }
                other => return other,
            }
        }
        let batches = self.batches(&writer, ballots)?;
        let written = context.write_claiming(&writer, key, record, batches, receipts);
        written.await
    }

    fn batches(&self, writer: &Writer, ballots: &[Ballot]) -> Result<Vec<Any>, JobError> {
        let batches = ballots.chunks(MAX_IN_A_MESSAGE);
        batches.map(|batch| self.batch(writer, batch)).collect()
    }

    fn batch(&self, writer: &Writer, ballots: &[Ballot]) -> Result<Any, JobError> {
        let signed: Vec<SignedBallot> = ballots
            .iter()
            .filter_map(|ballot| SignedBallot::deserialize(&ballot.payload).ok())
            .collect();
        if signed.len() != ballots.len() {
            let what = format!("a ballot kept for proposal {} can't be read", self.proposal);
            return Err(JobError::Fail(Reason::NotDone(what)));
        }
        let message = ExecuteMsg::CastBallots {
            proposal: self.proposal,
            ballots: signed,
        };
        call(writer, &self.group, &message)
    }
}
