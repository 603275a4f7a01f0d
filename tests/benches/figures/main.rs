//! The benchmarks behind docs/performance.md. Run one with `cargo bench --package stories --bench figures -- NAME`:
//!
//! - `throughput`, or no name: the throughput of vote transactions and signed ballots.
//! - `ballots`: the number of blocks that a large vote takes.
//! - `town`: one relayer serving a thousand groups.
//! - `small`: a relayer of five groups on a rate-limited node.
//! - `requests [VENTURES]`: the requests of a relayer with the web app, and its first start under a rate limit.
//! - `limits`: first starts and simultaneous batches of ballots behind rate limits, including one that blocks.
//! - `crowd [SECONDS]`: voting during a flood of junk requests, for ten minutes by default.
//! - `journal`, `pages`: building the journal, and serving the web app.
//! - `history [PROPOSALS]`: the web app for a group with a long history.
//! - `group-size [SMALL LARGE [ROUNDS]]`: the same work in a small and a large private group, on the binary that
//!   `FOLKMOOT` names.
//! - `dues`: only the dues pages of those two groups.
//! - `listed`: the pages that read the list of members, when all but 100 of them have never signed in.
//! - `restart [MEMBERS PAYMENTS RUNS]`: the first start of a site, and its restart after a million ballots, on `FOLKMOOT`.
//! - `books-age [MONTHS MONTHS]`: the treasurer's pages after one year and after ten.
//! - `statements`: those pages after 100 and 1,000 equal dues of one day, and the refusal of long files.
//! - `files [SMALL_MB LARGE_MB]`: adding, exporting, importing, backing up and migrating receipts, on `FOLKMOOT`.
//! - `vote-cost [VOTES CROWD IDLE_SECONDS]`: the cost of a member's vote, of many votes at once and of an idle site, on
//!   that binary and on the one that `FOLKMOOT_BASELINE` names, if any. A size of 0 skips its part.
//! - `subscribers [SMALL LARGE ROUNDS]`: a vote with its round of mail in a small and a large group, and the check of all
//!   subscribers after a restart, on `FOLKMOOT` and `FOLKMOOT_BASELINE`.
//! - `sites-delay [ROUNDS]`, `sites [SITES VOTERS]`, `sites-cost [SMALL LARGE]`: joint decisions between sites, on
//!   `FOLKMOOT` too.
//! - `commons [EVENTS]`, `memory [EVENTS]`, `search [RESOURCES]`: the commons' event store, memory and search.
//! - `tiny [NAME…]`: those benchmarks, or all, at a tiny size. It only checks that they work.
//!
//! `town`, `small`, `requests`, `limits`, `crowd`, `pages` and `history` also run `FOLKMOOT`, as their relayer.
//!
//! Votes are measured end to end. A transaction is sent over JSON-RPC, decoded, verified, executed and included in a
//! block. A signed ballot is timed from its posting to the relayer until the contract has counted it. Each voter has
//! their own key. Signing and creating the groups aren't timed.

mod ballots;
mod books_age;
mod common;
mod commons;
mod crowd;
mod files;
mod group_size;
mod pages;
mod process;
mod relayer;
mod scale;
mod sites;
mod subscribers;
mod vote_cost;
mod votes;

use std::time::Duration;

use common::{Failure, binary, say};
use group_size::restart::{self, History};
use scale::Scale;
use vote_cost::Sizes;

/// Each benchmark's name and arguments.
const BENCHMARKS: [(&str, &str); 25] = [
    ("throughput", ""),
    ("ballots", ""),
    ("town", ""),
    ("small", ""),
    ("requests", "[VENTURES]"),
    ("limits", ""),
    ("crowd", "[SECONDS]"),
    ("journal", ""),
    ("pages", ""),
    ("history", "[PROPOSALS]"),
    ("group-size", "[SMALL LARGE [ROUNDS]]"),
    ("dues", ""),
    ("listed", ""),
    ("restart", "[MEMBERS PAYMENTS RUNS]"),
    ("books-age", "[MONTHS MONTHS]"),
    ("statements", ""),
    ("files", "[SMALL_MB LARGE_MB]"),
    ("vote-cost", "[VOTES CROWD IDLE_SECONDS]"),
    ("subscribers", "[SMALL LARGE ROUNDS]"),
    ("sites-delay", "[ROUNDS]"),
    ("sites", "[SITES VOTERS]"),
    ("sites-cost", "[SMALL LARGE]"),
    ("commons", "[EVENTS]"),
    ("memory", "[EVENTS]"),
    ("search", "[RESOURCES]"),
];

#[tokio::main]
async fn main() -> Result<(), Failure> {
    // Ignore the flags that cargo adds.
    let words = std::env::args().skip(1);
    let words: Vec<String> = words.filter(|word| !word.starts_with("--")).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words.as_slice() {
        [] => run(&["throughput"], Scale::Full).await,
        ["tiny"] => run_tiny(&BENCHMARKS.map(|(name, _)| name)).await,
        ["tiny", names @ ..] => run_tiny(names).await,
        words => run(words, Scale::Full).await,
    }
}

async fn run_tiny(names: &[&str]) -> Result<(), Failure> {
    for name in names {
        say(&format!("\n--- {name}"));
        run(&[name], Scale::Tiny).await?;
    }
    Ok(())
}

fn usage() -> String {
    let all = BENCHMARKS.map(|(name, arguments)| format!("{name} {arguments}").trim().to_owned());
    format!("expected one of: {}, tiny [NAME…]", all.join(", "))
}

async fn run(words: &[&str], scale: Scale) -> Result<(), Failure> {
    let block_time = Duration::from_secs(scale.choose(6, 2));
    match words {
        ["throughput"] => {
            votes::measure(scale.choose(5_000, 20)).await?;
            ballots::measure(scale.choose(2_000, 20)).await
        }
        ["town"] => relayer::measure_town(scale.choose(200, 1), block_time).await,
        ["journal"] => pages::measure_journal(scale.choose(5_000, 100), scale.choose(500, 2)).await,
        ["pages"] => pages::measure_pages(scale.choose(200, 1)).await,
        ["history"] => pages::measure_history(scale.choose(2_000, 2)).await,
        ["history", proposals] => pages::measure_history(proposals.parse()?).await,
        ["group-size"] => {
            group_size::measure(
                [200, scale.choose(20_000, 200)],
                scale.choose(group_size::ROUNDS, 1),
            )
            .await
        }
        ["group-size", small, large] => {
            group_size::measure([small.parse()?, large.parse()?], group_size::ROUNDS).await
        }
        ["group-size", small, large, rounds] => {
            group_size::measure([small.parse()?, large.parse()?], rounds.parse()?).await
        }
        ["dues"] => {
            let sizes = [200, scale.choose(20_000, 200)];
            group_size::dues::measure(&binary()?, sizes, scale.choose(5, 1)).await
        }
        ["listed"] => {
            let sizes = [200, scale.choose(20_000, 200)];
            group_size::listed::measure(&binary()?, sizes, scale.choose(25, 1)).await
        }
        ["restart"] => {
            let history = scale.choose(History::FULL, History::TINY);
            restart::measure(&binary()?, history, scale.choose(5, 1)).await
        }
        ["restart", members, payments, runs] => {
            let history = History {
                members: members.parse()?,
                payments: payments.parse()?,
            };
            restart::measure(&binary()?, history, runs.parse()?).await
        }
        ["books-age"] => books_age::measure(scale.choose([12, 120], [1, 2])).await,
        ["books-age", young, old] => books_age::measure([young.parse()?, old.parse()?]).await,
        ["statements"] => {
            books_age::statements::measure(
                scale.choose([100, 1_000], [2, 20]),
                scale.choose(700_000, 20_000),
            )
            .await
        }
        ["files"] => files::measure(scale.choose([100, 1_000], [1, 3])).await,
        ["files", small, large] => files::measure([small.parse()?, large.parse()?]).await,
        ["vote-cost"] => vote_cost::measure(scale.choose(Sizes::FULL, Sizes::TINY)).await,
        ["vote-cost", votes, crowd, idle_seconds] => {
            let sizes = Sizes {
                votes: votes.parse()?,
                crowd: crowd.parse()?,
                idle_seconds: idle_seconds.parse()?,
            };
            vote_cost::measure(sizes).await
        }
        ["subscribers"] => {
            subscribers::measure(scale.choose([200, 20_000], [30, 40]), scale.choose(2, 1)).await
        }
        ["subscribers", small, large, rounds] => {
            subscribers::measure([small.parse()?, large.parse()?], rounds.parse()?).await
        }
        ["sites-delay"] => sites::measure_delay(scale.choose(sites::ROUNDS, 2)).await,
        ["sites-delay", rounds] => sites::measure_delay(rounds.parse()?).await,
        ["sites"] => sites::measure_federation(scale.choose(10, 3), scale.choose(5_000, 5)).await,
        ["sites", count, voters] => {
            sites::measure_federation(count.parse()?, voters.parse()?).await
        }
        ["sites-cost"] => sites::measure_cost([5, scale.choose(5_000, 10)]).await,
        ["sites-cost", small, large] => sites::measure_cost([small.parse()?, large.parse()?]).await,
        ["commons"] => commons::measure(scale.choose(1_000_000, 1_000), scale).await,
        ["commons", events] => commons::measure(events.parse()?, scale).await,
        ["memory"] => commons::measure_memory(scale.choose(1_000_000, 3_000)).await,
        ["memory", events] => commons::measure_memory(events.parse()?).await,
        ["search"] => commons::measure_search(scale.choose(100_000, 100)).await,
        ["search", resources] => commons::measure_search(resources.parse()?).await,
        ["small"] => relayer::measure_small(block_time).await,
        ["requests"] => relayer::measure_requests(scale.choose(17, 1), scale.choose(30, 1)).await,
        ["requests", ventures] => relayer::measure_requests(ventures.parse()?, 30).await,
        ["limits"] => relayer::measure_limits(scale).await,
        ["ballots"] => ballots::measure_many(scale.choose(5_000, 20)).await,
        ["crowd"] => crowd::measure(Duration::from_secs(scale.choose(600, 2)), scale).await,
        ["crowd", seconds] => crowd::measure(Duration::from_secs(seconds.parse()?), scale).await,
        _ => Err(usage().into()),
    }
}
