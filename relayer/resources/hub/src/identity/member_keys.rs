//! Envelope encryption for profiles. Each member has a key, which is wrapped by their group's account. That is in no database.

use std::collections::BTreeSet;
use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine};
use folkmoot_chain::Signer;
use folkmoot_commons::{Refusal, Rule};
use folkmoot_detail::detail;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use ring::hmac;
use secrecy::{ExposeSecret, SecretString};
use tracing::warn;
use uuid::Uuid;

use crate::chain::GroupAccounts;
use crate::database::{DatabaseError, Service};
use crate::event_store::EventStore;
use crate::settings::Settings;

/// A ChaCha20-Poly1305 key.
pub(super) struct Key(SecretString);

impl Key {
    fn random() -> Self {
        Self(hex::encode(rand::random::<[u8; 32]>()).into())
    }

    /// Derives the key that wraps a member's key from an account's signature. Signatures are deterministic (RFC 6979),
    /// and this one is never revealed, because its text is neither a transaction nor a seal.
    async fn of_account(account: &dyn Signer, member: Uuid) -> Result<Self, Refusal> {
        let text = format!("folkmoot key of member {member}");
        let signature = account.sign(text.as_bytes()).await;
        let signature = signature.map_err(|error| Rule::Unavailable.because(error))?;
        Ok(Self(hex::encode(signature).into()))
    }

    /// Returns the nonce and ciphertext in base64. The nonce is derived from the text, so a repeated command has
    /// identical content and different texts never share a nonce.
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
        sealed().ok_or_else(|| Rule::Unavailable.because(detail!("profile-not-encrypted")))
    }

    /// Returns `None` if the text was encrypted with another key.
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

pub(super) struct MemberKeys {
    prefix: String,
    former_accounts: Vec<Arc<dyn Signer>>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
}

impl MemberKeys {
    pub fn new(
        settings: &Settings,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
    ) -> Self {
        Self {
            prefix: settings.prefix.clone(),
            former_accounts: settings.former_accounts.clone(),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
        }
    }

    /// Returns a member's key, or `None` if it was destroyed or the account that wraps it is missing.
    pub async fn get(&self, member: Uuid, home: Uuid) -> Result<Option<Key>, Refusal> {
        match self.load(member).await? {
            Some(stored) => self.unwrap_key(member, home, &stored).await,
            None => Ok(None),
        }
    }

    /// Returns a member's key, or a new one if they have none. Fails rather than replace a key that can't be unwrapped.
    pub async fn get_or_create(&self, member: Uuid, home: Uuid) -> Result<Key, Refusal> {
        let Some(stored) = self.load(member).await? else {
            return Ok(Key::random());
        };
        self.unwrap_key(member, home, &stored)
            .await?
            .ok_or_else(|| Rule::Unavailable.because(detail!("profile-account-missing")))
    }

    async fn load(&self, member: Uuid) -> Result<Option<String>, DatabaseError> {
        let stored = sqlx::query_scalar("SELECT secret FROM member_keys WHERE id = $1")
            .bind(member.to_string());
        Ok(stored
            .fetch_optional(self.store.database().pool(Service::Identity))
            .await?)
    }

    /// Returns a key's stored form: the address of the group's account, a space, and the ciphertext.
    pub async fn wrap(&self, member: Uuid, home: Uuid, key: &Key) -> Result<String, Refusal> {
        let group = self.store.group_of(home)?;
        let (account, address) = self
            .account_of(home)
            .ok_or_else(|| Rule::Forbidden.because(detail!("server-has-no-account", group)))?;
        let wrapping = Key::of_account(&*account, member).await?;
        Ok(format!(
            "{address} {}",
            wrapping.encrypt(key.0.expose_secret())?
        ))
    }

    async fn unwrap_key(
        &self,
        member: Uuid,
        home: Uuid,
        stored: &str,
    ) -> Result<Option<Key>, Refusal> {
        let Some((address, ciphertext)) = stored.split_once(' ') else {
            // This key hasn't been wrapped yet.
            return Ok(Some(Key(stored.into())));
        };
        let own = self.account_of(home).map(|(account, _)| account);
        let mut accounts = own.iter().chain(&self.former_accounts);
        let Some(account) =
            accounts.find(|one| one.address(&self.prefix).is_ok_and(|own| own == address))
        else {
            return Ok(None);
        };
        let wrapping = Key::of_account(&**account, member).await?;
        Ok(wrapping.decrypt(ciphertext).map(|key| Key(key.into())))
    }

    /// Returns the account of a cooperative's group, and its address.
    fn account_of(&self, cooperative: Uuid) -> Option<(Arc<dyn Signer>, String)> {
        let account = self
            .accounts
            .signer(&self.store.group_of(cooperative).ok()?)?;
        let address = account.address(&self.prefix).ok()?;
        Some((account, address))
    }

    /// Wraps every key with its group's current account. Keys that can't be unwrapped are left alone.
    pub(crate) async fn rewrap(&self) -> Result<(), Refusal> {
        let all: Vec<(String, String, String)> =
            sqlx::query_as("SELECT id, readers, secret FROM member_keys")
                .fetch_all(self.store.database().pool(Service::Identity))
                .await
                .map_err(DatabaseError::from)?;
        let mut missing = BTreeSet::new();
        for (id, home, stored) in &all {
            let (Ok(member), Ok(home)) = (id.parse(), home.parse()) else {
                continue;
            };
            let by = stored.split_once(' ').map(|(address, _)| address);
            if self
                .account_of(home)
                .is_none_or(|(_, now)| by == Some(&now))
            {
                continue;
            }
            let Some(key) = self.unwrap_key(member, home, stored).await? else {
                missing.extend(by);
                continue;
            };
            // Skip a key that was destroyed or replaced in the meantime.
            sqlx::query("UPDATE member_keys SET secret = $1 WHERE id = $2 AND secret = $3")
                .bind(self.wrap(member, home, &key).await?)
                .bind(id.as_str())
                .bind(stored.as_str())
                .execute(self.store.database().pool(Service::Identity))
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
