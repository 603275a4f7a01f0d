//! Runs a relayer in a child process, so that its memory is measured without the chain's and the proxy's.

use std::fs;
use std::io::{Read, stdin};
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::keystore::{KeyKind, KeyName, KeySource, Keystore};
use folkmoot_chain::{LocalSigner, Signer};
use folkmoot_daemon::config::{Config, Fees, GroupAccount};
use folkmoot_daemon::relay::{self, Signers};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::common::Failure;

/// If this environment variable is set, the binary runs as a relayer in that folder instead of as a benchmark.
pub const FOLDER: &str = "FOLKMOOT_FIGURES_RELAYER";
const KEY: &str = "relayer";
/// The mnemonic from which the relayer's accounts are derived.
const WORDS: &str = "test test test test test test test test test test test junk";

/// The settings that the parent passes to the relayer.
#[derive(Serialize, Deserialize)]
pub struct Task {
    pub node: String,
    /// The groups to serve. The nth group uses the nth account.
    pub groups: Vec<String>,
    pub requests_per_second: Option<NonZeroU32>,
    pub poll_interval: Duration,
    /// Whether to serve the web app, with enough connections for 2,000 event streams.
    pub has_pages: bool,
}

/// The relayer's report to the parent once it has started.
#[derive(Serialize, Deserialize)]
struct Started {
    /// The time taken to unlock the keys.
    keys: Duration,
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
    let source = KeySource::Mnemonic(WORDS.into());
    keystore(folder)?.import(&KEY.parse()?, KeyKind::Cosmos, source)?;
    Ok(())
}

fn keystore(folder: &Path) -> Result<Keystore, Failure> {
    Ok(Keystore::open(&folder.join("keys"), "sesame".into())?)
}

/// Runs the relayer until its standard input closes.
pub async fn serve(folder: &Path) -> Result<(), Failure> {
    let task: Task = serde_json::from_slice(&fs::read(folder.join("task.json"))?)?;
    let config = config(folder, task)?;
    let begun = Instant::now();
    let signers = Signers::of_keystore(&config, &keystore(folder)?)?;
    let keys = begun.elapsed();
    let relay = relay::start(&config, signers, Arc::new(SystemClock)).await?;
    let started = serde_json::to_vec(&Started {
        keys,
        api: relay.api_url(),
        admin: relay.admin_url(),
    })?;
    fs::write(folder.join("started.part"), started)?;
    fs::rename(folder.join("started.part"), folder.join("started.json"))?;
    let stop = relay.stopper();
    std::thread::spawn(move || {
        // This returns when the parent closes the pipe or exits.
        let _ = stdin().read_to_end(&mut Vec::new());
        stop.cancel();
    });
    Ok(relay.ended().await?)
}

fn config(folder: &Path, task: Task) -> Result<Config, Failure> {
    let key: KeyName = KEY.parse()?;
    let accounts = task.groups.into_iter().zip(0..);
    let groups = accounts.map(|(address, account)| GroupAccount {
        address,
        key: key.clone(),
        account: Some(account),
    });
    let fees = Fees::at("0ustake".parse()?);
    let mut config = Config {
        requests_per_second: task.requests_per_second,
        poll_interval: task.poll_interval,
        groups: groups.collect(),
        carrier: Some(key.clone()),
        ..Config::inside(&[task.node], folder, fees)?
    };
    // A few members stand in for many here, so lift the daily limit.
    config.limits.max_acts_per_day = NonZeroU32::MAX;
    if task.has_pages {
        config.pages = Some(Default::default());
        config.limits.max_connections = 4_000;
    }
    Ok(config)
}

/// A running relayer process.
pub struct Process {
    child: Child,
    folder: PathBuf,
    http: reqwest::Client,
    /// The URL of the public API.
    pub api: String,
    admin: String,
    /// The time taken to unlock the keys.
    pub keys: Duration,
    /// The time from spawning the process until it was ready.
    pub ready: Duration,
}

impl Process {
    /// Starts a relayer, and waits until it is ready.
    pub async fn start(folder: &Path, task: &Task) -> Result<Self, Failure> {
        fs::write(folder.join("task.json"), serde_json::to_vec(task)?)?;
        let begun = Instant::now();
        let child = Command::new(std::env::current_exe()?)
            .env(FOLDER, folder)
            .stdin(Stdio::piped())
            .spawn()?;
        let mut process = Self {
            child,
            folder: folder.to_owned(),
            http: harness::http::client(),
            api: String::new(),
            admin: String::new(),
            keys: Duration::ZERO,
            ready: Duration::ZERO,
        };
        let file = folder.join("started.json");
        while !file.exists() {
            process.wait()?;
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        let started: Started = serde_json::from_slice(&fs::read(&file)?)?;
        fs::remove_file(&file)?;
        process.keys = started.keys;
        process.api = started.api;
        process.admin = started.admin;
        while !process.is_ready().await? {
            process.wait()?;
            // Each probe sends a request to the node, so a long start is probed less often.
            tokio::time::sleep(Duration::from_millis(50).max(begun.elapsed() / 30)).await;
        }
        process.ready = begun.elapsed();
        Ok(process)
    }

    /// Fails if the process has exited.
    fn wait(&mut self) -> Result<(), Failure> {
        match self.child.try_wait()? {
            Some(status) => Err(format!("the relayer has ended: {status}").into()),
            None => Ok(()),
        }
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
        let status = fs::read_to_string(format!("/proc/{}/status", self.child.id()))?;
        let figure = |name: &str| -> Result<u64, Failure> {
            let line = status.lines().find(|line| line.starts_with(name));
            let kilobytes = line.and_then(|line| line.split_whitespace().nth(1));
            Ok(kilobytes.ok_or("no such figure")?.parse::<u64>()? / 1_024)
        };
        Ok((figure("VmRSS")?, figure("VmHWM")?))
    }

    /// Shuts the relayer down gracefully.
    pub fn stop(mut self) -> Result<PathBuf, Failure> {
        drop(self.child.stdin.take());
        self.child.wait()?;
        Ok(self.folder.clone())
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.child.kill();
    }
}
