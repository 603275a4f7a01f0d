//! The actor: a single thread that owns the chain and handles commands in order.

mod block_production;
pub mod client;
mod command;
mod in_process;
pub mod outbox;
pub mod public_client;
mod rpc_methods;
mod snapshot;
pub mod start;
mod syncer;

use std::collections::HashSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use folkmoot_chain::read_rule::ChainReader;
use serde_json::Value;
use tokio::sync::oneshot;

use self::command::{BroadcastMode, Command, PreparedTx, TxReply, TxStatus};
use self::outbox::Outbox;
use self::snapshot::Snapshots;
use self::syncer::Syncer;
use super::block::Hash;
use super::clock::ChainClock;
use super::machine::Machine;
use super::persistence::database::{Database, FileError};
use super::persistence::ledger::Ledger;
use super::query;
use super::tx::DecodedTx;
use crate::config::{BlockMode, Hosted, Upgrade};
use crate::rpc::RpcError;
use crate::supervisor::Supervisor;

/// Requests that are already queued share one commit for at most this long. With longer batches
/// all clients wait for the same sync, and the chain has nothing to do until it ends.
const MAX_BATCH: Duration = Duration::from_micros(2_500);

type StopReply = oneshot::Sender<Result<(), RpcError>>;

/// A transaction in the mempool.
pub struct PendingTx {
    pub prepared: Box<PreparedTx>,
    /// Set if the sender is waiting for the transaction to be included in a block.
    pub reply: Option<TxReply>,
}

/// The components of an [`Actor`].
pub struct Parts {
    pub machine: Machine,
    pub clock: ChainClock,
    pub mode: BlockMode,
    pub idle_blocks: Option<Duration>,
    pub upgrade: Option<Upgrade>,
    pub hosted: Option<Hosted>,
    pub supervisor: Option<Arc<dyn Supervisor>>,
    pub database: Rc<Database>,
    /// The server's address, for `status`.
    pub address: String,
    /// The `app_state` that the `genesis` method returns.
    pub genesis: Value,
    /// The path of the database, unless it is in memory.
    pub state: Option<PathBuf>,
}

/// Owns the application, the blocks and the mempool.
pub struct Actor {
    pub(super) parts: Parts,
    pub(super) ledger: Ledger,
    pub(super) outbox: Outbox,
    /// Without a syncer, each commit syncs to disk itself.
    syncer: Option<Syncer>,
    pub(super) snapshots: Snapshots,
    pub(super) pending: Vec<PendingTx>,
    pub(super) pending_hashes: HashSet<Hash>,
}

impl Actor {
    /// Opens the chain in the database, which may have no blocks yet.
    pub fn new(parts: Parts, outbox: Outbox) -> Self {
        let chain_id = parts.machine.params.chain_id.clone();
        let mut actor = Self {
            ledger: Ledger::open(Rc::clone(&parts.database), chain_id),
            parts,
            outbox,
            syncer: None,
            snapshots: Snapshots::default(),
            pending: Vec::new(),
            pending_hashes: HashSet::new(),
        };
        actor.restore_latest_block();
        actor
    }

    /// Moves disk syncs to another thread, if the chain has a file.
    pub(crate) fn sync_in_background(&mut self) -> Result<(), FileError> {
        let log = self.parts.database.defer_syncs()?;
        self.syncer = log.map(Syncer::spawn).transpose()?;
        Ok(())
    }

    /// Runs until a stop command arrives or all clients are dropped. Returns the stop command's reply channel.
    pub fn run(mut self, commands: &Receiver<Command>) -> Option<StopReply> {
        let waiting = self.serve(commands);
        if let Some(syncer) = self.syncer {
            syncer.finish();
        }
        waiting
    }

    fn serve(&mut self, commands: &Receiver<Command>) -> Option<StopReply> {
        let mut due = self.tick();
        self.commit_or_log();
        loop {
            let received = match due {
                Some(due) => commands.recv_timeout(due.saturating_duration_since(Instant::now())),
                None => commands.recv().map_err(RecvTimeoutError::from),
            };
            if matches!(received, Err(RecvTimeoutError::Disconnected)) {
                return None;
            }
            let (started, height) = (Instant::now(), self.ledger.height());
            let mut next = received.ok();
            while let Some(command) = next.take() {
                if let Command::Stop { reply } = command {
                    self.commit_or_log();
                    return Some(reply);
                }
                self.handle_catching_panics(command);
                if self.parts.database.has_uncommitted_writes() && started.elapsed() < MAX_BATCH {
                    next = commands.try_recv().ok();
                }
            }
            let was_busy =
                self.parts.mode == BlockMode::PerTransaction && self.ledger.height() != height;
            if was_busy {
                due = self.period().map(|period| Instant::now() + period);
            } else if due.is_some_and(|due| due <= Instant::now()) {
                due = self.tick();
            }
            self.commit_or_log();
        }
    }

    /// The longest time between two blocks.
    fn period(&self) -> Option<Duration> {
        match self.parts.mode {
            BlockMode::PerTransaction => self.parts.idle_blocks,
            BlockMode::Interval(interval) => Some(interval.max(Duration::from_millis(1))),
        }
    }

    /// Produces a timed block, and returns when the next one is due.
    fn tick(&mut self) -> Option<Instant> {
        let due = Instant::now() + self.period()?;
        match self.parts.mode {
            BlockMode::PerTransaction => self.make_idle_block(),
            BlockMode::Interval(_) => self.make_block(),
        }
        Some(due)
    }

    /// Commits the new blocks, and sends the replies once they are durable. If the commit fails, the chain reverts to
    /// the previous commit and every reply becomes an error.
    pub(super) fn commit(&mut self) -> Result<(), FileError> {
        let database = &self.parts.database;
        let has_writes = database.has_uncommitted_writes();
        let outcome = match self.syncer.as_ref().map_or(Ok(()), Syncer::check) {
            Ok(()) => database.commit(),
            Err(error) => database.roll_back().and(Err(error)),
        };
        self.outbox.hold_head(self.ledger.last().cloned());
        match (&outcome, &self.syncer) {
            (Ok(()), Some(syncer)) => syncer.send(self.outbox.take(), has_writes),
            (Ok(()), None) => self.outbox.release(),
            (Err(error), _) => {
                self.outbox.fail(error);
                self.clear_mempool();
                self.parts.machine.reload();
                self.ledger.reload();
                self.restore_latest_block();
            }
        }
        outcome
    }

    fn commit_or_log(&mut self) {
        if let Err(error) = self.commit() {
            tracing::error!(%error, "the chain can't use its database; requests fail until it can");
        }
    }

    /// Handles a command, and keeps the chain running if it panics. The sender then sees its reply channel close.
    fn handle_catching_panics(&mut self, command: Command) {
        if catch_unwind(AssertUnwindSafe(|| self.handle(command))).is_err() {
            tracing::error!("a request panicked; its changes were rolled back");
            self.parts.machine.abandon();
            self.restore_latest_block();
        }
    }

    fn handle(&mut self, command: Command) {
        match command {
            Command::Send {
                prepared,
                mode,
                reader,
                reply,
            } => self.broadcast(prepared, mode, &reader, reply),
            Command::LookUpSigners { signers, reply } => {
                let signer_account = |signer: &String| self.parts.machine.signer_account(signer);
                drop(reply.send(signers.iter().map(signer_account).collect()));
            }
            Command::Block { height, reply } => {
                self.outbox.hold(reply, Ok(self.ledger.block(height)));
            }
            Command::Query {
                path,
                request,
                reply,
            } => {
                let machine = &mut self.parts.machine;
                machine.params.gas_cap = u64::MAX;
                let answer = query::answer(machine, &self.ledger, &path, &request);
                self.outbox.hold(reply, Ok(answer));
            }
            Command::Call {
                method,
                gas_cap,
                reader,
                reply,
            } => {
                self.parts.machine.params.gas_cap = gas_cap;
                let answer = self.call(method, &reader);
                self.outbox.hold(reply, answer);
            }
            Command::Tick { reply } => {
                self.make_idle_block();
                self.outbox.hold(reply, Ok(()));
            }
            Command::Stop { .. } => {}
        }
    }

    fn broadcast(
        &mut self,
        prepared: Box<PreparedTx>,
        mode: BroadcastMode,
        reader: &ChainReader,
        reply: TxReply,
    ) {
        let machine = &self.parts.machine;
        let visibility = machine.visibility(reader);
        if let Err(error) = query::restricted::check_fee(machine, &visibility, &prepared.tx) {
            self.outbox.hold(reply, Ok(TxStatus::Rejected(error)));
            return;
        }
        if mode == BroadcastMode::Check {
            let PreparedTx {
                tx,
                signature_checks,
            } = prepared.as_ref();
            let checked = self.parts.machine.check(tx, signature_checks, false);
            let sent = checked.map_or_else(TxStatus::Rejected, TxStatus::InMempool);
            self.outbox.hold(reply, Ok(sent));
            return;
        }
        let hash = prepared.tx.hash;
        // Mimics CometBFT's mempool cache, which allows a failed transaction to be sent again.
        let done = self
            .ledger
            .tx(&hash)
            .is_some_and(|record| record.result.code == 0);
        if done || self.pending_hashes.contains(&hash) {
            let error = RpcError::internal("tx already exists in cache");
            self.outbox.hold(reply, Err(error));
            return;
        }
        if self.parts.mode == BlockMode::PerTransaction {
            let sent = match self.include(&prepared) {
                TxStatus::Included(record) if mode == BroadcastMode::Commit => {
                    TxStatus::Included(self.parts.machine.visibility(reader).record(record))
                }
                sent => sent,
            };
            self.outbox.hold(reply, Ok(sent));
            return;
        }
        let checked = self
            .parts
            .machine
            .check(&prepared.tx, &prepared.signature_checks, true);
        let reply = match checked {
            Err(error) => {
                self.outbox.hold(reply, Ok(TxStatus::Rejected(error)));
                return;
            }
            Ok(_) if mode == BroadcastMode::Commit && reader.rule().is_none() => Some(reply),
            Ok(gas) => {
                self.outbox.hold(reply, Ok(TxStatus::InMempool(gas)));
                None
            }
        };
        self.pending_hashes.insert(hash);
        self.pending.push(PendingTx { prepared, reply });
    }

    /// The transactions in the mempool.
    pub(super) fn mempool(&self) -> impl ExactSizeIterator<Item = &DecodedTx> {
        self.pending.iter().map(|pending| &pending.prepared.tx)
    }

    /// Empties the mempool. Call this when the state that its transactions were checked against is replaced.
    pub(super) fn clear_mempool(&mut self) {
        self.pending.clear();
        self.pending_hashes.clear();
    }
}
