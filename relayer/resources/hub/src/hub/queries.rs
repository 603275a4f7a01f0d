//! Reads aggregates and events.

use folkmoot_commons::wire::{AggregateQuery, Aggregates, EventQuery, Events, Logged};
use folkmoot_commons::{Aggregate, Caller, Found, Period, Refusal, Report, Search, State};
use serde_json::{Value, json};
use uuid::Uuid;

use super::Hub;
use crate::downloads::Download;
use crate::event_store::{Entry, Filter, Start};

impl Hub {
    /// Calls `look` with the current state of all aggregates.
    ///
    /// Check a [`Caller`]'s permissions before showing them any of it. Writes are blocked
    /// until `look` returns, and `look` must not call the hub. On a large log, prefer [`Hub::aggregates`] and
    /// [`Hub::newest`] to [`State::all`] and [`State::of`].
    pub fn read<T>(&self, look: impl FnOnce(&State) -> T) -> T {
        self.store.read(look)
    }

    /// Returns an aggregate's current state.
    ///
    /// # Errors
    /// The aggregate doesn't exist, or the caller may not read it.
    pub fn aggregate(&self, caller: &Caller, id: Uuid) -> Result<Aggregate, Refusal> {
        self.store.aggregate(caller, id)
    }

    /// Returns the number of events in the log.
    pub fn position(&self) -> u64 {
        self.store.position()
    }

    /// Returns a page of the aggregates of one kind that the caller may read.
    ///
    /// # Errors
    /// The caller may not read, or `after` is unknown.
    pub fn aggregates(
        &self,
        caller: &Caller,
        query: &AggregateQuery,
    ) -> Result<Aggregates, Refusal> {
        self.queries.aggregates(caller, query)
    }

    /// Returns the newest aggregates that match a filter and that the caller may read, newest first.
    ///
    /// # Errors
    /// The database is unreachable.
    pub fn newest(
        &self,
        caller: &Caller,
        filter: Filter,
        limit: usize,
    ) -> Result<Vec<Aggregate>, Refusal> {
        self.store.list(caller, filter, Start::Newest, limit)
    }

    /// Sets how many recent aggregates stay in memory, with eight times as many event ids. Open aggregates always do. The
    /// default is 4,096.
    pub fn set_cache_size(&self, size: usize) {
        self.store.set_cache_size(size);
    }

    /// Searches the resources of the network's current cooperatives. Writes continue during the search.
    ///
    /// # Errors
    /// The caller may not read, or a parameter is out of range.
    pub fn search(&self, caller: &Caller, search: &Search) -> Result<Found, Refusal> {
        self.queries.search(caller, search)
    }

    /// Returns the periods within `time` in which the caller's cooperative can book a resource, as far as this server
    /// knows.
    ///
    /// # Errors
    /// There is no such resource, or the period is out of range.
    pub fn availability(
        &self,
        caller: &Caller,
        id: Uuid,
        time: Period,
    ) -> Result<Vec<Period>, Refusal> {
        self.queries.availability(caller, id, time)
    }

    /// Returns a page of the events that the caller may read.
    ///
    /// # Errors
    /// The caller may not read, or there is no such type.
    pub async fn events(&self, caller: &Caller, query: &EventQuery) -> Result<Events, Refusal> {
        self.queries.events(caller, query).await
    }

    /// Returns all events of the aggregates, using one database query.
    ///
    /// # Errors
    /// The caller may not read, or there are too many events.
    pub async fn trails(
        &self,
        caller: &Caller,
        aggregates: &[Uuid],
    ) -> Result<Vec<Logged>, Refusal> {
        self.queries.trails(caller, aggregates).await
    }

    /// Returns the totals of all events that the caller may read.
    ///
    /// Only the first report after startup reads the whole log.
    ///
    /// # Errors
    /// The caller may not read.
    pub async fn report(&self, caller: &Caller) -> Result<Report, Refusal> {
        self.reports.report(caller).await
    }

    /// Returns all events of an aggregate, signed.
    ///
    /// # Errors
    /// The caller may not read the aggregate.
    pub async fn signed_trail(&self, caller: &Caller, id: Uuid) -> Result<Value, Refusal> {
        self.store.aggregate(caller, id)?;
        let trail = json!(self.queries.trails(caller, &[id]).await?);
        Ok(self
            .downloads
            .sign(Download::Trail, trail, None, caller)
            .await)
    }

    /// Returns the number of events in the journal.
    pub fn journal_position(&self) -> u64 {
        self.chain.model().position
    }

    /// Returns the next page of the whole log, without access checks. For background consumers only.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn log_after(&self, position: u64) -> Result<Vec<Entry>, Refusal> {
        Ok(self.store.log().page(position).await?)
    }

    /// Returns the position that a background consumer has saved, or 0.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn bookmark(&self, name: &str) -> Result<u64, Refusal> {
        Ok(self.store.database().bookmark(name).await?)
    }

    /// Saves a background consumer's position.
    ///
    /// # Errors
    /// The database is unreachable.
    pub async fn set_bookmark(&self, name: &str, position: u64) -> Result<(), Refusal> {
        Ok(self.store.database().set_bookmark(name, position).await?)
    }
}
