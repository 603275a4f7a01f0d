//! What a chain is started with.

use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

use cosmwasm_std::{Decimal256, Empty, Storage};
use cw_multi_test::Contract;

/// What a chain is started with.
#[derive(Debug, Clone)]
pub struct Config {
    /// Port on 127.0.0.1; 0 takes any free one.
    pub port: u16,
    /// Chain id.
    pub chain_id: String,
    /// Prefix of addresses.
    pub prefix: String,
    /// The denomination that accounts hold and fees are paid in.
    pub denom: String,
    /// How many funded test accounts there are.
    pub accounts: usize,
    /// What each of them holds.
    pub balance: u128,
    /// When blocks are made.
    pub block: BlockMode,
    /// What time they have.
    pub clock: Clock,
    /// Native contracts, stored at genesis as codes 1, 2, …
    pub codes: Vec<NativeCode>,
    /// A file that holds the chain. Each block is durable in it before any client hears of the block.
    pub state: Option<PathBuf>,
    /// Derives the test accounts' mnemonic, always the same one.
    pub seed: u64,
    /// More accounts that hold coins of `denom` from the start.
    pub extra_balances: Vec<(String, u128)>,
    /// The lowest fee per unit of gas; 0 takes transactions without a fee.
    pub min_gas_price: Decimal256,
    /// The most gas that a query may use. wasmd's default is 3,000,000, to protect public nodes.
    pub query_gas: u64,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            port: 0,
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
        }
    }
}

/// Further settings, for [`spawn_with`](crate::spawn_with). Start from [`Options::default`].
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Options {
    /// With [`BlockMode::PerTransaction`], makes an empty block after this long without a block, so
    /// that deadlines pass on a quiet chain.
    pub idle_blocks: Option<Duration>,
    /// Runs on each contract's own storage whenever a chain is opened or loaded from a file.
    pub upgrade: Option<Upgrade>,
    /// Makes the chain safe to expose to the internet.
    pub hosted: Option<Hosted>,
}

impl Options {
    /// A pace for [`Options::idle_blocks`] like that of public chains, which windows that are
    /// counted in heights assume.
    pub const USUAL_BLOCK_TIME: Duration = Duration::from_secs(5);
}

/// Converts a contract's storage from the layout of an earlier release. Returns whether it did.
pub type Upgrade = fn(&mut dyn Storage) -> Result<bool, String>;

/// The rules of a chain that one host runs for others.
///
/// Such a chain has no methods that move time, roll back or touch files. Only its operators can
/// store code and create contracts. Other accounts can send coins and call contracts within a daily
/// quota.
#[derive(Debug, Clone, Default)]
pub struct Hosted {
    /// Addresses, each with the coins that it receives when the chain first runs with it.
    pub operators: Vec<(String, u128)>,
}

/// When blocks are made.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BlockMode {
    /// Each accepted transaction gets a block at once.
    PerTransaction,
    /// One block after each such time, with whatever waits by then.
    Interval(Duration),
}

/// What time blocks have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Clock {
    /// The wall clock's, plus what was travelled.
    Wall,
    /// A time that only blocks move.
    Manual {
        /// Time of the first block, in seconds since 1970.
        start: u64,
        /// How much later each following block is.
        step_millis: u64,
    },
}

/// A native contract that stands for wasm code.
#[derive(Clone)]
pub struct NativeCode {
    /// Name of the contract, as in the section `folkmoot.contract` of its wasm file.
    pub name: String,
    /// Its version, as there.
    pub version: String,
    /// The checksum that the code of genesis has.
    pub checksum: [u8; 32],
    /// Makes the contract.
    pub contract: fn() -> Box<dyn Contract<Empty>>,
}

impl fmt::Debug for NativeCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name, self.version)
    }
}
