//! Records what was mailed, so that nothing is mailed twice.
//!
//! A key names one notification. A recipient is a wallet, or a seat for warnings about its recovery. Times are block
//! times, in Unix seconds.

use std::collections::HashMap;

use serde_json::json;
use sqlx::AssertSqlSafe;

use crate::database::Database;
use crate::error::Error;

struct Entry {
    at: u64,
    /// The Message-ID of the mail, until a server has accepted it.
    pending_id: Option<String>,
}

/// What one recipient was mailed, by key.
pub struct Mailed(HashMap<String, Entry>);

impl Mailed {
    pub async fn load(db: &Database, recipient: &str) -> Result<Self, Error> {
        let rows: Vec<(String, i64, Option<String>)> =
            sqlx::query_as("SELECT what, at, under_way FROM mailed WHERE wallet = $1")
                .bind(recipient)
                .fetch_all(db.readers())
                .await?;
        let entries = rows.into_iter().map(|(key, at, pending_id)| {
            let at = at.cast_unsigned();
            (key, Entry { at, pending_id })
        });
        Ok(Self(entries.collect()))
    }

    /// Returns the Message-ID of the mail with a key, if no server has accepted it yet.
    pub fn pending_id_of(&self, key: &str) -> Option<&str> {
        self.0.get(key)?.pending_id.as_deref()
    }

    /// Whether anything was mailed under a key that starts with `prefix`.
    pub fn has_any(&self, prefix: &str) -> bool {
        self.0.keys().any(|key| key.starts_with(prefix))
    }

    /// A record that is older than its news was about a proposal with the same number that was lost in a rollback.
    pub fn is_new(&self, key: &str, happened_at: u64) -> bool {
        self.0.get(key).is_none_or(|entry| entry.at < happened_at)
    }
}

/// Records a key as mailed. Returns false if it had been already.
pub async fn record_once(
    db: &Database,
    recipient: &str,
    key: &str,
    now: u64,
) -> Result<bool, Error> {
    let inserted = sqlx::query(
        "INSERT INTO mailed (wallet, what, at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING",
    )
    .bind(recipient)
    .bind(key)
    .bind(now.cast_signed())
    .execute(db.writer())
    .await?;
    Ok(inserted.rows_affected() > 0)
}

/// Records the keys in the mail with the Message-ID `id`, which is about to be sent.
pub async fn mark_pending(
    db: &Database,
    recipient: &str,
    id: &str,
    keys: &[String],
    now: u64,
) -> Result<(), Error> {
    let insert = format!(
        "INSERT INTO mailed (wallet, what, at, under_way) SELECT DISTINCT $1, value, $2, $3 FROM {} WHERE true \
         ON CONFLICT (wallet, what) DO UPDATE SET at = $2, under_way = $3",
        db.dialect().json_strings(4)
    );
    sqlx::query(AssertSqlSafe(insert))
        .bind(recipient)
        .bind(now.cast_signed())
        .bind(id)
        .bind(json!(keys).to_string())
        .execute(db.writer())
        .await?;
    Ok(())
}

pub async fn mark_sent(db: &Database, recipient: &str, id: &str) -> Result<(), Error> {
    sqlx::query("UPDATE mailed SET under_way = NULL WHERE wallet = $1 AND under_way = $2")
        .bind(recipient)
        .bind(id)
        .execute(db.writer())
        .await?;
    Ok(())
}

/// Records that the mail server permanently refused the recipient of the mail with a key.
pub async fn mark_rejected(
    db: &Database,
    recipient: &str,
    key: &str,
    now: u64,
) -> Result<(), Error> {
    record_once(db, recipient, &rejection_key(key), now).await?;
    Ok(())
}

fn rejection_key(key: &str) -> String {
    format!("rejected/{key}")
}

/// Deletes the records from before a time. An unconfirmed address expires with the record of its confirmation mail.
pub async fn prune(db: &Database, before: u64) -> Result<(), Error> {
    sqlx::query("DELETE FROM mailed WHERE at < $1")
        .bind(before.cast_signed())
        .execute(db.writer())
        .await?;
    sqlx::query("DELETE FROM subscriptions WHERE since IS NULL AND wallet NOT IN (SELECT wallet FROM mailed)")
        .execute(db.writer())
        .await?;
    Ok(())
}
