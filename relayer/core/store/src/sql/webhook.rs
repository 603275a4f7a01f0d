//! The groups' webhooks, and the queue of events for each.

use sqlx::any::AnyArguments;
use sqlx::query::Query;
use sqlx::{Any, Row};

use super::SqlStore;
use super::columns::{get_u64, to_i64};
use crate::StoreError;

/// The state of a group's webhook.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebhookRecord {
    /// The group's address.
    pub group: String,
    /// The chain's time when the webhook was added, in Unix seconds.
    pub since: u64,
    /// Why the last attempt failed, unless it succeeded.
    pub failure: Option<String>,
    /// The number of events that haven't been delivered.
    pub waiting: u64,
}

/// An event that hasn't been delivered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WebhookEvent {
    /// Stays the same in every attempt.
    pub id: String,
    /// In Unix seconds. Events are delivered in this order.
    pub happened_at: u64,
    /// The request's JSON.
    pub body: String,
}

/// The tables of webhooks. Clones share their connections.
#[derive(Debug, Clone)]
pub struct WebhookStore {
    pub(super) store: SqlStore,
}

impl WebhookStore {
    async fn write(&self, query: Query<'_, Any, AnyArguments>) -> Result<(), StoreError> {
        let mut transaction = self.store.begin_synced().await?;
        query.execute(transaction.connection()).await?;
        Ok(transaction.commit().await?)
    }

    /// Returns every webhook, in order of their groups' addresses.
    pub async fn list(&self) -> Result<Vec<WebhookRecord>, StoreError> {
        let query = sqlx::query(
            "SELECT group_address, since, failure, (SELECT COUNT(*) FROM webhook_events AS events \
             WHERE events.group_address = webhooks.group_address AND body IS NOT NULL) AS waiting \
             FROM webhooks ORDER BY group_address",
        );
        let mut records = Vec::new();
        for row in query.fetch_all(self.store.database.readers()).await? {
            records.push(WebhookRecord {
                group: row.try_get("group_address")?,
                since: get_u64(&row, "since")?,
                failure: row.try_get("failure")?,
                waiting: get_u64(&row, "waiting")?,
            });
        }
        Ok(records)
    }

    /// Adds a group's webhook. An existing record stays as it is.
    pub async fn add(&self, group: &str, since: u64) -> Result<(), StoreError> {
        let query = sqlx::query(
            "INSERT INTO webhooks (group_address, since) VALUES ($1, $2) ON CONFLICT DO NOTHING",
        );
        self.write(query.bind(group).bind(to_i64("since", since)?))
            .await
    }

    /// Removes a group's webhook with its events, so that a later one starts without a history.
    pub async fn remove(&self, group: &str) -> Result<(), StoreError> {
        let mut transaction = self.store.begin_synced().await?;
        for statement in [
            "DELETE FROM webhook_events WHERE group_address = $1",
            "DELETE FROM webhooks WHERE group_address = $1",
        ] {
            let query = sqlx::query(statement).bind(group);
            query.execute(transaction.connection()).await?;
        }
        Ok(transaction.commit().await?)
    }

    /// Records why a group's events aren't being delivered, or that they are.
    pub async fn set_failure(&self, group: &str, failure: Option<&str>) -> Result<(), StoreError> {
        let query = sqlx::query("UPDATE webhooks SET failure = $2 WHERE group_address = $1");
        self.write(query.bind(group).bind(failure.map(str::to_owned)))
            .await
    }

    /// Queues the events whose IDs are new.
    pub async fn enqueue(&self, group: &str, events: &[WebhookEvent]) -> Result<(), StoreError> {
        let mut transaction = self.store.begin_synced().await?;
        for event in events {
            sqlx::query(
                "INSERT INTO webhook_events (id, group_address, happened_at, body) VALUES ($1, $2, $3, $4) \
                 ON CONFLICT DO NOTHING",
            )
            .bind(&event.id)
            .bind(group)
            .bind(to_i64("happened_at", event.happened_at)?)
            .bind(&event.body)
            .execute(transaction.connection())
            .await?;
        }
        Ok(transaction.commit().await?)
    }

    /// Returns a group's oldest event that hasn't been delivered.
    pub async fn next(&self, group: &str) -> Result<Option<WebhookEvent>, StoreError> {
        let query = sqlx::query(
            "SELECT id, happened_at, body FROM webhook_events WHERE group_address = $1 AND body IS NOT NULL \
             ORDER BY happened_at, id LIMIT 1",
        );
        let readers = self.store.database.readers();
        let Some(row) = query.bind(group).fetch_optional(readers).await? else {
            return Ok(None);
        };
        Ok(Some(WebhookEvent {
            id: row.try_get("id")?,
            happened_at: get_u64(&row, "happened_at")?,
            body: row.try_get("body")?,
        }))
    }

    /// Takes an event out of the queue permanently.
    pub async fn finish(&self, id: &str) -> Result<(), StoreError> {
        let query = sqlx::query("UPDATE webhook_events SET body = NULL WHERE id = $1");
        self.write(query.bind(id)).await
    }
}
