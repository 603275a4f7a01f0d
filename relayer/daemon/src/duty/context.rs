//! Sends jobs' transactions.

use std::sync::Arc;

use cosmos_sdk_proto::Any;
use folkmoot_chain::clock::Clock;
use folkmoot_chain::{Client, Event, Foresight, Included, Job, Node, WriteError, Writer, execute};
use folkmoot_group::events::Attention;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_plan::Key;
use folkmoot_rules::ProposalId;
use folkmoot_store::{ReceiptId, Store};

use super::note::Note;
use super::{Done, DutyError, Faults, Point, Reason};
use crate::metrics::Metrics;
use crate::peers::Peers;
use crate::relay::{Accounts, Contract, Pulse, Rolls};

/// The services that jobs, health checks and the API share. Cloning it is cheap.
#[derive(Clone)]
pub struct Context {
    /// The chain client.
    pub client: Client,
    /// The relayer's database.
    pub store: Arc<dyn Store>,
    /// The accounts that sign transactions.
    pub accounts: Accounts,
    /// The local clock.
    pub clock: Arc<dyn Clock>,
    /// Other relayers that serve the same groups.
    pub peers: Peers,
    /// The Prometheus metrics.
    pub metrics: Metrics,
    /// The latest known status of the chain.
    pub pulse: Arc<Pulse>,
    /// The members of the followed groups.
    pub rolls: Rolls,
    /// Hooks at which tests simulate a crash.
    pub faults: Arc<dyn Faults>,
}

impl Context {
    /// Returns a client for a group's contract.
    pub fn contract<'a>(&'a self, address: &'a str) -> Contract<'a> {
        Contract::new(&self.client, address)
    }

    /// Returns the Unix timestamp for a record that will be deleted by age. It is never before the chain's time, so a
    /// slow local clock can't expire the record early.
    pub fn stamp(&self) -> u64 {
        self.clock.now().max(self.pulse.chain_time())
    }

    /// Returns the chain's height. Later query results are from this height or above.
    pub async fn height(&self) -> Result<u64, DutyError> {
        Ok(self.client.status().await?.height)
    }

    /// Returns the result for a job that turns out to be done already.
    pub async fn already(&self) -> Result<Done, DutyError> {
        let height = self.height().await?;
        Ok(Done { height })
    }

    /// Returns the writer of a group's own account.
    pub fn own_writer(&self, group: &str) -> Result<Writer, DutyError> {
        let writer = self.accounts.own(group);
        writer.ok_or_else(|| no_account(group))
    }

    /// Returns a writer for messages that anyone may send: the group's own account, or else the carrier.
    pub fn any_writer(&self, group: &str) -> Result<Writer, DutyError> {
        let writer = self.accounts.own(group).or_else(|| self.accounts.carrier());
        writer.ok_or_else(|| no_account(group))
    }

    /// Sends a group a message that anyone may send.
    pub async fn call(
        &self,
        key: &Key,
        group: &str,
        message: &ExecuteMsg,
    ) -> Result<Included, DutyError> {
        let writer = self.any_writer(group)?;
        let call = call(&writer, group, message)?;
        self.write(&writer, key, vec![call], Vec::new()).await
    }

    /// Sends a message whose effect can fail inside a successful transaction. `foresight` detects that failure in the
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
        foresight: Foresight,
    ) -> Result<(Included, bool), DutyError> {
        let writer = self.any_writer(group)?;
        let call = call(&writer, group, message)?;
        let job = self.job(key, vec![call], Vec::new());
        match self.send(&writer, job.clone().unless(foresight)).await {
            Err(DutyError::Retry(Reason::Write(WriteError::Foreseen(_)))) if !on_record => {
                Ok((self.send(&writer, job).await?, true))
            }
            sent => Ok((sent?, false)),
        }
    }

    /// Checks whether the job's latest attempts paid a fee and failed.
    pub async fn has_paid_for(&self, key: &Key) -> Result<bool, DutyError> {
        let mut store = self.store.read().await?;
        let duty = store.duties().lookup(&key.to_string()).await?;
        store.cancel().await?;
        Ok(duty.is_some_and(|duty| duty.failures > 0))
    }

    /// Sends messages in one transaction. Before the broadcast, its hash is recorded with the job and with the ballots
    /// in `receipts`.
    pub async fn write(
        &self,
        writer: &Writer,
        key: &Key,
        messages: Vec<Any>,
        receipts: Vec<ReceiptId>,
    ) -> Result<Included, DutyError> {
        self.send(writer, self.job(key, messages, receipts)).await
    }

    /// Like [`Context::write`], but sends nothing if `foresight` objects to the simulated events.
    pub async fn write_unless(
        &self,
        writer: &Writer,
        key: &Key,
        messages: Vec<Any>,
        foresight: Foresight,
    ) -> Result<Included, DutyError> {
        let job = self.job(key, messages, Vec::new());
        self.send(writer, job.unless(foresight)).await
    }

    fn job(&self, key: &Key, messages: Vec<Any>, receipts: Vec<ReceiptId>) -> Job {
        let note = Note {
            context: self.clone(),
            key: key.clone(),
            receipts,
        };
        Job::of(messages).announced_to(Arc::new(note))
    }

    async fn send(&self, writer: &Writer, job: Job) -> Result<Included, DutyError> {
        let written = writer.write(job).await;
        match &written {
            Err(WriteError::Unfunded {
                address, reason, ..
            }) => {
                let payers = self.accounts.payers();
                payers.paid(address, Some(reason.clone()));
            }
            Ok(included) => self.accounts.payers().paid(&included.payer, None),
            Err(_) => {}
        }
        let included = written?;
        self.faults.reach(Point::Included).await;
        Ok(included)
    }
}

/// Returns a transaction's events of one type that a group emitted.
pub(super) fn told<'a>(
    events: &'a [Event],
    group: &'a str,
    kind: &str,
) -> impl Iterator<Item = &'a Event> {
    let kind = format!("wasm-{kind}");
    let of_the_group = |event: &&Event| event.attribute("_contract_address") == Some(group);
    let of_the_kind = move |event: &&Event| event.kind == kind;
    events.iter().filter(of_the_kind).filter(of_the_group)
}

/// Returns the reason in a group's `attention_needed` event about one of its proposals.
pub(super) fn complaint(
    events: &[Event],
    group: &str,
    proposal: ProposalId,
    what: Attention,
) -> Option<String> {
    let subject = proposal.to_string();
    let mut calls = told(events, group, "attention_needed").filter(|event| {
        event.attribute("what") == Some(what.as_str())
            && event.attribute("subject") == Some(&subject)
    });
    let found = calls.next()?;
    Some(found.attribute("reason").unwrap_or_default().to_owned())
}

/// Builds a contract call from a writer's account.
pub(super) fn call(writer: &Writer, group: &str, message: &ExecuteMsg) -> Result<Any, DutyError> {
    Ok(execute(writer.address(), group, message, Vec::new())?)
}

fn no_account(group: &str) -> DutyError {
    DutyError::Fail(Reason::NoAccount {
        group: group.to_owned(),
    })
}
