//! Waits for a condition.

use std::time::{Duration, Instant};

use crate::common::Failure;

const PATIENCE: Duration = Duration::from_secs(300);

/// Polls until `look` finds something.
pub async fn eventually<T>(
    what: &str,
    interval: Duration,
    mut look: impl AsyncFnMut() -> Result<Option<T>, Failure>,
) -> Result<T, Failure> {
    let started = Instant::now();
    while started.elapsed() < PATIENCE {
        if let Some(found) = look().await? {
            return Ok(found);
        }
        tokio::time::sleep(interval).await;
    }
    Err(format!("it never happened that {what}").into())
}
