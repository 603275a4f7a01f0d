//! `folkmoot relay status`.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{Client, Node, UnsavedBlocks};
use folkmoot_daemon::config::Config;
use folkmoot_engine::health::Health;
use folkmoot_store::{BallotState, JobOutcome, JobState, Store};
use serde::{Deserialize, Serialize};

use super::storage;
use crate::output::{Report, bad, bold, good, warn};
use crate::{CliError, Output, display};

/// The timeout for the relayer's health check, which itself queries a node.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(10);
/// A chain with no new block for this many seconds is reported as stalled.
const STALL_SECONDS: u64 = 300;
/// For how many seconds a missed deadline is listed.
const MISSED_SHOWN_FOR: u64 = 30 * 86_400;

#[derive(Debug, Serialize)]
pub struct Progress {
    pub chain_id: String,
    /// Whether a relayer answers at the configured admin address.
    pub running: bool,
    /// The relayer's own health report, which may say that the chain was rolled back or has stalled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// The running relayer's warnings, such as a spent budget or refused ballots.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// The chain's latest height, or `None` if no node answers.
    pub height: Option<u64>,
    /// The time of that block, in Unix seconds.
    pub time: Option<u64>,
    /// The error if no node answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node_error: Option<String>,
    /// The next height to read, or `None` if the chain was never read.
    pub next_height: Option<u64>,
    /// The number of blocks that the relayer has yet to read.
    pub behind: Option<u64>,
    #[serde(rename = "duties")]
    pub jobs: BTreeMap<&'static str, u64>,
    pub ballots: BTreeMap<&'static str, u64>,
    pub next_due: Option<u64>,
    /// The jobs that missed their deadline in the last 30 days, latest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub missed: Vec<JobOutcome>,
}

/// The answer of `/readyz` at the operator's address.
#[derive(Deserialize)]
struct Readiness {
    #[serde(flatten)]
    health: Health,
    #[serde(default)]
    warnings: Vec<String>,
}

/// Prints the status. If no node answers, the report comes from the database alone.
pub async fn run(config: &Config, output: &mut Output) -> Result<(), CliError> {
    let store = storage::open_database(config).await?;
    let asked = async { Client::connect_any(&config.nodes).await?.status().await };
    let (chain_id, last, node_error) = match asked.await {
        Ok(status) => (status.chain_id, Some((status.height, status.time)), None),
        Err(error) => {
            let chain = storage::chain_id(config, &store).await?;
            (chain, None, Some(error.to_string()))
        }
    };
    let height = last.map(|(height, _)| height);
    let mut repository = store.read().await?;
    let mut next_height = repository.cursor().next_height(&chain_id).await?;
    let mut jobs = BTreeMap::new();
    for state in JobState::ALL {
        jobs.insert(state.name(), repository.jobs().count(state).await?);
    }
    let mut ballots = BTreeMap::new();
    for state in BallotState::ALL {
        ballots.insert(state.name(), repository.ballots().count(state).await?);
    }
    let next_due = repository.jobs().next_due().await?;
    let since = SystemClock.now().saturating_sub(MISSED_SHOWN_FOR);
    let missed = repository.jobs().missed_since(since).await?;
    repository.cancel().await?;
    let answer = readiness(config).await;
    let (health, warnings) = answer
        .map(|answer| (answer.health, answer.warnings))
        .unzip();
    if health.is_some()
        && let Some(read) = height_read(config).await
    {
        // A site doesn't save its position after every empty block.
        let next = read.min(height.unwrap_or(read)).saturating_add(1);
        let is_unsaved = |saved: u64| (saved..saved + UnsavedBlocks::MAX).contains(&next);
        if next_height.is_some_and(is_unsaved) {
            next_height = Some(next);
        }
    }
    let behind = height.zip(next_height);
    output.print(&Progress {
        chain_id,
        running: health.is_some(),
        health,
        warnings: warnings.unwrap_or_default(),
        height,
        time: last.map(|(_, time)| time),
        node_error,
        next_height,
        behind: behind.map(|(height, next)| height.saturating_add(1).saturating_sub(next)),
        jobs,
        ballots,
        next_due,
        missed,
    })
}

/// Fetches the relayer's health report. Returns `None` if the relayer doesn't answer.
async fn readiness(config: &Config) -> Option<Readiness> {
    ask_relayer(config, "readyz").await?.json().await.ok()
}

/// Fetches the height of the last block that the running relayer has read.
async fn height_read(config: &Config) -> Option<u64> {
    let metrics = ask_relayer(config, "metrics").await?.text().await.ok()?;
    let mut lines = metrics.lines();
    lines.find_map(|line| line.strip_prefix("folkmoot_height ")?.parse().ok())
}

async fn ask_relayer(config: &Config, path: &str) -> Option<reqwest::Response> {
    let http = folkmoot_outbound::tls::http_client()
        .timeout(HEALTH_TIMEOUT)
        .build()
        .ok()?;
    let url = format!("http://{}/{path}", config.admin_listen);
    http.get(url).send().await.ok()
}

impl Progress {
    /// Lists the problems that the relayer reports, or that can be seen from outside.
    fn troubles(&self) -> Vec<String> {
        let mut troubles: Vec<String> = self.node_error.iter().cloned().collect();
        match (&self.health, self.time) {
            (Some(health), _) => troubles.extend(health.troubles().map(str::to_owned)),
            (None, Some(time)) => {
                let now = SystemClock.now();
                let made = display::until(time, now);
                let still = format!(
                    "the chain's last block was made {made}: the chain or its node has stalled"
                );
                troubles.extend((now.saturating_sub(time) > STALL_SECONDS).then_some(still));
            }
            (None, None) => {}
        }
        troubles
    }
}

impl Report for Progress {
    fn words(&self) -> String {
        let running = if self.running {
            good("running")
        } else {
            bad("not running")
        };
        let height = self.height.unwrap_or(u64::MAX);
        let read = match (self.next_height, self.behind) {
            (Some(next), _) if next > height.saturating_add(1) => bad(&format!(
                "read up to block {}, but the chain is at {height}: the node is lagging, or the chain was rolled back \
                 or reset",
                next.saturating_sub(1),
            )),
            (Some(next), Some(0)) => {
                format!("read up to block {}, the last one", next.saturating_sub(1))
            }
            (Some(next), Some(behind)) => format!(
                "read up to block {}; {}",
                next.saturating_sub(1),
                warn(&format!("{behind} behind"))
            ),
            (Some(next), None) => format!("read up to block {}", next.saturating_sub(1)),
            (None, _) => "nothing read yet".to_owned(),
        };
        let troubles = self.troubles();
        let is_new = |warning: &&String| !troubles.iter().any(|one| one.contains(*warning));
        let warnings = self.warnings.iter().filter(is_new);
        let lines = (troubles.iter().map(|one| bad(&display::line(one))))
            .chain(warnings.map(|one| warn(&display::line(one))));
        let troubles: String = lines.flat_map(|line| ["\n  ".to_owned(), line]).collect();
        let counts = |counts: &BTreeMap<&str, u64>| {
            let words: Vec<String> = counts
                .iter()
                .map(|(state, count)| format!("{count} {state}"))
                .collect();
            words.join(", ")
        };
        // The member groups that lost their votes on one joint proposal share a sentence.
        let mut shown = BTreeSet::new();
        let missed = (self.missed.iter())
            .filter(|job| job.kind != "roll_up" || shown.insert(job.sentence.clone()));
        let missed = missed.map(|job| {
            let line = format!("Missed: {}", display::line(&job.sentence));
            format!("\n    {}", bad(&line))
        });
        let missed: String = missed.collect();
        format!(
            "{} {running}{troubles}\n  {read}\n  Jobs: {}{missed}\n  Ballots: {}",
            bold(&format!("Relayer of {}", self.chain_id)),
            counts(&self.jobs),
            counts(&self.ballots)
        )
    }
}
