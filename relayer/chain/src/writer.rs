//! One writer per account.
//!
//! An account's transactions are numbered, so whoever signs with it must be one. The writer is a task that owns the
//! account's sequence and takes one job after the other. Two things are never done:
//!
//! - **Assume "sent".** A job is over when its transaction is in a block, or when no block can hold it any more: each is
//!   signed with a last height, so every unclear answer clears itself up. Until then the same bytes are sent again,
//!   which can do no harm; nothing is signed anew.
//! - **Assume "not sent".** A lost answer is no answer: the transaction is looked for by hash and in the blocks before
//!   the next one is signed.
//!
//! Blocks that somebody reads anyway tell both without a question ([`BlockFeed`]); the writer looks for itself where nobody
//! reads, or where they don't come.
//!
//! Jobs that wait for each other go together in one transaction, up to a bound of gas. Where it is refused they come apart
//! again, so that one that can't be done spoils no other.
//!
//! A signature is deterministic: two writers of one account that sign the very same messages and memo for the same
//! sequence at the same height make one transaction, and both are told of it. Two relayers that do the same duty thus do
//! it once. Who means two things says so in the memo.
//!
//! Before a transaction leaves, [`Announce`] is told its hash and heights, so that it can be written down: after a
//! restart [`super::fate`] tells from them what became of it.

mod actor;
mod bundle;
mod delivery;
mod error;
mod prices;
mod progress;
#[cfg(test)]
mod tests;

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::base::abci::v1beta1::TxMsgData;
use prost::Message;
use tokio::sync::{mpsc, oneshot};
use tracing::debug;

use super::{BlockFeed, ChainError, Event, GasPrice, Node, Signer, SignerError, TxHash};
use crate::clock::Clock;
pub use error::WriteError;
pub use prices::{Prices, TooDear};
use progress::Progress;

/// Jobs that wait for their turn before whoever brings the next one has to wait, too.
const QUEUE: usize = 64;

/// How a writer writes.
#[derive(Debug, Clone)]
pub struct WriterConfig {
    /// The prefix of the chain's addresses.
    pub prefix: String,
    /// What a unit of gas costs, where `prices` do not tell.
    pub gas_price: GasPrice,
    /// What it costs now.
    pub prices: Option<Prices>,
    /// The most gas that a transaction may get.
    pub max_gas: u64,
    /// The most gas that several jobs get together in one transaction; each has one of its own where this is 0.
    pub joined_gas: u64,
    /// The account that pays the fees by a grant, instead of the writer's own.
    pub fee_granter: Option<String>,
    /// A simulated transaction gets this many per cent of the gas it took in the simulation.
    pub gas_percent: u64,
    /// For how many blocks a transaction is good.
    pub timeout_blocks: u64,
    /// Blocks that somebody reads, which tell what became of a transaction. Without them the writer looks for it itself.
    pub blocks: Option<BlockFeed>,
    /// From one look for the transaction to the next, where no blocks tell.
    pub poll: Duration,
    /// How long a transaction is looked for when the chain stands still.
    pub patience: Duration,
    /// How often a wrong sequence is corrected in one job.
    pub attempts: u32,
}

impl WriterConfig {
    /// Transactions get 150% of the simulated gas and are valid for 20 blocks.
    ///
    /// A simulation has no fee, so it leaves out the transfers that a fee market makes. 130% is too little for those.
    pub fn new(prefix: &str, gas_price: GasPrice) -> Self {
        Self {
            prefix: prefix.to_owned(),
            gas_price,
            prices: None,
            max_gas: u64::MAX,
            joined_gas: 0,
            fee_granter: None,
            gas_percent: 150,
            timeout_blocks: 20,
            blocks: None,
            poll: Duration::from_millis(500),
            patience: Duration::from_secs(300),
            attempts: 5,
        }
    }
}

/// How much gas a transaction gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Gas {
    /// As a simulation says, and something on top.
    Simulate,
    /// So much.
    Fixed(u64),
}

/// Looks at what a simulation says will happen. A reason means that it is not worth the fee.
pub type Foresight = Arc<dyn Fn(&[Event]) -> Option<String> + Send + Sync>;

/// What is to be written: messages that happen all or not at all.
#[derive(Clone)]
pub struct Job {
    /// The messages.
    pub messages: Vec<Any>,
    /// How much gas they get.
    pub gas: Gas,
    /// A note that everybody can read.
    pub memo: String,
    /// Who is told before the transaction leaves.
    pub announce: Option<Arc<dyn Announce>>,
    /// Who looks at the simulation before anything is signed; gas that is not simulated is not looked at.
    pub foresight: Option<Foresight>,
}

impl Job {
    /// A job whose gas is simulated.
    pub fn of(messages: Vec<Any>) -> Self {
        Self {
            messages,
            gas: Gas::Simulate,
            memo: String::new(),
            announce: None,
            foresight: None,
        }
    }

    /// Signs nothing if a simulation shows that the fee would be paid in vain.
    #[must_use]
    pub fn unless(mut self, foresight: Foresight) -> Self {
        self.foresight = Some(foresight);
        self
    }

    /// Tells somebody before the transaction leaves.
    #[must_use]
    pub fn announced_to(mut self, announce: Arc<dyn Announce>) -> Self {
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

/// What is known of a transaction before it leaves, and all that is needed to find it again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ticket {
    /// Its hash.
    pub hash: TxHash,
    /// The height of the chain when it was signed.
    pub from_height: u64,
    /// The last height whose block may hold it.
    pub timeout_height: u64,
    /// The place of the job's first message in it.
    pub place: u64,
    /// The job's share of the fee that it pays once it is in a block, whether it succeeds there or not.
    pub fee: u128,
    /// The account that pays it: the writer's own, or that of a fee granter.
    pub payer: String,
}

/// Is told before a transaction leaves; where this fails it doesn't leave.
#[async_trait]
pub trait Announce: Send + Sync {
    /// A transaction is signed and about to leave. May come again with another ticket: then the one before is void.
    async fn signed(&self, ticket: &Ticket) -> Result<(), String>;

    /// It is in a block, and its fee is paid.
    async fn included(&self, hash: TxHash);
}

/// A transaction that is in a block and succeeded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Included {
    /// Its hash.
    pub hash: TxHash,
    /// The block's height.
    pub height: u64,
    /// The gas it took, with what was joined to it.
    pub gas_used: u64,
    /// The account that paid its fee.
    pub payer: String,
    /// The events of the job's messages.
    pub events: Vec<Event>,
    /// The answers to the job's messages: an encoded `TxMsgData`.
    pub data: Vec<u8>,
}

impl Included {
    /// The first attribute of that key in an event of that kind.
    pub fn attribute(&self, kind: &str, key: &str) -> Option<&str> {
        super::attribute(&self.events, kind, key)
    }

    /// The answers to the messages, in their order, each as its type says.
    pub fn responses(&self) -> Result<Vec<Any>, ChainError> {
        TxMsgData::decode(self.data.as_slice())
            .map(|data| data.msg_responses)
            .map_err(|error| ChainError::Decode {
                what: format!("the data of transaction {}", self.hash),
                reason: error.to_string(),
            })
    }
}

pub(super) struct Work {
    job: Job,
    answer: oneshot::Sender<Result<Included, WriteError>>,
    _counted: Arc<()>,
}

impl Work {
    fn end(self, answer: Result<Included, WriteError>) {
        if self.answer.send(answer).is_err() {
            debug!("nobody waits for this answer any more");
        }
    }
}

/// The handle of an account's writer. Cloning it gives another handle of the same; the task ends with the last one,
/// once its queue is empty.
#[derive(Debug, Clone)]
pub struct Writer {
    address: String,
    jobs: mpsc::Sender<Work>,
    progress: Arc<Progress>,
    blocks: Option<BlockFeed>,
}

impl Writer {
    /// Starts the writer of the account that `signer` signs for.
    pub fn spawn<N: Node>(
        node: N,
        signer: Arc<dyn Signer>,
        clock: Arc<dyn Clock>,
        config: WriterConfig,
    ) -> Result<Self, SignerError> {
        let address = signer.address(&config.prefix)?;
        let (jobs, queue) = mpsc::channel(QUEUE);
        let blocks = config.blocks.clone();
        let actor = actor::Actor::new(node, signer, clock, config, address.clone());
        let progress = actor.progress();
        tokio::spawn(actor.run(queue));
        Ok(Self {
            address,
            jobs,
            progress,
            blocks,
        })
    }

    /// The account's address.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Counts the jobs that can't go on until there is a block after `height`: those in the broadcast transaction, and those
    /// queued behind it. Returns 0 while the writer is working, or polling because no [`BlockFeed`] reports its blocks.
    pub fn jobs_blocked_after(&self, height: u64) -> usize {
        self.progress.jobs_blocked_after(height)
    }

    /// Writes, and answers when it is in a block or can't be any more. Who stops waiting stops nothing: the job goes
    /// on.
    pub async fn write(&self, job: Job) -> Result<Included, WriteError> {
        let (answer, answered) = oneshot::channel();
        let work = Work {
            job,
            answer,
            _counted: self.progress.count_job(),
        };
        if let Some(blocks) = &self.blocks {
            blocks.notify_blocked();
        }
        self.jobs
            .send(work)
            .await
            .map_err(|_| WriteError::Stopped)?;
        answered.await.unwrap_or(Err(WriteError::Stopped))
    }
}
