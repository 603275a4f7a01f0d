//! Measures the startup of a whole site, by running `folkmoot serve` as a child process.

use std::path::Path;
use std::time::{Duration, Instant};

use harness::http;
use harness::server::Server;

use crate::{GROUPS, Result, memory};

const RUNS: usize = 5;
const POLL: Duration = Duration::from_millis(20);

/// Starts a site, and waits until it is ready.
async fn start(binary: &Path, home: &Path) -> Server {
    let site = Server::start(binary, home);
    wait_for(&format!("{}/readyz", site.addresses.admin)).await;
    site
}

async fn wait_for(url: &str) {
    while http::send(http::client().get(url)).await.0 != 200 {
        tokio::time::sleep(POLL).await;
    }
}

pub async fn first_starts(binary: &Path) -> Result<()> {
    for _ in 0..RUNS {
        let (home, started) = (tempfile::tempdir()?, Instant::now());
        let _site = start(binary, home.path()).await;
        println!("first start of a site: {:.2?}", started.elapsed());
    }
    Ok(())
}

/// Runs a site on the chain until its journal has read every block.
pub async fn follow(binary: &Path, chain: &Path) -> Result<()> {
    let started = Instant::now();
    let site = start(binary, chain.parent().ok_or("no folder")?).await;
    site.wait_for_journal(Duration::from_secs(1)).await;
    // The snapshot is written right after the journal has caught up.
    tokio::time::sleep(Duration::from_secs(10)).await;
    println!("the journal caught up within {:.0?}", started.elapsed());
    Ok(())
}

pub async fn restarts(binary: &Path, home: &Path) -> Result<()> {
    for _ in 0..RUNS {
        let started = Instant::now();
        let site = start(binary, home).await;
        let ready = started.elapsed();
        let client = site.client().await;
        let groups = client.contracts_by_code(1).await?;
        assert_eq!(groups.len(), GROUPS);
        site.wait_for_journal(POLL).await;
        for group in groups {
            let page = format!("{}/groups/{group}/proposals/1", site.addresses.api);
            wait_for(&page).await;
        }
        let shown = started.elapsed();
        tokio::time::sleep(Duration::from_secs(10)).await;
        println!(
            "restart of the site: ready in {ready:.2?}, a page of each group in {shown:.2?}, at most {} MB",
            memory(site.pid(), "VmHWM")?
        );
    }
    Ok(())
}
