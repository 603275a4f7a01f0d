//! Counts the requests that a relayer with the web app sends to its node, and times its first start under a rate limit.

use std::time::Duration;

use faults::{Fault, Proxy, Rule};
use folkmoot_chain::{Client, Node};

use super::town::Town;
use super::{POLL, wait_for_blocks};
use crate::common::{Failure, say};
use crate::process::{Process, Task, seal};

const BLOCK_TIME: Duration = Duration::from_secs(1);
/// For the starts under a limit, whose time would otherwise go mostly to following the chain.
pub(super) const SLOW_BLOCK_TIME: Duration = Duration::from_secs(5);
pub(super) const LIMIT: u32 = 10;

/// What a proxy has received. A batch is one request with several calls.
#[derive(Clone, Copy)]
struct Received {
    requests: u64,
    calls: u64,
}

impl Received {
    fn by(node: &Proxy) -> Self {
        let mut by_method = node.requests();
        by_method.remove("batch");
        Self {
            requests: node.http_requests(),
            calls: by_method.values().sum(),
        }
    }
}

/// The groups, and the chain that each relayer reaches through its own proxy.
pub(super) struct Setup {
    pub groups: Vec<String>,
    pub url: String,
}

impl Setup {
    /// Starts a new relayer with the default settings, and returns once it is ready.
    pub(super) async fn first_start(
        &self,
        fault: Option<Rule>,
    ) -> Result<(Process, Proxy, tempfile::TempDir), Failure> {
        let folder = tempfile::tempdir()?;
        seal(folder.path())?;
        let node = Proxy::before(&self.url).await?;
        if let Some(fault) = fault {
            node.set(fault);
        }
        let task = Task {
            node: node.url(),
            groups: self.groups.clone(),
            requests_per_second: None,
            poll_interval: POLL,
            has_pages: true,
        };
        let relayer = Process::start(folder.path(), &task).await?;
        Ok((relayer, node, folder))
    }
}

pub async fn measure(ventures: usize, idle_blocks: u64) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let town = Town::found(folder.path(), ventures).await?;
    let chain = town.goes_on(BLOCK_TIME).await?;
    let near = Client::connect(&chain.rpc_url()).await?;
    let setup = Setup {
        groups: town.all(),
        url: chain.rpc_url(),
    };
    let groups = setup.groups.len() as f64;
    // A shorter chain would be read in full instead of searched.
    wait_for_blocks(&near, idle_blocks).await?;

    let (relayer, node, _folder) = setup.first_start(None).await?;
    let start = Received::by(&node);
    say(&format!(
        "first start of {groups} groups: {:.1} requests with {:.1} calls a group",
        start.requests as f64 / groups,
        start.calls as f64 / groups,
    ));
    measure_idle(&near, &node, idle_blocks).await?;
    relayer.stop();

    let (relayer, node, _folder) = setup.first_start(Some(Fault::NoIndex.into())).await?;
    let Received { requests, calls } = Received::by(&node);
    say(&format!(
        "without an index, at {} blocks: {requests} requests with {calls} calls, {} of them for a block's results",
        near.status().await?.height,
        node.requests().get("block_results").unwrap_or(&0),
    ));
    relayer.stop();

    chain.shutdown().await?;
    let chain = town.goes_on(SLOW_BLOCK_TIME).await?;
    let setup = Setup {
        url: chain.rpc_url(),
        ..setup
    };
    let nginx = Rule::of(Fault::Nginx { a_second: LIMIT });
    let provider = Rule::of(Fault::Limited {
        a_second: usize::try_from(LIMIT)?,
    });
    tokio::try_join!(
        measure_limit(&setup, nginx, "requests", start.requests),
        measure_limit(&setup, provider, "calls", start.calls),
    )?;
    Ok(chain.shutdown().await?)
}

async fn measure_idle(near: &Client, node: &Proxy, blocks: u64) -> Result<(), Failure> {
    // Count from halfway between two blocks, so that no block's requests are split.
    let count_after = async |blocks| {
        wait_for_blocks(near, blocks).await?;
        tokio::time::sleep(BLOCK_TIME / 2).await;
        Ok::<_, Failure>(node.requests())
    };
    let before = count_after(3).await?;
    let mut added = count_after(blocks).await?;
    for (method, count) in &mut added {
        *count -= before.get(method).unwrap_or(&0);
    }
    added.retain(|_, count| *count > 0);
    let each = added.values().sum::<u64>() as f64 / blocks as f64;
    say(&format!(
        "{blocks} idle blocks: {each:.2} calls each, {added:?}"
    ));
    Ok(())
}

/// Compares the time until a relayer is ready with the time that the limit allows for a start's `needed` requests or calls.
async fn measure_limit(setup: &Setup, limit: Rule, unit: &str, needed: u64) -> Result<(), Failure> {
    let (relayer, node, _folder) = setup.first_start(Some(limit)).await?;
    let seconds = relayer.ready.as_secs_f64();
    say(&format!(
        "at {LIMIT} {unit} a second: ready after {seconds:.0} s, {:.2} times what {needed} {unit} need; {} of {} requests refused",
        seconds * f64::from(LIMIT) / needed as f64,
        node.spoilt(),
        node.http_requests(),
    ));
    relayer.stop();
    Ok(())
}
