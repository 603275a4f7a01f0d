//! Benchmarks an embedded chain that writes every block to disk: vote throughput, restart time and growth over an idle
//! year.
//!
//! Run `cargo bench -p durability -- votes [COUNT]`, or `-- idle [DAYS]`. The chain's file goes in the temporary folder, so
//! `TMPDIR` chooses the disk.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};

use cosmos_sdk_proto::Any;
use folkmoot_chain::{Account, Client, Draft, LocalSigner, Node, Signer, execute, instantiate};
use folkmoot_embedded::group_code;
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{
    ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, QueryMsg, SeatSpec, Text,
};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_localnet::{Clock, Config, Handle, spawn};
use folkmoot_rules::{Choice, ProposalId, Rule, Seconds};
use sha2::{Digest, Sha256};
use tokio::task::JoinSet;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

const USAGE: &str = "say: votes [COUNT], or idle [DAYS]";
const GROUPS: usize = 25;
/// A run with too few votes for one round has smaller groups.
const MEMBERS: usize = 200;
const CONNECTIONS: usize = 32;
/// Long enough for a round, and short enough that old proposals are closed, as they are on a site that has run for years.
const VOTING_PERIOD: Seconds = Seconds(120);

#[tokio::main]
async fn main() -> Result<()> {
    let words = std::env::args().skip(1);
    let words: Vec<String> = words.filter(|word| !word.starts_with("--")).collect();
    let number = |default| words.get(1).map_or(Ok(default), |text| text.parse());
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("chain.sqlite");
    match (words.first().map(String::as_str), words.get(1)) {
        (Some("restart"), Some(path)) => restart(path.as_ref()).await,
        (Some("idle"), _) => idle(&path, number(365)?).await,
        (Some("votes") | None, _) => votes(&path, number(50_000)?).await,
        _ => Err(USAGE.into()),
    }
}

fn config(path: &Path) -> Config {
    Config {
        accounts: 0,
        codes: vec![group_code()],
        state: Some(path.to_owned()),
        ..Config::default()
    }
}

/// Reads a memory field such as `VmRSS` from this process's status, in MB.
fn memory(figure: &str) -> Result<u64> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    let line = status.lines().find_map(|line| line.strip_prefix(figure));
    let kilobytes = line.and_then(|line| line.split_whitespace().nth(1));
    Ok(kilobytes.ok_or("no such figure")?.parse::<u64>()? / 1_000)
}

fn megabytes(path: &Path) -> Result<u64> {
    let mut bytes = 0;
    for entry in std::fs::read_dir(path.parent().ok_or("no folder")?)? {
        bytes += entry?.metadata()?.len();
    }
    Ok(bytes / 1_000_000)
}

struct Member {
    key: LocalSigner,
    address: String,
    account: Account,
}

impl Member {
    fn new(number: usize) -> Result<Self> {
        let secret = format!("{:x}", Sha256::digest(number.to_be_bytes()));
        let key = LocalSigner::from_hex(&secret.into())?;
        Ok(Self {
            address: key.address("wasm")?,
            key,
            account: Account {
                number: number as u64,
                sequence: 0,
            },
        })
    }

    async fn sign(&mut self, client: &Client, message: Any) -> Result<Vec<u8>> {
        let draft = Draft {
            messages: vec![message],
            memo: String::new(),
            timeout_height: 0,
            gas_limit: 50_000_000,
            fee: Vec::new(),
            granter: None,
            chain_id: client.chain_id().to_owned(),
            account: self.account,
        };
        self.account.sequence += 1;
        Ok(draft.sign(&self.key).await?.bytes)
    }
}

/// Runs rounds in which every group gets a new proposal and all its members vote on it.
async fn votes(path: &Path, count: u64) -> Result<()> {
    let group_size = usize::try_from(count)?.div_ceil(GROUPS).clamp(1, MEMBERS);
    let members = (0..GROUPS * group_size).map(Member::new);
    let mut members = members.collect::<Result<Vec<_>>>()?;
    let funded = members.iter().map(|member| (member.address.clone(), 1));
    let chain = spawn(Config {
        extra_balances: funded.collect(),
        ..config(path)
    })
    .await?;
    let client = Client::connect(&chain.rpc_url()).await?;
    let groups = found(&client, &mut members).await?;
    let mut rates = Vec::new();
    for round in 1..=count.div_ceil(members.len() as u64) {
        let votes = sign_round(&client, &groups, &mut members, ProposalId(round)).await?;
        let taken = cast(&chain, votes).await?;
        rates.push(members.len() as f64 / taken.as_secs_f64());
        for group in &groups {
            let proposal = ProposalId(round);
            let query = QueryMsg::ProposalView { proposal };
            let seats = client
                .smart::<_, ProposalView>(group, &query)
                .await?
                .tally
                .seats;
            assert_eq!(seats.yes + seats.no + seats.abstain, group_size as u128);
        }
        println!(
            "round {round}: {:.0} votes a second",
            rates[rates.len() - 1]
        );
    }
    rates.sort_by(f64::total_cmp);
    println!(
        "{} signed votes, each in a durable block: median {:.0} a second, from {:.0} to {:.0}; {} MB on disk",
        rates.len() * members.len(),
        rates[rates.len() / 2],
        rates[0],
        rates[rates.len() - 1],
        megabytes(path)?
    );
    chain.shutdown().await?;
    let mut again = Command::new(std::env::current_exe()?);
    assert!(again.arg("restart").arg(path).status()?.success());
    Ok(())
}

async fn found(client: &Client, members: &mut [Member]) -> Result<Vec<String>> {
    for (number, members) in members.chunks_mut(members.len() / GROUPS).enumerate() {
        let seat = |(number, member): (usize, &Member)| SeatSpec {
            name: format!("Member {number}"),
            holder: Holder::person(vec![Wallet::Cosmos(member.address.clone())]),
            standing: Default::default(),
            weight: None,
        };
        let group = InstantiateMsg {
            name: format!("Cooperative {number}"),
            charter: CharterSpec::simple(Rule::majority(), VOTING_PERIOD),
            seats: members.iter().enumerate().map(seat).collect(),
            founded: true,
        };
        let founder = &mut members[0];
        let message = instantiate(&founder.address, None, 1, &group.name, &group, vec![])?;
        client
            .broadcast(founder.sign(client, message).await?)
            .await?;
    }
    let groups = client.contracts_by_code(1).await?;
    assert_eq!(groups.len(), GROUPS);
    Ok(groups)
}

/// Opens the proposals, and returns the signed votes of all groups, shuffled.
async fn sign_round(
    client: &Client,
    groups: &[String],
    members: &mut [Member],
    proposal: ProposalId,
) -> Result<Vec<Vec<u8>>> {
    let mut votes = Vec::new();
    for (group, members) in groups
        .iter()
        .zip(members.chunks_mut(members.len() / GROUPS))
    {
        let propose = ExecuteMsg::Propose {
            proposal: ProposalSpec {
                title: format!("Proposal {proposal}"),
                text: Text::Stored(format!("{group} ").repeat(30)),
                actions: vec![],
                parties: vec![],
            },
        };
        let message = execute(&members[0].address, group, &propose, vec![])?;
        client
            .broadcast(members[0].sign(client, message).await?)
            .await?;
        for member in members {
            let luck = Sha256::digest(format!("{} {proposal}", member.address))[0];
            let vote = ExecuteMsg::Vote {
                proposal,
                choice: [Choice::Yes, Choice::No, Choice::Abstain][usize::from(luck % 3)],
                reason: (luck < 25).then(|| format!("As {} said at the meeting", member.address)),
            };
            let message = execute(&member.address, group, &vote, vec![])?;
            votes.push(member.sign(client, message).await?);
        }
    }
    votes.sort_by_cached_key(|vote| Sha256::digest(vote));
    Ok(votes)
}

/// Sends the votes over HTTP. Each connection waits for a response before it sends the next vote.
async fn cast(chain: &Handle, votes: Vec<Vec<u8>>) -> Result<Duration> {
    let (votes, mut lanes) = (Arc::new(votes), JoinSet::<Result<()>>::new());
    let mut clients = Vec::new();
    for _ in 0..CONNECTIONS {
        clients.push(Client::connect(&chain.rpc_url()).await?);
    }
    let started = Instant::now();
    for (lane, client) in clients.into_iter().enumerate() {
        let votes = Arc::clone(&votes);
        lanes.spawn(async move {
            for vote in votes.iter().skip(lane).step_by(CONNECTIONS) {
                client.broadcast(vote.clone()).await?;
            }
            Ok(())
        });
    }
    while let Some(lane) = lanes.join_next().await {
        lane??;
    }
    Ok(started.elapsed())
}

/// Measures a restart. This runs in its own process, so that the peak memory covers nothing else.
async fn restart(path: &Path) -> Result<()> {
    let started = Instant::now();
    let chain = spawn(config(path)).await?;
    let client = Client::connect(&chain.rpc_url()).await?;
    let proposal = ProposalId(1);
    for group in client.contracts_by_code(1).await? {
        let query = QueryMsg::ProposalView { proposal };
        client.smart::<_, ProposalView>(&group, &query).await?;
    }
    println!(
        "restart at height {} and a query of each group: {:.0?}, at most {} MB",
        client.status().await?.height,
        started.elapsed(),
        memory("VmHWM")?
    );
    Ok(chain.shutdown().await?)
}

/// Produces idle blocks as fast as possible, five seconds apart by the chain's clock.
async fn idle(path: &Path, days: u64) -> Result<()> {
    let step = Config::USUAL_BLOCK_TIME;
    let clock = Clock::Manual {
        start: 1_800_000_000,
        step_millis: step.as_secs() * 1_000,
    };
    let chain = spawn(Config {
        idle_blocks: Some(Duration::ZERO),
        clock,
        ..config(path)
    })
    .await?;
    let client = Client::connect(&chain.rpc_url()).await?;
    for quarter in 1..=4 {
        let blocks = days * 86_400 / step.as_secs() * quarter / 4;
        while client.status().await?.height < blocks {
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        let (disk, memory) = (megabytes(path)?, memory("VmRSS")?);
        println!("{blocks} idle blocks: {disk} MB on disk, {memory} MB of memory");
    }
    Ok(chain.shutdown().await?)
}
