//! Short-lived access tokens and single-use refresh tokens. The signing key is never stored, so a restart signs everyone out.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_commons::wire::Tokens;
use folkmoot_commons::{Refusal, Rule, ensure};
use jsonwebtoken::{DecodingKey, EncodingKey, Header, Validation};
use ring::hmac;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

pub(super) const ACCESS_TOKEN_SECS: u64 = 600;
const REFRESH_TOKEN_SECS: u64 = 3_600;
/// The most sessions for one wallet. It is high because a script may sign in for each command.
const MAX_SESSIONS: usize = 5_000;

pub(super) struct Sessions {
    secret: [u8; 32],
    nonces: hmac::Key,
    /// Keyed by the nonce of the challenge that started the session.
    all: Mutex<HashMap<String, Session>>,
}

struct Session {
    wallet: String,
    cooperative: Option<Uuid>,
    /// The generation of the only valid refresh token. `None` once the session is revoked.
    generation: Option<u64>,
    until: u64,
}

#[derive(Serialize, Deserialize)]
struct Claims {
    sub: String,
    sid: String,
    exp: u64,
    /// Set only in refresh tokens.
    generation: Option<u64>,
}

fn invalid_token() -> Refusal {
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

    /// Creates a nonce from the time, random bytes and an HMAC of both.
    pub fn nonce(&self, now: u64) -> String {
        let payload = [now.to_be_bytes(), rand::random()].concat();
        hex::encode([&payload, hmac::sign(&self.nonces, &payload).as_ref()].concat())
    }

    /// Returns the time at which a nonce was created, if this server created it.
    pub fn issued(&self, nonce: &str) -> Option<u64> {
        let bytes = hex::decode(nonce).ok()?;
        let (payload, tag) = bytes.split_at_checked(16)?;
        hmac::verify(&self.nonces, payload, tag).ok()?;
        payload.first_chunk().copied().map(u64::from_be_bytes)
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
            .ok_or_else(invalid_token)?;
        // A reused token has two holders, and we can't tell which is the thief, so revoke the session.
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

    /// Returns the wallet that a token was issued to, even if its session was revoked.
    pub fn subject(&self, token: &str, now: u64) -> Result<String, Refusal> {
        Ok(self.claims(token, now)?.sub)
    }

    /// Returns the wallet and the cooperative of a valid access token.
    pub fn holder(&self, token: &str, now: u64) -> Result<(String, Option<Uuid>), Refusal> {
        let (claims, all) = (self.claims(token, now)?, self.all());
        let session = all
            .get(&claims.sid)
            .filter(|session| session.generation.is_some() && claims.generation.is_none());
        Ok((claims.sub, session.ok_or_else(invalid_token)?.cooperative))
    }

    fn issue(&self, id: &str, session: &mut Session, now: u64) -> Result<Tokens, Refusal> {
        (session.generation, session.until) = (
            session.generation.map(|last| last + 1),
            now + REFRESH_TOKEN_SECS,
        );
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
            access_token: token(now + ACCESS_TOKEN_SECS, None)?,
            expires_in: ACCESS_TOKEN_SECS,
            refresh_token: token(session.until, session.generation)?,
        })
    }

    fn claims(&self, token: &str, now: u64) -> Result<Claims, Refusal> {
        let mut validation = Validation::default();
        // Expiry is checked below, against the relayer's clock.
        validation.validate_exp = false;
        let read = jsonwebtoken::decode::<Claims>(
            token,
            &DecodingKey::from_secret(&self.secret),
            &validation,
        );
        read.ok()
            .map(|read| read.claims)
            .filter(|claims| now < claims.exp)
            .ok_or_else(invalid_token)
    }
}
