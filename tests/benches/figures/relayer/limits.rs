//! Measures a relayer with the default settings behind three kinds of rate limit, which it isn't told about.

use std::time::{Duration, Instant};

use faults::{Fault, Proxy};
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, LocalSigner, Signer};
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::ProposalId;
use futures::future::try_join_all;
use serde_json::{Value, json};

use super::POLL;
use super::requests::{LIMIT, SLOW_BLOCK_TIME, Setup};
use super::town::Town;
use crate::ballots::sign;
use crate::common::{Failure, config, digits, found, say};
use crate::process::{Process, Task, accounts, seal};
use crate::scale::Scale;

/// The number of ballots in each group's batch.
const BATCHES: [usize; 3] = [30, 24, 16];
/// A typical rule of Cloudflare.
const BLOCKING: Fault = Fault::Blocking {
    requests: 50,
    period: Duration::from_secs(10),
    seconds: 30,
};

pub async fn measure(scale: Scale) -> Result<(), Failure> {
    let counting = Fault::Limited {
        a_second: usize::try_from(LIMIT)?,
    };
    let blocked = async {
        // A block takes too long for a quick check.
        let fault = scale.choose(BLOCKING, Fault::Nginx { a_second: LIMIT });
        measure_start(scale.choose(7, 1), fault, "that blocks a burst for 30 s").await
    };
    tokio::try_join!(
        measure_batches(),
        measure_start(
            scale.choose(17, 1),
            counting,
            "that accepts 10 calls a second"
        ),
        blocked,
    )?;
    Ok(())
}

async fn measure_start(ventures: usize, limit: Fault, node_kind: &str) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let town = Town::found(folder.path(), ventures).await?;
    let chain = town.goes_on(SLOW_BLOCK_TIME).await?;
    let setup = Setup {
        groups: town.all(),
        url: chain.rpc_url(),
    };
    let (relayer, node, _folder) = setup.first_start(Some(limit.into())).await?;
    say(&format!(
        "{} groups on a node {node_kind}: ready after {:.0?}; {} of {} requests refused, in {} blocks",
        setup.groups.len(),
        relayer.ready,
        node.spoilt(),
        node.http_requests(),
        node.blocks(),
    ));
    relayer.stop();
    Ok(chain.shutdown().await?)
}

/// Three groups each post a batch of ballots at the same moment.
async fn measure_batches() -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let founder = LocalSigner::from_hex(&digits(100).into())?;
    let mut funded = accounts(BATCHES.len())?;
    funded.push(founder.address("wasm")?);
    let setup = folkmoot_localnet::Config {
        state: Some(folder.path().join("chain.json")),
        ..config(&funded)
    };
    let chain = folkmoot_localnet::spawn(setup.clone()).await?;
    let client = Client::connect(&chain.rpc_url()).await?;
    let mut groups = Vec::new();
    let mut batches = Vec::new();
    for size in BATCHES {
        let voters = (0..size).map(|index| EthereumSigner::from_hex(&digits(index).into()));
        let voters: Vec<EthereumSigner> = voters.collect::<Result<_, _>>()?;
        let mut wallets = vec![Wallet::Cosmos(founder.address("wasm")?)];
        wallets.extend(voters.iter().map(|voter| Wallet::Ethereum(voter.address())));
        let group = found(&chain, &client, &founder, wallets).await?;
        batches.push(json!({ "ballots": sign(&client, &group, ProposalId(1), &voters).await? }));
        groups.push(group);
    }
    chain.shutdown().await?;
    let block = folkmoot_localnet::BlockMode::Interval(SLOW_BLOCK_TIME);
    let chain = folkmoot_localnet::spawn(folkmoot_localnet::Config { block, ..setup }).await?;
    let node = Proxy::before(&chain.rpc_url()).await?;
    node.set(Fault::Nginx { a_second: LIMIT });
    seal(folder.path())?;
    let task = Task {
        node: node.url(),
        groups,
        requests_per_second: None,
        poll_interval: POLL,
        has_pages: false,
    };
    let relayer = Process::start(folder.path(), &task).await?;
    let begun = Instant::now();
    let posts = task.groups.iter().zip(&batches);
    let posts = posts.map(|(group, batch)| count_receipts(&relayer.api, group, batch));
    let receipts = try_join_all(posts).await?;
    say(&format!(
        "simultaneous batches of {BATCHES:?} ballots, at {LIMIT} requests a second: {receipts:?} stored within {:.1?}",
        begun.elapsed()
    ));
    relayer.stop();
    Ok(chain.shutdown().await?)
}

async fn count_receipts(api: &str, group: &str, batch: &Value) -> Result<usize, Failure> {
    let url = format!("{api}/api/v1/groups/{group}/proposals/1/ballots");
    let answer = harness::http::client().post(url).json(batch).send().await?;
    let answer: Value = answer.json().await?;
    let results = answer["results"].as_array().into_iter().flatten();
    Ok(results
        .filter(|result| result["receipt"].is_string())
        .count())
}
