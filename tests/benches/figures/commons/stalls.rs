//! Measures the worst latency of `/healthz` and of a ballot while other clients send the most expensive requests
//! allowed.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_commons::Search;
use folkmoot_commons::wire::{NewProposal, Signature};
use folkmoot_group::msg::{ProposalView, QueryMsg, SignedBallot};
use folkmoot_rules::{Choice, ProposalId};
use folkmoot_stories::{Account, Host, Rpc};
use futures::future::try_join_all;
use reqwest::Method;
use serde_json::{Value, json};

use super::resources::{resource, slowest_resource, upcoming};
use super::search::by_time;
use super::{Bench, event, tell};
use crate::common::{Failure, ballot};

/// Clients that each send one expensive request after another.
const CLIENTS: usize = 8;
/// Ballots during each kind of request. The Grocery has 117 members who sign ballots.
const BALLOTS: usize = 19;
const BALLOT_PAUSE: Duration = Duration::from_millis(250);
const HEALTH_PAUSE: Duration = Duration::from_millis(5);

#[derive(Clone, Copy, Debug)]
enum Load {
    Nothing,
    /// The first reports read the whole log.
    Reports,
    /// Batches of this many resources.
    ResourceBatches(usize),
    /// Two resources a batch, with this many rules each.
    SlowSchedules(usize),
    /// The server rejects these searches if they reach its work limit.
    YearLongSearches,
    GraphQl,
}

impl Bench {
    pub(super) async fn stalls(&self, host: &Rpc, batch: usize) -> Result<(), Failure> {
        let (url, ballots) = self.open_proposal(host).await?;
        let health = format!("{}/healthz", self.hub.settings.origin);
        let loads = [
            Load::Nothing,
            Load::Reports,
            Load::ResourceBatches(batch),
            Load::SlowSchedules((14 * batch).div_ceil(1_000)),
            Load::YearLongSearches,
            Load::GraphQl,
        ];
        for (load, ballots) in loads.into_iter().zip(ballots.chunks(BALLOTS)) {
            let (health, url, ballots) = (health.clone(), url.clone(), ballots.to_vec());
            // The probes need their own runtime, or a stalled server would also stop their clock.
            let probes = tokio::task::spawn_blocking(move || {
                let mut runtime = tokio::runtime::Builder::new_current_thread();
                let runtime = runtime.enable_all().build()?;
                runtime.block_on(probe(&health, &url, &ballots))
            });
            let client = async |_| {
                let mut requests = 0;
                while !probes.is_finished() {
                    requests += self.send(load, requests).await?;
                }
                Ok::<_, Failure>(requests)
            };
            let requests: usize = try_join_all((0..CLIENTS).map(client)).await?.iter().sum();
            let [health, ballot] = probes.await??;
            tell(
                &format!("longest wait during {load:?} ({requests} requests)"),
                format_args!("/healthz {health:.1?}, a ballot {ballot:.1?}"),
            );
        }
        Ok(())
    }

    /// Returns the number of requests that it sent.
    async fn send(&self, load: Load, nth: usize) -> Result<usize, Failure> {
        let batch = |size, make: &dyn Fn(usize) -> Value| {
            let all = (0..size).map(|nth| event("resource_registered", &make(nth)));
            self.append(all.collect())
        };
        match load {
            Load::Nothing => {
                tokio::time::sleep(BALLOT_PAUSE).await;
                return Ok(0);
            }
            Load::Reports => drop(self.client().report().await?),
            Load::ResourceBatches(size) => batch(size, &resource).await?,
            Load::SlowSchedules(rules) => batch(2, &|_| slowest_resource(rules)).await?,
            Load::YearLongSearches => {
                let search = Search {
                    limit: Some(200),
                    ..by_time(upcoming(nth, 366 * 24))
                };
                if let Err(refusal) = self.client().search(&search).await
                    && !refusal.detail.contains("steps")
                {
                    return Err(refusal.into());
                }
            }
            Load::GraphQl => self.graphql(nth).await?,
        }
        Ok(1)
    }

    /// Alternates between the most fragments and the most searches that one query can have.
    async fn graphql(&self, nth: usize) -> Result<(), Failure> {
        let hour = upcoming(nth, 1);
        let filter = format!(
            r#"{{ free_from: "{:?}", free_until: "{:?}" }}"#,
            hour.start, hour.end
        );
        let fragment = |nth| format!("fragment f{nth} on Query {{ ...f{0} ...f{0} }}", nth + 1);
        let search =
            |nth| format!("s{nth}: resources(filter: {filter}, first: 25) {{ id details }} ");
        let query = match nth % 2 {
            0 => format!("{{ {} }}", (0..19).map(search).collect::<String>()),
            _ => {
                let fragments: String = (0..11).map(fragment).collect();
                format!("{{ ...f0 }} {fragments} fragment f11 on Query {{ __typename }}")
            }
        };
        let request = self.client().request(Method::POST, "graphql");
        let answer = request.json(&json!({ "query": query })).send().await?;
        let answer: Value = answer.error_for_status()?.json().await?;
        match answer.get("errors") {
            Some(errors) => Err(errors.to_string().into()),
            None => Ok(()),
        }
    }

    /// Returns where to post ballots for a new proposal of the Grocery, and ballots that leave it undecided.
    async fn open_proposal(&self, host: &Rpc) -> Result<(String, Vec<SignedBallot>), Failure> {
        let steward = Account::named("Grocery 1", host.setting())?;
        let caller = self.hub.caller(&steward.address, None)?;
        let mut new = NewProposal {
            aggregate_id: None,
            title: Some("Open on Sundays".to_owned()),
            description: None,
            signed: None,
        };
        let form = self.hub.propose(&caller, new.clone()).await?;
        let signed = folkmoot_wallets::sign_adr036(steward.signer(), "wasm", &form.text).await?;
        new.signed = Some(Signature {
            signature: json!(signed.signature),
            expires: form.expires,
        });
        self.hub.propose(&caller, new).await?;
        let proposal = loop {
            host.settle().await?;
            let latest = self.hub.proposals(&caller, 0, usize::MAX)?.pop();
            match latest.filter(|one| one.title == "Open on Sundays") {
                Some(proposal) => break proposal,
                None => tokio::time::sleep(BALLOT_PAUSE).await,
            }
        };
        let (group, id) = (&proposal.group, ProposalId(proposal.proposal));
        let chain = folkmoot_chain::Client::connect(host.node_url()).await?;
        let view: ProposalView = chain
            .smart(group, &QueryMsg::ProposalView { proposal: id })
            .await?;
        let mut ballots = Vec::new();
        for nth in 4..=120 {
            let key = Account::secret(&format!("Grocery {nth}"), &host.setting().edition)?;
            let choice = [Choice::Yes, Choice::No][nth % 2];
            ballots.push(ballot(
                &chain,
                group,
                &view,
                &EthereumSigner::from_hex(&key)?,
                choice,
                "",
            )?);
        }
        let origin = &self.hub.settings.origin;
        let url = format!("{origin}/api/v1/groups/{group}/proposals/{id}/ballots");
        Ok((url, ballots))
    }
}

/// Posts the ballots while polling `/healthz`. Returns the worst latency of `/healthz`, and of a ballot.
async fn probe(
    health: &str,
    url: &str,
    ballots: &[SignedBallot],
) -> Result<[Duration; 2], Failure> {
    let (http, is_done) = (harness::http::client(), AtomicBool::new(false));
    let timed = async |request: reqwest::RequestBuilder| {
        let begun = Instant::now();
        request.send().await?.error_for_status()?.bytes().await?;
        Ok::<_, Failure>(begun.elapsed())
    };
    let asking = async {
        let mut longest = Duration::ZERO;
        while !is_done.load(Ordering::Relaxed) {
            longest = longest.max(timed(http.get(health)).await?);
            tokio::time::sleep(HEALTH_PAUSE).await;
        }
        Ok::<_, Failure>(longest)
    };
    let voting = async {
        let mut longest = Duration::ZERO;
        for ballot in ballots {
            tokio::time::sleep(BALLOT_PAUSE).await;
            longest = longest.max(timed(http.post(url).json(ballot)).await?);
        }
        is_done.store(true, Ordering::Relaxed);
        Ok::<_, Failure>(longest)
    };
    Ok(tokio::try_join!(asking, voting)?.into())
}
