//! A job for the writer, its hooks and its result.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::abci::v1beta1::TxMsgData;
use prost::Message;
use tokio::sync::oneshot;
use tracing::debug;

use super::error::WriteError;
use crate::{ChainError, Event, TxHash};

/// How a job's gas limit is chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gas {
    /// Simulate the transaction, and add the margin in [`crate::WriterConfig::gas_percent`].
    Simulate,
    /// Use exactly this limit. The job isn't simulated, and doesn't share a transaction.
    Fixed(u64),
}

/// Inspects a simulation's events. It returns a reason if the transaction isn't worth its fee.
pub type SimulationCheck = Arc<dyn Fn(&[Event]) -> Option<String> + Send + Sync>;

/// Messages for a [`crate::Writer`] to send, which succeed or fail together.
#[derive(Clone)]
pub struct Job {
    /// The messages, in execution order.
    pub messages: Vec<Any>,
    /// How the gas limit is chosen.
    pub gas: Gas,
    /// A public note. Only jobs with the same memo share a transaction.
    pub memo: String,
    /// A hook that is called before the broadcast and after inclusion.
    pub announce: Option<Arc<dyn BroadcastHook>>,
    /// A check of the simulation, run before signing. It is skipped if the gas is fixed.
    pub foresight: Option<SimulationCheck>,
}

impl Job {
    /// Creates a job with simulated gas and no memo.
    pub fn of(messages: Vec<Any>) -> Self {
        Self {
            messages,
            gas: Gas::Simulate,
            memo: String::new(),
            announce: None,
            foresight: None,
        }
    }

    /// Fails the job before signing if this check finds that the fee would be wasted.
    #[must_use]
    pub fn unless(mut self, check: SimulationCheck) -> Self {
        self.foresight = Some(check);
        self
    }

    /// Sets the hook that is called before the broadcast and after inclusion.
    #[must_use]
    pub fn announced_to(mut self, announce: Arc<dyn BroadcastHook>) -> Self {
        self.announce = Some(announce);
        self
    }
}

impl fmt::Debug for Job {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kinds: Vec<&str> = self
            .messages
            .iter()
            .map(|message| message.type_url.as_str())
            .collect();
        f.debug_struct("Job")
            .field("messages", &kinds)
            .field("gas", &self.gas)
            .finish_non_exhaustive()
    }
}

/// A transaction that is about to be broadcast, with everything needed to find it again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PendingTx {
    /// The hash of the signed transaction.
    pub hash: TxHash,
    /// The chain's height at signing.
    pub from_height: u64,
    /// The last height at which the transaction can be included.
    pub timeout_height: u64,
    /// The index of the job's first message in the transaction.
    pub place: u64,
    /// The job's share of the fee, which is charged on inclusion even if the transaction fails.
    pub fee: u128,
    /// The account that pays the fee: the writer's own, or a fee granter.
    pub payer: String,
}

/// Observes a job's transaction, typically to store it for crash recovery.
#[async_trait]
pub trait BroadcastHook: Send + Sync {
    /// Called after signing and before the broadcast. An error cancels the broadcast. If it is called again for the
    /// same job, the new transaction replaces the previous one.
    async fn signed(&self, pending: &PendingTx) -> Result<(), String>;

    /// Called when the transaction is in a block and its fee is paid, even if it failed.
    async fn included(&self, hash: TxHash);
}

/// A job's part of a transaction that was included and succeeded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Included {
    /// The transaction's hash, which other jobs may share.
    pub hash: TxHash,
    /// The height of the block that includes the transaction.
    pub height: u64,
    /// The gas used by the whole transaction, including any other jobs in it.
    pub gas_used: u64,
    /// The account that paid the fee.
    pub payer: String,
    /// The events of the job's messages.
    pub events: Vec<Event>,
    /// The responses to the job's messages, as an encoded `TxMsgData`.
    pub data: Vec<u8>,
}

impl Included {
    /// Returns the first value of `key` among the events of type `kind`.
    pub fn attribute(&self, kind: &str, key: &str) -> Option<&str> {
        crate::attribute(&self.events, kind, key)
    }

    /// Decodes the responses to the job's messages, in order.
    pub fn responses(&self) -> Result<Vec<Any>, ChainError> {
        TxMsgData::decode(self.data.as_slice())
            .map(|data| data.msg_responses)
            .map_err(|error| ChainError::Decode {
                what: format!("the data of transaction {}", self.hash),
                reason: error.to_string(),
            })
    }
}

/// A job in the writer's queue, with the channel for its result.
pub(super) struct QueuedJob {
    pub(super) job: Job,
    pub(super) answer: oneshot::Sender<Result<Included, WriteError>>,
    pub(super) _counted: Arc<()>,
}

impl QueuedJob {
    pub(super) fn end(self, answer: Result<Included, WriteError>) {
        if self.answer.send(answer).is_err() {
            debug!("the caller is no longer waiting for this result");
        }
    }
}
