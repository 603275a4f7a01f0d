//! The accounts that sign and pay for transactions: each group's own account, and a carrier account for all other
//! groups.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, PoisonError, RwLock};

use folkmoot_chain::clock::Clock;
use folkmoot_chain::keystore::{KeyName, Keystore, KeystoreError};
use folkmoot_chain::{BlockFeed, Client, Prices, Signer, SignerError, Writer, WriterConfig};

use super::payers::Payers;
use crate::config::{Config, Fees};

/// The keys that the relayer signs with.
#[derive(Clone, Default)]
pub struct Signers {
    groups: BTreeMap<String, Arc<dyn Signer>>,
    carrier: Option<Arc<dyn Signer>>,
    former: Vec<Arc<dyn Signer>>,
}

impl fmt::Debug for Signers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let groups: Vec<&String> = self.groups.keys().collect();
        f.debug_struct("Signers")
            .field("groups", &groups)
            .field("carrier", &self.carrier.is_some())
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
        self.groups.get(group)?.address(prefix).ok()
    }

    /// Returns the address of the carrier account.
    pub fn carrier(&self, prefix: &str) -> Option<String> {
        self.carrier.as_ref()?.address(prefix).ok()
    }

    /// Adds a group's own account.
    #[must_use]
    pub fn with_group(mut self, group: &str, signer: Arc<dyn Signer>) -> Self {
        self.groups.insert(group.to_owned(), signer);
        self
    }

    /// Sets the carrier account, which sends the messages that anyone may send.
    #[must_use]
    pub fn with_carrier(mut self, signer: Arc<dyn Signer>) -> Self {
        self.carrier = Some(signer);
        self
    }

    /// Adds an account that used to sign for a group. It never signs transactions.
    #[must_use]
    pub fn with_former(mut self, signer: Arc<dyn Signer>) -> Self {
        self.former.push(signer);
        self
    }
}

/// One transaction writer for each account, even if the account signs for several groups. Clones share the writers.
#[derive(Clone)]
pub struct Accounts {
    client: Client,
    clock: Arc<dyn Clock>,
    config: WriterConfig,
    prices: Prices,
    blocks: BlockFeed,
    budget: u128,
    payers: Payers,
    writers: Arc<RwLock<Writers>>,
    former: Arc<[Arc<dyn Signer>]>,
}

#[derive(Default)]
struct Writers {
    of_groups: BTreeMap<String, Writer>,
    carrier: Option<Writer>,
    by_address: BTreeMap<String, Writer>,
    /// The accounts' keys, by address.
    signers: BTreeMap<String, Arc<dyn Signer>>,
}

impl fmt::Debug for Accounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Accounts").finish_non_exhaustive()
    }
}

impl Accounts {
    pub(super) fn start(
        client: Client,
        clock: Arc<dyn Clock>,
        config: WriterConfig,
        fees: &Fees,
        signers: Signers,
    ) -> Result<Self, SignerError> {
        let prices = Prices::between(
            fees.gas_price.clone(),
            fees.max_gas_price.clone(),
            fees.gas_price_percent,
        );
        let blocks = BlockFeed::default();
        let accounts = Self {
            client,
            clock,
            config: WriterConfig {
                prices: Some(prices.clone()),
                blocks: Some(blocks.clone()),
                max_gas: fees.max_gas,
                fee_granter: fees.granter.clone(),
                ..config
            },
            prices,
            blocks,
            budget: fees.budget,
            payers: Payers::default(),
            writers: Arc::default(),
            former: signers.former.into(),
        };
        for (group, signer) in signers.groups {
            accounts.operate(&group, signer)?;
        }
        if let Some(signer) = signers.carrier {
            let writer = accounts.writer(signer)?;
            accounts.change(|writers| writers.carrier = Some(writer));
        }
        Ok(accounts)
    }

    /// Makes this account sign for the group from now on.
    pub(super) fn operate(&self, group: &str, signer: Arc<dyn Signer>) -> Result<(), SignerError> {
        let writer = self.writer(signer)?;
        self.change(|writers| {
            writers.of_groups.insert(group.to_owned(), writer);
        });
        Ok(())
    }

    /// Makes the carrier sign for the group, unless the group already has an account. Returns whether anything changed.
    pub(super) fn host(&self, group: &str) -> bool {
        let carrier = self.carrier().filter(|_| self.own(group).is_none());
        let is_new = carrier.is_some();
        self.change(|writers| {
            writers
                .of_groups
                .extend(carrier.map(|carrier| (group.to_owned(), carrier)))
        });
        is_new
    }

    /// Returns the groups that have their own account on this relayer.
    pub fn operated(&self) -> Vec<String> {
        self.read(|writers| writers.of_groups.keys().cloned().collect())
    }

    /// Returns the writer of a group's own account.
    pub fn own(&self, group: &str) -> Option<Writer> {
        self.read(|writers| writers.of_groups.get(group).cloned())
    }

    /// Returns the writer of the carrier account, which sends the messages that anyone may send.
    pub fn carrier(&self) -> Option<Writer> {
        self.read(|writers| writers.carrier.clone())
    }

    /// Returns the gas price that all accounts share.
    pub fn prices(&self) -> &Prices {
        &self.prices
    }

    /// The feed from which writers learn the fate of their transactions. The block follower must supply it.
    pub(super) fn blocks(&self) -> &BlockFeed {
        &self.blocks
    }

    /// Counts the jobs of all accounts that wait for a block after `height`.
    pub(super) fn jobs_blocked_after(&self, height: u64) -> usize {
        self.read(|writers| {
            let all = writers.by_address.values();
            all.map(|writer| writer.jobs_blocked_after(height)).sum()
        })
    }

    /// Returns the daily limit on fees for one group.
    pub fn budget(&self) -> u128 {
        self.budget
    }

    /// Returns the accounts that pay fees, with their balances.
    pub fn payers(&self) -> &Payers {
        &self.payers
    }

    /// Returns the address that pays an account's fees through a grant, if any. The granter pays its own fees.
    pub fn granter_of(&self, address: &str) -> Option<&str> {
        let granter = self.config.fee_granter.as_deref();
        granter.filter(|granter| *granter != address)
    }

    /// Returns the denomination that fees are paid in.
    pub fn denom(&self) -> &str {
        self.config.gas_price.denom()
    }

    fn writer(&self, signer: Arc<dyn Signer>) -> Result<Writer, SignerError> {
        let address = signer.address(&self.config.prefix)?;
        if let Some(known) = self.read(|writers| writers.by_address.get(&address).cloned()) {
            return Ok(known);
        }
        let (client, clock) = (self.client.for_writing(), Arc::clone(&self.clock));
        let mut config = self.config.clone();
        config.fee_granter = self.granter_of(&address).map(str::to_owned);
        self.payers
            .add(config.fee_granter.as_ref().unwrap_or(&address));
        let writer = Writer::spawn(client, Arc::clone(&signer), clock, config)?;
        self.change(|writers| {
            writers.signers.insert(address.clone(), signer);
            writers.by_address.insert(address, writer.clone());
        });
        Ok(writer)
    }

    /// Returns the keys that used to sign for groups.
    pub(super) fn former(&self) -> &[Arc<dyn Signer>] {
        &self.former
    }

    /// Returns the key of a group's account, for signing texts. Only the account's writer may sign transactions.
    pub(crate) fn signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.read(|writers| {
            writers
                .signers
                .get(writers.of_groups.get(group)?.address())
                .cloned()
        })
    }

    // Each update leaves the maps consistent, so a poisoned lock is safe to use.
    fn read<R>(&self, read: impl FnOnce(&Writers) -> R) -> R {
        read(&self.writers.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn change(&self, change: impl FnOnce(&mut Writers)) {
        change(&mut self.writers.write().unwrap_or_else(PoisonError::into_inner));
    }
}
