//! Sends jobs' transactions.

use std::sync::Arc;

use cosmos_sdk_proto::Any;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{Included, Job, Node, SimulationCheck, WriteError, Writer, execute};
use folkmoot_plan::Key;
use folkmoot_store::ReceiptId;

use super::error::{JobError, Reason};
use super::perform::Done;
use super::record::JobRecord;
use super::recorder::{Purpose, TxRecorder};
use crate::context::Context;
use crate::faults::FaultPoint;

impl Context {
    /// Returns the chain's height. Later query results are from this height or above.
    pub async fn height(&self) -> Result<u64, JobError> {
        Ok(self.client.status().await?.height)
    }

    /// Returns the result for a job that turns out to be done already.
    pub(crate) async fn already_done(&self) -> Result<Done, JobError> {
        let height = self.height().await?;
        Ok(Done { height })
    }

    /// Sends a group a message that anyone may send.
    pub async fn call(
        &self,
        key: &Key,
        group: &str,
        message: &ExecuteMsg,
    ) -> Result<Included, JobError> {
        let writer = self.paying_writer(group)?;
        let call = call(&writer, group, message)?;
        self.write(&writer, key, vec![call], Vec::new()).await
    }

    /// Sends a message whose effect can fail inside a successful transaction. `check` detects that failure in the
    /// simulated events.
    ///
    /// Unless the failure is already `on_record`, the transaction is sent anyway, so that members can read the reason
    /// on chain. If it is on record, the result is [`WriteError::Foreseen`]. The returned flag says whether the
    /// simulation showed a failure.
    pub async fn venture(
        &self,
        key: &Key,
        group: &str,
        message: &ExecuteMsg,
        on_record: bool,
        check: SimulationCheck,
    ) -> Result<(Included, bool), JobError> {
        self.send_with_failure_check(key, group, message, on_record, check)
            .await
    }

    /// The name that the engine uses for [`Self::venture`], which has nothing to do with joint ventures.
    pub(crate) async fn send_with_failure_check(
        &self,
        key: &Key,
        group: &str,
        message: &ExecuteMsg,
        on_record: bool,
        check: SimulationCheck,
    ) -> Result<(Included, bool), JobError> {
        let writer = self.paying_writer(group)?;
        let call = call(&writer, group, message)?;
        let job = self.job(Purpose::Job(key.clone(), None), vec![call], Vec::new());
        match self.send(&writer, job.clone().unless(check)).await {
            Err(JobError::Retry(Reason::Write(WriteError::Foreseen(_)))) if !on_record => {
                Ok((self.send(&writer, job).await?, true))
            }
            sent => Ok((sent?, false)),
        }
    }

    /// Checks whether the job's latest attempts paid a fee and failed.
    pub(crate) async fn has_paid_for(&self, key: &Key) -> Result<bool, JobError> {
        let mut store = self.store.read().await?;
        let job = store.jobs().lookup(&key.to_string()).await?;
        store.cancel().await?;
        Ok(job.is_some_and(|job| job.failures > 0))
    }

    /// Sends messages in one transaction. Before the broadcast, its hash is recorded with the job and with the ballots
    /// in `receipts`.
    pub async fn write(
        &self,
        writer: &Writer,
        key: &Key,
        messages: Vec<Any>,
        receipts: Vec<ReceiptId>,
    ) -> Result<Included, JobError> {
        self.write_claiming(writer, key, None, messages, receipts)
            .await
    }

    /// Like [`Context::write`]. The commit that records the transaction also claims `record`.
    pub(super) async fn write_claiming(
        &self,
        writer: &Writer,
        key: &Key,
        record: Option<Arc<JobRecord>>,
        messages: Vec<Any>,
        receipts: Vec<ReceiptId>,
    ) -> Result<Included, JobError> {
        let purpose = Purpose::Job(key.clone(), record);
        self.send(writer, self.job(purpose, messages, receipts))
            .await
    }

    /// Like [`Context::write`], but sends nothing if `check` objects to the simulated events.
    pub(crate) async fn write_unless(
        &self,
        writer: &Writer,
        key: &Key,
        messages: Vec<Any>,
        check: SimulationCheck,
    ) -> Result<Included, JobError> {
        let job = self.job(Purpose::Job(key.clone(), None), messages, Vec::new());
        self.send(writer, job.unless(check)).await
    }

    fn job(&self, purpose: Purpose, messages: Vec<Any>, receipts: Vec<ReceiptId>) -> Job {
        let recorder = TxRecorder {
            context: self.clone(),
            purpose,
            receipts,
            has_fee: false.into(),
        };
        Job::of(messages).announced_to(Arc::new(recorder))
    }

    async fn send(&self, writer: &Writer, job: Job) -> Result<Included, JobError> {
        let written = writer.write(job).await;
        self.note_fee_result(writer, &written);
        let included = written?;
        self.faults.reach(FaultPoint::Included).await;
        Ok(included)
    }
}

/// Builds a contract call from a writer's account.
pub(super) fn call(writer: &Writer, group: &str, message: &ExecuteMsg) -> Result<Any, JobError> {
    Ok(execute(writer.address(), group, message, Vec::new())?)
}
