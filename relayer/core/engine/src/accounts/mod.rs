//! The accounts that sign and pay for transactions: each group's own account, and a carrier account for all other
//! groups. [`Funds`] says what a group can still spend.

pub(crate) mod balances;
mod fee_payers;
mod funds;
mod holds;
mod ledger;
mod refusals;
mod report;
mod served;
mod spending;
mod tariff;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, PoisonError, RwLock};

use folkmoot_chain::clock::Clock;
use folkmoot_chain::{
    BlockFeed, Client, GasPriceTooHigh, Prices, Signer, SignerError, Writer, WriterConfig,
};
use folkmoot_plan::View;
use folkmoot_rules::ProposalId;

use crate::settings::Fees;
use crate::signers::Signers;
pub use fee_payers::FeePayers;
pub use funds::{Funds, Limit, Payer, Priority, Shortfall, VOTE_GAS};
pub(crate) use holds::{Holds, batch_time};
pub(crate) use ledger::{Claim, Ledger, PAYMENT_DELAY, Unpaid, first_that_passes};
pub(crate) use refusals::OVER_SHARE;
use refusals::Refusals;
use served::{Budget, Served, Service};
pub(crate) use spending::{BudgetCharge, CARRY_ORDERS, LINK_EXCESS, VETO, priority_of};
pub(crate) use tariff::{ORDERS_PER_BATCH, Tariff};

/// One transaction writer for each account, even if the account signs for several groups. Clones share the writers.
#[derive(Clone)]
pub struct Accounts {
    client: Client,
    clock: Arc<dyn Clock>,
    config: WriterConfig,
    prices: Prices,
    blocks: BlockFeed,
    payers: FeePayers,
    holds: Holds,
    refusals: Refusals,
    state: Arc<RwLock<State>>,
    former: Arc<[Arc<dyn Signer>]>,
}

struct State {
    served: Served,
    /// The writers of the accounts in use, by address.
    writers: BTreeMap<String, Writer>,
    /// The keys of all accounts that have been in use, by address.
    signers: BTreeMap<String, Arc<dyn Signer>>,
    /// The groups that oversee others, and so can veto.
    houses: BTreeSet<String>,
    /// The unfinished vetoes, and the member groups' votes on them.
    vetoes: BTreeSet<(String, ProposalId)>,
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
        keys: Signers,
    ) -> Result<Self, SignerError> {
        let prices = fees.prices();
        let blocks = BlockFeed::default();
        let state = State {
            served: Served {
                fees: fees.clone(),
                groups: BTreeMap::new(),
                carrier: None,
                sponsors: BTreeMap::new(),
            },
            writers: BTreeMap::new(),
            signers: BTreeMap::new(),
            houses: BTreeSet::new(),
            vetoes: BTreeSet::new(),
        };
        let accounts = Self {
            client,
            clock,
            config: WriterConfig {
                prices: Some(prices.clone()),
                blocks: Some(blocks.clone()),
                max_gas: fees.max_gas,
                ..config
            },
            prices,
            blocks,
            payers: FeePayers::default(),
            holds: Holds::default(),
            refusals: Refusals::default(),
            state: Arc::new(RwLock::new(state)),
            former: keys.former.clone().into(),
        };
        accounts.configure(fees, keys)?;
        Ok(accounts)
    }

    /// Replaces the configured groups and their accounts, the carrier, the granter and the budgets. A writer that is no
    /// longer needed finishes its queue.
    pub(crate) fn configure(&self, fees: &Fees, keys: Signers) -> Result<(), SignerError> {
        let mut signers = BTreeMap::new();
        let mut address_of = |signer: Arc<dyn Signer>| {
            let address = signer.address(self.prefix())?;
            signers.insert(address.clone(), signer);
            Ok::<_, SignerError>(address)
        };
        let carrier = keys.carrier.map(&mut address_of).transpose()?;
        let mut groups = BTreeMap::new();
        for (group, signer) in keys.groups {
            groups.insert(group, Service::Configured(address_of(signer)?));
        }
        self.change(|state| {
            if state.served.fees.granter != fees.granter {
                state.writers.clear();
            }
            if state.served.fees != *fees {
                self.holds.release(u64::MAX);
            }
            let served = &mut state.served;
            (served.groups).retain(|_, service| !matches!(service, Service::Configured(_)));
            served.groups.append(&mut groups);
            served.carrier = carrier;
            served.fees = fees.clone();
            state.signers.append(&mut signers);
            self.start_writers(state)
        })
    }

    /// Makes this account sign for the group from now on.
    pub(crate) fn operate(&self, group: &str, signer: Arc<dyn Signer>) -> Result<(), SignerError> {
        let address = signer.address(self.prefix())?;
        self.change(|state| {
            state.signers.insert(address.clone(), signer);
            let service = Service::Added(address);
            state.served.groups.insert(group.to_owned(), service);
            self.start_writers(state)
        })
    }

    /// Starts a writer for each account in use that has none, and drops the others.
    fn start_writers(&self, state: &mut State) -> Result<(), SignerError> {
        let in_use: BTreeSet<&str> = state.served.accounts().collect();
        let granter = state.served.fees.granter.as_deref();
        (state.writers).retain(|address, _| in_use.contains(address.as_str()));
        for (address, signer) in &state.signers {
            if in_use.contains(address.as_str()) && !state.writers.contains_key(address) {
                let mut config = self.config.clone();
                config.fee_granter = granter.filter(|other| other != address).map(str::to_owned);
                let client = self.client.for_writing();
                let clock = Arc::clone(&self.clock);
                let writer = Writer::spawn(client, Arc::clone(signer), clock, config)?;
                state.writers.insert(address.clone(), writer);
            }
        }
        self.payers.track(in_use.into_iter(), granter);
        Ok(())
    }

    /// Makes the carrier sign for the group, unless the group already has an account. It shares the budget of its
    /// `parent`, if it has one. Returns whether anything changed.
    pub(crate) fn host(&self, group: &str, parent: Option<&str>) -> bool {
        self.change(|State { served, .. }| {
            let is_new = served.carrier.is_some() && served.account_of(group).is_none();
            if is_new {
                let service = Service::Hosted(parent.map(str::to_owned));
                served.groups.insert(group.to_owned(), service);
            }
            is_new
        })
    }

    /// Returns the groups that have their own account on this relayer.
    pub fn operated(&self) -> Vec<String> {
        self.read(|State { served, .. }| {
            let groups = served.groups.keys();
            let operated = groups.filter(|group| served.account_of(group).is_some());
            operated.cloned().collect()
        })
    }

    /// Returns the writer of a group's own account.
    pub fn own(&self, group: &str) -> Option<Writer> {
        self.read(|state| state.writers.get(state.served.account_of(group)?).cloned())
    }

    /// Returns the writer of the carrier account, which sends the messages that anyone may send.
    pub fn carrier(&self) -> Option<Writer> {
        self.read(|state| state.writers.get(state.served.carrier.as_ref()?).cloned())
    }

    /// Returns the gas price that all accounts share.
    pub fn prices(&self) -> &Prices {
        &self.prices
    }

    /// Returns the configured gas limit, as a percentage of the simulated gas.
    pub fn gas_percent(&self) -> u64 {
        self.config.gas_percent
    }

    pub(crate) fn tariff(&self) -> Result<Tariff, GasPriceTooHigh> {
        let price = self.prices.current()?;
        let gas_percent = self.gas_percent();
        Ok(Tariff { price, gas_percent })
    }

    /// Like [`Self::tariff`], even if the relayer wouldn't pay that price.
    pub(crate) fn tariff_at_any_price(&self) -> Tariff {
        self.tariff().unwrap_or_else(|too_high| Tariff {
            price: too_high.price,
            gas_percent: self.gas_percent(),
        })
    }

    /// The feed from which writers learn the fate of their transactions. The block follower must supply it.
    pub(crate) fn blocks(&self) -> &BlockFeed {
        &self.blocks
    }

    /// Counts the jobs of all accounts that wait for a block after `height`.
    pub(crate) fn jobs_blocked_after(&self, height: u64) -> usize {
        self.read(|state| {
            let all = state.writers.values();
            all.map(|writer| writer.jobs_blocked_after(height)).sum()
        })
    }

    fn budgets_of(&self, group: &str) -> Vec<Budget> {
        self.read(|state| state.served.budgets_of(group))
    }

    /// Records a followed group's links. If the group is served, its budget pays for its neighbours.
    pub(crate) fn note_links(&self, group: &str, neighbours: &BTreeSet<String>, is_house: bool) {
        self.change(|state| {
            if state.served.account_of(group).is_some() {
                state.served.set_neighbours(group, neighbours);
            }
            if is_house {
                state.houses.insert(group.to_owned());
            } else {
                state.houses.remove(group);
            }
        });
    }

    /// Finds the proposals that may use the reserve: vetoes, and their mirrors at any depth.
    pub(crate) fn find_vetoes(&self, view: &View) {
        let mut vetoes = BTreeSet::new();
        loop {
            let known = vetoes.len();
            for group in &view.groups {
                for proposal in &group.proposals {
                    let above = proposal.mirror.as_ref().filter(|_| !vetoes.is_empty());
                    let above = above.map(|above| (above.group.clone(), above.proposal));
                    if proposal.holds || above.is_some_and(|above| vetoes.contains(&above)) {
                        vetoes.insert((group.address.clone(), proposal.proposal));
                    }
                }
            }
            if vetoes.len() == known {
                return self.change(|state| state.vetoes = vetoes);
            }
        }
    }

    fn is_veto(&self, group: &str, proposal: ProposalId) -> bool {
        self.read(|state| state.vetoes.contains(&(group.to_owned(), proposal)))
    }

    /// Returns the accounts that pay fees, with their balances.
    pub fn payers(&self) -> &FeePayers {
        &self.payers
    }

    pub(crate) fn holds(&self) -> &Holds {
        &self.holds
    }

    /// Says why an account can't pay for a vote at this Unix time, if that is known.
    pub(crate) fn trouble(&self, address: &str, now: u64) -> Option<String> {
        let price = self.tariff_at_any_price().price;
        self.payers.trouble(address, &price, now)
    }

    /// Lists the different reasons why accounts can't pay for a vote at this Unix time.
    pub(crate) fn troubles(&self, now: u64) -> Vec<String> {
        let addresses: Vec<String> = self.read(|state| state.writers.keys().cloned().collect());
        let troubles = addresses.iter().filter_map(|one| self.trouble(one, now));
        troubles.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns the address that pays an account's fees through a grant, if any. The granter pays its own fees.
    pub(crate) fn granter_of(&self, address: &str) -> Option<String> {
        let granter = self.read(|state| state.served.fees.granter.clone());
        granter.filter(|granter| granter != address)
    }

    /// Returns the address whose balance pays a group's fees.
    fn paying_address(&self, group: &str) -> Option<String> {
        self.read(|State { served, .. }| {
            let account = served.account_of(group).or(served.carrier.as_deref());
            let paying = served.fees.granter.as_deref().or(account);
            paying.map(str::to_owned)
        })
    }

    /// Returns the denomination that fees are paid in.
    pub fn denom(&self) -> &str {
        self.config.gas_price.denom()
    }

    /// Returns the keys that used to sign for groups.
    pub fn former(&self) -> &[Arc<dyn Signer>] {
        &self.former
    }

    /// Returns the key of a group's account, for signing texts. Only the account's writer may sign transactions.
    pub fn signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.read(|state| state.signers.get(state.served.account_of(group)?).cloned())
    }

    /// Returns the key of a current or former account, for signing texts.
    pub(crate) fn key_of(&self, address: &str) -> Option<Arc<dyn Signer>> {
        let current = self.read(|state| state.signers.get(address).cloned());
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
    fn read<R>(&self, read: impl FnOnce(&State) -> R) -> R {
        read(&self.state.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn change<R>(&self, change: impl FnOnce(&mut State) -> R) -> R {
        change(&mut self.state.write().unwrap_or_else(PoisonError::into_inner))
    }
}
