//! Short-lived values in the database, each reached through a secret token.
//!
//! The database has only a hash of each token, so a copy of it gives access to nothing. Any client can add values. When
//! a quota is full, the client that uses most of it loses its oldest value.

use std::hash::{BuildHasher, RandomState};
use std::net::IpAddr;
use std::sync::Arc;

use folkmoot_rules::Seconds;
use serde::Serialize;
use serde::de::DeserializeOwned;
use sqlx::AnyConnection;

use super::write::Write;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::secret::id_of;

/// The size of one quota, in bytes.
const CAPACITY: i64 = 32 << 20;
/// The least that a value counts for, which limits a quota to 16,384 values.
const MIN_BYTES: i64 = 2_048;

/// Returns the bytes in use of quota `$1`.
const USED: &str = "SELECT CAST(coalesce(sum(bytes), 0) AS BIGINT) FROM tokens WHERE quota = $1";
/// Deletes the oldest value of the client that uses most of quota `$1`.
const EVICT: &str = "DELETE FROM tokens WHERE id = \
    (SELECT id FROM tokens WHERE quota = $1 AND client = \
        (SELECT client FROM tokens WHERE quota = $1 GROUP BY client ORDER BY sum(bytes) DESC, min(started_at) LIMIT 1) \
    ORDER BY started_at LIMIT 1)";

/// Finds the value of kind `$2` with the ID `$3`, if it is valid at the time `$1`. A value from far in the future counts
/// as expired, in case the clock was set back.
const FIND: &str = "SELECT body FROM tokens WHERE abs($1 - started_at) < expires_at - started_at AND kind = $2 AND id = $3";
/// Like [`FIND`], and adds up the registers' versions.
const FIND_WITH_VERSIONS: &str = "SELECT body, (SELECT CAST(coalesce(sum(version), 0) AS BIGINT) FROM registers) FROM tokens \
    WHERE abs($1 - started_at) < expires_at - started_at AND kind = $2 AND id = $3";
/// Like [`FIND`], for all values of a kind.
const FIND_ALL: &str = "SELECT id, body FROM tokens WHERE abs($1 - started_at) < expires_at - started_at AND kind = $2 \
    ORDER BY started_at DESC, id";

/// A value that [`TokenStore`] can store, as JSON.
pub trait Expiring: Serialize + DeserializeOwned + Send + Sync {
    /// The name of the type in the database.
    const KIND: &'static str;
    const LIFETIME: Seconds;

    /// Overrides [`Self::LIFETIME`] for one value.
    fn lifetime(&self) -> Seconds {
        Self::LIFETIME
    }

    /// Names the quota that the value counts towards.
    fn quota(&self) -> &'static str {
        Self::KIND
    }

    /// Whether storing or replacing the value must survive a power cut.
    fn needs_sync(&self) -> bool {
        true
    }
}

/// Times are the relayer's wall clock, in Unix seconds.
pub struct TokenStore {
    db: Database,
    /// Hashes client addresses with a random key, so that they can't be recovered from the database.
    client_hasher: RandomState,
}

fn to_json(value: &impl Expiring) -> Result<String, sqlx::Error> {
    serde_json::to_string(value).map_err(|error| sqlx::Error::Encode(error.into()))
}

/// A value that another release wrote in another format counts as expired.
async fn find<T: Expiring>(
    db: &mut AnyConnection,
    token: &str,
    now: u64,
) -> Result<Option<T>, sqlx::Error> {
    let found = sqlx::query_scalar(FIND)
        .bind(now.cast_signed())
        .bind(T::KIND);
    let found: Option<String> = found.bind(id_of(token)).fetch_optional(db).await?;
    Ok(found.and_then(|body| serde_json::from_slice(body.as_bytes()).ok()))
}

impl TokenStore {
    pub fn new(db: Database) -> Self {
        Self {
            db,
            client_hasher: RandomState::new(),
        }
    }

    /// Counts the values of a type that a client has stored through this process.
    pub async fn count_from<T: Expiring>(
        &self,
        from: Option<IpAddr>,
        now: u64,
    ) -> Result<i64, Error> {
        let count = sqlx::query_scalar(
            "SELECT count(*) FROM tokens WHERE kind = $1 AND client = $2 AND expires_at > $3",
        );
        let count = count
            .bind(T::KIND)
            .bind(self.client_hasher.hash_one(from).cast_signed());
        Ok(count
            .bind(now.cast_signed())
            .fetch_one(self.db.readers())
            .await?)
    }

    /// Like [`Self::put`], but replaces a value that has expired. Of several processes that try at once, one succeeds.
    pub async fn claim<T: Expiring>(
        &self,
        token: &str,
        value: &T,
        from: Option<IpAddr>,
        now: u64,
    ) -> Result<bool, Error> {
        let delete = sqlx::query("DELETE FROM tokens WHERE id = $1 AND expires_at <= $2");
        let delete = delete.bind(id_of(token)).bind(now.cast_signed());
        delete.execute(self.db.writer()).await?;
        self.put(token, value, from, now).await
    }

    /// Stores a value under a token, unless that token is in use. Returns whether it did.
    pub async fn put<T: Expiring>(
        &self,
        token: &str,
        value: &T,
        from: Option<IpAddr>,
        now: u64,
    ) -> Result<bool, Error> {
        let body = to_json(value)?;
        let mut write = Write::begin(&self.db, value.needs_sync()).await?;
        let inserted = sqlx::query(
            "INSERT INTO tokens (id, kind, quota, bytes, body, client, started_at, expires_at) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT DO NOTHING",
        )
        .bind(id_of(token))
        .bind(T::KIND)
        .bind(value.quota())
        .bind(MIN_BYTES.max(body.len().try_into().unwrap_or(CAPACITY)))
        .bind(body)
        .bind(self.client_hasher.hash_one(from).cast_signed())
        .bind(now.cast_signed())
        .bind(value.lifetime().after(now).cast_signed())
        .execute(write.connection())
        .await?;
        let used = || sqlx::query_scalar::<_, i64>(USED).bind(value.quota());
        while used().fetch_one(write.connection()).await? > CAPACITY {
            let evict = sqlx::query(EVICT).bind(value.quota());
            evict.execute(write.connection()).await?;
        }
        write.finish().await?;
        Ok(inserted.rows_affected() > 0)
    }

    pub async fn get<T: Expiring>(&self, token: &str, now: u64) -> Result<Option<T>, Error> {
        if token.is_empty() {
            return Ok(None);
        }
        let mut db = self.db.readers().acquire().await?;
        Ok(find(&mut db, token, now).await?)
    }

    /// Like [`Self::get`], and returns the sum of the registers' versions from the same statement. Every request
    /// of a signed-in member needs both.
    pub async fn get_with_versions<T: Expiring>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<(T, i64)>, Error> {
        if token.is_empty() {
            return Ok(None);
        }
        let query = sqlx::query_as(FIND_WITH_VERSIONS)
            .bind(now.cast_signed())
            .bind(T::KIND)
            .bind(id_of(token));
        let row: Option<(String, i64)> = query.fetch_optional(self.db.readers()).await?;
        Ok(row.and_then(|(body, sum)| Some((serde_json::from_slice(body.as_bytes()).ok()?, sum))))
    }

    /// Whether a token has a value. This reads the IDs of all values of the type, once for all callers that share the
    /// cache of `db`. Use it only for a rare type.
    pub async fn has<T: Expiring>(db: &Database, token: &str, now: u64) -> Result<bool, Error> {
        let read = async {
            let query = sqlx::query_scalar(FIND_ALL)
                .bind(now.cast_signed())
                .bind(T::KIND);
            let ids: Vec<String> = query.fetch_all(db.readers()).await?;
            Ok(Arc::new(ids))
        };
        let key = format!("tokens/{}/{now}", T::KIND);
        let ids = db.cached(key, Box::pin(read)).await?;
        Ok(!ids.is_empty() && ids.contains(&id_of(token)))
    }

    /// Changes a value atomically, and returns the new one.
    pub async fn update<T: Expiring>(
        &self,
        token: &str,
        now: u64,
        change: impl FnOnce(&mut T),
    ) -> Result<Option<T>, Error> {
        let mut transaction = self.db.begin_write().await?;
        let mut found = find(transaction.connection(), token, now).await?;
        if let Some(value) = &mut found {
            change(value);
            sqlx::query("UPDATE tokens SET body = $1 WHERE id = $2")
                .bind(to_json(value)?)
                .bind(id_of(token))
                .execute(transaction.connection())
                .await?;
        }
        transaction.commit().await?;
        Ok(found)
    }

    /// Removes a value and returns it. Of several concurrent callers, only one gets it.
    pub async fn take<T: Expiring>(&self, token: &str, now: u64) -> Result<Option<T>, Error> {
        let Some(value) = self.get(token, now).await? else {
            return Ok(None);
        };
        Ok(self.remove(&id_of(token)).await?.then_some(value))
    }

    /// Returns every value of a type with its [ID](id_of), newest first.
    pub async fn all<T: Expiring>(&self, now: u64) -> Result<Vec<(String, T)>, Error> {
        let rows = sqlx::query_as(FIND_ALL)
            .bind(now.cast_signed())
            .bind(T::KIND);
        let rows: Vec<(String, String)> = rows.fetch_all(self.db.readers()).await?;
        let read = |(id, body): (String, String)| {
            Some((id, serde_json::from_slice(body.as_bytes()).ok()?))
        };
        Ok(rows.into_iter().filter_map(read).collect())
    }

    /// Overwrites the value with this [ID](id_of), if it still exists. Its expiry stays the same.
    pub async fn replace(&self, id: &str, value: &impl Expiring) -> Result<(), Error> {
        let update = sqlx::query("UPDATE tokens SET body = $1 WHERE id = $2");
        let update = update.bind(to_json(value)?).bind(id);
        if value.needs_sync() {
            update.execute(self.db.writer()).await?;
            return Ok(());
        }
        let mut write = Write::begin(&self.db, false).await?;
        update.execute(write.connection()).await?;
        Ok(write.finish().await?)
    }

    /// Like [`Self::replace`], but the value's lifetime starts again. Returns whether it still existed.
    pub async fn renew(&self, id: &str, value: &impl Expiring, now: u64) -> Result<bool, Error> {
        let update = sqlx::query(
            "UPDATE tokens SET body = $1, started_at = $2, expires_at = $3 WHERE id = $4",
        )
        .bind(to_json(value)?)
        .bind(now.cast_signed())
        .bind(value.lifetime().after(now).cast_signed())
        .bind(id);
        Ok(update.execute(self.db.writer()).await?.rows_affected() > 0)
    }

    /// Deletes the value with this [ID](id_of). Returns whether it existed.
    pub async fn remove(&self, id: &str) -> Result<bool, Error> {
        let delete = sqlx::query("DELETE FROM tokens WHERE id = $1").bind(id);
        Ok(delete.execute(self.db.writer()).await?.rows_affected() > 0)
    }

    /// Deletes the values of a type whose JSON begins with a text, which must have no `%` or `_`.
    pub async fn remove_starting_with<T: Expiring>(&self, start: &str) -> Result<(), Error> {
        let delete = sqlx::query("DELETE FROM tokens WHERE kind = $1 AND body LIKE $2");
        let delete = delete.bind(T::KIND).bind(format!("{start}%"));
        delete.execute(self.db.writer()).await?;
        Ok(())
    }

    /// Deletes the values that have expired.
    pub async fn prune(&self, now: u64) -> Result<(), Error> {
        // Unlike the condition in `FIND`, each half of this one can use an index.
        sqlx::query(
            "DELETE FROM tokens WHERE expires_at <= $1 \
             OR (started_at > $1 AND started_at - $1 >= expires_at - started_at)",
        )
        .bind(now.cast_signed())
        .execute(self.db.writer())
        .await?;
        Ok(())
    }
}
