//! The chain of hashed events, and the snapshots that are written with it.

use std::collections::BTreeMap;

use folkmoot_commons::wire::{EventQuery, Logged};
use folkmoot_commons::{Aggregate, Decided, Event};
use futures::TryStreamExt;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};
use sqlx::any::AnyRow;
use sqlx::{AssertSqlSafe, FromRow};
use uuid::Uuid;

use crate::bulk::{Bulk, Statements, Type};
use crate::database::{Database, DatabaseError, Service, readers};

/// Entries that are read at once.
pub(crate) const PAGE: usize = 1_000;
const SELECT: &str = "SELECT position, id, event_type, body, hash FROM log";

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

impl Database {
    /// What appends events behind a tip, each with its aggregate's place in the state; and the tip afterwards.
    pub fn appendix(
        &self,
        mut tip: Tip,
        all: &[(usize, Decided)],
    ) -> Result<(Statements, Tip), DatabaseError> {
        let (mut log, mut snapshots) = (
            Bulk::new("log", LOG),
            Bulk::replacing("snapshots", SNAPSHOTS),
        );
        let mut latest = BTreeMap::new();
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
        Ok((self.prepare(log, snapshots), tip))
    }

    /// The aggregates that changed behind a position, oldest first, and the tip that they are of.
    pub async fn snapshots(
        &self,
        mut position: u64,
    ) -> Result<(Vec<Aggregate>, Tip), DatabaseError> {
        let mut all = Vec::new();
        let query = sqlx::query_as::<_, (i64, String)>(
            "SELECT position, body FROM snapshots WHERE position > $1 ORDER BY id",
        );
        let mut rows = query
            .bind(position.cast_signed())
            .fetch(self.of(Service::Events));
        while let Some((at, body)) = rows.try_next().await? {
            position = position.max(at.cast_unsigned());
            all.push(serde_json::from_str(&body)?);
        }
        Ok((all, self.tip_at(position).await?))
    }

    /// The tip at a position, or the last if the log is shorter.
    pub async fn tip_at(&self, position: u64) -> Result<Tip, DatabaseError> {
        let query = sqlx::query_as(AssertSqlSafe(format!(
            "{SELECT} WHERE position <= $1 ORDER BY position DESC LIMIT 1"
        )));
        let found = query
            .bind(signed(position))
            .fetch_optional(self.of(Service::Feeds))
            .await?;
        Ok(found.as_ref().map(Entry::tip).unwrap_or_default())
    }

    /// The events of these ids that there are, with the one at a position and the one behind it.
    pub async fn known(
        &self,
        service: Service,
        ids: &[Uuid],
        position: u64,
    ) -> Result<Vec<Entry>, DatabaseError> {
        let statement = format!(
            "{SELECT} WHERE id {} UNION ALL {SELECT} WHERE position BETWEEN $2 AND $2 + 1",
            self.among()
        );
        Ok(sqlx::query_as(AssertSqlSafe(statement))
            .bind(serde_json::to_string(ids)?)
            .bind(signed(position))
            .fetch_all(self.of(service))
            .await?)
    }

    /// Whether there is an event of this id.
    pub async fn has(&self, id: Uuid) -> Result<bool, DatabaseError> {
        let found = sqlx::query("SELECT 1 FROM log WHERE id = $1").bind(id.to_string());
        Ok(found
            .fetch_optional(self.of(Service::Feeds))
            .await?
            .is_some())
    }

    /// A stream's event of a version.
    pub async fn version(
        &self,
        aggregate: Uuid,
        version: u32,
    ) -> Result<Option<Entry>, DatabaseError> {
        let query = sqlx::query_as(AssertSqlSafe(format!(
            "{SELECT} WHERE {} AND version = $2",
            of_streams("= $1")
        )));
        Ok(query
            .bind(aggregate.to_string())
            .bind(i64::from(version))
            .fetch_optional(self.of(Service::Feeds))
            .await?)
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

    /// What a cooperative may read, or all; of some aggregates, or of any.
    pub async fn entries(
        &self,
        reader: Option<Uuid>,
        query: &EventQuery,
        aggregates: &[Uuid],
        limit: usize,
    ) -> Result<Vec<Entry>, DatabaseError> {
        // a statement of its own for each, so that each uses its index
        let about = match aggregates {
            [] => "$1 = '[]'".to_owned(),
            _ => of_streams(self.among()),
        };
        let statement = format!(
            "{SELECT} WHERE {about} AND position > $2 AND $3 IN ('', event_type) AND (readers = '*' OR readers LIKE $4) ORDER BY position LIMIT $5"
        );
        // as one text, a line each: a row costs the driver more than all else that is done with it
        let statement = format!(
            "SELECT coalesce(string_agg(concat_ws(' ', position, id, event_type, hash, body), '\n'), '') FROM ({statement}) AS page"
        );
        let mut reading = self.read(reader).await?;
        let lines: String = sqlx::query_scalar(AssertSqlSafe(statement))
            .bind(json!(aggregates).to_string())
            .bind(signed(query.after.unwrap_or(0)))
            .bind(query.event_type.as_deref().unwrap_or_default())
            .bind(reader.map_or_else(|| "%".to_owned(), |id| format!("%{id}%")))
            .bind(signed(limit as u64))
            .fetch_one(&mut *reading.db)
            .await?;
        reading.commit().await?;
        let mut found: Vec<_> = lines
            .lines()
            .map(Entry::of_line)
            .collect::<Result<_, _>>()?;
        found.sort_by_key(|entry| entry.position);
        Ok(found)
    }
}

/// A test of `aggregate_id`, put so that the indexes are used.
fn of_streams(test: &str) -> String {
    format!("(aggregate_id = id AND id {test} OR aggregate_id <> id AND aggregate_id {test})")
}

fn signed(number: u64) -> i64 {
    number.try_into().unwrap_or(i64::MAX)
}
