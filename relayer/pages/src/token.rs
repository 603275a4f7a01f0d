//! Short-lived values in the database, each reached through a secret token.
//!
//! The database has only a hash of each token, so a copy of it gives access to nothing. Any client can add values. When
//! a quota is full, the client that uses most of it loses its oldest value.

use std::hash::{BuildHasher, RandomState};

use folkmoot_rules::Seconds;
pub(crate) use folkmoot_services::secret::{id_of, random_token};
use serde::Serialize;
use serde::de::DeserializeOwned;
use sqlx::AnyConnection;

use crate::database::Database;
use crate::error::Refusal;
use crate::request::ClientAddr;

/// The size of one quota, in bytes.
const CAPACITY: i64 = 32 << 20;
/// The least that a value counts for, which limits a quota to 16,384 values.
const MIN_BYTES: i64 = 2_048;

/// Deletes the oldest value of the client that uses most of quota `$1`, if that quota exceeds `$2` bytes.
const EVICT: &str = "DELETE FROM tokens WHERE (SELECT sum(bytes) FROM tokens WHERE quota = $1) > $2 AND id = \
    (SELECT id FROM tokens WHERE quota = $1 AND client = \
        (SELECT client FROM tokens WHERE quota = $1 GROUP BY client ORDER BY sum(bytes) DESC, min(started_at) LIMIT 1) \
    ORDER BY started_at LIMIT 1)";

/// Finds the value of kind `$2` with the ID `$3`, if it is valid at the time `$1`. A value from far in the future counts
/// as expired, in case the clock was set back.
const FIND: &str = "SELECT body FROM tokens WHERE abs($1 - started_at) < expires_at - started_at AND kind = $2 AND id = $3";
/// Like [`FIND`], for all values of a kind.
const FIND_ALL: &str = "SELECT id, body FROM tokens WHERE abs($1 - started_at) < expires_at - started_at AND kind = $2 \
    ORDER BY started_at DESC, id";

/// A value that [`Tokens`] can store, as JSON.
pub(crate) trait Expiring: Serialize + DeserializeOwned + Send + Sync {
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
}

/// Times are the relayer's wall clock, in Unix seconds.
pub(crate) struct Tokens {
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
    Ok(found.and_then(|body| serde_json::from_str(&body).ok()))
}

impl Tokens {
    pub(crate) fn new(db: Database) -> Self {
        Self {
            db,
            client_hasher: RandomState::new(),
        }
    }

    /// Stores a value, and returns its token.
    pub(crate) async fn put<T: Expiring>(
        &self,
        value: &T,
        from: ClientAddr,
        now: u64,
    ) -> Result<String, Refusal> {
        let token = random_token();
        self.put_as(&token, value, from, now).await.map(|()| token)
    }

    /// Counts the values of a type that a client has stored through this process.
    pub(crate) async fn count_from<T: Expiring>(
        &self,
        from: ClientAddr,
        now: u64,
    ) -> Result<i64, Refusal> {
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

    /// Stores a value under a token that the caller has chosen, unless that token is in use.
    pub(crate) async fn put_as<T: Expiring>(
        &self,
        token: &str,
        value: &T,
        from: ClientAddr,
        now: u64,
    ) -> Result<(), Refusal> {
        let body = to_json(value)?;
        let mut transaction = self.db.begin_write().await?;
        sqlx::query(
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
        .execute(transaction.connection())
        .await?;
        let evict = || sqlx::query(EVICT).bind(value.quota()).bind(CAPACITY);
        while evict()
            .execute(transaction.connection())
            .await?
            .rows_affected()
            > 0
        {}
        Ok(transaction.commit().await?)
    }

    pub(crate) async fn get<T: Expiring>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<T>, Refusal> {
        if token.is_empty() {
            return Ok(None);
        }
        let mut db = self.db.readers().acquire().await?;
        Ok(find(&mut db, token, now).await?)
    }

    /// Changes a value atomically, and returns the new one.
    pub(crate) async fn update<T: Expiring>(
        &self,
        token: &str,
        now: u64,
        change: impl FnOnce(&mut T),
    ) -> Result<Option<T>, Refusal> {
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
    pub(crate) async fn take<T: Expiring>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<T>, Refusal> {
        let Some(value) = self.get(token, now).await? else {
            return Ok(None);
        };
        Ok(self.remove(&id_of(token)).await?.then_some(value))
    }

    /// Returns every value of a type with its [ID](id_of), newest first.
    pub(crate) async fn all<T: Expiring>(&self, now: u64) -> Result<Vec<(String, T)>, Refusal> {
        let rows = sqlx::query_as(FIND_ALL)
            .bind(now.cast_signed())
            .bind(T::KIND);
        let rows: Vec<(String, String)> = rows.fetch_all(self.db.readers()).await?;
        let read = |(id, body): (String, String)| Some((id, serde_json::from_str(&body).ok()?));
        Ok(rows.into_iter().filter_map(read).collect())
    }

    /// Overwrites the value with this [ID](id_of), if it still exists. Its expiry stays the same.
    pub(crate) async fn replace(&self, id: &str, value: &impl Expiring) -> Result<(), Refusal> {
        let update = sqlx::query("UPDATE tokens SET body = $1 WHERE id = $2");
        let update = update.bind(to_json(value)?).bind(id);
        update.execute(self.db.writer()).await?;
        Ok(())
    }

    /// Deletes the value with this [ID](id_of). Returns whether it existed.
    pub(crate) async fn remove(&self, id: &str) -> Result<bool, Refusal> {
        let delete = sqlx::query("DELETE FROM tokens WHERE id = $1").bind(id);
        Ok(delete.execute(self.db.writer()).await?.rows_affected() > 0)
    }

    /// Deletes the values that have expired.
    pub(crate) async fn prune(&self, now: u64) -> Result<(), Refusal> {
        sqlx::query("DELETE FROM tokens WHERE abs($1 - started_at) >= expires_at - started_at")
            .bind(now.cast_signed())
            .execute(self.db.writer())
            .await?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use folkmoot_database::Source;
    use serde::Deserialize;

    use super::*;
    use crate::sessions::Session;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Note(String);

    impl Expiring for Note {
        const KIND: &'static str = "note";
        const LIFETIME: Seconds = Seconds(60);
    }

    async fn tokens() -> Tokens {
        Tokens::new(Database::open(Source::Memory).await.unwrap())
    }

    #[tokio::test]
    async fn a_flood_evicts_only_its_own_values() {
        let tokens = tokens().await;
        let [member, flooder] = [1, 2].map(|last| ClientAddr(Some([10, 0, 0, last].into())));
        let kept = tokens.put(&Note("a ballot".into()), member, 1_000).await;
        let (junk, mut flood) = (Note("x".repeat(12 << 20)), Vec::new());
        for now in 1_001..1_004 {
            flood.push(tokens.put(&junk, flooder, now).await.unwrap());
        }
        for (token, is_kept) in [
            (&kept.unwrap(), true),
            (&flood[0], false),
            (&flood[1], true),
        ] {
            let found = tokens.get::<Note>(token, 1_059).await.unwrap();
            assert_eq!(found.is_some(), is_kept);
        }
    }

    #[tokio::test]
    async fn a_value_has_one_type_expires_and_is_taken_once() {
        let tokens = tokens().await;
        let session = Session::Wallet("wallet".into());
        let token = tokens.put(&session, ClientAddr(None), 1_000).await.unwrap();
        assert_eq!(tokens.get::<Note>(&token, 1_000).await.unwrap(), None);
        let end = Session::LIFETIME.after(1_000);
        for (now, is_found) in [(end, false), (end - 1, true), (end - 1, false)] {
            let found = tokens.take::<Session>(&token, now).await.unwrap();
            assert_eq!(found.is_some(), is_found, "at {now}");
        }
    }
}
