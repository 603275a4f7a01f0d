//! Sign-ins, which survive a restart. The database has only a hash of each cookie.

use std::hash::{BuildHasher, RandomState};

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
    (SELECT min(rowid) FROM sessions WHERE is_account = ?1 GROUP BY client ORDER BY count(*) DESC, min(rowid) LIMIT 1)";

/// Who has signed in. It is stored as JSON.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Session {
    Wallet(String),
    /// An account at the identity provider that was configured with this issuer.
    Account {
        issuer: String,
        claims: Claims,
    },
}

pub(crate) struct Sessions {
    db: SqlitePool,
    /// Hashes client addresses with a random key, so that they can't be recovered from the database.
    client_hasher: RandomState,
}

fn id_of(token: &str) -> String {
    hex::encode(Sha256::digest(token))
}

impl Sessions {
    pub(crate) fn new(db: SqlitePool) -> Self {
        Self {
            db,
            client_hasher: RandomState::new(),
        }
    }

    /// Starts a session, and returns the token for its cookie.
    pub(crate) async fn begin(
        &self,
        session: Session,
        from: ClientAddr,
        now: u64,
    ) -> Result<String, Refusal> {
        self.prune(now).await?;
        let (token, is_account) = (random_token(), matches!(session, Session::Account { .. }));
        sqlx::query("INSERT INTO sessions (id, is_account, body, client, started_at) VALUES (?, ?, ?, ?, ?)")
            .bind(id_of(&token))
            .bind(is_account)
            .bind(serde_json::json!(session).to_string())
            .bind(self.client_hasher.hash_one(from).cast_signed())
            .bind(now.cast_signed())
            .execute(&self.db)
            .await?;
        let evict = sqlx::query(EVICT).bind(is_account).bind(MAX_SESSIONS);
        evict.execute(&self.db).await?;
        Ok(token)
    }

    pub(crate) async fn get(&self, token: &str, now: u64) -> Result<Option<Session>, Refusal> {
        if token.is_empty() {
            return Ok(None);
        }
        let body: Option<String> = sqlx::query_scalar(
            "SELECT body FROM sessions WHERE id = ? AND abs(? - started_at) < ?",
        )
        .bind(id_of(token))
        .bind(now.cast_signed())
        .bind(SESSION_LIFETIME.0.cast_signed())
        .fetch_optional(&self.db)
        .await?;
        Ok(body.and_then(|body| serde_json::from_str(&body).ok()))
    }

    pub(crate) async fn end(&self, token: &str) -> Result<(), Refusal> {
        if !token.is_empty() {
            let delete = sqlx::query("DELETE FROM sessions WHERE id = ?").bind(id_of(token));
            delete.execute(&self.db).await?;
        }
        Ok(())
    }

    /// Deletes expired sessions. A session from the future also expires, in case the clock was set back.
    pub(crate) async fn prune(&self, now: u64) -> Result<(), Refusal> {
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

    #[tokio::test]
    async fn a_flood_evicts_only_its_own_sessions() {
        let options = SqlitePoolOptions::new().max_connections(1);
        let db = options.connect("sqlite::memory:").await.unwrap();
        sqlx::migrate!().run(&db).await.unwrap();
        let sessions = Sessions::new(db.clone());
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
            let session = sessions.get(&token, 1_000).await.unwrap();
            assert_eq!(session.is_some(), is_kept);
        }
    }
}
