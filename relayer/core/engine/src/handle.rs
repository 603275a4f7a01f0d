//! Controls a running engine.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_rules::{ProposalId, SeatId};
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;

use crate::context::Context;
use crate::error::EngineError;
use crate::leadership::Leadership;
use crate::orders::OrderSubmitter;
use crate::settings::Fees;
use crate::signers::Signers;

/// The capacity of the scheduler's command queue. Further senders wait.
const QUEUE: usize = 256;

/// A request to the scheduler.
pub(crate) enum Command {
    /// Check for blocks and plan now.
    Nudge,
    /// Follow this group, or reload it.
    Follow(String),
    /// The served groups or their budgets have changed.
    Reconfigured,
    /// New ballots were stored.
    Ballots {
        group: String,
        proposal: ProposalId,
        /// The weights of the voters' seats.
        weights: Vec<(SeatId, u64)>,
    },
    /// Answer when all blocks are read and nothing is due.
    Settle(oneshot::Sender<()>),
    /// Answer when all blocks are read and every running task waits for the next block.
    Idle(oneshot::Sender<()>),
    /// Answer with the first deadline after the last block and before `limit`.
    NextDeadline {
        limit: u64,
        reply: oneshot::Sender<Option<u64>>,
    },
}

/// Sends requests to an engine. Clones control the same engine.
///
/// Methods that need the scheduler fail with [`EngineError::Stopped`] once it has stopped.
#[derive(Clone)]
pub struct Handle {
    context: Context,
    commands: mpsc::Sender<Command>,
    orders: OrderSubmitter,
    dropped: Arc<BTreeSet<String>>,
    leadership: Leadership,
    stop: CancellationToken,
}

impl Handle {
    /// Also returns the scheduler's end of the command queue.
    pub(crate) fn new(
        context: Context,
        orders: OrderSubmitter,
        dropped: BTreeSet<String>,
        leadership: Leadership,
    ) -> (Self, mpsc::Receiver<Command>) {
        let (commands, queue) = mpsc::channel(QUEUE);
        let handle = Self {
            context,
            commands,
            orders,
            dropped: Arc::new(dropped),
            leadership,
            stop: CancellationToken::new(),
        };
        (handle, queue)
    }

    /// Returns the engine's chain client, database, accounts and status.
    pub fn context(&self) -> &Context {
        &self.context
    }

    /// Whether this process sends the transactions. Of several processes on one PostgreSQL database, one does.
    pub fn is_leader(&self) -> bool {
        self.leadership.is_leader()
    }

    /// Whether other processes may use the same database.
    pub fn is_shared(&self) -> bool {
        self.leadership.is_shared()
    }

    pub(crate) fn leadership(&self) -> &Leadership {
        &self.leadership
    }

    /// Returns the token that stops the engine when it is cancelled.
    pub fn stop_token(&self) -> CancellationToken {
        self.stop.clone()
    }

    /// Makes this account sign for the group from now on, and follows the group and its linked groups.
    pub async fn operate(&self, group: &str, signer: Arc<dyn Signer>) -> Result<(), EngineError> {
        self.context.accounts.operate(group, signer)?;
        self.send(Command::Follow(group.to_owned())).await
    }

    /// Replaces the configured groups and their keys, the carrier, the fee granter and the budgets. The other limits
    /// on fees, and the former keys, stay as they are.
    pub async fn reconfigure(&self, fees: &Fees, keys: Signers) -> Result<(), EngineError> {
        self.context.accounts.configure(fees, keys)?;
        // The next poll would not replace the balance of an account that no longer pays.
        let accounts = self.context.accounts.payers().balances();
        (self.context.metrics).set_balances(self.context.accounts.denom(), &accounts);
        self.send(Command::Reconfigured).await
    }

    /// Checks whether the operator has dropped a group.
    pub fn is_dropped(&self, group: &str) -> bool {
        self.dropped.contains(group)
    }

    /// Makes the carrier serve a group that it created, unless the group is dropped or already has an account.
    pub async fn host(&self, group: &str) -> Result<(), EngineError> {
        self.host_within(group, None).await
    }

    /// Like [`Self::host`]. With a `parent`, the group has no budget of its own, and shares that group's.
    pub async fn host_within(&self, group: &str, parent: Option<&str>) -> Result<(), EngineError> {
        if !self.is_dropped(group) && self.context.accounts.host(group, parent) {
            self.send(Command::Follow(group.to_owned())).await
        } else {
            Ok(())
        }
    }

    /// Reports that ballots were stored for a proposal. `weights` saves the engine from querying the voters' weights again.
    pub(crate) async fn ballots_stored(
        &self,
        group: &str,
        proposal: ProposalId,
        weights: Vec<(SeatId, u64)>,
    ) -> Result<(), EngineError> {
        let group = group.to_owned();
        let command = Command::Ballots {
            group,
            proposal,
            weights,
        };
        self.send(command).await
    }

    /// Reports that orders were stored, so that they are submitted without waiting for the next poll.
    pub(crate) fn orders_stored(&self) {
        self.orders.wake();
    }

    /// Makes the engine check for blocks now.
    pub async fn nudge(&self) -> Result<(), EngineError> {
        self.send(Command::Nudge).await
    }

    /// Returns when all blocks are read and no job or order is due. Anything that is waiting for a retry is not due.
    pub async fn settle(&self) -> Result<(), EngineError> {
        // Orders come first, because their effects can make jobs due.
        let submitted = self.stop.run_until_cancelled(self.orders.settle()).await;
        submitted.ok_or(EngineError::Stopped)?;
        let (waiter, settled) = oneshot::channel();
        self.send(Command::Settle(waiter)).await?;
        settled.await.map_err(|_| EngineError::Stopped)
    }

    /// Returns when only a new block or the clock can make the engine do more.
    pub async fn idle(&self) -> Result<(), EngineError> {
        let scanned = self.stop.run_until_cancelled(self.orders.scan()).await;
        scanned.ok_or(EngineError::Stopped)?;
        let (waiter, idle) = oneshot::channel();
        self.send(Command::Idle(waiter)).await?;
        idle.await.map_err(|_| EngineError::Stopped)
    }

    /// Returns the first time after the last block, and before `limit`, at which a job may become due.
    pub async fn next_deadline(&self, limit: u64) -> Result<Option<u64>, EngineError> {
        let (reply, answer) = oneshot::channel();
        self.send(Command::NextDeadline { limit, reply }).await?;
        answer.await.map_err(|_| EngineError::Stopped)
    }

    async fn send(&self, command: Command) -> Result<(), EngineError> {
        let sent = self.commands.send(command).await;
        sent.map_err(|_| EngineError::Stopped)
    }
}
