//! Short-lived access tokens and single-use refresh tokens. Sessions are in the database, so they survive a restart and
//! are shared between processes.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_commons::wire::Tokens;
use folkmoot_commons::{Refusal, Rule, ensure};
use folkmoot_detail::detail;
use serde::{Deserialize, Serialize};
use sqlx::Any;
use sqlx::any::AnyArguments;
use sqlx::query::Query;
use uuid::Uuid;

use super::signing_key::SigningKey;
use crate::database::{Database, DatabaseError, Service};
use crate::hash::digest;

pub(super) const ACCESS_TOKEN_SECS: u64 = 600;
const REFRESH_TOKEN_SECS: u64 = 3_600;
/// The most sessions for one wallet. It is high because a script may sign in for each command.
const MAX_SESSIONS: i64 = 5_000;
/// The cache is emptied when it reaches this many tokens.
const MAX_CACHED: usize = 50_000;

pub(super) struct Sessions {
    pub key: SigningKey,
    database: Database,
    /// Verified access tokens by their hash, so that only a token's first use needs the database.
    cache: Mutex<HashMap<String, Access>>,
}

#[derive(Clone)]
struct Access {
    claims: TokenClaims,
    cooperative: Option<Uuid>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct TokenClaims {
    /// The wallet.
    pub sub: String,
    /// The session's id.
    sid: String,
    exp: u64,
    /// Set only in refresh tokens.
    generation: Option<i64>,
}

fn invalid_token() -> Refusal {
    Rule::SignedOut.because(detail!("token-expired"))
}

impl Sessions {
    pub fn new(database: &Database) -> Self {
        Self {
            key: SigningKey::new(database),
            database: database.clone(),
            cache: Mutex::default(),
        }
    }

    fn cache(&self) -> MutexGuard<'_, HashMap<String, Access>> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Runs a statement, and returns whether it changed a row.
    async fn write(&self, query: Query<'static, Any, AnyArguments>) -> Result<bool, DatabaseError> {
        let done = query.execute(self.database.pool(Service::Identity)).await?;
        Ok(done.rows_affected() > 0)
    }

    /// Starts a session for the nonce of a signed challenge.
    pub async fn begin(
        &self,
        nonce: &str,
        wallet: &str,
        cooperative: Option<Uuid>,
        now: u64,
    ) -> Result<Tokens, Refusal> {
        let id = digest(nonce);
        let tokens = self.issue(&id, wallet, 1, now).await?;
        let insert = sqlx::query(
            "INSERT INTO sessions (id, wallet, cooperative, generation, expires) SELECT $1, $2, $3, 1, $4 \
             WHERE (SELECT count(*) FROM sessions WHERE wallet = $2 AND expires > $5) < $6",
        )
        .bind(id)
        .bind(wallet.to_owned())
        .bind(cooperative.map(|id| id.to_string()).unwrap_or_default())
        .bind((now + REFRESH_TOKEN_SECS).cast_signed())
        .bind(now.cast_signed())
        .bind(MAX_SESSIONS);
        let inserted = self.write(insert).await;
        ensure!(
            !inserted.as_ref().is_err_and(DatabaseError::is_conflict),
            SignedOut,
            "challenge-used"
        );
        ensure!(
            inserted?,
            Forbidden,
            "too-many-sessions",
            wallet,
            max_sessions = MAX_SESSIONS
        );
        Ok(tokens)
    }

    /// Exchanges a refresh token for new tokens. Of several processes that try at once, only one succeeds.
    pub async fn refresh(&self, claims: &TokenClaims, now: u64) -> Result<Tokens, Refusal> {
        let (id, generation) = (&claims.sid, claims.generation.ok_or_else(invalid_token)?);
        let tokens = self.issue(id, &claims.sub, generation + 1, now).await?;
        let advance = sqlx::query(
            "UPDATE sessions SET generation = generation + 1, expires = $1 WHERE id = $2 AND generation = $3 AND wallet = $4",
        )
        .bind((now + REFRESH_TOKEN_SECS).cast_signed())
        .bind(id.clone())
        .bind(generation)
        .bind(claims.sub.clone());
        if self.write(advance).await? {
            return Ok(tokens);
        }
        // A reused token has two holders, and we can't tell which is the thief, so revoke the session.
        let revoke = sqlx::query("UPDATE sessions SET generation = NULL WHERE id = $1");
        if !self.write(revoke.bind(id.clone())).await? {
            return Err(invalid_token());
        }
        self.cache().retain(|_, access| access.claims.sid != *id);
        Err(Rule::SignedOut.because(detail!("refresh-token-reused")))
    }

    /// Signs a pair of tokens. Callers do this before they update the session, so that a failure doesn't use up a
    /// challenge or a refresh token.
    async fn issue(
        &self,
        id: &str,
        wallet: &str,
        generation: i64,
        now: u64,
    ) -> Result<Tokens, Refusal> {
        self.key.publish(now + REFRESH_TOKEN_SECS).await?;
        let token = |lifetime: u64, generation| {
            self.key.token(&TokenClaims {
                sub: wallet.to_owned(),
                sid: id.to_owned(),
                exp: now + lifetime,
                generation,
            })
        };
        Ok(Tokens {
            access_token: token(ACCESS_TOKEN_SECS, None)?,
            expires_in: ACCESS_TOKEN_SECS,
            refresh_token: token(REFRESH_TOKEN_SECS, Some(generation))?,
        })
    }

    /// Returns the claims of an unexpired token, even if its session was revoked.
    pub async fn claims(&self, token: &str, now: u64) -> Result<TokenClaims, Refusal> {
        let claims = self.key.verify_token::<TokenClaims>(token, now).await?;
        claims
            .filter(|claims| now < claims.exp)
            .ok_or_else(invalid_token)
    }

    /// Returns the wallet and the cooperative of a valid access token.
    pub async fn holder(&self, token: &str, now: u64) -> Result<(String, Option<Uuid>), Refusal> {
        let cached = self.cache().get(&digest(token)).cloned();
        let access = match cached {
            Some(access) if now < access.claims.exp => access,
            // Boxed to keep the future of every request small.
            _ => Box::pin(self.load(token, now)).await?,
        };
        Ok((access.claims.sub, access.cooperative))
    }

    /// Verifies an access token and its session, and caches the result.
    async fn load(&self, token: &str, now: u64) -> Result<Access, Refusal> {
        let claims = self.claims(token, now).await?;
        if claims.generation.is_some() {
            return Err(invalid_token());
        }
        let cooperative: Option<String> = sqlx::query_scalar(
            "SELECT cooperative FROM sessions WHERE id = $1 AND wallet = $2 AND generation IS NOT NULL",
        )
        .bind(claims.sid.clone())
        .bind(claims.sub.clone())
        .fetch_optional(self.database.read_pool(Service::Identity))
        .await
        .map_err(DatabaseError::from)?;
        let access = Access {
            cooperative: cooperative.ok_or_else(invalid_token)?.parse().ok(),
            claims,
        };
        let mut cache = self.cache();
        if cache.len() >= MAX_CACHED {
            cache.clear();
        }
        cache.insert(digest(token), access.clone());
        Ok(access)
    }

    /// Keeps this process's public key in the database, and evicts cached tokens that have expired or that another
    /// process has revoked.
    pub async fn sync(&self, now: u64) -> Result<(), Refusal> {
        let is_empty = self.cache().is_empty();
        if !is_empty {
            let revoked: Vec<String> =
                sqlx::query_scalar("SELECT id FROM sessions WHERE generation IS NULL")
                    .fetch_all(self.database.read_pool(Service::Identity))
                    .await
                    .map_err(DatabaseError::from)?;
            let revoked: HashSet<String> = revoked.into_iter().collect();
            self.cache().retain(|_, access| {
                now < access.claims.exp && !revoked.contains(&access.claims.sid)
            });
        }
        self.key.publish(now + REFRESH_TOKEN_SECS).await
    }

    /// Deletes expired sessions and public keys.
    pub async fn prune(&self, now: u64) -> Result<(), Refusal> {
        for statement in [
            "DELETE FROM sessions WHERE expires <= $1",
            "DELETE FROM public_keys WHERE expires <= $1",
        ] {
            self.write(sqlx::query(statement).bind(now.cast_signed()))
                .await?;
        }
        Ok(())
    }
}
