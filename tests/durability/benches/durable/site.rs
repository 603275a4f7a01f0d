//! Measures the startup of a whole site, by running `folkmoot serve` as a child process.

use std::path::Path;
use std::time::{Duration, Instant};

use folkmoot_chain::{Client, Node};
use serde_json::Value;
use test_support::program::{self, Daemon};

use crate::{GROUPS, Result, memory};

const RUNS: usize = 5;

/// Dropping it kills the process, as a crash would.
struct Site {
    process: Daemon,
    /// The content of `running.json`.
    addresses: Value,
}

impl Site {
    async fn start(binary: &Path, home: &Path) -> Result<Self> {
        let (process, addresses) = program::serve(binary, home);
        let site = Self { process, addresses };
        site.wait_for("admin", "/readyz").await?;
        Ok(site)
    }

    fn address(&self, name: &str) -> &str {
        self.addresses[name].as_str().unwrap_or_default()
    }

    async fn wait_for(&self, listener: &str, path: &str) -> Result<String> {
        loop {
            let answer = reqwest::get(format!("{}{path}", self.address(listener))).await?;
            if answer.status().is_success() {
                return Ok(answer.text().await?);
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    async fn wait_for_journal(&self, pause: Duration) -> Result<()> {
        let client = Client::connect(self.address("node")).await?;
        let height = client.status().await?.height;
        loop {
            let metrics = self.wait_for("admin", "/metrics").await?;
            let mut lines = metrics.lines();
            let read = lines.find_map(|line| line.strip_prefix("folkmoot_journal_height "));
            if read.ok_or("no such metric")?.parse::<u64>()? >= height {
                return Ok(());
            }
            tokio::time::sleep(pause).await;
        }
    }
}

pub async fn first_starts(binary: &Path) -> Result<()> {
    for _ in 0..RUNS {
        let (home, started) = (tempfile::tempdir()?, Instant::now());
        let _site = Site::start(binary, home.path()).await?;
        println!("first start of a site: {:.2?}", started.elapsed());
    }
    Ok(())
}

/// Runs a site on the chain until its journal has read every block.
pub async fn follow(binary: &Path, chain: &Path) -> Result<()> {
    let started = Instant::now();
    let site = Site::start(binary, chain.parent().ok_or("no folder")?).await?;
    site.wait_for_journal(Duration::from_secs(1)).await?;
    // The snapshot is written right after the journal has caught up.
    tokio::time::sleep(Duration::from_secs(10)).await;
    println!("the journal caught up within {:.0?}", started.elapsed());
    Ok(())
}

pub async fn restarts(binary: &Path, home: &Path) -> Result<()> {
    for _ in 0..RUNS {
        let started = Instant::now();
        let site = Site::start(binary, home).await?;
        let ready = started.elapsed();
        let client = Client::connect(site.address("node")).await?;
        let groups = client.contracts_by_code(1).await?;
        assert_eq!(groups.len(), GROUPS);
        site.wait_for_journal(Duration::from_millis(20)).await?;
        for group in groups {
            let page = format!("/groups/{group}/proposals/1");
            site.wait_for("api", &page).await?;
        }
        let shown = started.elapsed();
        tokio::time::sleep(Duration::from_secs(10)).await;
        println!(
            "restart of the site: ready in {ready:.2?}, a page of each group in {shown:.2?}, at most {} MB",
            memory(site.process.id(), "VmHWM")?
        );
    }
    Ok(())
}
