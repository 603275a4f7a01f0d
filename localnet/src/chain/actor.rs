//! The actor: one thread that owns the chain and does one thing after another.

use std::collections::HashSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use serde_json::Value;
use tokio::sync::oneshot;

use super::block::Hash;
use super::clock::ChainClock;
use super::command::{Command, Prepared, Purpose, Sent, SentReply};
use super::database::{Database, FileError};
use super::ledger::Ledger;
use super::machine::Machine;
use super::outbox::Outbox;
use super::snapshot::Snapshots;
use super::syncer::Syncer;
use super::tx::DecodedTx;
use crate::config::{BlockMode, Options};
use crate::rpc::RpcError;

/// Requests that are already queued share one commit for at most this long. With longer batches
/// all clients wait for the same sync, and the chain has nothing to do until it ends.
const MAX_BATCH: Duration = Duration::from_micros(2_500);

type StopReply = oneshot::Sender<Result<(), RpcError>>;

/// A transaction that waits for a block.
pub struct Pending {
    /// The transaction.
    pub prepared: Box<Prepared>,
    /// Who waits for it to be in the block.
    pub reply: Option<SentReply>,
}

/// What a chain is made of.
pub struct Parts {
    /// The application.
    pub machine: Machine,
    /// Its clock.
    pub clock: ChainClock,
    /// When blocks are made.
    pub mode: BlockMode,
    pub options: Options,
    pub database: Rc<Database>,
    /// The server's address, for `status`.
    pub address: String,
    /// What `genesis` shows.
    pub genesis: Value,
    /// The file of the database, if it has one.
    pub state: Option<PathBuf>,
}

/// The chain.
pub struct Actor {
    pub(super) parts: Parts,
    pub(super) ledger: Ledger,
    pub(super) outbox: Outbox,
    /// Without one, a commit does its own syncing.
    syncer: Option<Syncer>,
    pub(super) snapshots: Snapshots,
    pub(super) pending: Vec<Pending>,
    pub(super) pending_hashes: HashSet<Hash>,
}

impl Actor {
    /// The chain that the database holds, which may have no block yet.
    pub fn new(parts: Parts, outbox: Outbox) -> Self {
        let chain_id = parts.machine.terms.chain_id.clone();
        let mut actor = Self {
            ledger: Ledger::open(Rc::clone(&parts.database), chain_id),
            parts,
            outbox,
            syncer: None,
            snapshots: Snapshots::default(),
            pending: Vec::new(),
            pending_hashes: HashSet::new(),
        };
        actor.reopen();
        actor
    }

    /// Leaves the syncing of later commits to another thread, if the chain has a file.
    pub fn sync_in_background(&mut self) -> Result<(), FileError> {
        let log = self.parts.database.defer_syncs()?;
        self.syncer = log.map(Syncer::spawn).transpose()?;
        Ok(())
    }

    /// Works until it is told to stop or nobody is left to ask. Returns who waits for the end.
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
                self.guarded(command);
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

    /// How long the chain goes without a block at most.
    fn period(&self) -> Option<Duration> {
        match self.parts.mode {
            BlockMode::PerTransaction => self.parts.options.idle_blocks,
            BlockMode::Interval(interval) => Some(interval.max(Duration::from_millis(1))),
        }
    }

    /// Makes the block that the clock calls for, and returns when the next one is due.
    fn tick(&mut self) -> Option<Instant> {
        let due = Instant::now() + self.period()?;
        match self.parts.mode {
            BlockMode::PerTransaction => self.make_idle_block(),
            BlockMode::Interval(_) => self.make_block(),
        }
        Some(due)
    }

    /// Commits the new blocks, and sends the replies once they are durable. If the commit fails, the
    /// chain goes back to the one before and every reply becomes an error.
    pub(super) fn commit(&mut self) -> Result<(), FileError> {
        let database = &self.parts.database;
        let has_writes = database.has_uncommitted_writes();
        let outcome = match self.syncer.as_ref().map_or(Ok(()), Syncer::check) {
            Ok(()) => database.commit(),
            Err(error) => database.roll_back().and(Err(error)),
        };
        match (&outcome, &self.syncer) {
            (Ok(()), Some(syncer)) => syncer.send(self.outbox.take(), has_writes),
            (Ok(()), None) => self.outbox.release(),
            (Err(error), _) => {
                self.outbox.fail(error);
                self.drop_waiting();
                self.parts.machine.reload();
                self.ledger.reload();
                self.reopen();
            }
        }
        outcome
    }

    fn commit_or_log(&mut self) {
        if let Err(error) = self.commit() {
            tracing::error!(%error, "the chain can't use its database; requests fail until it can");
        }
    }

    /// Handles a command so that whatever goes wrong ends that command and not the chain: its
    /// sender is told by the reply being dropped.
    fn guarded(&mut self, command: Command) {
        if catch_unwind(AssertUnwindSafe(|| self.handle(command))).is_err() {
            tracing::error!("a request ended in a panic; its changes are undone");
            self.parts.machine.abandon();
            self.reopen();
        }
    }

    fn handle(&mut self, command: Command) {
        match command {
            Command::Send {
                prepared,
                purpose,
                reply,
            } => self.take(prepared, purpose, reply),
            Command::Known { signers, reply } => {
                let known = |signer: &String| self.parts.machine.known(signer);
                drop(reply.send(signers.iter().map(known).collect()));
            }
            Command::Call {
                method,
                gas_cap,
                reply,
            } => {
                self.parts.machine.terms.gas_cap = gas_cap;
                let answer = self.call(method);
                self.outbox.hold(reply, answer);
            }
            Command::Stop { .. } => {}
        }
    }

    fn take(&mut self, prepared: Box<Prepared>, purpose: Purpose, reply: SentReply) {
        if purpose == Purpose::Check {
            let Prepared { tx, verdicts } = prepared.as_ref();
            let checked = self.parts.machine.check(tx, verdicts, false);
            let sent = checked.map_or_else(Sent::Refused, Sent::Waiting);
            self.outbox.hold(reply, Ok(sent));
            return;
        }
        let hash = prepared.tx.hash;
        // like a node's memory of transactions, which forgets those that failed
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
            let sent = self.include(&prepared);
            self.outbox.hold(reply, Ok(sent));
            return;
        }
        let checked = self
            .parts
            .machine
            .check(&prepared.tx, &prepared.verdicts, true);
        let reply = match checked {
            Err(error) => {
                self.outbox.hold(reply, Ok(Sent::Refused(error)));
                return;
            }
            Ok(_) if purpose == Purpose::Include => Some(reply),
            Ok(gas) => {
                self.outbox.hold(reply, Ok(Sent::Waiting(gas)));
                None
            }
        };
        self.pending_hashes.insert(hash);
        self.pending.push(Pending { prepared, reply });
    }

    /// The transactions that wait for a block.
    pub(super) fn waiting(&self) -> impl ExactSizeIterator<Item = &DecodedTx> {
        self.pending.iter().map(|pending| &pending.prepared.tx)
    }

    /// Forgets the transactions that wait, because the chain that they were checked on is gone.
    pub(super) fn drop_waiting(&mut self) {
        self.pending.clear();
        self.pending_hashes.clear();
    }
}
