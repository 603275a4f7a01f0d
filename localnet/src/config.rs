//! Chain configuration.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use cosmwasm_std::{Decimal256, Empty, Storage};
use cw_multi_test::Contract;

use crate::supervisor::Supervisor;

/// The settings for [`spawn`](crate::spawn).
#[derive(Debug, Clone)]
pub struct Config {
    /// The port on 127.0.0.1. With 0, the system picks a free one.
    pub port: u16,
    /// The password that every request to that port needs. It must be safe in a URL, and [`Handle::rpc_url`](crate::Handle::rpc_url)
    /// has it.
    pub password: Option<String>,
    /// The id that signatures on this chain are bound to.
    pub chain_id: String,
    /// The Bech32 prefix of addresses.
    pub prefix: String,
    /// The denomination that accounts hold and fees are paid in.
    pub denom: String,
    /// The number of funded test accounts.
    pub accounts: usize,
    /// The initial balance of each test account.
    pub balance: u128,
    /// When blocks are produced.
    pub block: BlockMode,
    /// The source of block times.
    pub clock: Clock,
    /// Native contracts, stored at genesis as codes 1, 2, …
    pub codes: Vec<NativeCode>,
    /// The file that stores the chain. Each block is durable in it before any client sees the block.
    pub state: Option<PathBuf>,
    /// Determines the mnemonic of the test accounts.
    pub seed: u64,
    /// Further addresses to fund with `denom` at genesis.
    pub extra_balances: Vec<(String, u128)>,
    /// The minimum fee per unit of gas. With 0, transactions need no fee.
    pub min_gas_price: Decimal256,
    /// The most gas that a query may use. wasmd's default is 3,000,000, to protect public nodes.
    pub query_gas: u64,
    /// With [`BlockMode::PerTransaction`], produces an empty block after this long without a block, so that deadlines
    /// pass on a quiet chain.
    pub idle_blocks: Option<Duration>,
    /// Runs on each contract's own storage whenever a chain is opened or loaded from a file.
    pub upgrade: Option<Upgrade>,
    /// Makes the chain safe to expose to the internet.
    pub hosted: Option<Hosted>,
    /// Native contracts that aren't stored at genesis, but run once their wasm is uploaded. Adding one changes no code id.
    pub uploadable: Vec<NativeCode>,
    /// Chooses block times in place of [`Config::clock`], and may refuse transactions.
    pub supervisor: Option<Arc<dyn Supervisor>>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            port: 0,
            password: None,
            chain_id: "folkmoot-local-1".to_owned(),
            prefix: "wasm".to_owned(),
            denom: "ustake".to_owned(),
            accounts: 10,
            balance: 1_000_000_000_000,
            block: BlockMode::PerTransaction,
            clock: Clock::Wall,
            codes: Vec::new(),
            state: None,
            seed: 0,
            extra_balances: Vec::new(),
            min_gas_price: Decimal256::zero(),
            query_gas: 100_000_000,
            idle_blocks: None,
            upgrade: None,
            hosted: None,
            uploadable: Vec::new(),
            supervisor: None,
        }
    }
}

impl Config {
    /// A value for [`Config::idle_blocks`] that matches public chains. Windows that are measured in blocks assume this
    /// pace.
    pub const USUAL_BLOCK_TIME: Duration = Duration::from_secs(5);
}

/// Converts a contract's storage from the layout of an earlier release. Returns whether it did.
pub type Upgrade = fn(&mut dyn Storage) -> Result<bool, String>;

/// The settings of a chain that one host runs for others.
///
/// A hosted chain has no methods that change time, revert state or access files. Only its operators can store code and
/// create contracts. Other accounts can send coins and call contracts within a daily quota.
#[derive(Debug, Clone, Default)]
pub struct Hosted {
    /// Each operator's address, and the coins that it receives when it is first listed.
    pub operators: Vec<(String, u128)>,
}

/// When blocks are produced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BlockMode {
    /// Each accepted transaction immediately gets its own block.
    PerTransaction,
    /// A block is produced at this interval, with all pending transactions.
    Interval(Duration),
}

/// The source of block times.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Clock {
    /// The wall clock, plus any time that was skipped.
    Wall,
    /// Time advances only with blocks.
    Manual {
        /// The time of the first block, in Unix seconds.
        start: u64,
        /// The time between blocks, in milliseconds.
        step_millis: u64,
    },
}

/// A native contract that runs in place of wasm code.
#[derive(Clone)]
pub struct NativeCode {
    /// The contract's name, as in the `folkmoot.contract` section of its wasm file.
    pub name: String,
    /// The contract's version, as in the same section.
    pub version: String,
    /// The checksum to report for the code that is stored at genesis.
    pub checksum: [u8; 32],
    /// Constructs the contract.
    pub contract: fn() -> Box<dyn Contract<Empty>>,
}

impl fmt::Debug for NativeCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name, self.version)
    }
}
