//! The settings that the engine starts with.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::time::Duration;

use folkmoot_chain::{GasPrice, Prices};
use folkmoot_store::Source;

/// The least default budget, in the fees' denomination.
const MIN_DEFAULT_BUDGET: u128 = 2_000_000;
/// The gas that the default budget allows for each member in a day. It covers a secret ballot.
const GAS_PER_MEMBER: u64 = 1_000_000;
/// The same for each member group. It covers about 20 proposals from one proposer.
const GAS_PER_PARTNER: u64 = 5_000_000;

/// Derives a proposal's ID in the commons API from its group's address and its number.
pub type ProposalIdFn = fn(&str, u64) -> String;

/// The engine's settings. The caller validates them.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The nodes' RPC addresses, at least one.
    pub nodes: Vec<String>,
    /// The maximum requests per second to each node, if limited.
    pub requests_per_second: Option<NonZeroU32>,
    /// The expected chain ID, if set.
    pub chain_id: Option<String>,
    /// The prefix of the chain's addresses.
    pub prefix: String,
    /// The limits on fees.
    pub fees: Fees,
    /// The gas limit as a percentage of the simulated gas.
    pub gas_percent: u64,
    /// The database of jobs and receipts.
    pub database: Source,
    /// The interval between checks for a new block.
    pub poll_interval: Duration,
    /// Whether to learn of new blocks through the node's WebSocket.
    pub websocket: bool,
    /// The height to start from if no cursor is saved. Defaults to the next block.
    pub start_height: Option<u64>,
    /// Other relayers that serve the same groups.
    pub peers: PeerAddresses,
    /// The keys of jobs to skip, without their chain ID.
    pub skip: BTreeSet<String>,
    /// Groups that the carrier must not serve, even if it created them.
    pub dropped: BTreeSet<String>,
    /// Identifies the proposal that an order opened, for the order's receipt.
    pub proposal_id: ProposalIdFn,
}

impl Settings {
    /// Follows one node from its next block on, without other relayers.
    pub fn new(node: &str, prefix: &str, fees: Fees, database: Source) -> Self {
        Self {
            nodes: vec![node.to_owned()],
            requests_per_second: None,
            chain_id: None,
            prefix: prefix.to_owned(),
            fees,
            gas_percent: 150,
            database,
            poll_interval: Duration::from_secs(1),
            websocket: false,
            start_height: None,
            peers: PeerAddresses::default(),
            skip: BTreeSet::new(),
            dropped: BTreeSet::new(),
            proposal_id: |group, number| format!("{group}/{number}"),
        }
    }
}

/// The URLs of the relayers that serve the same groups.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PeerAddresses {
    /// This relayer's URL, as the others list it.
    pub own: String,
    /// The other relayers' URLs.
    pub others: Vec<String>,
}

/// The limits on fees. All amounts are in one denomination.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fees {
    /// The minimum price to pay for a unit of gas.
    pub gas_price: GasPrice,
    /// The maximum price to pay for a unit of gas.
    pub max_gas_price: GasPrice,
    /// The percentage of the chain's gas price to pay.
    pub gas_price_percent: u64,
    /// The maximum gas for one transaction.
    pub max_gas: u64,
    /// The maximum fees per group per day. With `None`, it follows each group's size.
    pub budget: Option<u128>,
    /// The sizes that the operator has confirmed, by the groups' addresses.
    pub sizes: BTreeMap<String, GroupSize>,
    /// The address that pays all fees through fee grants, if any.
    pub granter: Option<String>,
}

/// The number of members that a group's default budget is meant for.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct GroupSize {
    /// The number of people.
    pub members: u32,
    /// The number of member groups.
    pub partners: u32,
}

impl Fees {
    /// Uses this gas price, with limits that normal use never reaches.
    pub fn at(gas_price: GasPrice) -> Self {
        Self {
            max_gas_price: default_max_price(&gas_price),
            gas_price,
            gas_price_percent: 110,
            max_gas: 100_000_000,
            budget: Some(u128::MAX),
            sizes: BTreeMap::new(),
            granter: None,
        }
    }

    /// Returns the most that a served group may cost in a day.
    pub fn budget_of(&self, group: &str) -> u128 {
        self.budget_for(self.sizes.get(group).copied().unwrap_or_default())
    }

    /// Returns the budget that a group of this size would have.
    pub fn budget_for(&self, size: GroupSize) -> u128 {
        let gas =
            u64::from(size.members) * GAS_PER_MEMBER + u64::from(size.partners) * GAS_PER_PARTNER;
        let default = self.gas_price.fee(gas).max(MIN_DEFAULT_BUDGET);
        self.budget.unwrap_or(default)
    }

    /// Returns the rule that turns the chain's gas price into the price to pay.
    pub fn prices(&self) -> Prices {
        let least = self.gas_price.clone();
        let most = self.max_gas_price.clone();
        Prices::between(least, most, self.gas_price_percent)
    }
}

/// Returns ten times the price, or what busy chains charge if that is more.
fn default_max_price(price: &GasPrice) -> GasPrice {
    let busy = GasPrice::of_atomics(250_000_000_000_000_000, price.denom());
    let most = price.percent(1_000);
    if most.is_above(&busy) { most } else { busy }
}
