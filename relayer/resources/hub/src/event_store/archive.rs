//! Reads evicted aggregates from their snapshots.
//!
//! The rules and their callers are synchronous, so the queries run on a thread with connections of its own. They then make
//! progress even if the caller blocks the only thread of its runtime.

use std::collections::HashSet;
use std::sync::{Mutex, OnceLock, PoisonError, mpsc};
use std::time::{Duration, Instant};

use folkmoot_commons::{Aggregate, Archive, Kind, Refusal, Status};
use folkmoot_journal::Location;
use serde_json::json;
use sqlx::AssertSqlSafe;
use tokio::runtime::{Builder, Runtime};
use uuid::Uuid;

use super::index::Index;
use crate::blocking::offload;
use crate::database::{ColumnType, Database, DatabaseError, Service};

/// A lookup holds the state's lock, so it gives up early.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(3);
const LIST_TIMEOUT: Duration = Duration::from_secs(120);

/// Snapshots as they are stored, and parsed. Each comes with its place.
type Rows = Vec<(i64, String)>;
type Found = Vec<(usize, Aggregate)>;

/// Selects the aggregates to list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Filter {
    /// The aggregates of a kind, or only those with a status.
    Kind(Kind, Option<Status>),
    /// The aggregates for which a payment was made.
    WithPayments,
}

impl Filter {
    pub(crate) fn matches(self, one: &Aggregate) -> bool {
        match self {
            Self::Kind(kind, status) => {
                one.kind() == kind && status.is_none_or(|status| one.head.status == status)
            }
            Self::WithPayments => !one.head.paid.is_empty(),
        }
    }

    fn sql(self) -> String {
        match self {
            Self::Kind(kind, None) => format!("kind = '{kind}'"),
            Self::Kind(kind, Some(status)) => format!("kind = '{kind}' AND status = '{status}'"),
            Self::WithPayments => "payments > 0".to_owned(),
        }
    }
}

/// Where a list starts.
#[derive(Clone, Copy)]
pub(crate) enum Start {
    /// Oldest first, from the beginning or after the aggregate at this place.
    After(Option<usize>),
    /// Newest first.
    Newest,
}

pub(super) struct Snapshots {
    location: Location,
    index: Index,
    /// Started by the first query.
    worker: OnceLock<Worker>,
    /// When a lookup last timed out.
    timed_out_at: Mutex<Option<Instant>>,
}

struct Worker {
    runtime: Runtime,
    lookups: Database,
    /// Separate connections, so that long exports can't delay lookups.
    lists: Database,
}

impl Worker {
    fn start(location: &Location) -> Result<Self, DatabaseError> {
        let mut builder = Builder::new_multi_thread();
        builder
            .worker_threads(1)
            .thread_name("archive")
            .enable_all();
        let runtime = builder.build().map_err(sqlx::Error::Io)?;
        let entered = runtime.enter();
        let opened = Database::open(location).and_then(|one| Ok((one, Database::open(location)?)));
        drop(entered);
        match opened {
            Ok((lookups, lists)) => Ok(Self {
                runtime,
                lookups,
                lists,
            }),
            Err(error) => {
                runtime.shutdown_background();
                Err(error)
            }
        }
    }

    /// Dropping a runtime would block, which panics inside another runtime.
    fn stop(self) {
        self.runtime.shutdown_background();
    }

    /// Waits for a query, and parses its rows on the caller's thread. Returns `None` after a timeout.
    fn run(
        &self,
        timeout: Duration,
        query: impl Future<Output = Result<Rows, DatabaseError>> + Send + 'static,
    ) -> Option<Result<Found, DatabaseError>> {
        let (reply, answer) = mpsc::sync_channel(1);
        let task = self
            .runtime
            .spawn(async move { drop(reply.send(query.await)) });
        let parse = |(place, body): (i64, String)| {
            Ok((place as usize, serde_json::from_slice(body.as_bytes())?))
        };
        offload(|| {
            let rows = answer
                .recv_timeout(timeout)
                .inspect_err(|_| task.abort())
                .ok()?;
            Some(rows.and_then(|rows| rows.into_iter().map(parse).collect()))
        })
    }
}

impl Snapshots {
    pub fn new(location: Location, index: Index) -> Self {
        Self {
            location,
            index,
            worker: OnceLock::new(),
            timed_out_at: Mutex::default(),
        }
    }

    /// Returns up to `limit` aggregates before the place `end`, optionally only those that the cooperative `reader` may
    /// read.
    pub fn list(
        &self,
        filter: Filter,
        reader: Option<Uuid>,
        (start, end): (Start, usize),
        limit: usize,
    ) -> Result<Found, Refusal> {
        let (from, order) = match start {
            Start::After(place) => (place.map_or(0, |place| place + 1), "ASC"),
            Start::Newest => (0, "DESC"),
        };
        let readers = reader.map(|id| format!("AND (readers = '*' OR readers LIKE '%{id}%')"));
        let (filter, readers) = (filter.sql(), readers.unwrap_or_default());
        let limit = i64::try_from(limit).unwrap_or(i64::MAX);
        self.list_where(format!(
            "{filter} AND id >= {from} AND id < {end} {readers} ORDER BY id {order} LIMIT {limit}"
        ))
    }

    fn list_where(&self, condition: String) -> Result<Found, Refusal> {
        let worker = self.worker()?;
        let database = worker.lists.clone();
        let found = worker.run(LIST_TIMEOUT, async move {
            select(&database, &condition, &[]).await
        });
        Ok(found.unwrap_or_else(timed_out)?)
    }

    /// Runs a query for a caller that holds the state's lock.
    fn look_up<Q>(&self, query: impl FnOnce(Database) -> Q) -> Result<Found, Refusal>
    where
        Q: Future<Output = Result<Rows, DatabaseError>> + Send + 'static,
    {
        let timed_out_at = || {
            self.timed_out_at
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        // During an outage, a batch then waits for one timeout and not for one in each lookup.
        if timed_out_at().is_some_and(|at| at.elapsed() < LOOKUP_TIMEOUT) {
            return Ok(timed_out()?);
        }
        let worker = self.worker()?;
        let found = worker.run(LOOKUP_TIMEOUT, query(worker.lookups.clone()));
        Ok(found.unwrap_or_else(|| {
            *timed_out_at() = Some(Instant::now());
            timed_out()
        })?)
    }

    fn worker(&self) -> Result<&Worker, DatabaseError> {
        if let Some(worker) = self.worker.get() {
            return Ok(worker);
        }
        // Another thread may start one meanwhile.
        (self.worker.set(Worker::start(&self.location)?)).unwrap_or_else(Worker::stop);
        self.worker()
    }
}

impl Drop for Snapshots {
    fn drop(&mut self) {
        if let Some(worker) = self.worker.take() {
            worker.stop();
        }
    }
}

impl Archive for Snapshots {
    fn find(&self, ids: &[Uuid]) -> Result<Found, Refusal> {
        let mut found =
            self.look_up(|database| snapshots_of(database, self.index.clone(), ids.to_vec()))?;
        let wanted: HashSet<_> = ids.iter().collect();
        found.retain(|(_, one)| wanted.contains(&one.head.id));
        Ok(found)
    }

    fn disputes(&self, about: Uuid) -> Result<Found, Refusal> {
        self.look_up(move |database| async move {
            select(&database, "disputed_id = $1", &[about.to_string()]).await
        })
    }

    fn all(&self) -> Result<Found, Refusal> {
        self.list_where("true ORDER BY id".to_owned())
    }
}

fn timed_out() -> Result<Found, DatabaseError> {
    Err(sqlx::Error::PoolTimedOut.into())
}

/// A stream has the id of its first event, unless it is a member's. Its snapshot has the position of its last.
async fn snapshots_of(
    database: Database,
    index: Index,
    ids: Vec<Uuid>,
) -> Result<Rows, DatabaseError> {
    if !ids.iter().any(|id| index.may_exist(*id)) {
        return Ok(Vec::new());
    }
    let (firsts, _) = index.find(&database, &ids).await?;
    let condition = format!(
        "position IN (SELECT position FROM log WHERE position {} UNION ALL \
         SELECT position FROM log WHERE aggregate_id <> id AND aggregate_id {})",
        database.in_array(1, ColumnType::Integer),
        database.in_array(2, ColumnType::Text)
    );
    select(
        &database,
        &condition,
        &[json!(firsts).to_string(), json!(ids).to_string()],
    )
    .await
}

async fn select(
    database: &Database,
    condition: &str,
    parameters: &[String],
) -> Result<Rows, DatabaseError> {
    let mut query = sqlx::query_as(AssertSqlSafe(format!(
        "SELECT id, body FROM snapshots WHERE {condition}"
    )));
    for parameter in parameters {
        query = query.bind(parameter);
    }
    Ok(query.fetch_all(database.read_pool(Service::Events)).await?)
}
