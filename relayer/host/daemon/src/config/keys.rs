//! Loads the keys that the relayer signs with.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_chain::keystore::{KeyName, Keystore, KeystoreError};
use folkmoot_engine::Signers;

use super::Config;

impl Config {
    /// Loads the keys that the configuration names from a keystore.
    pub fn signers(&self, keystore: &Keystore) -> Result<Signers, KeystoreError> {
        let mut signers = Signers::default();
        // Group the accounts by key: decrypting a key file takes a fraction of a second, but deriving an account is
        // almost free.
        let mut by_key: BTreeMap<&KeyName, Vec<_>> = BTreeMap::new();
        for group in &self.groups {
            let accounts = by_key.entry(&group.key).or_default();
            accounts.push((Some(&group.address), group.account));
        }
        if let Some(key) = &self.carrier {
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
        for (key, account) in self.commons.iter().flat_map(|one| &one.former_keys) {
            for signer in keystore.load_accounts(key, &[*account])? {
                signers = signers.with_former(Arc::new(signer));
            }
        }
        Ok(signers)
    }
}
