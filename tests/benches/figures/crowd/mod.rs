//! A load test for the relayer's API. Strangers send a thousand junk requests a second while members vote. It fails if
//! the members' ballots or roll-ups slow down, or if the relayer's memory grows too much.

mod town;

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_group::msg::ProposalView;
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::Choice;
use reqwest::StatusCode;
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};

use crate::common::{Failure, digits, say, yes};
use crate::process::{Process, Task, seal};
use crate::scale::Scale;
use town::Town;

/// The junk requests per second.
const RATE: u32 = 1_000;
/// The number of strangers. Each has its own wallet, because the relayer caches lookups by wallet.
const STRANGERS: usize = 1_000;
/// The number of connections that the junk requests share.
const LANES: u32 = 20;
/// The length of the baseline measurement, with no junk traffic.
const CALM: Duration = Duration::from_secs(60);
/// The interval between the assembly's proposals.
const PACE: Duration = Duration::from_secs(2);
/// The timeout for a fan-out or a roll-up.
const PATIENCE: Duration = Duration::from_secs(60);
/// The allowed growth of the relayer's memory under load, in MB.
const GROWTH: u64 = 16;
/// How much slower than the baseline a roll-up may be under load.
const SLACK: Duration = Duration::from_secs(1);

/// The latencies that members experienced.
#[derive(Default)]
struct Seen {
    /// The times from posting a ballot to getting its receipt.
    answers: Vec<Duration>,
    /// The times from the deciding ballot to the roll-up.
    roll_ups: Vec<Duration>,
}

/// Junk requests, as a path and a POST body. Those without a body are GETs.
type Garbage = Vec<(String, Option<Value>)>;

/// Measures a baseline, and then runs the load for `storm`.
pub async fn measure(storm: Duration, scale: Scale) -> Result<(), Failure> {
    let calm_time = scale.choose(CALM, PACE);
    let town = Town::found().await?;
    let folder = tempfile::tempdir()?;
    seal(folder.path())?;
    let task = Task {
        node: town.node(),
        groups: vec![town.club.clone()],
        requests_per_second: None,
        poll_interval: PACE / 20,
        has_pages: false,
    };
    let relayer = Process::start(folder.path(), &task).await?;
    let garbage = garbage(&town, scale.choose(STRANGERS, 10)).await?;
    let from_requests = relayer.node_requests().await?;
    let calm = live(&town, &relayer, calm_time).await?;
    let calm_requests = relayer.node_requests().await? - from_requests;
    calm.tell("members alone");

    let (crowd, answered) = crowd(&relayer, garbage, scale.choose(LANES, 1));
    // Let the connections allocate their memory before the first reading.
    sleep(calm_time / 6).await;
    let ((before, _), from) = (relayer.memory()?, answered.load(Ordering::Relaxed));
    let from_requests = relayer.node_requests().await?;
    let begun = Instant::now();
    let stormy = live(&town, &relayer, storm).await?;
    let seconds = begun.elapsed().as_secs_f64();
    let rate = (answered.load(Ordering::Relaxed) - from) as f64 / seconds;
    let (after, _) = relayer.memory()?;
    let requests = relayer.node_requests().await? - from_requests;
    drop(crowd);

    stormy.tell("in the crowd");
    say(&format!(
        "{rate:.0} requests of the crowd answered a second for {seconds:.0} s; the relayer's memory {} MB before, {} MB after; \
         requests to the node: {:.1} a decision without the crowd, {:.1} with it",
        before,
        after,
        calm_requests as f64 / calm.roll_ups.len() as f64,
        requests as f64 / stormy.roll_ups.len() as f64,
    ));
    relayer.stop();
    town.end().await?;
    if scale == Scale::Tiny {
        return Ok(());
    }
    check(&calm, &stormy, rate, after.saturating_sub(before))
}

/// Fails if a performance goal is missed.
fn check(calm: &Seen, stormy: &Seen, rate: f64, growth: u64) -> Result<(), Failure> {
    let goals = [
        ("the crowd was too slow", rate > f64::from(RATE) * 0.9),
        (
            "a good ballot waits for more than a second",
            quantile(&stormy.answers, 99) <= Duration::from_secs(1),
        ),
        (
            "votes go up later than without the crowd",
            quantile(&stormy.roll_ups, 90) <= quantile(&calm.roll_ups, 90) + SLACK,
        ),
        ("the relayer grows", growth <= GROWTH),
    ];
    for (failure, is_met) in goals {
        if !is_met {
            return Err(failure.into());
        }
    }
    Ok(())
}

/// Repeats a joint decision for `so_long`: the assembly proposes, the club's members vote, and the result is rolled up.
async fn live(town: &Town, relayer: &Process, so_long: Duration) -> Result<Seen, Failure> {
    let (http, mut seen) = (harness::http::client(), Seen::default());
    let (begun, mut pace) = (Instant::now(), interval(PACE));
    while begun.elapsed() < so_long {
        pace.tick().await;
        let (above, mirror) = timeout(PATIENCE, town.ask()).await??;
        let url = format!("{}{}", relayer.api, ballots(&town.club, mirror.proposal.0));
        let mut deciding = Instant::now();
        for (nth, member) in town.members.iter().enumerate() {
            let ballot = yes(&town.client, &town.club, &mirror, member)?;
            let request = http.post(&url).json(&ballot);
            let request = request.header("x-forwarded-for", format!("203.0.113.{nth}"));
            deciding = Instant::now();
            let answer = request.send().await?;
            let status = answer.status();
            let answer = answer.text().await?;
            if status != StatusCode::ACCEPTED {
                return Err(answer.into());
            }
            seen.answers.push(deciding.elapsed());
        }
        timeout(PATIENCE, town.answered(above)).await??;
        seen.roll_ups.push(deciding.elapsed());
    }
    Ok(seen)
}

fn ballots(group: &str, proposal: u64) -> String {
    format!("/api/v1/groups/{group}/proposals/{proposal}/ballots")
}

async fn garbage(town: &Town, strangers: usize) -> Result<Garbage, Failure> {
    let (question, mut all) = (town.open_question().await?, Vec::new());
    for nth in 0..strangers {
        let mallory = EthereumSigner::from_hex(&digits(1_000 + nth).into())?;
        all.extend(garbage_of(town, &question, &mallory)?);
    }
    Ok(all)
}

fn garbage_of(
    town: &Town,
    question: &ProposalView,
    mallory: &EthereumSigner,
) -> Result<Garbage, Failure> {
    let club = &town.club;
    let stranger = yes(&town.client, club, question, mallory)?;
    let member = town.members.first().ok_or("no member")?.address();
    let mut forged = stranger.clone();
    for signature in &mut forged.signatures {
        signature.wallet = Wallet::Ethereum(member.clone());
    }
    let id = question.proposal;
    let (ballots, group) = (ballots(club, id.0), format!("/api/v1/groups/{club}"));
    let form = format!("{group}/proposals/{id}/ballot-form");
    let order = json!({
        "seat": 2, "act": { "withdraw": { "proposal": id } }, "number": 1, "expires": question.deadline,
        "signatures": [{ "wallet": member, "signature": "00".repeat(65) }],
    });
    let asks = |wallet| Some(json!({ "wallet": wallet, "choice": Choice::No }));
    Ok(vec![
        (ballots.clone(), Some(json!({}))),
        (ballots.clone(), Some(json!(stranger))),
        (ballots.clone(), Some(json!(forged))),
        (ballots, Some(json!({ "ballots": [1, 2, 3] }))),
        (form.clone(), asks(mallory.address())),
        (form, asks(member)),
        (format!("{group}/orders"), Some(order)),
        (format!("/api/v1/receipts/{}", "0".repeat(64)), None),
        ("/api/v1/nowhere".to_owned(), None),
    ])
}

/// Sends junk from a thousand client addresses until the returned tasks are dropped. Also returns a response counter.
fn crowd(relayer: &Process, garbage: Garbage, connections: u32) -> (JoinSet<()>, Arc<AtomicU64>) {
    let (answered, garbage) = (Arc::new(AtomicU64::new(0)), Arc::new(garbage));
    let mut lanes = JoinSet::new();
    for lane in 0..connections {
        let (answered, garbage) = (Arc::clone(&answered), Arc::clone(&garbage));
        let api = relayer.api.clone();
        lanes.spawn(async move {
            let http = harness::http::client();
            let mut pace = interval(Duration::from_secs(1) * LANES / RATE);
            // Catch up on missed ticks to keep the average rate.
            pace.set_missed_tick_behavior(MissedTickBehavior::Burst);
            let first = garbage.len() / LANES as usize * lane as usize;
            for (turn, (path, body)) in garbage.iter().cycle().skip(first).enumerate() {
                pace.tick().await;
                let url = format!("{api}{path}");
                let request = match body {
                    Some(body) => http.post(url).json(body),
                    None => http.get(url),
                };
                let from = format!("198.18.{lane}.{}", turn % 50);
                let answer = request.header("x-forwarded-for", from).send().await;
                if let Ok(answer) = answer {
                    drop(answer.bytes().await);
                    answered.fetch_add(1, Ordering::Relaxed);
                }
            }
        });
    }
    (lanes, answered)
}

/// Returns the given percentile.
fn quantile(times: &[Duration], percent: usize) -> Duration {
    let mut times = times.to_vec();
    times.sort_unstable();
    let place = times.len() * percent / 100;
    let found = times.get(place).or(times.last());
    found.copied().unwrap_or(Duration::MAX)
}

impl Seen {
    fn tell(&self, when: &str) {
        let Self { answers, roll_ups } = self;
        say(&format!(
            "{when}: {} ballots answered within {:.0?} (half), {:.0?} (99 of 100); {} votes above {:.0?} (half), {:.0?} (9 of 10) \
             after the deciding ballot",
            answers.len(),
            quantile(answers, 50),
            quantile(answers, 99),
            roll_ups.len(),
            quantile(roll_ups, 50),
            quantile(roll_ups, 90),
        ));
    }
}
