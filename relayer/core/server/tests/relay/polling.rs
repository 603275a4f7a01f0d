//! Waits for a relayer's background work, without moving its clock.

use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_millis(5);
/// Only a hung test waits this long.
const PATIENCE: Duration = Duration::from_secs(240);

pub async fn eventually(what: &str, condition: impl AsyncFn() -> bool) {
    let started = Instant::now();
    while !condition().await {
        assert!(started.elapsed() < PATIENCE, "waited in vain until {what}");
        pause().await;
    }
}

/// Leaves the CPU to the relayer between two polls.
pub async fn pause() {
    tokio::time::sleep(INTERVAL).await;
}
