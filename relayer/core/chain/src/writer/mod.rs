//! Signs, broadcasts and retries the transactions of one account.
//!
//! An account's transactions are numbered, so only one task may sign for it. The writer is that task: it owns the
//! account's sequence and sends one transaction at a time. It makes neither of these assumptions:
//!
//! - **That a transaction arrived.** A job ends when its transaction is in a block or has expired. Each transaction has
//!   a timeout height, so every unclear response is eventually resolved. Until then the writer rebroadcasts the same
//!   bytes, which is harmless, and signs nothing new.
//! - **That a transaction didn't arrive.** If a response is lost, the writer searches by hash and in the blocks before
//!   it signs the next transaction.
//!
//! A [`BlockFeed`] shows both outcomes without extra requests. The writer polls the node if it has no feed, or if the
//! feed is silent. Queued jobs share a transaction, up to a gas limit.
//!
//! # Retries
//!
//! | Failure | Response | File |
//! |---|---|---|
//! | The node may have lost the transaction | Rebroadcast it until it expires | `broadcast_retry.rs` |
//! | A shared transaction fails | Split the batch and retry the parts | `batch_retry.rs` |
//! | The sequence is wrong or the fee too low | Correct it and sign again | `actor.rs` |
//! | Anything else, including expiry | The caller decides with [`WriteError::is_retry`] | `error.rs` |
//!
//! # Duplicates and restarts
//!
//! Signatures are deterministic. If two writers of one account sign the same messages and memo, with the same sequence
//! and at the same height, they produce one transaction and both see it succeed. Two relayers that perform the same
//! job therefore perform it once. To send two separate transactions, use different memos.
//!
//! Before each broadcast, a [`BroadcastHook`] receives the transaction's hash and heights so that it can store them.
//! After a restart, pass them to [`crate::tx_outcome`] to find out what happened.

mod actor;
mod batch;
mod batch_retry;
mod broadcast_retry;
mod config;
mod error;
mod job;
mod prices;
mod progress;

use std::sync::Arc;

use tokio::sync::{mpsc, oneshot};

use crate::clock::Clock;
use crate::{BlockFeed, Node, Signer, SignerError};
pub use config::WriterConfig;
pub use error::WriteError;
use job::QueuedJob;
pub use job::{BroadcastHook, Gas, Included, Job, PendingTx, SimulationCheck};
pub use prices::{GasPriceTooHigh, Prices};
use progress::Progress;

/// The number of jobs that can be queued before [`Writer::write`] has to wait for space.
const QUEUE: usize = 64;

/// A handle to an account's writer task. Clones share the task, which ends once every handle is dropped and its queue
/// is empty.
#[derive(Debug, Clone)]
pub struct Writer {
    address: String,
    jobs: mpsc::Sender<QueuedJob>,
    progress: Arc<Progress>,
    blocks: Option<BlockFeed>,
}

impl Writer {
    /// Spawns the writer task for the account of `signer`.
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

    /// Returns the bech32 address of the writer's account.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Counts the jobs that can't go on until there is a block after `height`: those in the broadcast transaction, and those
    /// queued behind it. Returns 0 while the writer is working, or polling because no [`BlockFeed`] reports its blocks.
    pub fn jobs_blocked_after(&self, height: u64) -> usize {
        self.progress.jobs_blocked_after(height)
    }

    /// Queues a job, and waits until its transaction is included or the job fails. Dropping the future doesn't cancel a
    /// job that is already queued.
    pub async fn write(&self, job: Job) -> Result<Included, WriteError> {
        let (answer, answered) = oneshot::channel();
        let entry = QueuedJob {
            job,
            answer,
            _counted: self.progress.count_job(),
        };
        if let Some(blocks) = &self.blocks {
            blocks.notify_blocked();
        }
        self.jobs
            .send(entry)
            .await
            .map_err(|_| WriteError::Stopped)?;
        answered.await.unwrap_or(Err(WriteError::Stopped))
    }
}

#[cfg(test)]
mod tests;
