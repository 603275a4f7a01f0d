//! Loads the keys that the relayer signs with.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_chain::keystore::{KeyName, Keystore, KeystoreError};
use folkmoot_engine::SigningKeys;

use crate::config::Config;

/// The keys that the relayer signs with.
#[derive(Clone, Default)]
pub struct Signers {
    pub(super) keys: SigningKeys,
}

impl fmt::Debug for Signers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let groups: Vec<&String> = self.keys.groups.keys().collect();
        f.debug_struct("Signers")
            .field("groups", &groups)
            .field("carrier", &self.keys.carrier.is_some())
            .finish_non_exhaustive()
    }
}

impl Signers {
    /// Loads the keys that the configuration names from a keystore.
    pub fn of_keystore(config: &Config, keystore: &Keystore) -> Result<Self, KeystoreError> {
        let mut signers = Self::default();
        // Group the accounts by key: decrypting a key file takes a fraction of a second, but deriving an account is
        // almost free.
        let mut by_key: BTreeMap<&KeyName, Vec<_>> = BTreeMap::new();
        for group in &config.groups {
            let accounts = by_key.entry(&group.key).or_default();
            accounts.push((Some(&group.address), group.account));
        }
        if let Some(key) = &config.carrier {
            by_key.entry(key).or_default().push((None, None));
        }
        for (key, accounts) in by_key {
            let (groups, numbers): (Vec<_>, Vec<_>) = accounts.into_iter().unzip();
            for (group, signer) in groups
                .into_iter()
                .zip(keystore.load_accounts(key, &numbers)?)
            {
                signers = match group {
                    Some(group) => signers.with_group(group, Arc::new(signer)),
                    None => signers.with_carrier(Arc::new(signer)),
                };
            }
        }
        for (key, account) in config.commons.iter().flat_map(|one| &one.former_keys) {
            for signer in keystore.load_accounts(key, &[*account])? {
                signers = signers.with_former(Arc::new(signer));
            }
        }
        Ok(signers)
    }

    /// Returns the address of the account that signs for a group.
    pub fn address(&self, group: &str, prefix: &str) -> Option<String> {
        self.keys.groups.get(group)?.address(prefix).ok()
    }

    /// Returns the address of the carrier account.
    pub fn carrier(&self, prefix: &str) -> Option<String> {
        self.keys.carrier.as_ref()?.address(prefix).ok()
    }

    /// Adds a group's own account.
    #[must_use]
    pub fn with_group(mut self, group: &str, signer: Arc<dyn Signer>) -> Self {
        self.keys.groups.insert(group.to_owned(), signer);
        self
    }

    /// Sets the carrier account, which sends the messages that anyone may send.
    #[must_use]
    pub fn with_carrier(mut self, signer: Arc<dyn Signer>) -> Self {
        self.keys.carrier = Some(signer);
        self
    }

    /// Adds an account that used to sign for a group. It never signs transactions.
    #[must_use]
    pub fn with_former(mut self, signer: Arc<dyn Signer>) -> Self {
        self.keys.former.push(signer);
        self
    }
}
