//! Waits for work that another process or task does.

use std::time::{Duration, Instant};

use crate::http;

const FIRST_PAUSE: Duration = Duration::from_millis(50);
const LONGEST_PAUSE: Duration = Duration::from_millis(400);
const TIMEOUT: Duration = Duration::from_secs(180);

/// Polls until `look` succeeds. After a generous timeout, it panics with the last error.
///
/// The pauses grow, because a look often starts a process, which takes CPU time from the site.
#[track_caller]
pub fn until_ok<T>(mut look: impl FnMut() -> Result<T, String>) -> T {
    let started = Instant::now();
    let mut pause = FIRST_PAUSE;
    loop {
        match look() {
            Ok(found) => return found,
            Err(error) => assert!(started.elapsed() < TIMEOUT, "{error}"),
        }
        std::thread::sleep(pause);
        pause = LONGEST_PAUSE.min(2 * pause);
    }
}

/// Polls until `look` returns a value. `what` completes the sentence "it never happened that".
#[track_caller]
pub fn eventually<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    until_ok(|| look().ok_or_else(|| format!("it never happened that {what}")))
}

/// Like [`until`], in an async test. `what` completes the sentence "still waiting for".
pub async fn wait_for(what: &str, mut is_done: impl AsyncFnMut() -> bool) {
    let waiting = async {
        while !is_done().await {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    let waited = tokio::time::timeout(Duration::from_secs(90), waiting).await;
    assert!(waited.is_ok(), "still waiting for {what}");
}

/// Polls until a condition holds.
#[track_caller]
pub fn until(what: &str, mut holds: impl FnMut() -> bool) {
    eventually(what, || holds().then_some(()));
}

/// Waits until a site or a relayer is ready, given its address for health checks.
#[track_caller]
pub fn until_ready(admin: &str) {
    until_ok(|| match http::get(&format!("{admin}/readyz")) {
        (200, _) => Ok(()),
        (_, report) => Err(format!("{admin} never became ready: {report}")),
    });
}
