//! A relayer in a process of its own, so that its memory is its own, and that of chain and proxy is not.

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

/// Names the folder of a process that is a relayer, and no measurement.
pub const FOLDER: &str = "FOLKMOOT_FIGURES_RELAYER";
const KEY: &str = "relayer";
/// The words from which its accounts come.
const WORDS: &str = "test test test test test test test test test test test junk";

/// What the relayer is told.
#[derive(Serialize, Deserialize)]
pub struct Task {
    pub node: String,
    /// Each is signed for with the account of its place.
    pub groups: Vec<String>,
    pub requests_per_second: Option<NonZeroU32>,
    pub poll_interval: Duration,
    /// Whether it has pages, with room for 2,000 streams of events.
    pub has_pages: bool,
}

/// What it tells.
#[derive(Serialize, Deserialize)]
struct Started {
    /// How long it took to open the keys.
    keys: Duration,
    api: String,
    admin: String,
}

/// The addresses of its accounts.
pub fn accounts(count: usize) -> Result<Vec<String>, Failure> {
    let account = |number| {
        let path = format!("m/44'/118'/0'/0/{number}");
        Ok(LocalSigner::from_mnemonic_at(&WORDS.into(), &path)?.address("wasm")?)
    };
    (0..count).map(account).collect()
}

/// Seals the words that all accounts come from.
pub fn seal(folder: &Path) -> Result<(), Failure> {
    let source = KeySource::Mnemonic(WORDS.into());
    keystore(folder)?.import(&KEY.parse()?, KeyKind::Cosmos, source)?;
    Ok(())
}

fn keystore(folder: &Path) -> Result<Keystore, Failure> {
    Ok(Keystore::open(&folder.join("keys"), "sesame".into())?)
}

/// Is a relayer until its parent lets go.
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
        // ends when the parent closes it, or ends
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
    // a few members vote as often as many do elsewhere
    config.limits.max_acts_per_day = NonZeroU32::MAX;
    if task.has_pages {
        config.pages = Some(Default::default());
        config.limits.max_connections = 4_000;
    }
    Ok(config)
}

/// A relayer that runs.
pub struct Process {
    child: Child,
    folder: PathBuf,
    http: reqwest::Client,
    /// Where it takes ballots.
    pub api: String,
    admin: String,
    /// How long it took to open the keys.
    pub keys: Duration,
    /// How long it took until it was ready.
    pub ready: Duration,
}

impl Process {
    /// Starts one, and waits until it is ready.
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
            http: reqwest::Client::new(),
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
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        process.ready = begun.elapsed();
        Ok(process)
    }

    /// An error if it has ended by itself.
    fn wait(&mut self) -> Result<(), Failure> {
        match self.child.try_wait()? {
            Some(status) => Err(format!("the relayer has ended: {status}").into()),
            None => Ok(()),
        }
    }

    async fn is_ready(&self) -> Result<bool, Failure> {
        Ok(self.ask("readyz").await?.status().is_success())
    }

    /// What it says of itself.
    pub async fn health(&self) -> Result<Value, Failure> {
        Ok(self.ask("readyz").await?.json().await?)
    }

    /// The requests that it has made to its node.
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

    /// The memory that it has, and the most that it ever had, in MB.
    pub fn memory(&self) -> Result<(u64, u64), Failure> {
        let status = fs::read_to_string(format!("/proc/{}/status", self.child.id()))?;
        let figure = |name: &str| -> Result<u64, Failure> {
            let line = status.lines().find(|line| line.starts_with(name));
            let kilobytes = line.and_then(|line| line.split_whitespace().nth(1));
            Ok(kilobytes.ok_or("no such figure")?.parse::<u64>()? / 1_024)
        };
        Ok((figure("VmRSS")?, figure("VmHWM")?))
    }

    /// Stops it, as an operator does.
    pub fn stop(mut self) -> Result<PathBuf, Failure> {
        drop(self.child.stdin.take());
        self.child.wait()?;
        Ok(self.folder.clone())
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // it has ended, or ends now
        let _ = self.child.kill();
    }
}
