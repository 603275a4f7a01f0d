//! The main test harness: an embedded chain, and helpers to create groups, vote and run relayers.
//!
//! A typical test calls `World::with`, creates a group with `create_group`, and starts a relayer with `relay`. It then acts
//! with `propose`, `vote` or `cast`, and awaits `Relayer::settle` before checking the result.
//!
//! People are identified by name (see `builders.rs`). The account `founder` creates and funds groups, `<name>'s relayer`
//! signs for the group `<name>`, and `carrier` signs for all other groups.
//!
//! There are two manual clocks: `advance` moves the chain's, and `clock.advance` moves the relayers'.

mod chain;
#[cfg(feature = "site")]
mod daemon;
mod outages;
mod relayer;
mod saved;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{self, ManualClock, SystemClock};
use folkmoot_chain::{Client, Prices, Signer, Writer, WriterConfig};
use folkmoot_embedded::{earlier_releases, group_code, uploadable_codes};
use folkmoot_localnet::{
    BlockMode, Clock, Config as ChainConfig, Handle, Hosted, NativeCode, spawn,
};
use tempfile::TempDir;

pub use self::outages::ClockWithOutages;
pub use self::saved::{SavedFiles, SavedWorld};
use super::builders::account;
pub use super::builders::{DAY, DENOM};
use super::http;

pub const GENESIS: u64 = 1_767_225_600;

const FUNDS: u128 = 1_000_000_000;

/// A running chain with funded accounts, and the clock and folder that its relayers use.
pub struct World {
    pub chain: Handle,
    pub client: Client,
    pub clock: Arc<ManualClock>,
    /// The same clock as a site sees it.
    pub site_clock: Arc<ClockWithOutages>,
    pub folder: TempDir,
    pub http: reqwest::Client,
    chain_config: ChainConfig,
    writers: BTreeMap<String, Writer>,
}

/// A world whose chain has been stopped.
pub struct StoppedWorld {
    folder: TempDir,
    chain_config: ChainConfig,
    writers: BTreeMap<String, Writer>,
}

impl StoppedWorld {
    /// Restarts the chain at the same address.
    pub async fn start(self) -> World {
        let Self {
            folder,
            chain_config,
            writers,
        } = self;
        let mut chain = spawn(chain_config.clone()).await.unwrap();
        chain.serve_in_process();
        let clock = Arc::new(ManualClock::at(GENESIS));
        World {
            client: Client::connect(&chain.rpc_url()).await.unwrap(),
            site_clock: Arc::new(ClockWithOutages::new(Arc::clone(&clock))),
            clock,
            http: http::client(),
            chain,
            folder,
            chain_config,
            writers,
        }
    }
}

impl World {
    /// Stops the chain, which keeps its state in a file.
    pub async fn stopped(self) -> StoppedWorld {
        let Self {
            chain,
            folder,
            mut chain_config,
            writers,
            ..
        } = self;
        let url = chain.rpc_url();
        chain_config.port = url.rsplit_once(':').unwrap().1.parse().unwrap();
        chain.shutdown().await.unwrap();
        StoppedWorld {
            folder,
            chain_config,
            writers,
        }
    }

    /// Starts a chain with a funded account for each name. Include `founder`, and `<name>'s relayer` for each group.
    pub async fn with(names: &[&str]) -> Self {
        Self::with_blocks(names, BlockMode::PerTransaction).await
    }

    /// Like `with`, but with a choice of when blocks are produced.
    pub async fn with_blocks(names: &[&str], block: BlockMode) -> Self {
        Self::with_codes(names, block, vec![group_code()]).await
    }

    /// Like `with`, but as on a network that release 0.1.0 set up: codes 1 and 2 run that release's wasm.
    pub async fn of_earlier_release(names: &[&str]) -> Self {
        let codes = earlier_releases().remove(0);
        Self::with_codes(names, BlockMode::PerTransaction, codes).await
    }

    /// Like `with`, but groups run the wasm of an earlier version of their contract until [`Self::upgraded`].
    pub async fn with_group_version(names: &[&str], version: &str) -> Self {
        let mut codes = earlier_releases().into_iter().flatten();
        let mut code = codes.find(|code| code.version == version).unwrap();
        code.checksum = group_code().checksum;
        Self::with_codes(names, BlockMode::PerTransaction, vec![code]).await
    }

    /// Restarts the chain with today's contract, which migrates every group as a site's upgrade does.
    pub async fn upgraded(self) -> Self {
        let clock = Arc::clone(&self.clock);
        let site_clock = Arc::clone(&self.site_clock);
        let mut stopped = self.stopped().await;
        stopped.chain_config.codes = vec![group_code()];
        // Only a site's chain migrates at its start, but its clock can't be advanced.
        let hosted = ChainConfig {
            hosted: Some(Hosted::default()),
            ..stopped.chain_config.clone()
        };
        let migrated = spawn(hosted).await.unwrap();
        migrated.shutdown().await.unwrap();
        Self {
            clock,
            site_clock,
            ..stopped.start().await
        }
    }

    /// Like `with`, for one of several chains. Its clock and its relayers' clock start at `start`.
    pub async fn on_chain(names: &[&str], chain_id: &str, start: u64) -> Self {
        let config = ChainConfig {
            chain_id: chain_id.to_owned(),
            codes: vec![group_code()],
            ..ChainConfig::default()
        };
        Self::with_config(names, config, start).await
    }

    async fn with_codes(names: &[&str], block: BlockMode, codes: Vec<NativeCode>) -> Self {
        let config = ChainConfig {
            block,
            codes,
            ..ChainConfig::default()
        };
        Self::with_config(names, config, GENESIS).await
    }

    async fn with_config(names: &[&str], config: ChainConfig, start: u64) -> Self {
        Self::in_folder(tempfile::tempdir().unwrap(), names, config, start).await
    }

    /// Resumes the folder's chain, if it has one.
    async fn in_folder(folder: TempDir, names: &[&str], config: ChainConfig, start: u64) -> Self {
        let address = |name: &&str| account(name).address("wasm").unwrap();
        let chain_config = ChainConfig {
            state: Some(folder.path().join("chain.json")),
            clock: Clock::Manual {
                start,
                step_millis: 1_000,
            },
            accounts: 1,
            extra_balances: names.iter().map(|name| (address(name), FUNDS)).collect(),
            uploadable: [uploadable_codes(), vec![group_code()]].concat(),
            ..config
        };
        let mut chain = spawn(chain_config.clone()).await.unwrap();
        chain.serve_in_process();
        let client = Client::connect(&chain.rpc_url()).await.unwrap();
        let clock = Arc::new(ManualClock::at(start));
        let mut writer_config = WriterConfig::new("wasm", format!("0{DENOM}").parse().unwrap());
        writer_config.poll = Duration::from_millis(5);
        // People pay whatever gas price the chain requires.
        let price = |number: u32| format!("{number}{DENOM}").parse().unwrap();
        writer_config.prices = Some(Prices::between(price(0), price(1_000), 100));
        // If blocks come later, people poll by the system clock, since the relayers' clock may be stopped.
        let writer_clock: Arc<dyn clock::Clock> = match chain_config.block {
            BlockMode::PerTransaction => clock.clone(),
            _ => Arc::new(SystemClock),
        };
        let mut writers = BTreeMap::new();
        for name in names {
            let signer = Arc::new(account(name));
            let (client, clock) = (client.clone(), Arc::clone(&writer_clock));
            let writer = Writer::spawn(client, signer, clock, writer_config.clone()).unwrap();
            writers.insert((*name).to_owned(), writer);
        }
        Self {
            chain,
            client,
            site_clock: Arc::new(ClockWithOutages::new(Arc::clone(&clock))),
            clock,
            folder,
            chain_config,
            http: http::client(),
            writers,
        }
    }
}
