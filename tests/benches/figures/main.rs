//! The benchmarks behind docs/performance.md. Run one with `cargo bench --package stories --bench figures -- NAME`:
//!
//! - No name: the throughput of vote transactions and signed ballots.
//! - `ballots`: the number of blocks that a large vote takes.
//! - `town`: one relayer serving a thousand groups.
//! - `small`: a relayer of five groups on a rate-limited node.
//! - `crowd [SECONDS]`: voting during a flood of junk requests, for ten minutes by default.
//! - `journal`, `pages`: building the journal, and serving the web app.
//! - `history PROPOSALS`: the web app for a group with a long history.
//! - `group-size [SMALL LARGE [ROUNDS]]`: the same work in a small and a large private group, on the binary that
//!   `FOLKMOOT` names.
//! - `sites-delay [ROUNDS]`, `sites [SITES VOTERS]`, `sites-cost [SMALL LARGE]`: joint decisions between sites, on that
//!   binary too.
//! - `commons [EVENTS]`, `memory EVENTS`, `search [RESOURCES]`: the commons' event store, memory and search.
//!
//! Votes are measured end to end. A transaction is sent over JSON-RPC, decoded, verified, executed and included in a
//! block. A signed ballot is timed from its posting to the relayer until the contract has counted it. Each voter has
//! their own key. Signing and creating the groups aren't timed.

mod ballots;
mod common;
mod commons;
mod crowd;
mod group_size;
mod pages;
mod process;
mod relayer;
mod sites;
mod votes;

use std::time::Duration;

use common::Failure;

/// The default duration of the `crowd` load test.
const STORM: Duration = Duration::from_secs(600);

#[tokio::main]
async fn main() -> Result<(), Failure> {
    if let Some(folder) = std::env::var_os(process::FOLDER) {
        return process::serve(folder.as_ref()).await;
    }
    // Ignore the flags that cargo adds.
    let words = std::env::args().skip(1);
    let words: Vec<String> = words.filter(|word| !word.starts_with("--")).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words.as_slice() {
        [] => {
            votes::measure().await?;
            ballots::measure().await
        }
        ["town"] => relayer::measure_town().await,
        ["journal"] => pages::measure_journal().await,
        ["pages"] => pages::measure_pages().await,
        ["history", proposals] => pages::measure_history(proposals.parse()?).await,
        ["group-size"] => group_size::measure([200, 20_000], group_size::ROUNDS).await,
        ["group-size", small, large] => {
            group_size::measure([small.parse()?, large.parse()?], group_size::ROUNDS).await
        }
        ["group-size", small, large, rounds] => {
            group_size::measure([small.parse()?, large.parse()?], rounds.parse()?).await
        }
        ["sites-delay"] => sites::measure_delay(sites::ROUNDS).await,
        ["sites-delay", rounds] => sites::measure_delay(rounds.parse()?).await,
        ["sites"] => sites::measure_federation(10, 5_000).await,
        ["sites", count, voters] => sites::measure_federation(count.parse()?, voters.parse()?).await,
        ["sites-cost"] => sites::measure_cost([5, 5_000]).await,
        ["sites-cost", small, large] => sites::measure_cost([small.parse()?, large.parse()?]).await,
        ["commons"] => commons::measure(1_000_000).await,
        ["commons", events] => commons::measure(events.parse()?).await,
        ["memory", events] => commons::measure_memory(events.parse()?).await,
        ["search"] => commons::measure_search(100_000).await,
        ["search", resources] => commons::measure_search(resources.parse()?).await,
        ["small"] => relayer::measure_small().await,
        ["ballots"] => ballots::measure_many().await,
        ["crowd"] => crowd::measure(STORM).await,
        ["crowd", seconds] => crowd::measure(Duration::from_secs(seconds.parse()?)).await,
        _ => Err("say nothing, or: town, small, journal, pages, history PROPOSALS, group-size [SMALL LARGE [ROUNDS]], sites-delay [ROUNDS], sites [SITES VOTERS], sites-cost [SMALL LARGE], commons [EVENTS], memory EVENTS, search [RESOURCES], ballots, crowd [SECONDS]".into()),
    }
}
