//! Reads and writes the rows of the log and its snapshots.

use std::collections::BTreeMap;

use folkmoot_commons::wire::EventQuery;
use folkmoot_commons::{Aggregate, Decided, Head};
use futures::TryStreamExt;
use serde_json::json;
use sqlx::any::AnyArguments;
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe, FromRow, Row};
use uuid::Uuid;

use super::commit::PreparedAppend;
use super::entry::{Entry, Metadata, Tip};
use super::index::Index;
use crate::database::{BulkInsert, ColumnType, Database, DatabaseError, Service, readers};
use crate::hash::digest;

/// The number of entries in a page of the log.
pub(crate) const PAGE_SIZE: usize = 1_000;
/// Selects the columns of an [`Entry`].
const SELECT: &str = "SELECT position, id, event_type, body, hash";
const LOG: [(&str, ColumnType); 8] = [
    ("position", ColumnType::Integer),
    ("id", ColumnType::Text),
    ("aggregate_id", ColumnType::Text),
    ("version", ColumnType::Integer),
    ("event_type", ColumnType::Text),
    ("readers", ColumnType::Text),
    ("body", ColumnType::Text),
    ("hash", ColumnType::Text),
];

const SNAPSHOTS: [(&str, ColumnType); 11] = [
    ("id", ColumnType::Integer),
    ("position", ColumnType::Integer),
    ("readers", ColumnType::Text),
    ("body", ColumnType::Text),
    ("resource_id", ColumnType::Text),
    ("starts", ColumnType::Integer),
    ("ends", ColumnType::Integer),
    ("kind", ColumnType::Text),
    ("status", ColumnType::Text),
    ("payments", ColumnType::Integer),
    ("disputed_id", ColumnType::Text),
];

/// The log's tables and the index of its event ids. Clones share both.
#[derive(Clone)]
pub(crate) struct Log {
    database: Database,
    /// Empty until a writer fills it.
    index: Index,
}

impl Log {
    pub(super) fn new(database: Database) -> Self {
        Self {
            database,
            index: Index::default(),
        }
    }

    pub(super) fn database(&self) -> &Database {
        &self.database
    }

    pub(super) fn index(&self) -> &Index {
        &self.index
    }

    /// Builds the statements that append events after a tip, and returns the new tip. Each event comes with its
    /// aggregate's index in the state.
    pub(super) fn prepare_append(
        &self,
        previous: Tip,
        all: &[(usize, Decided)],
    ) -> Result<(PreparedAppend, Tip), DatabaseError> {
        let (mut log, mut snapshots) = (
            BulkInsert::new("log", LOG),
            BulkInsert::replacing("snapshots", SNAPSHOTS),
        );
        let (mut tip, mut latest) = (previous.clone(), BTreeMap::new());
        for (index, Decided { event, aggregate }) in all {
            let body = serde_json::to_string(event)?;
            tip = tip.next(&digest(&body));
            log.push([
                &tip.position,
                &event.event_id,
                &event.aggregate_id,
                &event.version,
                &event.fact.name(),
                &readers(event.public, &event.participants),
                &body,
                &tip.hash,
            ]);
            latest.insert(index, (tip.position, aggregate));
        }
        for (index, (position, aggregate)) in latest {
            let [resource, starts, ends] =
                aggregate
                    .slot()
                    .map_or_else(Default::default, |(resource, time)| {
                        [
                            resource.to_string(),
                            time.start.timestamp().to_string(),
                            time.end.timestamp().to_string(),
                        ]
                    });
            let disputed = aggregate
                .dispute()
                .map(|one| one.complaint.about.to_string());
            snapshots.push([
                index,
                &position,
                &readers(aggregate.head.public, &aggregate.head.participants),
                &serde_json::to_string(aggregate)?,
                &resource,
                &starts,
                &ends,
                &aggregate.kind(),
                &aggregate.head.status,
                &aggregate.head.paid.len(),
                &disputed.unwrap_or_default(),
            ]);
        }
        let append = PreparedAppend::new(self.database.is_postgres(), previous, log, snapshots);
        Ok((append, tip))
    }

    /// Passes the aggregates that changed after a position to `take`, in batches and with their places, oldest first.
    /// Returns the position that they reflect.
    pub async fn snapshots(
        &self,
        mut position: u64,
        mut take: impl FnMut(Vec<(usize, Aggregate)>),
    ) -> Result<u64, DatabaseError> {
        let (is_whole, mut batch) = (position == 0, Vec::new());
        // Sort a part in memory, because `ORDER BY id` makes the database scan the whole table.
        let query = sqlx::query_as::<_, (i64, i64, String)>(if is_whole {
            "SELECT id, position, body FROM snapshots WHERE position + 0 > $1 ORDER BY id"
        } else {
            "SELECT id, position, body FROM snapshots WHERE position > $1"
        });
        let mut rows =
            (query.bind(position.cast_signed())).fetch(self.database.pool(Service::Events));
        while let Some((place, at, body)) = rows.try_next().await? {
            position = position.max(at.cast_unsigned());
            batch.push((place as usize, serde_json::from_slice(body.as_bytes())?));
            if is_whole && batch.len() == PAGE_SIZE {
                take(std::mem::take(&mut batch));
            }
        }
        batch.sort_unstable_by_key(|(place, _)| *place);
        take(batch);
        Ok(position)
    }

    /// Returns the places and heads of the aggregates that have proofs, and last changed between two positions.
    pub(crate) async fn heads_with_proofs(
        &self,
        after: u64,
        until: u64,
    ) -> Result<Vec<(usize, Head)>, DatabaseError> {
        let query = sqlx::query_as::<_, (i64, String)>(
            "SELECT id, body FROM snapshots WHERE position > $1 AND position <= $2 AND body LIKE $3",
        );
        let query = query
            .bind(to_i64(after))
            .bind(to_i64(until))
            .bind(r#"%"proofs":[{%"#);
        let rows = query
            .fetch_all(self.database.read_pool(Service::Events))
            .await?;
        rows.into_iter()
            .map(|(place, body)| Ok((place as usize, serde_json::from_slice(body.as_bytes())?)))
            .collect()
    }

    /// Returns the tip at a position, or at the end of the log if that comes first.
    pub(crate) async fn tip_at(&self, position: u64) -> Result<Tip, DatabaseError> {
        let query = sqlx::query_as(AssertSqlSafe(format!(
            "{SELECT} FROM log WHERE position <= $1 ORDER BY position DESC LIMIT 1"
        )));
        let found = query
            .bind(to_i64(position))
            .fetch_optional(self.database.pool(Service::Feeds))
            .await?;
        Ok(found.as_ref().map(Entry::tip).unwrap_or_default())
    }

    /// Returns the indexed events with these ids.
    pub async fn find(&self, ids: &[Uuid]) -> Result<Vec<Entry>, DatabaseError> {
        let (positions, _) = self.index.find(&self.database, ids).await?;
        if positions.is_empty() {
            return Ok(Vec::new());
        }
        let statement = format!(
            "{SELECT} FROM log WHERE position {}",
            self.database.in_array(1, ColumnType::Integer)
        );
        Ok(sqlx::query_as(AssertSqlSafe(statement))
            .bind(json!(positions).to_string())
            .fetch_all(self.database.pool(Service::Feeds))
            .await?)
    }

    /// Returns the event that gave an aggregate this version.
    pub async fn version(
        &self,
        aggregate: Uuid,
        version: u32,
    ) -> Result<Option<Entry>, DatabaseError> {
        let statement = format!("{SELECT} FROM {} WHERE version = $1", self.streams(2));
        let query = sqlx::query(AssertSqlSafe(statement)).bind(i64::from(version));
        let found = self
            .bind_streams(query, &[aggregate])
            .await?
            .fetch_optional(self.database.pool(Service::Feeds))
            .await?;
        Ok(found.as_ref().map(Entry::from_row).transpose()?)
    }

    /// Returns the next page of the whole log.
    pub async fn page(&self, after: u64) -> Result<Vec<Entry>, DatabaseError> {
        self.entries(
            None,
            &EventQuery {
                after: Some(after),
                ..EventQuery::default()
            },
            &[],
            PAGE_SIZE,
        )
        .await
    }

    /// Returns the [`Metadata`] of each entry in the next page.
    pub(super) async fn metadata(&self, after: u64) -> Result<Vec<Metadata>, DatabaseError> {
        let query = sqlx::query_as(
            "SELECT id, aggregate_id, version, event_type, readers FROM log WHERE position > $1 ORDER BY position LIMIT $2",
        );
        let query = query.bind(to_i64(after)).bind(to_i64(PAGE_SIZE as u64));
        Ok(query.fetch_all(self.database.pool(Service::Feeds)).await?)
    }

    /// Returns matching events, optionally limited to those that `reader` may read and to some aggregates.
    pub async fn entries(
        &self,
        reader: Option<Uuid>,
        query: &EventQuery,
        aggregates: &[Uuid],
        limit: usize,
    ) -> Result<Vec<Entry>, DatabaseError> {
        // Use separate statements, so that each can use its own index.
        let source = match aggregates {
            [] => "log".to_owned(),
            _ => self.streams(5),
        };
        let of_type = match query.event_type {
            Some(_) if aggregates.is_empty() => "event_type = $2",
            _ => "$2 IN ('', event_type)",
        };
        let statement = format!(
            "{SELECT} FROM {source} WHERE position > $1 AND {of_type} AND (readers = '*' OR readers LIKE $3) ORDER BY position LIMIT $4"
        );
        // Fetch the page as one text with a line for each event. The driver's cost per row would otherwise dominate.
        let statement = format!(
            "SELECT coalesce(string_agg(concat_ws(' ', position, id, event_type, hash, body), '\n'), '') FROM ({statement}) AS page"
        );
        let mut page = sqlx::query(AssertSqlSafe(statement))
            .bind(to_i64(query.after.unwrap_or(0)))
            .bind(query.event_type.as_deref().unwrap_or_default())
            .bind(reader.map_or_else(|| "%".to_owned(), |id| format!("%{id}%")))
            .bind(to_i64(limit as u64));
        if !aggregates.is_empty() {
            page = self.bind_streams(page, aggregates).await?;
        }
        let mut transaction = self.database.begin_read(reader).await?;
        let lines: String = page.fetch_one(transaction.connection()).await?.try_get(0)?;
        transaction.commit().await?;
        let mut found: Vec<_> = lines
            .lines()
            .map(Entry::from_line)
            .collect::<Result<_, _>>()?;
        found.sort_by_key(|entry| entry.position);
        Ok(found)
    }

    /// Returns a subquery for the events of some aggregates. [`Self::bind_streams`] binds its three parameters,
    /// starting at `parameter`.
    ///
    /// The [`Index`] finds each stream's first event, and an ordinary index finds the rest. The subquery stops where the
    /// [`Index`] does, so that no stream lacks its first event.
    fn streams(&self, parameter: usize) -> String {
        let firsts = self.database.in_array(parameter, ColumnType::Integer);
        let (named, end) = (
            self.database.in_array(parameter + 1, ColumnType::Text),
            parameter + 2,
        );
        // Without `+ 0`, PostgreSQL mistakes the bound for a narrow range and scans the whole log with it.
        format!(
            "(SELECT * FROM log WHERE aggregate_id = id AND position {firsts} AND aggregate_id {named} UNION ALL SELECT * FROM log WHERE aggregate_id <> id AND aggregate_id {named} AND position + 0 <= ${end}) AS streams"
        )
    }

    async fn bind_streams<'q>(
        &self,
        query: Query<'q, Any, AnyArguments>,
        aggregates: &[Uuid],
    ) -> Result<Query<'q, Any, AnyArguments>, DatabaseError> {
        let (firsts, end) = self.index.find(&self.database, aggregates).await?;
        Ok(query
            .bind(json!(firsts).to_string())
            .bind(json!(aggregates).to_string())
            .bind(to_i64(end)))
    }
}

fn to_i64(number: u64) -> i64 {
    number.try_into().unwrap_or(i64::MAX)
}
