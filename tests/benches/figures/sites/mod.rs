//! Measures joint decisions between sites. Each site is a `folkmoot serve` process on loopback.

mod federation;
mod partner;
mod voting;
mod wait;

use std::time::Instant;

use folkmoot_chain::Node;
use folkmoot_rules::{Choice, Outcome, Signal};
use futures::future::try_join_all;

use self::federation::Federation;
use self::voting::Vote;
use crate::common::{Failure, binary, say};

/// The default number of joint decisions whose delay is measured. A member may vote 100 times a day.
pub const ROUNDS: usize = 60;
const MAX_ROUNDS: usize = 90;
const SMALL_GROUP: usize = 50;
const COST_ROUNDS: usize = 3;

/// Measures the time from a partner's deciding ballot until the joint group's chain has counted the partner's vote.
pub async fn measure_delay(rounds: usize) -> Result<(), Failure> {
    if !(1..=MAX_ROUNDS).contains(&rounds) {
        return Err(format!("expected 1 to {MAX_ROUNDS} rounds, got {rounds}").into());
    }
    let federation = Federation::start(&binary()?, &[SMALL_GROUP; 2]).await?;
    let mut delays = Vec::new();
    for round in 0..rounds {
        let proposal = federation.propose(round).await?;
        let (choice, signal) = match round % 3 {
            0 => (Choice::No, Signal::No),
            _ => (Choice::Yes, Signal::Yes),
        };
        let vote = Vote::prepare(&federation, 1, proposal, choice).await?;
        vote.post_others().await?;
        vote.wait_for_others().await?;
        let started = Instant::now();
        vote.post_last().await?;
        federation.wait_for_vote(proposal, 1, signal).await?;
        delays.push(started.elapsed());
    }
    delays.sort_unstable();
    let percentile = |percent: usize| delays[(rounds * percent).div_ceil(100) - 1];
    say(&format!(
        "from the deciding ballot to the vote being counted on the other site, {rounds} decisions: \
         median {:.0?}, p95 {:.0?}, slowest {:.0?} (goal: p95 at most 2 s)",
        percentile(50),
        percentile(95),
        percentile(100)
    ));
    Ok(())
}

/// Has every member of every site vote on one joint decision, which the smallest majority of the groups passes.
pub async fn measure_federation(sites: usize, voters: usize) -> Result<(), Failure> {
    let begun = Instant::now();
    let federation = Federation::start(&binary()?, &vec![voters; sites]).await?;
    let proposal = federation.propose(0).await?;
    let opposed = (sites - 1) / 2;
    let choice_of = |site: usize| {
        if site < opposed {
            Choice::No
        } else {
            Choice::Yes
        }
    };
    let mut votes = Vec::new();
    for site in 0..sites {
        votes.push(Vote::prepare(&federation, site, proposal, choice_of(site)).await?);
    }
    say(&format!(
        "set up {sites} sites with {voters} voters each in {:.0?}",
        begun.elapsed()
    ));

    let first_ballot = Instant::now();
    try_join_all(votes.iter().map(Vote::post_others)).await?;
    // A vote ends once its result is certain, so the opponents finish first.
    let (opponents, supporters) = votes.split_at(opposed);
    try_join_all(opponents.iter().map(Vote::post_last)).await?;
    for site in 0..opposed {
        federation.wait_for_vote(proposal, site, Signal::No).await?;
    }
    let last_ballot = Instant::now();
    try_join_all(supporters.iter().map(Vote::post_last)).await?;
    for site in opposed..sites {
        federation
            .wait_for_vote(proposal, site, Signal::Yes)
            .await?;
    }
    let outcome = federation.view(proposal).await?.outcome;
    let (after_last, total) = (last_ballot.elapsed(), first_ballot.elapsed());

    if outcome != Outcome::Passed {
        return Err(format!("the joint decision's outcome is {outcome}").into());
    }
    try_join_all(votes.iter().map(Vote::check_tally)).await?;
    let mut megabytes = Vec::new();
    for partner in &federation.partners {
        partner.site.settle().await?;
        megabytes.push(partner.site.peak_memory()? / 1_000_000);
    }
    say(&format!(
        "{} ballots: the right result {after_last:.2?} after the last (goal: 10 s), and {total:.1?} after the first",
        sites * voters
    ));
    say(&format!(
        "peak memory: {} MB in all, and by site {megabytes:?}. The first site has the joint group",
        megabytes.iter().sum::<u64>()
    ));
    Ok(())
}

/// Compares the gas that the joint group's chain spends on a small and a large partner.
pub async fn measure_cost(sizes: [usize; 2]) -> Result<(), Failure> {
    let mut medians = Vec::new();
    for voters in sizes {
        let federation = Federation::start(&binary()?, &[sizes[0], voters]).await?;
        let mut samples = Vec::new();
        for round in 0..COST_ROUNDS {
            samples.push(gas_of_a_decision(&federation, round).await?);
        }
        say(&format!(
            "a partner of {voters}: {samples:?} gas on the joint group's chain"
        ));
        samples.sort_unstable();
        medians.push(samples[COST_ROUNDS / 2] as f64);
    }
    let change = (medians[1] / medians[0] - 1.0) * 100.0;
    say(&format!(
        "the large partner's median differs by {change:+.2}% (goal: within 10%)"
    ));
    Ok(())
}

/// Sums every transaction on the joint group's chain, from the proposal until the partner's vote has settled.
async fn gas_of_a_decision(federation: &Federation, round: usize) -> Result<u64, Failure> {
    let host = &federation.partners[0];
    settle(federation).await?;
    let before = host.bulk.client.status().await?.height;
    let proposal = federation.propose(round).await?;
    let vote = Vote::prepare(federation, 1, proposal, Choice::Yes).await?;
    settle(federation).await?;
    vote.post_others().await?;
    vote.post_last().await?;
    federation.wait_for_vote(proposal, 1, Signal::Yes).await?;
    vote.check_tally().await?;
    settle(federation).await?;
    let mut gas = 0;
    for height in before + 1..=host.bulk.client.status().await?.height {
        let block = host
            .bulk
            .client
            .block(height)
            .await?
            .ok_or("a block is missing")?;
        gas += block.txs.iter().map(|tx| tx.gas_used).sum::<u64>();
    }
    Ok(gas)
}

async fn settle(federation: &Federation) -> Result<(), Failure> {
    let sites = federation
        .partners
        .iter()
        .map(|partner| partner.site.catch_up());
    try_join_all(sites).await.map(drop)
}
