//! Short-lived values in the database, each reached through a secret token.
//!
//! The database has only a hash of each token, so a copy of it gives access to nothing. Any client can add values. When
//! a quota is full, the client that uses most of it loses its oldest value.

use std::hash::{BuildHasher, RandomState};

use folkmoot_rules::Seconds;
use serde::Serialize;
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};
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

/// Returns 128 random bits in hexadecimal.
pub(crate) fn random_token() -> String {
    hex::encode(rand::random::<[u8; 16]>())
}

/// A value that [`Tokens`] can store, as JSON.
pub(crate) trait Expiring: Serialize + DeserializeOwned + Send + Sync {
    /// The name of the type in the database.
    const KIND: &'static str;
    const LIFETIME: Seconds;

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

/// Returns the hash that is stored in place of a token.
pub(crate) fn id_of(token: &str) -> String {
    hex::encode(Sha256::digest(token))
}

fn to_json(value: &impl Expiring) -> Result<String, sqlx::Error> {
    serde_json::to_string(value).map_err(|error| sqlx::Error::Encode(error.into()))
}

/// A value that another release wrote in another format counts as expired. So does one from far in the future, in case
/// the clock was set back.
async fn find<T: Expiring>(
    db: &mut AnyConnection,
    token: &str,
    now: u64,
) -> Result<Option<T>, sqlx::Error> {
    let found = sqlx::query_as("SELECT started_at, body FROM tokens WHERE id = $1 AND kind = $2");
    let found: Option<(i64, String)> = found
        .bind(id_of(token))
        .bind(T::KIND)
        .fetch_optional(db)
        .await?;
    Ok(found
        .filter(|(started_at, _)| now.abs_diff(started_at.cast_unsigned()) < T::LIFETIME.0)
        .and_then(|(_, body)| serde_json::from_str(&body).ok()))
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
        let (token, body) = (random_token(), to_json(value)?);
        let mut transaction = self.db.begin_write().await?;
        sqlx::query(
            "INSERT INTO tokens (id, kind, quota, bytes, body, client, started_at, expires_at) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8)",
        )
        .bind(id_of(&token))
        .bind(T::KIND)
        .bind(value.quota())
        .bind(MIN_BYTES.max(body.len().try_into().unwrap_or(CAPACITY)))
        .bind(body)
        .bind(self.client_hasher.hash_one(from).cast_signed())
        .bind(now.cast_signed())
        .bind(T::LIFETIME.after(now).cast_signed())
        .execute(transaction.connection())
        .await?;
        let evict = || sqlx::query(EVICT).bind(value.quota()).bind(CAPACITY);
        while evict()
            .execute(transaction.connection())
            .await?
            .rows_affected()
            > 0
        {}
        transaction.commit().await?;
        Ok(token)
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
        let delete = sqlx::query("DELETE FROM tokens WHERE id = $1").bind(id_of(token));
        let deleted = delete.execute(self.db.writer()).await?;
        Ok((deleted.rows_affected() > 0).then_some(value))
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
        for (now, is_found) in [(4_600, false), (4_599, true), (4_599, false)] {
            let found = tokens.take::<Session>(&token, now).await.unwrap();
            assert_eq!(found.is_some(), is_found, "at {now}");
        }
    }
}
