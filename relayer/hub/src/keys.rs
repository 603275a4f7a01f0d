//! The key of each member. Their profiles are encrypted with it, and it with their group's account, which is in no database.

use std::collections::BTreeSet;
use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_chain::Signer;
use folkmoot_commons::{Refusal, Rule};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use ring::hmac;
use secrecy::{ExposeSecret, SecretString};
use tracing::warn;
use uuid::Uuid;

use crate::Hub;
use crate::database::{DatabaseError, Service};

/// What texts are encrypted with, by ChaCha20-Poly1305.
pub(crate) struct Key(SecretString);

impl Key {
    fn random() -> Self {
        Self(hex::encode(rand::random::<[u8; 32]>()).into())
    }

    /// What an account encrypts a member's key with. Its signatures are deterministic (RFC 6979), and this one is never shown:
    /// the text is neither a transaction nor a seal.
    async fn of_account(account: &dyn Signer, member: Uuid) -> Result<Self, Refusal> {
        let text = format!("folkmoot key of member {member}");
        let signature = account.sign(text.as_bytes()).await;
        let signature = signature.map_err(|error| Rule::Unavailable.because(error))?;
        Ok(Self(hex::encode(signature).into()))
    }

    /// Nonce and ciphertext, in base64. The nonce is derived from the text: a command that comes again has the same content,
    /// and no two texts share a nonce.
    pub fn encrypt(&self, text: &str) -> Result<String, Refusal> {
        let sealed = || {
            let nonce = *self
                .derive(&format!("nonce {text}"))
                .as_ref()
                .first_chunk()?;
            let mut bytes = text.as_bytes().to_vec();
            self.cipher()?
                .seal_in_place_append_tag(
                    Nonce::assume_unique_for_key(nonce),
                    Aad::empty(),
                    &mut bytes,
                )
                .ok()?;
            Some(BASE64_STANDARD.encode([&nonce[..], &bytes].concat()))
        };
        sealed().ok_or_else(|| Rule::Unavailable.because("the profile can't be encrypted"))
    }

    /// None if it was encrypted with another key.
    pub fn decrypt(&self, ciphertext: &str) -> Option<String> {
        let mut bytes = BASE64_STANDARD.decode(ciphertext).ok()?;
        let (nonce, sealed) = bytes.split_first_chunk_mut()?;
        let text = self
            .cipher()?
            .open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed)
            .ok()?;
        String::from_utf8(text.to_vec()).ok()
    }

    fn derive(&self, purpose: &str) -> hmac::Tag {
        let key = hmac::Key::new(hmac::HMAC_SHA256, self.0.expose_secret().as_bytes());
        hmac::sign(&key, purpose.as_bytes())
    }

    fn cipher(&self) -> Option<LessSafeKey> {
        UnboundKey::new(&CHACHA20_POLY1305, self.derive("key").as_ref())
            .ok()
            .map(LessSafeKey::new)
    }
}

impl Hub {
    /// None once it is destroyed, and while the account that it is encrypted with is missing.
    pub(crate) async fn key_of(&self, member: Uuid, home: Uuid) -> Result<Option<Key>, Refusal> {
        match self.kept_key(member).await? {
            Some(kept) => self.unwrapped(member, home, &kept).await,
            None => Ok(None),
        }
    }

    /// The one that a member has, or a new one. None takes the place of a key that can't be read just now.
    pub(crate) async fn key_for(&self, member: Uuid, home: Uuid) -> Result<Key, Refusal> {
        let Some(kept) = self.kept_key(member).await? else {
            return Ok(Key::random());
        };
        self.unwrapped(member, home, &kept).await?.ok_or_else(|| {
            Rule::Unavailable.because("this server lacks the account that your profile is encrypted with; tell its operator, or erase the profile")
        })
    }

    async fn kept_key(&self, member: Uuid) -> Result<Option<String>, DatabaseError> {
        let kept = sqlx::query_scalar("SELECT secret FROM member_keys WHERE id = $1")
            .bind(member.to_string());
        Ok(kept
            .fetch_optional(self.database.of(Service::Identity))
            .await?)
    }

    /// A key as it is kept: the address of its group's account, a space, and the ciphertext.
    pub(crate) async fn wrapped(
        &self,
        member: Uuid,
        home: Uuid,
        key: &Key,
    ) -> Result<String, Refusal> {
        let group = self.group_of(home)?;
        let (account, address) = self.account_of(home).ok_or_else(|| {
            Rule::Forbidden.because(format!("this server has no account of group {group}"))
        })?;
        let wrapping = Key::of_account(&*account, member).await?;
        Ok(format!(
            "{address} {}",
            wrapping.encrypt(key.0.expose_secret())?
        ))
    }

    async fn unwrapped(
        &self,
        member: Uuid,
        home: Uuid,
        kept: &str,
    ) -> Result<Option<Key>, Refusal> {
        let Some((address, ciphertext)) = kept.split_once(' ') else {
            // not encrypted yet
            return Ok(Some(Key(kept.into())));
        };
        let own = self.account_of(home).map(|(account, _)| account);
        let mut accounts = own.iter().chain(&self.settings.former_accounts);
        let Some(account) = accounts.find(|one| {
            one.address(&self.settings.prefix)
                .is_ok_and(|own| own == address)
        }) else {
            return Ok(None);
        };
        let wrapping = Key::of_account(&**account, member).await?;
        Ok(wrapping.decrypt(ciphertext).map(|key| Key(key.into())))
    }

    /// With its address.
    fn account_of(&self, cooperative: Uuid) -> Option<(Arc<dyn Signer>, String)> {
        let account = self.relayer.signer(&self.group_of(cooperative).ok()?)?;
        let address = account.address(&self.settings.prefix).ok()?;
        Some((account, address))
    }

    /// Encrypts each key with the account that its group has now. One that can't be read is kept as it is.
    pub(crate) async fn rewrap(&self) -> Result<(), Refusal> {
        let all: Vec<(String, String, String)> =
            sqlx::query_as("SELECT id, readers, secret FROM member_keys")
                .fetch_all(self.database.of(Service::Identity))
                .await
                .map_err(DatabaseError::from)?;
        let mut missing = BTreeSet::new();
        for (id, home, kept) in &all {
            let (Ok(member), Ok(home)) = (id.parse(), home.parse()) else {
                continue;
            };
            let by = kept.split_once(' ').map(|(address, _)| address);
            if self
                .account_of(home)
                .is_none_or(|(_, now)| by == Some(&now))
            {
                continue;
            }
            let Some(key) = self.unwrapped(member, home, kept).await? else {
                missing.extend(by);
                continue;
            };
            // not one that was destroyed or replaced meanwhile
            sqlx::query("UPDATE member_keys SET secret = $1 WHERE id = $2 AND secret = $3")
                .bind(self.wrapped(member, home, &key).await?)
                .bind(id.as_str())
                .bind(kept.as_str())
                .execute(self.database.of(Service::Identity))
                .await
                .map_err(DatabaseError::from)?;
        }
        for account in missing {
            warn!(
                account,
                "members' profiles are encrypted with a former account; name its key under former_keys"
            );
        }
        Ok(())
    }
}
