//! The event store's interface to the rest of the server.

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use folkmoot_commons::{
    Aggregate, Caller, Command, Event, Kind, Permission, Proof, Refusal, Rule, State, ensure,
};
use folkmoot_detail::detail;
use folkmoot_journal::Location;
use tokio::sync::watch;
use uuid::Uuid;

use super::archive::{Filter, Snapshots, Start};
use super::draft::Item;
use super::eligibility::Eligibility;
use super::entry::Tip;
use super::log::Log;
use super::writer::Writer;
use crate::chain::{Audience, ChainReader};
use crate::database::{Database, DatabaseError};

/// Owns the log and its writer. Every event is appended through this type.
pub(crate) struct EventStore {
    log: Log,
    writer: Writer,
    snapshots: Arc<Snapshots>,
    chain: Arc<ChainReader>,
    /// The decisions that were missing from the chain when proofs were last checked.
    lost_decisions: watch::Sender<BTreeSet<Proof>>,
}

impl EventStore {
    /// Loads the state from the snapshots and starts the writer.
    pub async fn open(
        database: Database,
        location: &Location,
        chain: &Arc<ChainReader>,
    ) -> Result<Self, DatabaseError> {
        let log = Log::new(database);
        let snapshots = Arc::new(Snapshots::new(location.clone(), log.index().clone()));
        Ok(Self {
            writer: Writer::open(log.clone(), snapshots.clone()).await?,
            snapshots,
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
        look(&self.writer.memory().state)
    }

    /// Like [`Self::read`], for a caller that must not mistake an unreadable aggregate for a missing one.
    pub(crate) fn try_read<T>(
        &self,
        look: impl FnOnce(&State) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        self.read(|state| {
            match (
                state.archive_failures(),
                look(state),
                state.archive_failures(),
            ) {
                (before, found, after) if before == after => found,
                _ => Err(DatabaseError::archive_unavailable().into()),
            }
        })
    }

    /// Like [`Self::try_read`], for code that takes the lock by itself.
    pub(crate) fn unless_archive_fails<T>(
        &self,
        work: impl FnOnce() -> T,
    ) -> Result<T, DatabaseError> {
        let failures = self.read(State::archive_failures);
        let done = work();
        if self.read(State::archive_failures) != failures {
            return Err(DatabaseError::archive_unavailable());
        }
        Ok(done)
    }

    /// Allows the members or disputes that `select` returns to [leave memory](State::retire).
    pub fn retire(&self, select: impl FnOnce(&State) -> Vec<&Aggregate>) {
        let closed: Vec<_> = self.read(|state| {
            let selected = select(state).into_iter();
            selected
                .map(|one| (one.head.id, one.head.version))
                .collect()
        });
        for (id, _) in &closed {
            self.log.index().add_aggregate(*id);
        }
        if !closed.is_empty() {
            self.writer.retire(&closed);
        }
    }

    /// Frees the days of these proposed exchanges, and holds those of all others.
    pub fn release(&self, exchanges: HashSet<Uuid>) {
        self.writer.release(exchanges);
    }

    pub fn audience(&self, caller: &Caller) -> Audience {
        self.read(|state| self.chain.audience(state, caller))
    }

    /// Returns up to `limit` aggregates that the caller may read.
    pub fn list(
        &self,
        caller: &Caller,
        filter: Filter,
        start: Start,
        limit: usize,
    ) -> Result<Vec<Aggregate>, Refusal> {
        let audience = self.audience(caller);
        let is_visible = |one: &Aggregate| caller.sees(one) && audience.admits(one);
        let in_memory = self.read(|state| {
            let all: Box<dyn Iterator<Item = &Aggregate>> = match (filter, start) {
                (Filter::Kind(kind, _), _) if !state.has_all_in_memory(kind) => return None,
                (Filter::Kind(kind, _), Start::After(place)) => {
                    Box::new(state.of_after(kind, place))
                }
                (Filter::Kind(kind, _), Start::Newest) => Box::new(state.of(kind).rev()),
                (_, Start::Newest)
                    if Kind::ALL.iter().all(|kind| state.has_all_in_memory(*kind)) =>
                {
                    Box::new(state.in_memory().rev())
                }
                _ => return None,
            };
            let found = all.filter(|one| filter.matches(one) && is_visible(one));
            Some(
                found
                    .take(limit)
                    .map(|one| audience.redact(one.clone()))
                    .collect(),
            )
        });
        let reader = match (in_memory, caller.cooperative()) {
            (Some(found), _) => return Ok(found),
            _ if caller.may_everywhere(Permission::Read) => None,
            (None, None) => return Ok(Vec::new()),
            (None, own) => own,
        };
        let mut range = (start, self.read(State::len));
        let mut found = Vec::new();
        loop {
            let page = self.snapshots.list(filter, reader, range, limit)?;
            let last = page
                .last()
                .map(|(place, _)| *place)
                .filter(|_| page.len() == limit);
            // The `readers` column is only an index. Access is decided by the aggregate itself.
            let visible = page.into_iter().filter(|(_, one)| is_visible(one));
            found.extend(visible.map(|(_, one)| audience.redact(one)));
            match (last.filter(|_| found.len() < limit), start) {
                (Some(last), Start::Newest) => range.1 = last,
                (Some(last), Start::After(_)) => range.0 = Start::After(Some(last)),
                (None, _) => break,
            }
        }
        found.truncate(limit);
        Ok(found)
    }

    pub fn set_cache_size(&self, size: usize) {
        self.writer.set_cache_size(size);
    }

    /// Moves older event ids from memory to the database.
    pub(crate) async fn flush_index(&self) -> Result<(), Refusal> {
        // Ids are small, and larger batches rewrite fewer pages for each.
        let keep = self.writer.memory().cache_size.saturating_mul(8);
        Ok(self.log.index().flush(self.database(), keep).await?)
    }

    /// Returns an aggregate's current state.
    pub fn aggregate(&self, caller: &Caller, id: Uuid) -> Result<Aggregate, Refusal> {
        self.try_read(|state| {
            let found = caller.find(state, id)?;
            if !found.head.public {
                return Ok(found.clone());
            }
            let audience = self.chain.audience(state, caller);
            ensure!(audience.admits(found), Unknown, "no-aggregate", id);
            Ok(audience.redact(found.clone()))
        })
    }

    /// Returns the address of a cooperative's group.
    pub fn group_of(&self, cooperative: Uuid) -> Result<String, Refusal> {
        self.read(|state| state.group_of(cooperative).map(str::to_owned))
            .ok_or_else(|| Rule::Unknown.because(detail!("no-cooperative", cooperative)))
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
    pub(crate) fn cooperatives_of(&self, groups: &[String]) -> Vec<Uuid> {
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
    pub(crate) async fn append_replica(&self, event: Event) -> Result<(), Refusal> {
        self.writer
            .write(vec![Item::Replica(event)])
            .await
            .map(drop)
    }

    /// Captures the chain state that eligibility checks need.
    pub(crate) fn eligibility(&self) -> Eligibility {
        Eligibility {
            departed: self.read(|state| self.chain.departed(state)),
            lost: self.lost_decisions.borrow().clone(),
            chain: Arc::clone(&self.chain),
        }
    }

    /// Replaces the set of decisions that new agreements may not rely on.
    pub(crate) fn set_lost_decisions(&self, lost: BTreeSet<Proof>) {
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
