//! The event store's interface to the rest of the server.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_commons::{Aggregate, Caller, Command, Event, Kind, Proof, Refusal, Rule, State};
use tokio::sync::watch;
use uuid::Uuid;

use super::eligibility::Eligibility;
use super::entry::Tip;
use super::log::Log;
use super::writer::{Item, Writer};
use crate::chain::ChainReader;
use crate::database::{Database, DatabaseError};

/// Owns the log and its writer. Every event is appended through this type.
pub(crate) struct EventStore {
    log: Log,
    writer: Writer,
    chain: Arc<ChainReader>,
    /// The decisions that were missing from the chain when proofs were last checked.
    lost_decisions: watch::Sender<BTreeSet<Proof>>,
}

impl EventStore {
    /// Loads the state from the snapshots and starts the writer.
    pub async fn open(database: Database, chain: &Arc<ChainReader>) -> Result<Self, DatabaseError> {
        let log = Log::new(database);
        Ok(Self {
            writer: Writer::open(log.clone()).await?,
            log,
            chain: Arc::clone(chain),
            lost_decisions: watch::Sender::default(),
        })
    }

    pub fn log(&self) -> &Log {
        &self.log
    }

    pub fn database(&self) -> &Database {
        self.log.database()
    }

    /// Calls `look` with the current state. Writes are blocked until it returns.
    pub fn read<T>(&self, look: impl FnOnce(&State) -> T) -> T {
        look(&self.writer.state())
    }

    /// Returns an aggregate's current state.
    pub fn aggregate(&self, caller: &Caller, id: Uuid) -> Result<Aggregate, Refusal> {
        self.read(|state| caller.find(state, id).cloned())
    }

    /// Returns the address of a cooperative's group.
    pub fn group_of(&self, cooperative: Uuid) -> Result<String, Refusal> {
        self.read(|state| state.group_of(cooperative).map(str::to_owned))
            .ok_or_else(|| Rule::Unknown.because(format!("there is no cooperative {cooperative}")))
    }

    /// Returns the groups of all cooperatives, including proposed ones.
    pub fn groups(&self) -> BTreeSet<String> {
        self.read(|state| {
            state
                .of(Kind::Cooperative)
                .filter_map(|one| state.group_of(one.head.id))
                .map(str::to_owned)
                .collect()
        })
    }

    /// Returns the cooperative that a group is registered as.
    pub fn cooperative_of(&self, group: &str) -> Option<Uuid> {
        self.read(|state| {
            state
                .cooperatives()
                .find(|(_, one)| one.registration.group == group)
                .map(|(id, _)| id)
        })
    }

    /// Returns the registered cooperatives of the groups.
    pub fn cooperatives_of(&self, groups: &[String]) -> Vec<Uuid> {
        self.read(|state| {
            state
                .cooperatives()
                .filter(|(_, one)| groups.contains(&one.registration.group))
                .map(|(id, _)| id)
                .collect()
        })
    }

    /// Returns the number of events in the log.
    pub fn position(&self) -> u64 {
        self.writer.tip.borrow().position
    }

    pub fn tip(&self) -> Tip {
        self.writer.tip.borrow().clone()
    }

    /// Returns a receiver that is notified when the log grows.
    pub fn subscribe(&self) -> watch::Receiver<Tip> {
        self.writer.tip.clone()
    }

    /// Decides commands and appends their events atomically. Returns once they are durable.
    pub async fn append(&self, commands: Vec<Command>) -> Result<Vec<Event>, Refusal> {
        let (now, eligibility) = (self.chain.now()?, Arc::new(self.eligibility()));
        self.writer
            .write(
                commands
                    .into_iter()
                    .map(|command| Item::Command(command, now, Arc::clone(&eligibility)))
                    .collect(),
            )
            .await
    }

    /// Appends an event that another server has written. The caller must have verified its seal and proofs.
    pub async fn append_replica(&self, event: Event) -> Result<(), Refusal> {
        self.writer
            .write(vec![Item::Replica(event)])
            .await
            .map(drop)
    }

    /// Captures the chain state that eligibility checks need.
    pub fn eligibility(&self) -> Eligibility {
        Eligibility {
            departed: self.read(|state| self.chain.departed(state)),
            lost: self.lost_decisions.borrow().clone(),
        }
    }

    /// Replaces the set of decisions that new agreements may not rely on.
    pub fn set_lost_decisions(&self, lost: BTreeSet<Proof>) {
        self.lost_decisions.send_replace(lost);
    }

    /// Loads the events that other processes have appended.
    pub async fn catch_up(&self) -> Result<(), Refusal> {
        self.writer.write(Vec::new()).await.map(drop)
    }

    /// Waits until no command is queued or being written.
    pub async fn idle(&self) {
        self.writer.idle().await;
    }

    /// Waits until the writer task has died.
    pub async fn stopped(&self) {
        self.writer.stopped().await;
    }
}
