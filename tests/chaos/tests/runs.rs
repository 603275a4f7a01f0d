//! A few chaos runs with fixed seeds. Use `cargo xtask chaos` to run more.

use chaos::{Plan, Stage, play};
use test_support::effort::cases;

async fn play_all(seeds: impl IntoIterator<Item = u64>) -> Result<(), String> {
    let stage = Stage {
        program: env!("CARGO_BIN_EXE_chaos").into(),
        real: None,
        logs: None,
    };
    for seed in seeds {
        let plan = Plan::draw(seed);
        let played = play(&stage, &plan).await;
        played.map_err(|why| format!("seed {seed}: {why}\n{plan}"))?;
    }
    Ok(())
}

/// Returns the seeds whose plans have this text, and need neither root to mount a disk nor real time for a rate limit.
fn seeds_with(text: &str) -> impl Iterator<Item = u64> {
    (0..u64::MAX).filter(move |seed| {
        let plan = Plan::draw(*seed).to_string();
        plan.contains(text) && !plan.contains("disk full") && !plan.contains("rate limit")
    })
}

#[tokio::test]
async fn nothing_is_lost_doubled_wrong_or_late() {
    let seeds = seeds_with("death").take(cases(1, 3));
    play_all(seeds).await.unwrap();
}

#[tokio::test]
async fn a_vote_that_an_outage_loses_is_reported() {
    for step in cases(1..2, 0..4) {
        let outage = format!("step {step}: outage");
        play_all(seeds_with(&outage).take(1)).await.unwrap();
    }
}

#[tokio::test]
async fn each_receipt_is_kept_while_funds_are_scarce() {
    for funding in ["budget spent", "grant limited", "grant expired"] {
        play_all(seeds_with(funding).take(cases(1, 3)))
            .await
            .unwrap();
    }
}

#[test]
fn a_seed_draws_the_same_run_each_time() {
    for seed in 0..200 {
        assert_eq!(Plan::draw(seed).to_string(), Plan::draw(seed).to_string());
    }
}
