//! Benchmarks the journal and the web app at the sizes that they are designed for.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{Client, LocalSigner, Signer, execute};
use folkmoot_group::limits::MAX_BATCH;
use folkmoot_group::msg::{ExecuteMsg, ProposalId, ProposalSpec, ProposalView, QueryMsg, Text};
use folkmoot_group::wallet::Wallet;
use folkmoot_journal::{Follower, SqlStore, Store};
use folkmoot_localnet::{BlockMode, Config, Handle, spawn};
use folkmoot_rules::Status;
use folkmoot_rules::wallet_formats::eip191_digest;
use tokio::task::JoinSet;

use crate::common::{Failure, config, digits, found, pick, say, send, varied_ballots};
use crate::process::{Process, Task, accounts, seal};

/// The number of concurrent page requests.
const READERS: usize = 4;
const POLL: Duration = Duration::from_millis(200);

struct Town {
    chain: Handle,
    client: Client,
    founder: LocalSigner,
}

fn wallet(number: usize) -> Result<EthereumSigner, Failure> {
    Ok(EthereumSigner::from_hex(&digits(number).into())?)
}

impl Town {
    async fn with(mut funded: Vec<String>) -> Result<Self, Failure> {
        let founder = LocalSigner::from_hex(&digits(1_000_000).into())?;
        funded.push(founder.address("wasm")?);
        let chain = spawn(Config {
            block: BlockMode::PerTransaction,
            ..config(&funded)
        })
        .await?;
        Ok(Self {
            client: Client::connect(&chain.rpc_url()).await?,
            chain,
            founder,
        })
    }

    /// Creates a group of the founder and `members`. It has one proposal without votes, and `proposals` more with a
    /// hundred ballots each.
    async fn group(
        &self,
        members: std::ops::Range<usize>,
        proposals: u64,
    ) -> Result<String, Failure> {
        let (
            Self {
                chain,
                client,
                founder,
            },
            from,
        ) = (self, self.founder.address("wasm")?);
        let members: Vec<_> = members.map(wallet).collect::<Result<_, _>>()?;
        let wallets = members
            .iter()
            .map(|one| Wallet::Ethereum(one.address()))
            .chain([Wallet::Cosmos(from.clone())]);
        let group = found(chain, client, founder, wallets.collect()).await?;
        for proposal in (2..proposals + 2).map(ProposalId) {
            let spec = ProposalSpec {
                title: format!("Proposal {proposal}"),
                text: Text::Stored(
                    format!("Paragraph of proposal {proposal}.\n\n")
                        .repeat(1 + pick(proposal.0 as usize, 0, 100)),
                ),
                actions: vec![],
                parties: vec![],
            };
            send(
                client,
                founder,
                execute(
                    &from,
                    &group,
                    &ExecuteMsg::Propose { proposal: spec },
                    vec![],
                )?,
            )
            .await?;
            let view = client
                .smart(&group, &QueryMsg::ProposalView { proposal })
                .await?;
            let (batches, _) = members.as_chunks::<MAX_BATCH>();
            let voters = batches.iter().cycle().nth(proposal.0 as usize);
            let ballots = varied_ballots(client, &group, &view, voters.ok_or("too few members")?)?;
            send(
                client,
                founder,
                execute(
                    &from,
                    &group,
                    &ExecuteMsg::CastBallots { proposal, ballots },
                    vec![],
                )?,
            )
            .await?;
        }
        Ok(group)
    }

    async fn serve(&self, folder: &Path, groups: &[String]) -> Result<Process, Failure> {
        let task = Task {
            node: self.chain.rpc_url(),
            groups: groups.to_vec(),
            requests_per_second: None,
            poll_interval: POLL,
            has_pages: true,
        };
        Process::start(folder, &task).await
    }

    async fn status(&self, group: &str, proposal: ProposalId) -> Result<Status, Failure> {
        let view: ProposalView = self
            .client
            .smart(group, &QueryMsg::ProposalView { proposal })
            .await?;
        Ok(view.status)
    }
}

async fn wait_for(http: &reqwest::Client, url: &str) -> Result<(), Failure> {
    while !http.get(url).send().await?.status().is_success() {
        tokio::time::sleep(POLL).await;
    }
    Ok(())
}

/// Measures the pages of one group that has this many past proposals, and one open one.
pub async fn measure_history(proposals: u64) -> Result<(), Failure> {
    let (town, folder) = (Town::with(accounts(1)?).await?, tempfile::tempdir()?);
    let group = town.group(0..100, proposals).await?;
    seal(folder.path())?;
    let relayer = town
        .serve(folder.path(), std::slice::from_ref(&group))
        .await?;
    let http = harness::http::client();
    for id in (2..proposals + 2).map(ProposalId) {
        // A close vote stays open for the founder's ballot.
        if town.status(&group, id).await? == Status::Open {
            continue;
        }
        while !town.status(&group, id).await?.is_final() {
            tokio::time::sleep(POLL).await;
        }
        wait_for(
            &http,
            &format!("{}/groups/{group}/proposals/{id}/record", relayer.api),
        )
        .await?;
    }
    say(&format!(
        "{proposals} past proposals: {} MB",
        relayer.memory()?.0
    ));
    let visits: Vec<_> = (0..200).map(|nth| (group.as_str(), nth % 100)).collect();
    for page in [
        "/",
        "",
        "/proposals/1",
        "/proposals",
        "/proposals?search=paragraph+17",
        "/health",
    ] {
        read(&http, &relayer.api, &visits, page).await?;
    }
    Ok(())
}

pub async fn measure_journal(members: usize, proposals: u64) -> Result<(), Failure> {
    let (town, folder) = (Town::with(vec![]).await?, tempfile::tempdir()?);
    let groups = BTreeSet::from([town.group(0..members, proposals).await?]);
    let proxy = faults::Proxy::before(&town.chain.rpc_url()).await?;
    proxy.set(faults::Fault::Late(Duration::from_millis(20)));
    let (store, client) = (
        Arc::new(SqlStore::open(&folder.path().join("journal")).await?),
        Client::connect(&proxy.url()).await?,
    );
    for what in ["read from nothing", "rebuilt"] {
        let begun = Instant::now();
        let mut follower = Follower::open(store.clone(), client.clone(), 8).await?;
        follower.rebuild(&groups).await?;
        let ballots: usize = follower
            .model()
            .groups
            .values()
            .flat_map(|group| group.proposals())
            .map(|one| one.ballots.len())
            .sum();
        say(&format!(
            "{members} members, {proposals} proposals, {ballots} ballots, node 20 ms away: {what} in {:.1?}",
            begun.elapsed()
        ));
    }
    let events: Vec<_> = store
        .entries(0, u32::MAX)
        .await?
        .iter()
        .map(|entry| entry.event())
        .collect::<Result<_, _>>()?;
    let (copy, begun) = (
        SqlStore::open(&folder.path().join("copy")).await?,
        Instant::now(),
    );
    for batch in events.chunks(1_000) {
        copy.append(batch, None).await?;
    }
    say(&format!(
        "its {} events appended in durable batches of 1,000: {:.0} a second",
        events.len(),
        events.len() as f64 / begun.elapsed().as_secs_f64()
    ));
    Ok(())
}

/// Measures `count` groups of a hundred members.
pub async fn measure_pages(count: usize) -> Result<(), Failure> {
    let (town, folder) = (Town::with(accounts(count)?).await?, tempfile::tempdir()?);
    let mut groups = Vec::new();
    for nth in 0..count {
        groups.push(town.group(nth * 100..(nth + 1) * 100, 5).await?);
    }
    seal(folder.path())?;
    let (begun, http) = (Instant::now(), harness::http::client());
    let relayer = town.serve(folder.path(), &groups).await?;
    // One proposal's record doesn't imply that the earlier ones have theirs.
    let records = groups
        .iter()
        .flat_map(|group| (2..=6).map(move |id| format!("{group}/proposals/{id}/record")));
    for record in records {
        wait_for(&http, &format!("{}/groups/{record}", relayer.api)).await?;
    }
    say(&format!(
        "{count} groups, {} members, {} ballots: all shown after {:.0?}, {} MB",
        count * 100,
        count * 500,
        begun.elapsed(),
        relayer.memory()?.0
    ));
    let visits: Vec<_> = groups
        .iter()
        .map(String::as_str)
        .zip((0..).step_by(100))
        .collect();
    for page in [
        "/",
        "",
        "/proposals",
        "/proposals/1",
        "/proposals/2",
        "/proposals/2/record",
        "/seats",
        "/treasury",
        "/charter",
        "/health",
    ] {
        read(&http, &relayer.api, &visits, page).await?;
    }
    let mut streams = Vec::new();
    for group in groups.iter().cycle().take(count * 10) {
        let mut stream = http
            .get(format!("{}/groups/{group}/events", relayer.api))
            .send()
            .await?;
        stream.chunk().await?.ok_or("a stream has ended")?;
        streams.push(stream);
    }
    say(&format!(
        "with {} open streams: {} MB",
        streams.len(),
        relayer.memory()?.0
    ));
    let begun = Instant::now();
    // Half the members of ten groups vote, so that no proposal is decided before its last ballot.
    let members = (0..count.min(10) * 100).step_by(2);
    let voting: JoinSet<_> = members
        .map(|member| {
            vote(
                http.clone(),
                format!(
                    "{}/groups/{}/proposals/1",
                    relayer.api,
                    groups[member / 100]
                ),
                member,
            )
        })
        .collect();
    let counted = voting
        .join_all()
        .await
        .into_iter()
        .collect::<Result<Vec<()>, _>>()?;
    say(&format!(
        "{} people at once, from the proposal's page to \"counted in block\": {:.1?}",
        counted.len(),
        begun.elapsed()
    ));
    Ok(())
}

fn cookies(member: usize) -> Result<String, Failure> {
    Ok(format!(
        "folkmoot-csrf=token; folkmoot-wallet={}",
        wallet(member)?.address()
    ))
}

/// Loads `page` for each pair of a group and a member, and prints the latency and size.
async fn read(
    http: &reqwest::Client,
    site: &str,
    visits: &[(&str, usize)],
    page: &str,
) -> Result<(), Failure> {
    let (mut reading, mut answers) = (JoinSet::new(), Vec::new());
    for &(group, member) in visits {
        let url = if page == "/" {
            site.to_owned()
        } else {
            format!("{site}/groups/{group}{page}")
        };
        let request = http
            .get(url)
            .header("accept-encoding", "gzip")
            .header("cookie", cookies(member)?);
        reading.spawn(async move {
            let begun = Instant::now();
            request
                .send()
                .await?
                .error_for_status()?
                .bytes()
                .await
                .map(|body| (begun.elapsed(), body.len()))
        });
        if reading.len() == READERS {
            answers.extend(reading.join_next().await.transpose()?.transpose()?);
        }
    }
    for answer in reading.join_all().await {
        answers.push(answer?);
    }
    answers.sort_unstable();
    let largest = answers
        .iter()
        .map(|(_, bytes)| *bytes)
        .max()
        .unwrap_or_default();
    say(&format!(
        "  {page:20} p95 {:.1?}, at most {largest} bytes",
        answers[answers.len() * 95 / 100].0
    ));
    Ok(())
}

async fn vote(http: reqwest::Client, url: String, member: usize) -> Result<(), Failure> {
    let cookies = cookies(member)?;
    let sent = async |request: reqwest::RequestBuilder| {
        request
            .header("cookie", &cookies)
            .send()
            .await?
            .error_for_status()
    };
    sent(http.get(&url)).await?.bytes().await?;
    let paper =
        sent(
            http.post(&url)
                .form(&[("csrf", "token"), ("form", "vote1"), ("choice", "yes")]),
        )
        .await?;
    let (url, html) = (paper.url().clone(), paper.text().await?);
    let text = html
        .split("<pre lang=\"en\">")
        .nth(1)
        .and_then(|rest| rest.split('<').next())
        .ok_or("nothing to sign")?;
    let signature = cosmwasm_std::to_hex(wallet(member)?.sign_digest(&eip191_digest(
        &text.replace("&#34;", "\"").replace("&#39;", "'"),
    ))?);
    let mut receipt = sent(http.post(url.clone()).form(&[
        ("csrf", "token"),
        ("form", "sign"),
        ("signature", &signature),
    ]))
    .await?
    .text()
    .await?;
    while receipt.contains("data-state=\"received\"") {
        tokio::time::sleep(Duration::from_secs(2)).await;
        receipt = sent(http.get(url.clone())).await?.text().await?;
    }
    if receipt.contains("counted in block") {
        Ok(())
    } else {
        Err(receipt.into())
    }
}
