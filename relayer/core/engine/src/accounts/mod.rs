//! The accounts that sign and pay for transactions: each group's own account, and a carrier account for all other
//! groups.

pub(crate) mod balances;
mod budget;
mod fee_payers;

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, PoisonError, RwLock};

use folkmoot_chain::clock::Clock;
use folkmoot_chain::{BlockFeed, Client, Prices, Signer, SignerError, Writer, WriterConfig};

use crate::settings::{Fees, SigningKeys};
pub(crate) use budget::CARRY_ORDERS;
pub(crate) use budget::{BudgetCharge, LINK_EXCESS, budget_kind};
pub use fee_payers::FeePayers;

/// One transaction writer for each account, even if the account signs for several groups. Clones share the writers.
#[derive(Clone)]
pub struct Accounts {
    client: Client,
    clock: Arc<dyn Clock>,
    config: WriterConfig,
    prices: Prices,
    blocks: BlockFeed,
    budget: u128,
    payers: FeePayers,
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
    pub(crate) fn start(
        client: Client,
        clock: Arc<dyn Clock>,
        config: WriterConfig,
        fees: &Fees,
        keys: SigningKeys,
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
            payers: FeePayers::default(),
            writers: Arc::default(),
            former: keys.former.into(),
        };
        for (group, signer) in keys.groups {
            accounts.operate(&group, signer)?;
        }
        if let Some(signer) = keys.carrier {
            let writer = accounts.writer(signer)?;
            accounts.change(|writers| writers.carrier = Some(writer));
        }
        Ok(accounts)
    }

    /// Makes this account sign for the group from now on.
    pub(crate) fn operate(&self, group: &str, signer: Arc<dyn Signer>) -> Result<(), SignerError> {
        let writer = self.writer(signer)?;
        self.change(|writers| {
            writers.of_groups.insert(group.to_owned(), writer);
        });
        Ok(())
    }

    /// Makes the carrier sign for the group, unless the group already has an account. Returns whether anything changed.
    pub(crate) fn host(&self, group: &str) -> bool {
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

    /// Returns the configured gas limit, as a percentage of the simulated gas.
    pub fn gas_percent(&self) -> u64 {
        self.config.gas_percent
    }

    /// The feed from which writers learn the fate of their transactions. The block follower must supply it.
    pub(crate) fn blocks(&self) -> &BlockFeed {
        &self.blocks
    }

    /// Counts the jobs of all accounts that wait for a block after `height`.
    pub(crate) fn jobs_blocked_after(&self, height: u64) -> usize {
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
    pub fn payers(&self) -> &FeePayers {
        &self.payers
    }

    /// Returns the address that pays an account's fees through a grant, if any. The granter pays its own fees.
    pub(crate) fn granter_of(&self, address: &str) -> Option<&str> {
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
    pub fn former(&self) -> &[Arc<dyn Signer>] {
        &self.former
    }

    /// Returns the key of a group's account, for signing texts. Only the account's writer may sign transactions.
    pub fn signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.read(|writers| {
            writers
                .signers
                .get(writers.of_groups.get(group)?.address())
                .cloned()
        })
    }

    /// Returns the key of a current or former account, for signing texts.
    pub(crate) fn key_of(&self, address: &str) -> Option<Arc<dyn Signer>> {
        let current = self.read(|writers| writers.signers.get(address).cloned());
        current.or_else(|| {
            let has_address =
                |key: &&Arc<dyn Signer>| key.address(self.prefix()).is_ok_and(|own| own == address);
            self.former.iter().find(has_address).cloned()
        })
    }

    pub(crate) fn prefix(&self) -> &str {
        &self.config.prefix
    }

    // Each update leaves the maps consistent, so a poisoned lock is safe to use.
    fn read<R>(&self, read: impl FnOnce(&Writers) -> R) -> R {
        read(&self.writers.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn change(&self, change: impl FnOnce(&mut Writers)) {
        change(&mut self.writers.write().unwrap_or_else(PoisonError::into_inner));
    }
}
