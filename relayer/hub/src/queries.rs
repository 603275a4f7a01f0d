//! What a caller may read.

use std::sync::Arc;

use folkmoot_commons::wire::{
    AggregateQuery, Aggregates, EventQuery, Events, GovernanceEvent, Logged, page_size,
};
use folkmoot_commons::{
    Aggregate, Caller, Fact, Found, Period, Permission, Refusal, Rule, Search, Status, ensure,
};
use futures::Stream;
use uuid::Uuid;

use crate::Hub;
use crate::blocking::offload;
use crate::log::{Entry, PAGE};

/// Events of the trails that are asked for at once.
const MAX_TRAILS: usize = 10_000;

/// The cooperative in which a caller has a permission; none where they have it in all.
pub(crate) fn scope(caller: &Caller, permission: Permission) -> Result<Option<Uuid>, Refusal> {
    caller.needs(permission)?;
    match caller.may_everywhere(permission) {
        true => Ok(None),
        false => Ok(Some(caller.acting()?.cooperative)),
    }
}

impl Hub {
    /// One aggregate.
    ///
    /// # Errors
    /// There is none that the caller may read.
    pub fn aggregate(&self, caller: &Caller, id: Uuid) -> Result<Aggregate, Refusal> {
        self.read(|state| caller.find(state, id).cloned())
    }

    /// A page of aggregates.
    ///
    /// # Errors
    /// The caller may not read.
    pub fn aggregates(
        &self,
        caller: &Caller,
        query: &AggregateQuery,
    ) -> Result<Aggregates, Refusal> {
        caller.needs(Permission::Read)?;
        self.read(|state| {
            if let Some(after) = query.after {
                ensure!(
                    (state.get(after))
                        .is_some_and(|one| one.kind() == query.kind && caller.sees(one)),
                    Unknown,
                    "there is no {} {after}",
                    query.kind
                );
            }
            let place = query.after.and_then(|id| state.place(id));
            let all = state.of_after(query.kind, place);
            let all = all.filter(|one| caller.sees(one));
            Ok(Aggregates::page(
                all.filter(|one| query.status.is_none_or(|status| status == one.head.status)),
                query.limit,
            ))
        })
    }

    /// Finds resources among those of the cooperatives that are in the network. Writes go on during the search.
    ///
    /// # Errors
    /// The caller may not read, or the search is out of bounds.
    pub fn search(&self, caller: &Caller, search: &Search) -> Result<Found, Refusal> {
        let scan = self.read(|state| search.prepare(state, caller, &self.departed(state)))?;
        let scan = match search.free_from {
            Some(_) => scan.as_of(self.now()?),
            None => scan,
        };
        let matches = offload(|| scan.run())?;
        Ok(self.read(|state| matches.found(state)))
    }

    /// When the caller's cooperative can book a resource within a time, as far as this server knows.
    ///
    /// # Errors
    /// There is no such resource, or the time is out of bounds.
    pub fn availability(
        &self,
        caller: &Caller,
        id: Uuid,
        time: Period,
    ) -> Result<Vec<Period>, Refusal> {
        let found = self.aggregate(caller, id)?;
        let resource = found
            .resource()
            .ok_or_else(|| Rule::Unknown.because(format!("there is no resource {id}")))?;
        let time = time.check()?.bookable_part(self.now()?);
        let Some(time) = time.filter(|_| found.head.status == Status::Active) else {
            return Ok(Vec::new());
        };
        let taken: Vec<_> =
            self.read(|state| state.unavailable(id, caller.cooperative()).collect());
        Ok(resource.free(time, taken))
    }

    async fn entries(
        &self,
        caller: &Caller,
        query: &EventQuery,
        limit: usize,
    ) -> Result<Vec<Entry>, Refusal> {
        if let Some(name) = &query.event_type {
            ensure!(
                Fact::NAMES.contains(&name.as_str()),
                Invalid,
                "type is {name:?}, and must be one of {}; or ask for governance events of the types {}",
                Fact::NAMES.join(", "),
                GovernanceEvent::TYPES.join(", ")
            );
        }
        Ok(self
            .database
            .entries(
                scope(caller, Permission::Read)?,
                query,
                query.aggregate_id.as_slice(),
                limit,
            )
            .await?)
    }

    /// A page of events.
    ///
    /// # Errors
    /// The caller may not read, or there is no such type.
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

    /// All events of some aggregates, in one question to the database.
    ///
    /// # Errors
    /// The caller may not read, or they are too many.
    pub async fn trails(
        &self,
        caller: &Caller,
        aggregates: &[Uuid],
    ) -> Result<Vec<Logged>, Refusal> {
        if aggregates.is_empty() {
            return Ok(Vec::new());
        }
        let found = self
            .database
            .entries(
                scope(caller, Permission::Read)?,
                &EventQuery::default(),
                aggregates,
                MAX_TRAILS + 1,
            )
            .await?;
        ensure!(
            found.len() <= MAX_TRAILS,
            Invalid,
            "the trails have more than {MAX_TRAILS} events; ask for them page by page"
        );
        Ok(found
            .into_iter()
            .map(Entry::logged)
            .collect::<Result<_, _>>()?)
    }

    /// Events, a page at a time; if it `follows`, those to come as well. The token is checked anew for each page, so the stream
    /// ends with it. If the query selects governance events, each entry's body is a [`GovernanceEvent`].
    pub fn stream(
        self: Arc<Self>,
        token: String,
        query: EventQuery,
        follows: bool,
    ) -> impl Stream<Item = Result<Vec<Entry>, Refusal>> {
        futures::stream::try_unfold(
            (self, token, query),
            move |(hub, token, mut query)| async move {
                loop {
                    let caller = hub.authenticate(&token).await?;
                    let (page, has_more) = hub.next_page(&caller, &mut query).await?;
                    if !page.is_empty() {
                        return Ok(Some((page, (hub, token, query))));
                    }
                    if !(has_more || follows && hub.wait_for_more(&query).await) {
                        return Ok(None);
                    }
                }
            },
        )
    }

    /// Reads a page of a stream, and moves `query.after` past it. Also returns whether more remains to be searched.
    async fn next_page(
        &self,
        caller: &Caller,
        query: &mut EventQuery,
    ) -> Result<(Vec<Entry>, bool), Refusal> {
        let (end, (page, next)) = if GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
            (
                self.journal_position(),
                self.governance_entries(caller, query).await?,
            )
        } else {
            let (end, page) = (self.position(), self.entries(caller, query, PAGE).await?);
            let next = page.last().map(|last| last.position);
            (end, (page, next))
        };
        let last = page.last().map(|last| last.position);
        query.after = next.or(query.after.max(last).max(Some(end)));
        Ok((page, next.is_some()))
    }

    /// Waits for an event after `query.after`. Returns false if the server has stopped.
    async fn wait_for_more(&self, query: &EventQuery) -> bool {
        let after = query.after.unwrap_or(0);
        if GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
            let mut models = self.model.clone();
            models
                .wait_for(|model| model.position > after)
                .await
                .is_ok()
        } else {
            let mut tips = self.book.tip.clone();
            tips.wait_for(|tip| tip.position > after).await.is_ok()
        }
    }

    /// The number of events in the log.
    pub fn position(&self) -> u64 {
        self.book.tip.borrow().position
    }

    /// The same for the journal.
    pub fn journal_position(&self) -> u64 {
        self.model().position
    }

    /// The next page of the whole log, for a part of the server that works for all cooperatives.
    ///
    /// # Errors
    /// The database is gone.
    pub async fn log_after(&self, position: u64) -> Result<Vec<Entry>, Refusal> {
        Ok(self.database.page(position).await?)
    }

    /// How far such a part has come.
    ///
    /// # Errors
    /// The database is gone.
    pub async fn bookmark(&self, name: &str) -> Result<u64, Refusal> {
        Ok(self.database.bookmark(name).await?)
    }

    /// Notes that.
    ///
    /// # Errors
    /// The database is gone.
    pub async fn set_bookmark(&self, name: &str, position: u64) -> Result<(), Refusal> {
        Ok(self.database.set_bookmark(name, position).await?)
    }
}
