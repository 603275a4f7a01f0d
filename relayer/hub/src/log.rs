//! The chain of hashed events, and the snapshots that are written with it.

use std::collections::BTreeMap;

use folkmoot_commons::wire::{EventQuery, Logged};
use folkmoot_commons::{Aggregate, Decided, Event};
use futures::TryStreamExt;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};
use sqlx::any::{AnyArguments, AnyRow};
use sqlx::query::Query;
use sqlx::{Any, AssertSqlSafe, FromRow, Row};
use uuid::Uuid;

use crate::bulk::{Bulk, Statements};
use crate::database::{Database, DatabaseError, Service, Type, readers};

/// Entries that are read at once.
pub(crate) const PAGE: usize = 1_000;
/// What an [`Entry`] is read from.
const SELECT: &str = "SELECT position, id, event_type, body, hash";

const LOG: [(&str, Type); 8] = [
    ("position", Type::Integer),
    ("id", Type::Text),
    ("aggregate_id", Type::Text),
    ("version", Type::Integer),
    ("event_type", Type::Text),
    ("readers", Type::Text),
    ("body", Type::Text),
    ("hash", Type::Text),
];
const SNAPSHOTS: [(&str, Type); 7] = [
    ("id", Type::Integer),
    ("position", Type::Integer),
    ("readers", Type::Text),
    ("body", Type::Text),
    ("resource_id", Type::Text),
    ("starts", Type::Integer),
    ("ends", Type::Integer),
];

/// An event as it is kept.
#[derive(Clone, Debug)]
pub struct Entry {
    /// Its number in this server's log, from 1 and without gaps.
    pub position: u64,
    /// The event's id.
    pub id: String,
    /// Its type.
    pub event_type: String,
    /// The [`Event`] as JSON: the very bytes that were hashed.
    pub body: String,
    /// The log's hash up to it, in hex.
    pub hash: String,
}

impl FromRow<'_, AnyRow> for Entry {
    fn from_row(row: &AnyRow) -> Result<Self, sqlx::Error> {
        let (position, id, event_type, body, hash) = FromRow::from_row(row)?;
        Ok(Self {
            position: i64::cast_unsigned(position),
            id,
            event_type,
            body,
            hash,
        })
    }
}

impl Entry {
    fn of_line(line: &str) -> Result<Self, DatabaseError> {
        let mut words = line.splitn(5, ' ');
        let mut next = || words.next().unwrap_or_default().to_owned();
        Ok(Self {
            position: serde_json::from_str(&next())?,
            id: next(),
            event_type: next(),
            hash: next(),
            body: next(),
        })
    }

    /// What it says.
    ///
    /// # Errors
    /// It is no event.
    pub fn event(&self) -> Result<Event, DatabaseError> {
        Ok(serde_json::from_str(&self.body)?)
    }

    pub(crate) fn logged(self) -> Result<Logged, DatabaseError> {
        Ok(Logged {
            event: self.event()?,
            position: self.position,
            hash: self.hash,
        })
    }

    pub(crate) fn tip(&self) -> Tip {
        Tip {
            position: self.position,
            hash: self.hash.clone(),
        }
    }
}

/// The end of a log, or of a part of it. Before the first event the hash is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Tip {
    pub position: u64,
    pub hash: String,
}

impl Tip {
    /// Behind one more event, of which it needs only the digest.
    pub fn then(&self, digest_of_body: &str) -> Self {
        Self {
            position: self.position + 1,
            hash: digest(&[&self.hash, digest_of_body].concat()),
        }
    }
}

/// A sha-256, in hex.
pub(crate) fn digest(text: &str) -> String {
    format!("{:x}", Sha256::digest(text))
}

/// What the log has beside an event, unhashed, to find it and to tell who may read it: id, stream, version, type and readers.
pub(crate) type Label = (String, String, i64, String, String);

pub(crate) fn label(event: &Event) -> Label {
    (
        event.event_id.to_string(),
        event.aggregate_id.to_string(),
        event.version.into(),
        event.fact.name().to_owned(),
        readers(event.public, &event.participants),
    )
}

impl Database {
    /// What appends events behind a tip, each with its aggregate's place in the state; and the tip afterwards.
    pub fn appendix(
        &self,
        behind: Tip,
        all: &[(usize, Decided)],
    ) -> Result<(Statements, Tip), DatabaseError> {
        let (mut log, mut snapshots) = (
            Bulk::new("log", LOG),
            Bulk::replacing("snapshots", SNAPSHOTS),
        );
        let (mut tip, mut latest) = (behind.clone(), BTreeMap::new());
        for (place, Decided { event, aggregate }) in all {
            let body = serde_json::to_string(event)?;
            tip = tip.then(&digest(&body));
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
            latest.insert(place, (tip.position, aggregate));
        }
        for (place, (position, aggregate)) in latest {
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
            snapshots.push([
                place,
                &position,
                &readers(aggregate.head.public, &aggregate.head.participants),
                &serde_json::to_string(aggregate)?,
                &resource,
                &starts,
                &ends,
            ]);
        }
        Ok((self.prepare(behind, log, snapshots), tip))
    }

    /// The aggregates that changed behind a position, oldest first, and the tip that they are of.
    pub async fn snapshots(
        &self,
        mut position: u64,
    ) -> Result<(Vec<Aggregate>, Tip), DatabaseError> {
        let mut all = Vec::new();
        // sorted here: to order them by id, a database would read all
        let query = sqlx::query_as::<_, (i64, i64, String)>(
            "SELECT id, position, body FROM snapshots WHERE position > $1",
        );
        let mut rows = query
            .bind(position.cast_signed())
            .fetch(self.of(Service::Events));
        while let Some((place, at, body)) = rows.try_next().await? {
            position = position.max(at.cast_unsigned());
            all.push((place, serde_json::from_str(&body)?));
        }
        all.sort_unstable_by_key(|(place, _)| *place);
        let all = all.into_iter().map(|(_, one)| one).collect();
        Ok((all, self.tip_at(position).await?))
    }

    /// The tip at a position, or the last if the log is shorter.
    pub async fn tip_at(&self, position: u64) -> Result<Tip, DatabaseError> {
        let query = sqlx::query_as(AssertSqlSafe(format!(
            "{SELECT} FROM log WHERE position <= $1 ORDER BY position DESC LIMIT 1"
        )));
        let found = query
            .bind(signed(position))
            .fetch_optional(self.of(Service::Feeds))
            .await?;
        Ok(found.as_ref().map(Entry::tip).unwrap_or_default())
    }

    /// The ids of the events behind a position and up to another, in order and each with its position.
    pub async fn ids(&self, after: u64, until: u64) -> Result<Vec<(Uuid, u64)>, DatabaseError> {
        let query = sqlx::query_as::<_, (String, i64)>(
            "SELECT id, position FROM log WHERE position > $1 AND position <= $2 ORDER BY position",
        );
        let rows = query
            .bind(signed(after))
            .bind(signed(until))
            .fetch(self.of(Service::Events));
        let ids = rows.and_then(async |(id, position)| {
            let id = Uuid::try_parse(&id).map_err(|error| sqlx::Error::Decode(error.into()))?;
            Ok((id, position.cast_unsigned()))
        });
        Ok(ids.try_collect().await?)
    }

    /// The events of these ids that the index has. Where it has none, as it is with new commands, the database is not asked.
    pub async fn known(&self, ids: &[Uuid]) -> Result<Vec<Entry>, DatabaseError> {
        let (positions, _) = self.index.find(ids);
        if positions.is_empty() {
            return Ok(Vec::new());
        }
        let statement = format!(
            "{SELECT} FROM log WHERE position {}",
            self.among(1, Type::Integer)
        );
        Ok(sqlx::query_as(AssertSqlSafe(statement))
            .bind(json!(positions).to_string())
            .fetch_all(self.of(Service::Feeds))
            .await?)
    }

    /// A stream's event of a version.
    pub async fn version(
        &self,
        aggregate: Uuid,
        version: u32,
    ) -> Result<Option<Entry>, DatabaseError> {
        let statement = format!("{SELECT} FROM {} WHERE version = $1", self.streams(2));
        let query = sqlx::query(AssertSqlSafe(statement)).bind(i64::from(version));
        let found = self
            .of_streams(query, &[aggregate])
            .fetch_optional(self.of(Service::Feeds))
            .await?;
        Ok(found.as_ref().map(Entry::from_row).transpose()?)
    }

    /// The next page of the whole log.
    pub async fn page(&self, after: u64) -> Result<Vec<Entry>, DatabaseError> {
        self.entries(
            None,
            &EventQuery {
                after: Some(after),
                ..EventQuery::default()
            },
            &[],
            PAGE,
        )
        .await
    }

    /// Each [`Label`] of that page.
    pub async fn labels(&self, after: u64) -> Result<Vec<Label>, DatabaseError> {
        let query = sqlx::query_as(
            "SELECT id, aggregate_id, version, event_type, readers FROM log WHERE position > $1 ORDER BY position LIMIT $2",
        );
        let query = query.bind(signed(after)).bind(signed(PAGE as u64));
        Ok(query.fetch_all(self.of(Service::Feeds)).await?)
    }

    /// What a cooperative may read, or all; of some aggregates, or of any.
    pub async fn entries(
        &self,
        reader: Option<Uuid>,
        query: &EventQuery,
        aggregates: &[Uuid],
        limit: usize,
    ) -> Result<Vec<Entry>, DatabaseError> {
        // a statement of its own for each, so that each uses its index
        let source = match aggregates {
            [] => "log".to_owned(),
            _ => self.streams(5),
        };
        let statement = format!(
            "{SELECT} FROM {source} WHERE position > $1 AND $2 IN ('', event_type) AND (readers = '*' OR readers LIKE $3) ORDER BY position LIMIT $4"
        );
        // as one text, a line each: a row costs the driver more than all else that is done with it
        let statement = format!(
            "SELECT coalesce(string_agg(concat_ws(' ', position, id, event_type, hash, body), '\n'), '') FROM ({statement}) AS page"
        );
        let mut page = sqlx::query(AssertSqlSafe(statement))
            .bind(signed(query.after.unwrap_or(0)))
            .bind(query.event_type.as_deref().unwrap_or_default())
            .bind(reader.map_or_else(|| "%".to_owned(), |id| format!("%{id}%")))
            .bind(signed(limit as u64));
        if !aggregates.is_empty() {
            page = self.of_streams(page, aggregates);
        }
        let mut reading = self.read(reader).await?;
        let lines: String = page.fetch_one(&mut *reading.db).await?.try_get(0)?;
        reading.commit().await?;
        let mut found: Vec<_> = lines
            .lines()
            .map(Entry::of_line)
            .collect::<Result<_, _>>()?;
        found.sort_by_key(|entry| entry.position);
        Ok(found)
    }

    /// A table of the events of some streams, which [`Database::of_streams`] gives as three parameters from this one on. A
    /// stream's first event is found by the index in memory, the others by that on disk. It ends where the one in memory does,
    /// so that no stream lacks its first.
    fn streams(&self, parameter: usize) -> String {
        let firsts = self.among(parameter, Type::Integer);
        let (named, end) = (self.among(parameter + 1, Type::Text), parameter + 2);
        // without `+ 0` PostgreSQL takes the end for a narrow range, and reads the whole log by it
        format!(
            "(SELECT * FROM log WHERE aggregate_id = id AND position {firsts} AND aggregate_id {named} UNION ALL SELECT * FROM log WHERE aggregate_id <> id AND aggregate_id {named} AND position + 0 <= ${end}) AS streams"
        )
    }

    fn of_streams<'q>(
        &self,
        query: Query<'q, Any, AnyArguments>,
        aggregates: &[Uuid],
    ) -> Query<'q, Any, AnyArguments> {
        let (firsts, end) = self.index.find(aggregates);
        query
            .bind(json!(firsts).to_string())
            .bind(json!(aggregates).to_string())
            .bind(signed(end))
    }
}

fn signed(number: u64) -> i64 {
    number.try_into().unwrap_or(i64::MAX)
}
