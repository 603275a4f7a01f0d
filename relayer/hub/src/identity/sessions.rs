//! Short access tokens, and refresh tokens that are good once. Their key is never stored: a restart signs everybody out.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_commons::wire::Tokens;
use folkmoot_commons::{Refusal, Rule, ensure};
use jsonwebtoken::{DecodingKey, EncodingKey, Header, Validation};
use ring::hmac;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// Seconds for which an access token is good.
pub(super) const ACCESS: u64 = 600;
/// Seconds for which a refresh token is.
const REFRESH: u64 = 3_600;
/// Sessions of one wallet. A script may sign in for each command.
const MAX_SESSIONS: usize = 5_000;

pub(crate) struct Sessions {
    secret: [u8; 32],
    nonces: hmac::Key,
    /// By the nonce that began them.
    all: Mutex<HashMap<String, Session>>,
}

struct Session {
    wallet: String,
    cooperative: Option<Uuid>,
    /// Of its one good refresh token; none once it has ended.
    generation: Option<u64>,
    until: u64,
}

#[derive(Serialize, Deserialize)]
struct Claims {
    sub: String,
    sid: String,
    exp: u64,
    /// Only a refresh token has one.
    generation: Option<u64>,
}

fn over() -> Refusal {
    Rule::SignedOut.because("the token has expired, or is not this server's; sign in again")
}

impl Sessions {
    pub fn new() -> Self {
        Self {
            secret: rand::random(),
            nonces: hmac::Key::new(hmac::HMAC_SHA256, &rand::random::<[u8; 32]>()),
            all: Mutex::default(),
        }
    }

    fn all(&self) -> MutexGuard<'_, HashMap<String, Session>> {
        self.all.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The time, some randomness, and this server's mark on both.
    pub fn nonce(&self, now: u64) -> String {
        let said = [now.to_be_bytes(), rand::random()].concat();
        hex::encode([&said, hmac::sign(&self.nonces, &said).as_ref()].concat())
    }

    /// When one of its nonces was made.
    pub fn issued(&self, nonce: &str) -> Option<u64> {
        let bytes = hex::decode(nonce).ok()?;
        let (said, mark) = bytes.split_at_checked(16)?;
        hmac::verify(&self.nonces, said, mark).ok()?;
        said.first_chunk().copied().map(u64::from_be_bytes)
    }

    pub fn begin(
        &self,
        nonce: &str,
        wallet: &str,
        cooperative: Option<Uuid>,
        now: u64,
    ) -> Result<Tokens, Refusal> {
        let mut all = self.all();
        all.retain(|_, session| session.until > now);
        ensure!(
            !all.contains_key(nonce),
            SignedOut,
            "this challenge was used before"
        );
        ensure!(
            all.values()
                .filter(|session| session.wallet == wallet)
                .count()
                < MAX_SESSIONS,
            Forbidden,
            "{wallet} has signed in {MAX_SESSIONS} times within an hour"
        );
        let session = Session {
            wallet: wallet.to_owned(),
            cooperative,
            generation: Some(0),
            until: now,
        };
        self.issue(nonce, all.entry(nonce.to_owned()).or_insert(session), now)
    }

    pub fn refresh(&self, token: &str, now: u64) -> Result<Tokens, Refusal> {
        let (claims, mut all) = (self.claims(token, now)?, self.all());
        let session = all
            .get_mut(&claims.sid)
            .filter(|_| claims.generation.is_some())
            .ok_or_else(over)?;
        // two hold this token, and nobody knows which of them is the thief
        session
            .generation
            .take_if(|generation| Some(*generation) != claims.generation);
        ensure!(
            session.generation.is_some(),
            SignedOut,
            "a refresh token was used twice, so its session has ended; sign in again"
        );
        self.issue(&claims.sid, session, now)
    }

    /// The wallet that a token was given to, whether or not its session goes on.
    pub fn subject(&self, token: &str, now: u64) -> Result<String, Refusal> {
        Ok(self.claims(token, now)?.sub)
    }

    /// The wallet and the cooperative of an access token.
    pub fn holder(&self, token: &str, now: u64) -> Result<(String, Option<Uuid>), Refusal> {
        let (claims, all) = (self.claims(token, now)?, self.all());
        let session = all
            .get(&claims.sid)
            .filter(|session| session.generation.is_some() && claims.generation.is_none());
        Ok((claims.sub, session.ok_or_else(over)?.cooperative))
    }

    fn issue(&self, id: &str, session: &mut Session, now: u64) -> Result<Tokens, Refusal> {
        (session.generation, session.until) =
            (session.generation.map(|last| last + 1), now + REFRESH);
        let token = |exp, generation| {
            let claims = Claims {
                sub: session.wallet.clone(),
                sid: id.to_owned(),
                exp,
                generation,
            };
            jsonwebtoken::encode(
                &Header::default(),
                &claims,
                &EncodingKey::from_secret(&self.secret),
            )
            .map_err(|error| Rule::Unavailable.because(error))
        };
        Ok(Tokens {
            access_token: token(now + ACCESS, None)?,
            expires_in: ACCESS,
            refresh_token: token(session.until, session.generation)?,
        })
    }

    fn claims(&self, token: &str, now: u64) -> Result<Claims, Refusal> {
        let mut validation = Validation::default();
        // by the relayer's clock, below
        validation.validate_exp = false;
        let read = jsonwebtoken::decode::<Claims>(
            token,
            &DecodingKey::from_secret(&self.secret),
            &validation,
        );
        read.ok()
            .map(|read| read.claims)
            .filter(|claims| now < claims.exp)
            .ok_or_else(over)
    }
}
