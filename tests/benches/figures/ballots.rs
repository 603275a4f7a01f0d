//! Measures how many signed ballots the relayer accepts and submits per second.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_chain::clock::SystemClock;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, LocalSigner, Node, Signer};
use folkmoot_daemon::config::{Config, Fees};
use folkmoot_daemon::relay::{self, Relay, Signers};
use folkmoot_group::msg::{ProposalView, QueryMsg, SignedBallot};
use folkmoot_group::wallet::Wallet;
use folkmoot_localnet::{BlockMode, Handle};
use folkmoot_rules::ProposalId;
use tokio::task::JoinSet;

use crate::common::{Failure, config, digits, found, say, varied_ballots};

const CONNECTIONS: usize = 32;

/// Measures ballot throughput with blocks so frequent that they aren't the bottleneck.
pub async fn measure(count: usize) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let voters = Voters::found(folder.path(), count).await?;
    let (taken_in, carried, _) = voters
        .vote(folder.path(), Duration::from_millis(100))
        .await?;
    say(&format!(
        "signed ballots: {count} verified and answered in {taken_in:.2?}, {:.0} a second; counted by the contract {:.0} a second",
        count as f64 / taken_in.as_secs_f64(),
        count as f64 / carried.as_secs_f64(),
    ));
    Ok(())
}

/// Measures how many blocks a large vote takes on a chain with a typical block interval.
pub async fn measure_many(count: usize) -> Result<(), Failure> {
    let folder = tempfile::tempdir()?;
    let voters = Voters::found(folder.path(), count).await?;
    let interval = Duration::from_secs(6);
    let (taken_in, _, blocks) = voters.vote(folder.path(), interval).await?;
    say(&format!(
        "signed ballots: {count} of one group, handed in within {taken_in:.1?}, were carried {blocks} blocks of 6 s later"
    ));
    Ok(())
}

/// A group of voters with Ethereum wallets, saved on a stopped chain.
struct Voters {
    setup: folkmoot_localnet::Config,
    carrier: LocalSigner,
    voters: Vec<EthereumSigner>,
    group: String,
}

impl Voters {
    async fn found(folder: &Path, voters: usize) -> Result<Self, Failure> {
        let founder = LocalSigner::from_hex(&digits(voters).into())?;
        let carrier = LocalSigner::from_hex(&digits(voters + 1).into())?;
        let funded = [founder.address("wasm")?, carrier.address("wasm")?];
        let voters = (0..voters)
            .map(|index| EthereumSigner::from_hex(&digits(index).into()))
            .collect::<Result<Vec<_>, _>>()?;
        let setup = folkmoot_localnet::Config {
            state: Some(folder.join("chain.json")),
            ..config(&funded)
        };
        let chain = folkmoot_localnet::spawn(setup.clone()).await?;
        let client = Client::connect(&chain.rpc_url()).await?;
        let mut wallets = vec![Wallet::Cosmos(funded[0].clone())];
        wallets.extend(voters.iter().map(|voter| Wallet::Ethereum(voter.address())));
        let group = found(&chain, &client, &founder, wallets).await?;
        chain.shutdown().await?;
        Ok(Self {
            setup,
            carrier,
            voters,
            group,
        })
    }

    /// Restarts the chain with this block interval, and has everyone vote. Returns the measurements from [`carry`].
    async fn vote(
        self,
        folder: &Path,
        interval: Duration,
    ) -> Result<(Duration, Duration, u64), Failure> {
        let setup = folkmoot_localnet::Config {
            block: BlockMode::Interval(interval),
            ..self.setup
        };
        let chain = folkmoot_localnet::spawn(setup).await?;
        let client = Client::connect(&chain.rpc_url()).await?;
        let relay = start(&chain, folder, &self.group, self.carrier).await?;
        relay.settle().await?;
        let (group, proposal) = (&self.group, ProposalId(1));
        let ballots = sign(&client, group, proposal, &self.voters).await?;
        let carried = carry(&relay.api_url(), &client, group, proposal, ballots).await?;
        relay.stop().await?;
        chain.shutdown().await?;
        Ok(carried)
    }
}

async fn start(
    chain: &Handle,
    folder: &Path,
    group: &str,
    carrier: LocalSigner,
) -> Result<Relay, Failure> {
    let fees = Fees::at(format!("0{}", chain.denom()).parse()?);
    let config = Config {
        chain_id: Some(chain.chain_id().to_owned()),
        prefix: chain.prefix().to_owned(),
        poll_interval: Duration::from_millis(50),
        ..Config::inside(&[chain.rpc_url()], folder, fees)?
    };
    let signers = Signers::default().with_group(group, Arc::new(carrier));
    Ok(relay::start(
        &config,
        signers,
        relay::Environment::new(Arc::new(SystemClock)),
    )
    .await?)
}

/// Signs a ballot for each voter.
pub async fn sign(
    client: &Client,
    group: &str,
    proposal: ProposalId,
    voters: &[EthereumSigner],
) -> Result<Vec<SignedBallot>, Failure> {
    let query = QueryMsg::ProposalView { proposal };
    let view: ProposalView = client.smart(group, &query).await?;
    varied_ballots(client, group, &view, voters)
}

/// Posts ballots to the relayer at `api`. Returns the time until all were accepted, the time until the contract had
/// counted them all, and the number of blocks in between.
pub async fn carry(
    api: &str,
    client: &Client,
    group: &str,
    proposal: ProposalId,
    ballots: Vec<SignedBallot>,
) -> Result<(Duration, Duration, u64), Failure> {
    let count = ballots.len() as u128;
    let url = format!("{api}/api/v1/groups/{group}/proposals/{proposal}/ballots");
    let ballots = Arc::new(ballots);
    let http = harness::http::client();
    let begun = Instant::now();
    let mut lanes = JoinSet::new();
    for lane in 0..CONNECTIONS {
        let (ballots, url, http) = (Arc::clone(&ballots), url.clone(), http.clone());
        lanes.spawn(async move {
            for ballot in ballots.iter().skip(lane).step_by(CONNECTIONS) {
                http.post(&url)
                    .json(ballot)
                    .send()
                    .await?
                    .error_for_status()?;
            }
            Ok::<(), Failure>(())
        });
    }
    while let Some(lane) = lanes.join_next().await {
        lane??;
    }
    let taken_in = begun.elapsed();
    let height = client.status().await?.height;
    loop {
        let query = QueryMsg::ProposalView { proposal };
        let view: ProposalView = client.smart(group, &query).await?;
        let cast = view.tally.seats;
        if cast.yes + cast.no + cast.abstain == count {
            let blocks = client.status().await?.height - height;
            return Ok((taken_in, begun.elapsed(), blocks));
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}
