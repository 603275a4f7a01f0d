//! Runs `folkmoot serve` as a child process, and reads what it uses from `/proc`.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use folkmoot_chain::{Client, Node};
use serde::Deserialize;

use crate::common::Failure;

const POLL: Duration = Duration::from_millis(200);
/// The site counts as quiet after this long with little work.
const QUIET_TIME: Duration = Duration::from_millis(600);
/// The most CPU time that a quiet site uses in that time.
const QUIET_CPU: Duration = Duration::from_millis(30);
const PATIENCE: Duration = Duration::from_secs(300);

/// The part of `running.json` that the benchmark needs.
#[derive(Default, Deserialize)]
struct Running {
    api: String,
    admin: String,
    node: String,
}

/// Dropping it kills the process.
pub struct Site {
    process: Child,
    running: Running,
    pub home: PathBuf,
}

/// The site's counters at one moment.
pub struct Reading {
    at: Instant,
    /// Nanoseconds on a CPU, by thread. The total in `/proc/PID/stat` counts only in steps of 10 ms.
    threads: HashMap<PathBuf, u64>,
    written: u64,
}

/// What the site has used since a [`Reading`].
#[derive(Clone, Copy, Default)]
pub struct Usage {
    pub elapsed: Duration,
    pub cpu: Duration,
    /// Bytes written to disk.
    pub written: u64,
}

impl Usage {
    /// Subtracts what an idle site uses in the same time.
    pub fn above(self, idle: Self) -> Self {
        let share = self.elapsed.as_secs_f64() / idle.elapsed.as_secs_f64();
        let written = (idle.written as f64 * share) as u64;
        Self {
            elapsed: self.elapsed,
            cpu: self.cpu.saturating_sub(idle.cpu.mul_f64(share)),
            written: self.written.saturating_sub(written),
        }
    }
}

impl Site {
    /// Starts the site, and waits until it has caught up with its chain. Its log goes to the file `log` in `home`.
    pub async fn start(binary: &Path, home: &Path) -> Result<Self, Failure> {
        Self::start_with(binary, home, "").await
    }

    /// Like [`Self::start`], with more lines in `relay.toml`.
    pub async fn start_with(binary: &Path, home: &Path, settings: &str) -> Result<Self, Failure> {
        fs::create_dir_all(home)?;
        fs::write(
            home.join("relay.toml"),
            format!("founders = [\"anybody\"]\n{settings}"),
        )?;
        let process = Command::new(binary)
            .args(["serve", "--json", "--listen", "127.0.0.1:0", "--home"])
            .arg(home)
            .stdout(Stdio::piped())
            .stderr(File::create(home.join("log"))?)
            .spawn()?;
        let mut site = Self {
            process,
            running: Running::default(),
            home: home.to_owned(),
        };
        let output = site.process.stdout.as_mut().ok_or("no output")?;
        if BufReader::new(output).read_line(&mut String::new())? == 0 {
            let log = fs::read_to_string(home.join("log"))?;
            return Err(format!("the site did not start: {log}").into());
        }
        site.running = serde_json::from_slice(&fs::read(home.join("running.json"))?)?;
        site.catch_up().await?;
        Ok(site)
    }

    /// Stops the site as its host would, so that it saves its state.
    pub fn stop(mut self) -> Result<(), Failure> {
        let id = self.process.id().to_string();
        Command::new("sh").args(["-c", "kill $0", &id]).status()?;
        self.process.wait()?;
        Ok(())
    }

    pub fn origin(&self) -> String {
        self.running.api.clone()
    }

    pub async fn client(&self) -> Result<Client, Failure> {
        Ok(Client::connect(&self.running.node).await?)
    }

    /// Waits until the pages show the latest block, and the site is quiet.
    pub async fn catch_up(&self) -> Result<(), Failure> {
        let height = self.client().await?.status().await?.height;
        let started = Instant::now();
        while self.journal_height().await? < height {
            if started.elapsed() > PATIENCE {
                return Err(format!("the journal didn't reach block {height}").into());
            }
            tokio::time::sleep(POLL).await;
        }
        self.settle().await
    }

    async fn journal_height(&self) -> Result<u64, Failure> {
        let url = format!("{}/metrics", self.running.admin);
        let metrics = reqwest::get(url).await?.text().await?;
        let mut lines = metrics.lines();
        let height = lines.find_map(|line| line.strip_prefix("folkmoot_journal_height "));
        Ok(height.unwrap_or("0").parse()?)
    }

    /// Waits until the background work has ended.
    pub async fn settle(&self) -> Result<(), Failure> {
        let started = Instant::now();
        while started.elapsed() < PATIENCE {
            let before = self.read()?;
            tokio::time::sleep(QUIET_TIME).await;
            if self.since(&before)?.cpu < QUIET_CPU {
                return Ok(());
            }
        }
        Err("the site never became quiet".into())
    }

    pub fn read(&self) -> Result<Reading, Failure> {
        let mut threads = HashMap::new();
        for thread in fs::read_dir(format!("/proc/{}/task", self.process.id()))? {
            let path = thread?.path();
            // The thread may have ended.
            if let Ok(counters) = fs::read_to_string(path.join("schedstat")) {
                let time = counters.split(' ').next().unwrap_or_default();
                threads.insert(path, time.parse()?);
            }
        }
        Ok(Reading {
            at: Instant::now(),
            threads,
            written: self.counter("io", "write_bytes:")?,
        })
    }

    /// Misses the threads that have ended meanwhile. The site ends a thread only after ten idle seconds.
    pub fn since(&self, before: &Reading) -> Result<Usage, Failure> {
        let now = self.read()?;
        let threads = now.threads.iter().map(|(thread, time)| {
            time.saturating_sub(before.threads.get(thread).copied().unwrap_or_default())
        });
        Ok(Usage {
            elapsed: now.at - before.at,
            cpu: Duration::from_nanos(threads.sum()),
            written: now.written - before.written,
        })
    }

    /// Returns the largest resident size since the start, in bytes.
    pub fn peak_memory(&self) -> Result<u64, Failure> {
        Ok(self.counter("status", "VmHWM:")? * 1_024)
    }

    fn counter(&self, file: &str, name: &str) -> Result<u64, Failure> {
        let text = fs::read_to_string(format!("/proc/{}/{file}", self.process.id()))?;
        let rest = text.lines().find_map(|line| line.strip_prefix(name));
        let number = rest.and_then(|rest| rest.split_whitespace().next());
        Ok(number.ok_or_else(|| format!("no {name}"))?.parse()?)
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        // The process may have exited already.
        drop(self.process.kill().and_then(|()| self.process.wait()));
    }
}
