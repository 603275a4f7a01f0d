//! Gives each group its own account from the relayer's mnemonic.
//!
//! An account's number is the last part of its derivation path. `relay.toml` records it, and a group's rules name
//! its address, so neither reordering the file nor an interrupted run changes it.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_chain::keystore::{KeyName, Keystore, KeystoreError};
use folkmoot_chain::{LocalSigner, Signer};
use folkmoot_daemon::config::Config;
use serde::Serialize;

use super::chain_state::ChainState;
use super::federation::Addresses;
use super::group::Group;
use crate::CliError;

/// A group that signs with a numbered account, and not with the key's main account.
#[derive(Debug, Clone, Serialize)]
pub struct OwnAccount {
    /// The group's name.
    pub group: String,
    pub number: u32,
    pub account: String,
}

/// The relayer's key, unlocked.
#[derive(Debug)]
pub struct Mnemonic {
    /// The main account, which holds the relayer's coins.
    pub main: LocalSigner,
    /// The addresses of the numbers that are in use or `free`.
    addresses: BTreeMap<u32, String>,
    /// This key's number for a group's address in the configuration, or `None` for its main account.
    configured: BTreeMap<String, Option<u32>>,
    /// The lowest numbers that the configuration doesn't use, at least one for each group in the file.
    free: BTreeSet<u32>,
}

impl Mnemonic {
    /// Returns `None` if the key has no mnemonic.
    pub fn unlock(
        keystore: &Keystore,
        key: &KeyName,
        config: Option<&Config>,
        group_count: usize,
        prefix: &str,
    ) -> Result<Option<Self>, CliError> {
        let entries = config.iter().flat_map(|config| &config.groups);
        let configured: BTreeMap<_, _> = entries
            .filter(|entry| entry.key == *key)
            .map(|entry| {
                (
                    entry.address.clone(),
                    entry.account.filter(|number| *number > 0),
                )
            })
            .collect();
        let commons = config.and_then(|config| config.commons.as_ref());
        let former = commons.iter().flat_map(|commons| &commons.former_keys);
        let former = former.filter_map(|(name, number)| number.filter(|_| name == key));
        let used: BTreeSet<u32> = configured
            .values()
            .flatten()
            .copied()
            .chain(former)
            .collect();
        let unused = (1..=u32::MAX).filter(|number| !used.contains(number));
        // The main account can be at any derivation path, so one of these numbers may turn out to be its own.
        let mut free: BTreeSet<u32> = unused.take(group_count + 1).collect();

        let numbers: Vec<u32> = used.union(&free).copied().collect();
        let mut wanted: Vec<_> = numbers.iter().copied().map(Some).collect();
        wanted.push(None);
        let mut signers = match keystore.load_accounts(key, &wanted) {
            Err(KeystoreError::NoAccounts { .. }) => return Ok(None),
            loaded => loaded?,
        };
        let Some(main) = signers.pop() else {
            return Ok(None);
        };
        let mut addresses = BTreeMap::new();
        for (number, signer) in numbers.into_iter().zip(signers) {
            addresses.insert(number, signer.address(prefix)?);
        }
        let main_address = main.address(prefix)?;
        addresses.retain(|_, address| *address != main_address);
        free.retain(|number| addresses.contains_key(number));
        Ok(Some(Self {
            main,
            addresses,
            configured,
            free,
        }))
    }

    /// Returns the groups that have their own account. A group whose rules name the `shared` one keeps it. So does
    /// a new group, unless `can_add` is true.
    pub async fn assign(
        &self,
        chain: &mut ChainState<'_>,
        groups: &[Group],
        addresses: &Addresses,
        shared: &String,
        can_add: bool,
    ) -> Result<Vec<OwnAccount>, CliError> {
        let mut own = Vec::new();
        let mut without_number = Vec::new();
        for group in groups {
            let Some(address) = addresses.get(&group.name) else {
                continue;
            };
            let state = chain.group(address).await?;
            let is_named = |account: &str| {
                state
                    .as_ref()
                    .is_some_and(|state| state.names_account(account))
            };
            if group.charter.group_accounts.contains(shared) || is_named(shared) {
                continue;
            }
            let mut known = self.addresses.iter();
            let named = known.find(|(_, account)| {
                is_named(account) && !group.charter.group_accounts.contains(account)
            });
            if let Some((number, _)) = named {
                own.extend(self.account(group, *number));
            } else if let Some(number) = self.configured.get(address) {
                own.extend(number.and_then(|number| self.account(group, number)));
            } else if can_add {
                without_number.push(group);
            }
        }
        let mut free = self.free.clone();
        free.retain(|number| own.iter().all(|account| account.number != *number));
        let new = without_number.into_iter().zip(free);
        own.extend(new.filter_map(|(group, number)| self.account(group, number)));
        Ok(own)
    }

    fn account(&self, group: &Group, number: u32) -> Option<OwnAccount> {
        Some(OwnAccount {
            group: group.name.clone(),
            number,
            account: self.addresses.get(&number)?.clone(),
        })
    }
}
