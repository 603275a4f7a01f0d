//! A few chaos runs with fixed seeds. Use `cargo xtask chaos` to run more.

use chaos::{Plan, Stage, play};
use test_support::effort::cases;

#[tokio::test]
async fn nothing_is_lost_doubled_wrong_or_late() {
    let stage = Stage {
        program: env!("CARGO_BIN_EXE_chaos").into(),
        real: None,
        logs: None,
    };
    for seed in cases(vec![2], vec![2, 3, 6]) {
        let plan = Plan::draw(seed);
        let played = play(&stage, &plan).await;
        played
            .map_err(|why| format!("seed {seed}: {why}\n{plan}"))
            .unwrap();
    }
}

#[test]
fn a_seed_draws_the_same_run_each_time() {
    for seed in 0..200 {
        assert_eq!(Plan::draw(seed).to_string(), Plan::draw(seed).to_string());
    }
}
