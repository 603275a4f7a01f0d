//! Sign-ins, which survive a restart. The database has only a hash of each cookie.

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_hub::Claims;
use folkmoot_rules::Seconds;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use sqlx::SqlitePool;

use crate::error::Refusal;
use crate::request::ClientAddr;
use crate::token::random_token;

/// How long a session lasts.
pub(crate) const SESSION_LIFETIME: Seconds = Seconds::hours(1);
/// The most sessions of each kind. Anyone can make a wallet and sign in with it.
const MAX_SESSIONS: i64 = 16_384;

/// If kind `?1` has more than `?2` sessions, deletes the oldest session of the client that has the most.
const EVICT: &str = "DELETE FROM sessions WHERE (SELECT count(*) FROM sessions WHERE is_account = ?1) > ?2 AND rowid = \
    (SELECT min(rowid) FROM sessions WHERE is_account = ?1 GROUP BY client ORDER BY count(*) DESC, min(rowid) LIMIT 1) \
    RETURNING id";

/// Who has signed in. It is stored as JSON.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Session {
    Wallet(String),
    /// An account at the identity provider that was configured with this issuer.
    Account {
        issuer: String,
        claims: Claims,
    },
}

/// Lookups only read memory, so strangers' cookies can't keep the database busy.
pub(crate) struct Sessions {
    db: SqlitePool,
    /// The rows of the table by their id, each with the time at which it started.
    live: Mutex<HashMap<String, (u64, Session)>>,
    /// Hashes client addresses with a random key, so that they can't be recovered from the database.
    client_hasher: RandomState,
}

fn id_of(token: &str) -> String {
    hex::encode(Sha256::digest(token))
}

/// A session from the future also counts as expired, in case the clock was set back.
fn is_current(started_at: u64, now: u64) -> bool {
    now.abs_diff(started_at) < SESSION_LIFETIME.0
}

impl Sessions {
    pub(crate) async fn load(db: SqlitePool) -> Result<Self, sqlx::Error> {
        let rows: Vec<(String, i64, String)> =
            sqlx::query_as("SELECT id, started_at, body FROM sessions")
                .fetch_all(&db)
                .await?;
        let live = rows.into_iter().filter_map(|(id, started_at, body)| {
            let session = serde_json::from_str(&body).ok()?;
            Some((id, (started_at.cast_unsigned(), session)))
        });
        Ok(Self {
            db,
            live: Mutex::new(live.collect()),
            client_hasher: RandomState::new(),
        })
    }

    fn live(&self) -> MutexGuard<'_, HashMap<String, (u64, Session)>> {
        self.live.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts a session, and returns the token for its cookie.
    pub(crate) async fn begin(
        &self,
        session: Session,
        from: ClientAddr,
        now: u64,
    ) -> Result<String, Refusal> {
        let (token, is_account) = (random_token(), matches!(session, Session::Account { .. }));
        let mut transaction = self.db.begin().await?;
        sqlx::query("INSERT INTO sessions (id, is_account, body, client, started_at) VALUES (?, ?, ?, ?, ?)")
            .bind(id_of(&token))
            .bind(is_account)
            .bind(serde_json::json!(session).to_string())
            .bind(self.client_hasher.hash_one(from).cast_signed())
            .bind(now.cast_signed())
            .execute(&mut *transaction)
            .await?;
        let evicted: Option<String> = sqlx::query_scalar(EVICT)
            .bind(is_account)
            .bind(MAX_SESSIONS)
            .fetch_optional(&mut *transaction)
            .await?;
        transaction.commit().await?;
        let mut live = self.live();
        if let Some(id) = evicted {
            live.remove(&id);
        }
        live.insert(id_of(&token), (now, session));
        Ok(token)
    }

    pub(crate) fn get(&self, token: &str, now: u64) -> Option<Session> {
        let live = self.live();
        let (started_at, session) = live.get(&id_of(token))?;
        is_current(*started_at, now).then(|| session.clone())
    }

    /// Ends a session at once. If the database fails, a restart within the session's lifetime would revive it.
    pub(crate) async fn end(&self, token: &str) {
        let id = id_of(token);
        if self.live().remove(&id).is_none() {
            return;
        }
        let delete = sqlx::query("DELETE FROM sessions WHERE id = ?").bind(id);
        if let Err(error) = delete.execute(&self.db).await {
            tracing::warn!(%error, "an ended session could not be deleted");
        }
    }

    /// Deletes expired sessions.
    pub(crate) async fn prune(&self, now: u64) -> Result<(), Refusal> {
        self.live()
            .retain(|_, (started_at, _)| is_current(*started_at, now));
        sqlx::query("DELETE FROM sessions WHERE abs(? - started_at) >= ?")
            .bind(now.cast_signed())
            .bind(SESSION_LIFETIME.0.cast_signed())
            .execute(&self.db)
            .await?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use sqlx::sqlite::SqlitePoolOptions;

    use super::*;

    async fn database() -> SqlitePool {
        let options = SqlitePoolOptions::new().max_connections(1);
        let db = options.connect("sqlite::memory:").await.unwrap();
        sqlx::migrate!().run(&db).await.unwrap();
        db
    }

    #[tokio::test]
    async fn reading_and_ending_a_session_work_without_the_database() {
        let db = database().await;
        let sessions = Sessions::load(db.clone()).await.unwrap();
        let session = Session::Wallet("wallet".to_owned());
        let token = sessions
            .begin(session, ClientAddr(None), 1_000)
            .await
            .unwrap();
        db.close().await;
        assert!(sessions.get(&token, 1_000).is_some());
        sessions.end(&token).await;
        assert!(sessions.get(&token, 1_000).is_none());
    }

    #[tokio::test]
    async fn a_flood_evicts_only_its_own_sessions() {
        let db = database().await;
        let sessions = Sessions::load(db.clone()).await.unwrap();
        let begin = async |last: u8| {
            let from = ClientAddr(Some([10, 0, 0, last].into()));
            let session = Session::Wallet("wallet".to_owned());
            sessions.begin(session, from, 1_000).await.unwrap()
        };
        let (member, flooder) = (begin(1).await, begin(2).await);
        let flood = "WITH RECURSIVE n (i) AS (SELECT 3 UNION ALL SELECT i + 1 FROM n WHERE i < ?) \
                     INSERT INTO sessions SELECT i, 0, body, client, 1000 FROM n, sessions WHERE sessions.rowid = 2";
        let flood = sqlx::query(flood).bind(MAX_SESSIONS);
        flood.execute(&db).await.unwrap();
        let newcomer = begin(3).await;
        for (token, is_kept) in [(member, true), (flooder, false), (newcomer, true)] {
            assert_eq!(sessions.get(&token, 1_000).is_some(), is_kept);
        }
    }
}
