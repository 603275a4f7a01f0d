//! Records what was mailed, so that nothing is mailed twice.
//!
//! A key names one notification. A recipient is a wallet, or a seat for warnings about its recovery. Times are block
//! times, in Unix seconds.

use std::collections::HashMap;

use folkmoot_rules::Seconds;
use serde_json::json;
use sqlx::AssertSqlSafe;

use super::address_change;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::notices::notice::Notice;

/// How long a record is kept. A subscriber's record also stays for as long as its notice does.
pub const RETENTION: Seconds = Seconds::days(28);
const OPT_OUT: &str = "opt-out/";
/// Starts the recipient that stands for a group's members who haven't signed in.
pub(super) const LISTED: &str = "listed/";
const REJECTED: &str = "rejected/";

struct Entry {
    at: u64,
    /// The Message-ID of the mail, until a server has accepted it.
    pending_id: Option<String>,
}

/// The mails that one recipient has been sent, by key.
#[derive(Default)]
pub struct Mailed(HashMap<String, Entry>);

impl Mailed {
    pub async fn load(db: &Database, recipient: &str) -> Result<Self, Error> {
        let mut each = Self::load_each(db, &[recipient]).await?;
        Ok(each.remove(recipient).unwrap_or_default())
    }

    /// Loads the records of several recipients with one statement. A recipient without records is left out.
    pub async fn load_each(
        db: &Database,
        recipients: &[&str],
    ) -> Result<HashMap<String, Self>, Error> {
        let select = format!(
            "SELECT wallet, what, at, under_way FROM mailed WHERE wallet IN (SELECT value FROM {})",
            db.dialect().json_strings(1)
        );
        let query = sqlx::query_as(AssertSqlSafe(select)).bind(json!(recipients).to_string());
        let rows: Vec<(String, String, i64, Option<String>)> =
            query.fetch_all(db.readers()).await?;
        let mut each = HashMap::<String, Self>::new();
        for (recipient, key, at, pending_id) in rows {
            let at = at.cast_unsigned();
            let Self(entries) = each.entry(recipient).or_default();
            entries.insert(key, Entry { at, pending_id });
        }
        Ok(each)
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

    /// Whether a key is [new](Self::is_new), or no server has accepted its mail yet.
    pub(crate) fn is_unsent(&self, key: &str, happened_at: u64) -> bool {
        self.pending_id_of(key).is_some() || self.is_new(key, happened_at)
    }

    pub(super) fn was_rejected(&self, key: &str) -> bool {
        self.0.contains_key(&rejection_key(key))
    }

    pub(crate) fn time_of(&self, key: &str) -> Option<u64> {
        self.0.get(key).map(|entry| entry.at)
    }

    /// Returns when the pending mail with this Message-ID was last tried.
    pub(crate) fn last_attempt_at(&self, id: &str) -> Option<u64> {
        let pending = self
            .0
            .values()
            .filter(|entry| entry.pending_id.as_deref() == Some(id));
        pending.map(|entry| entry.at).max()
    }

    pub(super) fn has_opted_out_of(&self, group: &str) -> bool {
        self.0.contains_key(&opt_out_key(group))
    }

    /// Returns the time of the newest record.
    pub fn latest(&self) -> Option<u64> {
        self.0.values().map(|entry| entry.at).max()
    }

    /// Deletes a subscriber's old records, except those of their `current` notices.
    pub async fn prune(
        &self,
        db: &Database,
        recipient: &str,
        current: &[Notice],
        now: u64,
    ) -> Result<(), Error> {
        let is_current = |key: &str| current.iter().any(|notice| notice.key == key);
        self.prune_except(db, recipient, is_current, now).await
    }

    pub(super) async fn prune_except(
        &self,
        db: &Database,
        recipient: &str,
        is_current: impl Fn(&str) -> bool,
        now: u64,
    ) -> Result<(), Error> {
        let mut expired = Vec::new();
        for (key, entry) in &self.0 {
            let notice_key = key.strip_prefix(REJECTED).unwrap_or(key);
            if RETENTION.after(entry.at) < now
                && !key.starts_with(OPT_OUT)
                && !is_current(notice_key)
            {
                expired.push(key.clone());
            }
        }
        if expired.is_empty() {
            return Ok(());
        }
        for_keys(db, "DELETE FROM mailed", recipient, &expired).await
    }
}

/// Records a key as mailed. Returns false if it had been already.
pub(crate) async fn record_once(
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

pub async fn mark_sent(db: &Database, recipient: &str, keys: &[String]) -> Result<(), Error> {
    for_keys(db, "UPDATE mailed SET under_way = NULL", recipient, keys).await
}

/// Runs an `UPDATE` or a `DELETE` on some of a recipient's records.
async fn for_keys(
    db: &Database,
    statement: &'static str,
    recipient: &str,
    keys: &[String],
) -> Result<(), Error> {
    let list = db.dialect().json_strings(2);
    let statement = format!("{statement} WHERE wallet = $1 AND what IN (SELECT value FROM {list})");
    sqlx::query(AssertSqlSafe(statement))
        .bind(recipient)
        .bind(json!(keys).to_string())
        .execute(db.writer())
        .await?;
    Ok(())
}

/// Records that a wallet has stopped or declined a group's mail. This record has no time, and doesn't expire.
pub(super) async fn record_opt_out(db: &Database, wallet: &str, group: &str) -> Result<(), Error> {
    record_once(db, wallet, &opt_out_key(group), 0).await?;
    Ok(())
}

pub(crate) fn opt_out_key(group: &str) -> String {
    format!("{OPT_OUT}{group}")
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

pub(super) fn rejection_key(key: &str) -> String {
    format!("{REJECTED}{key}")
}

/// Deletes the records from before a time, except subscribers' and lists' ([`Mailed::prune`]). An unconfirmed address expires with
/// the record of its confirmation mail.
pub async fn prune(db: &Database, before: u64) -> Result<(), Error> {
    address_change::expire(db, before).await?;
    sqlx::query(
        "DELETE FROM mailed WHERE at < $1 AND what NOT LIKE 'opt-out/%' AND wallet NOT LIKE 'listed/%' \
         AND wallet NOT IN (SELECT wallet FROM subscriptions WHERE since IS NOT NULL)",
    )
    .bind(before.cast_signed())
    .execute(db.writer())
    .await?;
    sqlx::query(
        "DELETE FROM subscriptions WHERE since IS NULL \
         AND wallet NOT IN (SELECT wallet FROM mailed WHERE what NOT LIKE 'opt-out/%')",
    )
    .execute(db.writer())
    .await?;
    Ok(())
}
