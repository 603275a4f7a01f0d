//! Benchmarks one relayer that serves a thousand groups in two hundred joint ventures, through a node that is 20 ms
//! away. It measures startup time, requests to the node, roll-up latency and memory.

mod limits;
mod requests;
mod small;
mod town;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use faults::{Fault, Proxy};
use folkmoot_chain::{Client, Node};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ProposalSpec, ProposalView, QueryMsg, Text};
use folkmoot_rules::ProposalId;

use crate::common::{Failure, say};
use crate::process::{Process, Task, seal};
pub use limits::measure as measure_limits;
pub use requests::measure as measure_requests;
pub use small::measure as measure_small;
use town::{MEMBERS, Town, rolled_up};

const DISTANCE: Duration = Duration::from_millis(20);
const POLL: Duration = Duration::from_secs(1);
/// The number of idle blocks over which requests are counted.
const IDLE_BLOCKS: u64 = 10;
/// The number of blocks within which all votes must be rolled up.
const MAX_BLOCKS: u64 = 20;

pub async fn measure_town(ventures: usize, block_time: Duration) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let begun = Instant::now();
    let mut town = Town::found(folder.path(), ventures).await?;
    let groups = town.all().len();
    say(&format!(
        "{groups} groups founded in {:.0?}",
        begun.elapsed()
    ));
    let chain = town.goes_on(block_time).await?;
    let near = Client::connect(&chain.rpc_url()).await?;
    let far = Proxy::before(&chain.rpc_url()).await?;
    far.set(Fault::Late(DISTANCE));
    seal(folder.path())?;
    let task = Task {
        node: far.url(),
        groups: town.all(),
        requests_per_second: None,
        poll_interval: POLL,
        has_pages: false,
    };
    let mut relayer = Process::start(folder.path(), &task).await?;
    tell_start("cold", &relayer, &far)?;

    wait_for_blocks(&near, 5).await?;
    let idle = tell_idle(&near, &far).await?;

    // Run two rounds, because the first also has to look up each account's number.
    for round in 1..=2 {
        let mirrors = ask_all(&mut town, &near, round).await?;
        roll_up(&mut town, &near, &far, &mirrors, idle).await?;
    }
    let (memory, most) = relayer.memory()?;
    say(&format!("memory: {memory} MB, at most {most} MB"));
    say(&format!("{}", relayer.health().await?));

    relayer.stop();
    wait_for_blocks(&near, 2).await?;
    relayer = Process::start(folder.path(), &task).await?;
    tell_start("warm", &relayer, &far)?;
    relayer.stop();
    chain.shutdown().await?;
    Ok(())
}

fn tell_start(how: &str, relayer: &Process, far: &Proxy) -> Result<(), Failure> {
    let (memory, _) = relayer.memory()?;
    say(&format!(
        "{how} start: ready after {:.1?}; {memory} MB; {} requests so far",
        relayer.ready,
        sum(far),
    ));
    Ok(())
}

/// Prints the requests per idle block by method, and returns their sum.
async fn tell_idle(near: &Client, far: &Proxy) -> Result<f64, Failure> {
    let before = far.requests();
    wait_for_blocks(near, IDLE_BLOCKS).await?;
    let mut idle = 0.0;
    let mut told = Vec::new();
    for (method, after) in far.requests() {
        let count = after - before.get(&method).copied().unwrap_or_default();
        let a_block = count as f64 / IDLE_BLOCKS as f64;
        idle += a_block;
        told.push(format!("{method} {a_block:.1}"));
    }
    say(&format!(
        "requests an idle block: {idle:.1}: {}",
        told.join(", ")
    ));
    Ok(idle)
}

/// The total number of requests that the proxy has received.
fn sum(far: &Proxy) -> u64 {
    far.requests().values().sum()
}

async fn wait_for_blocks(near: &Client, blocks: u64) -> Result<u64, Failure> {
    let until = near.status().await?.height + blocks;
    loop {
        let height = near.status().await?.height;
        if height >= until {
            return Ok(height);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Has one member group of each joint venture propose there, and waits for the fan-outs. Returns every group's mirror.
/// The IDs assume that each group had one proposal before the first round: to join.
async fn ask_all(
    town: &mut Town,
    near: &Client,
    round: u64,
) -> Result<Vec<(String, ProposalId)>, Failure> {
    let above = town.joint.clone();
    let first = town.groups.iter().step_by(MEMBERS).cloned();
    let upstream = |group: &String| Action::ProposeUpstream {
        group: group.clone(),
        proposal: Box::new(ProposalSpec {
            title: "A barbecue".to_owned(),
            text: Text::None,
            actions: vec![],
            parties: vec![],
        }),
    };
    let decisions = first.zip(above.iter().map(upstream)).collect();
    let begun = near.status().await?.height;
    town.decide(near, ProposalId(2 * round), decisions).await?;
    for group in &above {
        let query = QueryMsg::ProposalView {
            proposal: ProposalId(round),
        };
        loop {
            let view: Result<ProposalView, _> = near.smart(group, &query).await;
            if view.is_ok_and(|view| view.asked.seats as usize == MEMBERS) {
                break;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }
    let blocks = near.status().await?.height - begun;
    say(&format!(
        "{} joint proposals opened, and all groups asked, in {blocks} blocks",
        above.len()
    ));
    let mirrors = town.groups.iter().enumerate().map(|(place, group)| {
        let own = if place % MEMBERS == 0 { round } else { 0 };
        (group.clone(), ProposalId(own + round + 1))
    });
    Ok(mirrors.collect())
}

/// Has all groups decide in the same block, and measures their roll-ups.
async fn roll_up(
    town: &mut Town,
    near: &Client,
    far: &Proxy,
    mirrors: &[(String, ProposalId)],
    idle: f64,
) -> Result<(), Failure> {
    town.agree(near, 0, mirrors).await?;
    wait_for_blocks(near, 3).await?;
    let before = sum(far);
    town.agree(near, 1, mirrors).await?;
    let decided = wait_for_blocks(near, 1).await?;
    let mut found: BTreeMap<u64, usize> = BTreeMap::new();
    let mut height = decided;
    while found.values().sum::<usize>() < mirrors.len() {
        height += 1;
        if height > decided + MAX_BLOCKS {
            return Err(format!("not all votes went up: {found:?}").into());
        }
        let block = loop {
            if let Some(block) = near.block(height).await? {
                break block;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        };
        found.insert(height - decided, rolled_up(&block));
    }
    // Give the relayer time to read the last roll-ups, so that those requests are counted.
    wait_for_blocks(near, 1).await?;
    let blocks = (near.status().await?.height - decided) as f64;
    let each = ((sum(far) - before) as f64 - blocks * idle) / mirrors.len() as f64;
    say(&format!(
        "{} votes, decided in one block, went up so many blocks later: {found:?}; {each:.1} requests each",
        mirrors.len(),
    ));
    Ok(())
}
