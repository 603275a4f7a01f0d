//! Benchmarks a relayer that serves five groups through a rate-limited public node.

use std::num::NonZeroU32;
use std::time::Duration;

use faults::{Fault, Proxy};
use folkmoot_chain::Client;
use folkmoot_rules::ProposalId;

use super::town::Town;
use super::{DISTANCE, POLL, sum, tell_idle, tell_start, wait_for_blocks};
use crate::ballots::{carry, sign};
use crate::common::{Failure, say};
use crate::process::{Process, Task, seal};

const MOST_A_SECOND: NonZeroU32 = NonZeroU32::new(5).expect("it is not 0");

pub async fn measure(block_time: Duration) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let mut town = Town::found(folder.path(), 1).await?;
    let chain = town.goes_on(block_time).await?;
    let near = Client::connect(&chain.rpc_url()).await?;
    let far = Proxy::before(&chain.rpc_url()).await?;
    far.set(Fault::Late(DISTANCE));
    let a_second = usize::try_from(MOST_A_SECOND.get())?;
    far.set(Fault::Limited { a_second });
    seal(folder.path())?;
    let task = Task {
        node: far.url(),
        groups: town.groups.clone(),
        requests_per_second: Some(MOST_A_SECOND),
        poll_interval: POLL,
        has_pages: false,
    };
    let relayer = Process::start(folder.path(), &task).await?;
    tell_start("small operator's", &relayer, &far)?;

    town.propose(&near).await?;
    wait_for_blocks(&near, 2).await?;
    let (proposal, voters) = (ProposalId(2), town.wallets());
    let mut counted = Vec::new();
    for group in &town.groups {
        let ballots = sign(&near, group, proposal, &voters).await?;
        let (_, _, blocks) = carry(&relayer.api, &near, group, proposal, ballots).await?;
        counted.push(blocks);
    }
    // If the relayer polls too often, the node rejects a request during these idle blocks.
    tell_idle(&near, &far).await?;
    say(&format!(
        "a node that takes {MOST_A_SECOND} requests a second refused {} of {}; ballots were counted so many blocks after their receipts: {counted:?}",
        far.spoilt(),
        sum(&far),
    ));
    relayer.stop();
    chain.shutdown().await?;
    Ok(())
}
