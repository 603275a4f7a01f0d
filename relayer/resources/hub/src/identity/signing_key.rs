//! Signs and verifies tokens and the nonces of challenges.
//!
//! Each process has its own Ed25519 key, and stores only the public half. Other processes, including the one after a
//! restart, can therefore verify its signatures, while a copy of the database can't produce any.

use std::sync::atomic::{AtomicU64, Ordering};

use folkmoot_commons::{Refusal, Rule};
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, Validation};
use ring::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::database::{Database, DatabaseError, Service};

/// The `typ` header, which distinguishes this server's tokens from an identity provider's.
pub(super) const TOKEN_TYPE: &str = "folkmoot+jwt";
/// The bytes before the seed in the PKCS #8 form of an Ed25519 key (RFC 8410).
const PKCS8_PREFIX: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";
/// How much longer than necessary the public key is stored, so that its row is rarely written.
const MARGIN_SECS: u64 = 3_600;

pub(super) struct SigningKey {
    id: i64,
    pkcs8: Vec<u8>,
    /// When the stored public key expires, in Unix seconds.
    published_until: AtomicU64,
    database: Database,
}

impl SigningKey {
    pub fn new(database: &Database) -> Self {
        super::jwt_backend::install();
        Self {
            id: rand::random(),
            pkcs8: [PKCS8_PREFIX, rand::random::<[u8; 32]>().as_slice()].concat(),
            published_until: AtomicU64::new(0),
            database: database.clone(),
        }
    }

    fn pair(&self) -> Result<Ed25519KeyPair, Refusal> {
        Ed25519KeyPair::from_pkcs8_maybe_unchecked(&self.pkcs8)
            .map_err(|error| Rule::Unavailable.because(error))
    }

    /// Ensures that the database keeps the public key at least until the given time.
    pub async fn publish(&self, until: u64) -> Result<(), Refusal> {
        if until <= self.published_until.load(Ordering::Relaxed) {
            return Ok(());
        }
        let (public_key, expires) = (hex::encode(self.pair()?.public_key()), until + MARGIN_SECS);
        let row =
            serde_json::json!({ "id": self.id, "public_key": public_key, "expires": expires });
        self.database
            .upsert(Service::Identity, "public_keys", &[row])
            .await?;
        self.published_until.store(expires, Ordering::Relaxed);
        Ok(())
    }

    /// Returns the public key of this process, or the unexpired key of another.
    async fn public_key(&self, id: i64, now: u64) -> Result<Option<Vec<u8>>, Refusal> {
        if id == self.id {
            return Ok(Some(self.pair()?.public_key().as_ref().to_vec()));
        }
        let stored: Option<String> =
            sqlx::query_scalar("SELECT public_key FROM public_keys WHERE id = $1 AND expires > $2")
                .bind(id)
                .bind(now.cast_signed())
                .fetch_optional(self.database.read_pool(Service::Identity))
                .await
                .map_err(DatabaseError::from)?;
        Ok(stored.and_then(|key| hex::decode(key).ok()))
    }

    /// Creates a nonce from the time, the key's id and random bytes, eight bytes each, and a signature of all three.
    pub fn nonce(&self, now: u64) -> Result<String, Refusal> {
        let payload = [now.to_be_bytes(), self.id.to_be_bytes(), rand::random()].concat();
        let signature = self.pair()?.sign(&payload);
        Ok(hex::encode(
            [payload.as_slice(), signature.as_ref()].concat(),
        ))
    }

    /// Returns the time at which a nonce was created, if a process of this server created it.
    pub(crate) async fn verify_nonce(&self, nonce: &str, now: u64) -> Result<Option<u64>, Refusal> {
        let bytes = hex::decode(nonce).unwrap_or_default();
        let Some((payload, signature)) = bytes.split_at_checked(24) else {
            return Ok(None);
        };
        let &[time, id, _] = payload.as_chunks::<8>().0 else {
            return Ok(None);
        };
        let key = self.public_key(i64::from_be_bytes(id), now).await?;
        let is_valid = key.is_some_and(|key| {
            let key = UnparsedPublicKey::new(&ED25519, key);
            key.verify(payload, signature).is_ok()
        });
        Ok(is_valid.then_some(u64::from_be_bytes(time)))
    }

    /// Returns a JWT with these claims.
    pub fn token(&self, claims: &impl Serialize) -> Result<String, Refusal> {
        let header = Header {
            typ: Some(TOKEN_TYPE.to_owned()),
            kid: Some(self.id.to_string()),
            ..Header::new(Algorithm::EdDSA)
        };
        jsonwebtoken::encode(&header, claims, &EncodingKey::from_ed_der(&self.pkcs8))
            .map_err(|error| Rule::Unavailable.because(error))
    }

    /// Returns a token's claims, if a process of this server signed it. The caller must check their expiry.
    pub(crate) async fn verify_token<T: DeserializeOwned>(
        &self,
        token: &str,
        now: u64,
    ) -> Result<Option<T>, Refusal> {
        let header = jsonwebtoken::decode_header(token).ok();
        let Some(id) = header.and_then(|header| header.kid?.parse::<i64>().ok()) else {
            return Ok(None);
        };
        let Some(key) = self.public_key(id, now).await? else {
            return Ok(None);
        };
        let mut validation = Validation::new(Algorithm::EdDSA);
        // The library would use the system's clock instead of the relayer's.
        validation.validate_exp = false;
        let decoded =
            jsonwebtoken::decode::<T>(token, &DecodingKey::from_ed_der(&key), &validation);
        Ok(decoded.ok().map(|decoded| decoded.claims))
    }
}
