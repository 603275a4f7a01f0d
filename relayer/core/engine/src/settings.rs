//! The settings and keys that the engine starts with.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::{GasPrice, Signer};
use folkmoot_store::Source;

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

/// The keys that the engine signs with.
#[derive(Clone, Default)]
pub struct SigningKeys {
    /// Each group's own account, by the group's address.
    pub groups: BTreeMap<String, Arc<dyn Signer>>,
    /// The account that sends the messages that anyone may send.
    pub carrier: Option<Arc<dyn Signer>>,
    /// Accounts that used to sign for a group. They never sign transactions.
    pub former: Vec<Arc<dyn Signer>>,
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
    /// The maximum fees per group per day.
    pub budget: u128,
    /// The address that pays all fees through fee grants, if any.
    pub granter: Option<String>,
}

impl Fees {
    /// Uses this gas price, with limits that normal use never reaches.
    pub fn at(gas_price: GasPrice) -> Self {
        Self {
            max_gas_price: default_max_price(&gas_price),
            gas_price,
            gas_price_percent: 110,
            max_gas: 100_000_000,
            budget: u128::MAX,
            granter: None,
        }
    }
}

/// Returns ten times the price, or what busy chains charge if that is more.
fn default_max_price(price: &GasPrice) -> GasPrice {
    let busy = GasPrice::of_atomics(250_000_000_000_000_000, price.denom());
    let most = price.percent(1_000);
    if most.is_above(&busy) { most } else { busy }
}
