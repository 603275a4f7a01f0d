//! Finds an event's position by its id.
//!
//! Ids are hashes, so an ordinary index would rewrite a random page for almost every event. The newest ids are therefore
//! kept in memory, and move to the table `event_ids` in sorted batches.

use std::collections::HashMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use futures::TryStreamExt;
use serde_json::json;
use sqlx::AssertSqlSafe;
use uuid::Uuid;

use super::id_filter::IdFilter;
use crate::database::{ColumnType, Database, DatabaseError, Service};

/// Only the writer adds to the index. It can lag the log just after a commit, or when another process has appended.
#[derive(Clone, Default)]
pub(super) struct Index(Arc<RwLock<Recent>>);

/// The events after position `start`, up to `end`. The table has all earlier ones.
#[derive(Default)]
struct Recent {
    positions: HashMap<Uuid, u64>,
    start: u64,
    end: u64,
    /// Every id up to `end`, including those in the table, and the ids of retired aggregates.
    all: IdFilter,
}

impl Index {
    fn read(&self) -> RwLockReadGuard<'_, Recent> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Recent> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds the next events' ids and positions, in log order.
    pub fn extend(&self, events: impl IntoIterator<Item = (Uuid, u64)>) {
        let mut recent = self.write();
        for (id, position) in events {
            recent.positions.insert(id, position);
            recent.all.insert(id);
            recent.end = position;
        }
    }

    /// Makes [`Self::may_exist`] true for an aggregate. A member needs this, because its id is not that of an event.
    pub(crate) fn add_aggregate(&self, id: Uuid) {
        self.write().all.insert(id);
    }

    /// False means that no indexed event and no evicted aggregate has this id.
    pub fn may_exist(&self, id: Uuid) -> bool {
        self.read().all.may_contain(id)
    }

    /// Indexes the events up to a position that another process, or an earlier run, has appended.
    pub async fn catch_up(&self, database: &Database, until: u64) -> Result<(), DatabaseError> {
        let pool = database.pool(Service::Feeds);
        let stored = sqlx::query_scalar("SELECT position FROM event_ids WHERE id = ''");
        let stored: Option<i64> = stored.fetch_optional(pool).await?;
        let stored = stored.unwrap_or(0).cast_unsigned().min(until);
        let after = self.read().end;
        let query = sqlx::query_as::<_, (String, i64)>(
            "SELECT id, position FROM log WHERE position > $1 AND position <= $2 ORDER BY position",
        );
        let mut rows = query
            .bind(after.cast_signed())
            .bind(until.cast_signed())
            .fetch(pool);
        while let Some((id, position)) = rows.try_next().await? {
            let id = Uuid::try_parse(&id).map_err(|error| sqlx::Error::Decode(error.into()))?;
            match position.cast_unsigned() {
                position if position <= stored => self.write().all.insert(id),
                position => {
                    self.forget_until(stored);
                    self.extend([(id, position)]);
                }
            }
        }
        self.forget_until(stored);
        Ok(())
    }

    /// Moves the ids in memory to the table, if there are more than `keep`.
    pub async fn flush(&self, database: &Database, keep: usize) -> Result<(), DatabaseError> {
        let (start, end) = {
            let recent = self.read();
            (recent.start, recent.end)
        };
        if end.saturating_sub(start) <= keep as u64 {
            return Ok(());
        }
        // One statement, so that the marker never gets ahead of the ids.
        sqlx::query(
            "INSERT INTO event_ids (id, position) SELECT id, position FROM \
             (SELECT id, position FROM log WHERE position > $1 AND position <= $2 UNION ALL SELECT '', $2) AS batch \
             WHERE true ORDER BY id ON CONFLICT (id) DO UPDATE SET position = excluded.position \
             WHERE excluded.position > event_ids.position",
        )
        .bind(start.cast_signed())
        .bind(end.cast_signed())
        .execute(database.pool(Service::Events))
        .await?;
        self.forget_until(end);
        Ok(())
    }

    /// Drops the ids that the table has.
    fn forget_until(&self, stored: u64) {
        let mut recent = self.write();
        if stored > recent.start {
            recent.positions.retain(|_, position| *position > stored);
            (recent.start, recent.end) = (stored, recent.end.max(stored));
        }
    }

    /// Returns the positions of the known ids, and the position up to which the index is complete.
    pub async fn find(
        &self,
        database: &Database,
        ids: &[Uuid],
    ) -> Result<(Vec<u64>, u64), DatabaseError> {
        let (mut found, mut missing) = (Vec::new(), Vec::new());
        let (start, end) = {
            let recent = self.read();
            for id in ids {
                match recent.positions.get(id) {
                    Some(position) => found.push(*position),
                    None if recent.all.may_contain(*id) => missing.push(id),
                    None => {}
                }
            }
            (recent.start, recent.end)
        };
        if start > 0 && !missing.is_empty() {
            let ids = database.in_array(1, ColumnType::Text);
            let query = format!("SELECT position FROM event_ids WHERE id {ids}");
            let query = sqlx::query_scalar(AssertSqlSafe(query)).bind(json!(missing).to_string());
            let stored: Vec<i64> = query.fetch_all(database.pool(Service::Feeds)).await?;
            // Another process may have indexed events that this one hasn't loaded yet.
            found.extend(
                stored
                    .into_iter()
                    .map(i64::cast_unsigned)
                    .filter(|one| *one <= end),
            );
        }
        Ok((found, end))
    }
}
