//! Years of ordinary use: a fixed set of resources, and bookings, requests and offers that come and go.

use std::time::{Duration, Instant};

use folkmoot_commons::wire::AggregateQuery;
use folkmoot_commons::{MAX_LIST, Uuid};
use serde_json::{Value, json};

use super::resources::upcoming;
use super::{Bench, memory, percentile, rate, resources, tell};
use crate::common::Failure;

/// The resources that stay on offer.
const OFFERED: usize = 30 * MAX_LIST;

impl Bench {
    /// Grows the log to `events` events, then reports memory use and the time to read old aggregates.
    pub(super) async fn write_history(&self, events: u64) -> Result<(), Failure> {
        let (begun, mut offered, mut old) = (Instant::now(), Vec::new(), Vec::new());
        for from in (0..OFFERED).step_by(MAX_LIST) {
            let always_open = |nth| {
                let mut resource = resources::resource(nth);
                resource["availability_schedule"] = json!([]);
                resource["access_model"] = json!("open");
                resource
            };
            let batch = (from..from + MAX_LIST).map(always_open);
            offered.extend(self.create("resource_registered", batch).await?);
        }
        let mut round = 0;
        while self.hub.position() < events {
            let numbers = round * MAX_LIST..(round + 1) * MAX_LIST;
            let (ids, ending) = match round % 10 {
                0 => (
                    self.create("resource_registered", numbers.map(resources::resource))
                        .await?,
                    "withdrawn",
                ),
                1..4 => {
                    let needs =
                        numbers.map(|nth| json!({ "need": format!("{nth} sacks of flour") }));
                    (
                        self.create("mutual_aid_requested", needs).await?,
                        "withdrawn",
                    )
                }
                _ => {
                    let book = |nth| json!({ "resource_id": offered[nth % OFFERED], "period": upcoming(nth, 2) });
                    (
                        self.create("booking_requested", numbers.map(book)).await?,
                        "booking_cancelled",
                    )
                }
            };
            old.extend(ids.first());
            self.record(ending, ids.into_iter().map(|id| (Some(id), json!({}))))
                .await?;
            round += 1;
        }
        rate("events", self.hub.position() as usize, begun);
        self.projected().await?;
        if old.is_empty() {
            return Err(format!("the set-up alone takes more than {events} events").into());
        }
        let (mut lookups, mut lists) = (Vec::new(), Vec::new());
        let query: AggregateQuery =
            serde_json::from_value(json!({ "kind": "resource", "status": "withdrawn" }))?;
        for id in old.iter().step_by(old.len() / 200 + 1) {
            lookups.push(timed(|| self.hub.aggregate(&self.caller, *id))?);
            lists.push(timed(|| self.hub.aggregates(&self.caller, &query))?);
        }
        tell(
            "a closed aggregate",
            format_args!("p95 {:.2?}", percentile(lookups, 95)),
        );
        tell(
            "a page of closed aggregates",
            format_args!("p95 {:.2?}", percentile(lists, 95)),
        );
        tell("memory", format_args!("{}", memory()?));
        Ok(())
    }

    async fn create(
        &self,
        name: &str,
        data: impl Iterator<Item = Value>,
    ) -> Result<Vec<Uuid>, Failure> {
        self.record(name, data.map(|data| (None, data))).await
    }

    async fn record(
        &self,
        name: &str,
        facts: impl Iterator<Item = (Option<Uuid>, Value)>,
    ) -> Result<Vec<Uuid>, Failure> {
        let mut requests = Vec::new();
        for (id, data) in facts {
            let request = json!({ "event_type": name, "aggregate_id": id, "data": data });
            requests.push((Uuid::new_v4().to_string(), serde_json::from_value(request)?));
        }
        let events = self.hub.submit_all(&self.caller, requests).await?;
        Ok(events.iter().map(|event| event.aggregate_id).collect())
    }
}

fn timed<T, E>(work: impl FnOnce() -> Result<T, E>) -> Result<Duration, E> {
    let begun = Instant::now();
    work().map(|_| begun.elapsed())
}
