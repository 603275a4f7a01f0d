//! Who signs: each group's own account, and one that carries for all others.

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
    /// The keys that a configuration names, out of a keystore.
    pub fn of_keystore(config: &Config, keystore: &Keystore) -> Result<Self, KeystoreError> {
        let mut signers = Self::default();
        // each key's accounts, for a group or as the carrier: opening a file takes a fraction of a second, deriving one of
        // its accounts next to nothing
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

    /// The address that signs for a group.
    pub fn address(&self, group: &str, prefix: &str) -> Option<String> {
        self.groups.get(group)?.address(prefix).ok()
    }

    /// The carrier's address.
    pub fn carrier(&self, prefix: &str) -> Option<String> {
        self.carrier.as_ref()?.address(prefix).ok()
    }

    /// The same with a group's own account.
    #[must_use]
    pub fn with_group(mut self, group: &str, signer: Arc<dyn Signer>) -> Self {
        self.groups.insert(group.to_owned(), signer);
        self
    }

    /// The same with an account for what anybody may do.
    #[must_use]
    pub fn with_carrier(mut self, signer: Arc<dyn Signer>) -> Self {
        self.carrier = Some(signer);
        self
    }

    /// The same with an account that signed for a group before. It signs no transaction.
    #[must_use]
    pub fn with_former(mut self, signer: Arc<dyn Signer>) -> Self {
        self.former.push(signer);
        self
    }
}

/// The writers, one an account: an account that signs for two groups still has one. Cloning it shares them.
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
    /// The same accounts' keys.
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

    /// From now on this account signs for the group.
    pub(super) fn operate(&self, group: &str, signer: Arc<dyn Signer>) -> Result<(), SignerError> {
        let writer = self.writer(signer)?;
        self.change(|writers| {
            writers.of_groups.insert(group.to_owned(), writer);
        });
        Ok(())
    }

    /// From now on the carrier signs for the group, unless somebody does. Says whether that is new.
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

    /// The groups that have an account of their own here.
    pub fn operated(&self) -> Vec<String> {
        self.read(|writers| writers.of_groups.keys().cloned().collect())
    }

    /// A group's own account.
    pub fn own(&self, group: &str) -> Option<Writer> {
        self.read(|writers| writers.of_groups.get(group).cloned())
    }

    /// The account for what anybody may do.
    pub fn carrier(&self) -> Option<Writer> {
        self.read(|writers| writers.carrier.clone())
    }

    /// The price of gas that all of them pay.
    pub fn prices(&self) -> &Prices {
        &self.prices
    }

    /// The blocks by which the writers know what became of their transactions: somebody has to read them.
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

    /// What may be spent for a group a day.
    pub fn budget(&self) -> u128 {
        self.budget
    }

    /// Who pays the fees.
    pub fn payers(&self) -> &Payers {
        &self.payers
    }

    /// Who pays the fees of an account by a grant, if somebody does: whoever grants pays for themselves.
    pub fn granter_of(&self, address: &str) -> Option<&str> {
        let granter = self.config.fee_granter.as_deref();
        granter.filter(|granter| *granter != address)
    }

    /// The denomination that they pay fees in.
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

    /// The keys that signed for groups before.
    pub(super) fn former(&self) -> &[Arc<dyn Signer>] {
        &self.former
    }

    /// The key of a group's account, for texts. Transactions are signed by its writer alone.
    pub(crate) fn signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.read(|writers| {
            writers
                .signers
                .get(writers.of_groups.get(group)?.address())
                .cloned()
        })
    }

    // a map is whole after each step, also where a panic has poisoned its lock
    fn read<R>(&self, read: impl FnOnce(&Writers) -> R) -> R {
        read(&self.writers.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn change(&self, change: impl FnOnce(&mut Writers)) {
        change(&mut self.writers.write().unwrap_or_else(PoisonError::into_inner));
    }
}
