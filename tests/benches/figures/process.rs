//! Runs `folkmoot relay` as an operator does, so that its memory is measured without the chain's and the proxy's.

use std::fs;
use std::num::NonZeroU32;
use std::path::Path;
use std::time::{Duration, Instant};

use folkmoot_chain::keystore::{KeyKind, KeySource, Keystore};
use folkmoot_chain::{LocalSigner, Signer};
use serde::Deserialize;
use serde_json::Value;
use test_support::program::{self, Daemon};

use crate::common::{Failure, binary};

const KEY: &str = "relayer";
const PASSPHRASE: &str = "sesame";
/// The mnemonic from which the relayer's accounts are derived.
const WORDS: &str = "test test test test test test test test test test test junk";

/// The settings that differ between the benchmarks.
pub struct Task {
    pub node: String,
    /// The groups to serve. The nth group uses the nth account.
    pub groups: Vec<String>,
    pub requests_per_second: Option<NonZeroU32>,
    pub poll_interval: Duration,
    /// Whether to serve the web app, with enough connections for 2,000 event streams.
    pub has_pages: bool,
}

impl Task {
    /// Returns the text of `relay.toml`.
    fn settings(&self) -> String {
        let mut lines = vec![
            format!("nodes = ['{}']", self.node),
            format!("carrier = '{KEY}'"),
            "denom = 'ustake'".to_owned(),
            "gas_price = '0'".to_owned(),
            "listen = '127.0.0.1:0'".to_owned(),
            "admin_listen = '127.0.0.1:0'".to_owned(),
            "log = 'error'".to_owned(),
            format!("poll_interval_ms = {}", self.poll_interval.as_millis()),
            // A few members stand in for many here, so lift the daily limit.
            format!("max_acts_per_day = {}", u32::MAX),
        ];
        if let Some(limit) = self.requests_per_second {
            lines.push(format!("requests_per_second = {limit}"));
        }
        if self.has_pages {
            lines.push("pages = true".to_owned());
            lines.push("max_connections = 4_000".to_owned());
        }
        for (account, address) in self.groups.iter().enumerate() {
            lines.push("[[groups]]".to_owned());
            lines.push(format!("address = '{address}'"));
            lines.push(format!("key = '{KEY}'"));
            lines.push(format!("account = {account}"));
        }
        lines.join("\n")
    }
}

/// The addresses that the relayer prints at startup.
#[derive(Deserialize)]
struct Started {
    api: String,
    admin: String,
}

/// Returns the addresses of the relayer's first `count` accounts.
pub fn accounts(count: usize) -> Result<Vec<String>, Failure> {
    let account = |number| {
        let path = format!("m/44'/118'/0'/0/{number}");
        Ok(LocalSigner::from_mnemonic_at(&WORDS.into(), &path)?.address("wasm")?)
    };
    (0..count).map(account).collect()
}

/// Imports the mnemonic into an encrypted keystore in `folder`.
pub fn seal(folder: &Path) -> Result<(), Failure> {
    let keystore = Keystore::open(&folder.join("keys"), PASSPHRASE.into())?;
    let source = KeySource::Mnemonic(WORDS.into());
    keystore.import(&KEY.parse()?, KeyKind::Cosmos, source)?;
    Ok(())
}

/// A running relayer, which is killed when dropped.
pub struct Process {
    daemon: Daemon,
    http: reqwest::Client,
    /// The URL of the public API.
    pub api: String,
    admin: String,
    /// The time from spawning the process until it was ready, which includes unlocking its keys.
    pub ready: Duration,
}

impl Process {
    /// Starts a relayer, and waits until it is ready.
    pub async fn start(folder: &Path, task: &Task) -> Result<Self, Failure> {
        fs::write(folder.join("relay.toml"), task.settings())?;
        let mut command = program::command(binary()?, folder);
        command
            .args(["relay", "--json"])
            .env("FOLKMOOT_PASSPHRASE", PASSPHRASE);
        let begun = Instant::now();
        let (daemon, started) = tokio::task::spawn_blocking(|| Daemon::start(command)).await?;
        let Started { api, admin } = serde_json::from_value(started)?;
        let mut process = Self {
            daemon,
            http: harness::http::client(),
            api,
            admin,
            ready: Duration::ZERO,
        };
        while !process.is_ready().await? {
            // Each probe sends a request to the node, so a long start is probed less often.
            tokio::time::sleep(Duration::from_millis(50).max(begun.elapsed() / 30)).await;
        }
        process.ready = begun.elapsed();
        Ok(process)
    }

    async fn is_ready(&self) -> Result<bool, Failure> {
        Ok(self.ask("readyz").await?.status().is_success())
    }

    /// Returns the relayer's `/readyz` report.
    pub async fn health(&self) -> Result<Value, Failure> {
        Ok(self.ask("readyz").await?.json().await?)
    }

    /// Returns the number of requests that the relayer has sent to its node.
    pub async fn node_requests(&self) -> Result<u64, Failure> {
        let figures = self.ask("metrics").await?.text().await?;
        let counts = figures
            .lines()
            .filter(|line| line.starts_with("folkmoot_node_requests_total{"))
            .filter_map(|line| line.rsplit_once(' '));
        let mut sum = 0;
        for (_, count) in counts {
            sum += count.parse::<u64>()?;
        }
        Ok(sum)
    }

    async fn ask(&self, what: &str) -> Result<reqwest::Response, Failure> {
        let url = format!("{}/{what}", self.admin);
        Ok(self.http.get(url).send().await?)
    }

    /// Returns the current and peak resident memory, in MB.
    pub fn memory(&self) -> Result<(u64, u64), Failure> {
        let status = fs::read_to_string(format!("/proc/{}/status", self.daemon.id()))?;
        let figure = |name: &str| -> Result<u64, Failure> {
            let line = status.lines().find(|line| line.starts_with(name));
            let kilobytes = line.and_then(|line| line.split_whitespace().nth(1));
            Ok(kilobytes.ok_or("no such figure")?.parse::<u64>()? / 1_024)
        };
        Ok((figure("VmRSS")?, figure("VmHWM")?))
    }

    /// Shuts the relayer down gracefully.
    pub fn stop(self) {
        self.daemon.stop();
    }
}
