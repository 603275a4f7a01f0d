//! Running totals of the log, so that no report reads an event twice.

use std::collections::HashMap;
use std::sync::Arc;

use folkmoot_commons::wire::EventQuery;
use folkmoot_commons::{Caller, Permission, Refusal, Report};
use tokio::sync::Mutex;
use uuid::Uuid;

use crate::blocking::offload;
use crate::event_store::{Entry, EventStore, PAGE_SIZE};
use crate::permissions::scope;

/// The totals and the position that they reach, keyed by the reading cooperative or `None` for the whole log.
type Totals = HashMap<Option<Uuid>, (Report, u64)>;

pub(crate) struct Reports {
    store: Arc<EventStore>,
    totals: Mutex<Totals>,
}

impl Reports {
    pub fn new(store: &Arc<EventStore>) -> Self {
        Self {
            store: Arc::clone(store),
            totals: Mutex::default(),
        }
    }

    /// Returns the totals of all events that the caller may read.
    ///
    /// Only the first report after startup reads the whole log.
    pub async fn report(&self, caller: &Caller) -> Result<Report, Refusal> {
        let reader = scope(caller, Permission::Read)?;
        let audience = self.store.audience(caller);
        loop {
            // Lock for one page at a time, so that cooperatives' reports take turns.
            let mut totals = self.totals.lock().await;
            let (report, position) = totals.entry(reader).or_default();
            let end = self.store.position();
            let query = EventQuery {
                after: Some(*position),
                ..EventQuery::default()
            };
            let page = self
                .store
                .log()
                .entries(reader, &query, &[], PAGE_SIZE)
                .await?;
            let visible = page
                .iter()
                .filter(|entry| audience.admits_event(&entry.body));
            let events: Result<Vec<_>, _> = offload(|| visible.map(Entry::event).collect());
            events?.iter().for_each(|event| report.add(event));
            *position = page.last().map_or(*position, |last| last.position);
            if page.len() < PAGE_SIZE {
                *position = end.max(*position);
                return Ok(report.clone());
            }
        }
    }
}
