//! Reads aggregates and events on behalf of a caller.

use std::sync::Arc;

use folkmoot_commons::wire::{
    AggregateQuery, Aggregates, EventQuery, Events, GovernanceEvent, Logged, page_size,
};
use folkmoot_commons::{
    Aggregate, Caller, Fact, Found, Period, Permission, Refusal, Rule, Search, Status, ensure,
};
use folkmoot_detail::detail;
use uuid::Uuid;

use crate::blocking::offload;
use crate::chain::ChainReader;
use crate::event_store::{Entry, EventStore, Filter, Start};
use crate::permissions::scope;

/// The most events that one request for audit trails may return.
const MAX_TRAIL_EVENTS: usize = 10_000;

pub(crate) struct Queries {
    chain: Arc<ChainReader>,
    store: Arc<EventStore>,
}

impl Queries {
    pub fn new(chain: &Arc<ChainReader>, store: &Arc<EventStore>) -> Self {
        Self {
            chain: Arc::clone(chain),
            store: Arc::clone(store),
        }
    }

    /// Returns a page of the aggregates of one kind that the caller may read.
    pub fn aggregates(
        &self,
        caller: &Caller,
        query: &AggregateQuery,
    ) -> Result<Aggregates, Refusal> {
        caller.needs(Permission::Read)?;
        let mut place = None;
        if let Some(after) = query.after {
            place = self.store.try_read(|state| {
                let is_listed = |one: &Aggregate| one.kind() == query.kind && caller.sees(one);
                ensure!(
                    state.get(after).is_some_and(is_listed),
                    Unknown,
                    "no-record",
                    what = query.kind,
                    id = after
                );
                Ok(state.place(after))
            })?;
        }
        let (filter, limit) = (
            Filter::Kind(query.kind, query.status),
            page_size(query.limit) + 1,
        );
        let found = self
            .store
            .list(caller, filter, Start::After(place), limit)?;
        Ok(Aggregates::page(found.iter(), query.limit))
    }

    /// Searches the resources of the network's current cooperatives. Writes continue during the search.
    pub fn search(&self, caller: &Caller, search: &Search) -> Result<Found, Refusal> {
        let scan = self.store.read(|state| {
            let mut absent = self.chain.departed(state);
            absent.extend(self.chain.audience(state, caller).hidden);
            search.prepare(state, caller, &absent)
        })?;
        let scan = match search.free_from {
            Some(_) => scan.as_of(self.chain.now()?),
            None => scan,
        };
        let matches = offload(|| scan.run())?;
        self.store.try_read(|state| Ok(matches.found(state)))
    }

    /// Returns the periods within `time` in which the caller's cooperative can book a resource, as far as this server
    /// knows.
    pub fn availability(
        &self,
        caller: &Caller,
        id: Uuid,
        time: Period,
    ) -> Result<Vec<Period>, Refusal> {
        let found = self.store.aggregate(caller, id)?;
        let resource = found
            .resource()
            .ok_or_else(|| Rule::Unknown.because(detail!("no-resource", id)))?;
        let time = time.check()?.bookable_part(self.chain.now()?);
        let Some(time) = time.filter(|_| found.head.status == Status::Active) else {
            return Ok(Vec::new());
        };
        let taken: Vec<_> = self
            .store
            .read(|state| state.unavailable(id, caller.cooperative()).collect());
        Ok(resource.free(time, taken))
    }

    /// Returns up to `limit` unparsed events that the caller may read.
    pub async fn entries(
        &self,
        caller: &Caller,
        query: &EventQuery,
        limit: usize,
    ) -> Result<Vec<Entry>, Refusal> {
        if let Some(name) = &query.event_type {
            ensure!(
                Fact::NAMES.contains(&name.as_str()),
                Invalid,
                "unknown-event-type",
                name = format!("{name:?}"),
                known = Fact::NAMES.join(", "),
                governance = GovernanceEvent::TYPES.join(", ")
            );
        }
        let reader = scope(caller, Permission::Read)?;
        let audience = self.store.audience(caller);
        let mut query = query.clone();
        let mut found = Vec::new();
        loop {
            let log = self.store.log();
            let page = log
                .entries(reader, &query, query.aggregate_id.as_slice(), limit)
                .await?;
            let is_last = page.len() < limit;
            query.after = page.last().map(|last| last.position);
            found.extend(
                page.into_iter()
                    .filter(|entry| audience.admits_event(&entry.body)),
            );
            if is_last || found.len() >= limit {
                found.truncate(limit);
                return Ok(found);
            }
        }
    }

    /// Returns a page of the events that the caller may read.
    pub async fn events(&self, caller: &Caller, query: &EventQuery) -> Result<Events, Refusal> {
        let limit = page_size(query.limit);
        let mut found = self.entries(caller, query, limit + 1).await?.into_iter();
        let items: Vec<Logged> = found
            .by_ref()
            .take(limit)
            .map(Entry::logged)
            .collect::<Result<_, _>>()?;
        Ok(Events {
            next: found.next().and(items.last()).map(|last| last.position),
            items,
        })
    }

    /// Returns all events of the aggregates, using one database query.
    pub async fn trails(
        &self,
        caller: &Caller,
        aggregates: &[Uuid],
    ) -> Result<Vec<Logged>, Refusal> {
        if aggregates.is_empty() {
            return Ok(Vec::new());
        }
        let found = self
            .store
            .log()
            .entries(
                scope(caller, Permission::Read)?,
                &EventQuery::default(),
                aggregates,
                MAX_TRAIL_EVENTS + 1,
            )
            .await?;
        ensure!(
            found.len() <= MAX_TRAIL_EVENTS,
            Invalid,
            "trails-too-long",
            max_trails = MAX_TRAIL_EVENTS
        );
        let audience = self.store.audience(caller);
        Ok(found
            .into_iter()
            .filter(|entry| audience.admits_event(&entry.body))
            .map(Entry::logged)
            .collect::<Result<_, _>>()?)
    }
}
