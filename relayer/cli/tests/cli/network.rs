//! `folkmoot site genesis`: moving a site to a network of validators.

mod export;
mod four_validators;
mod home;
mod member;
mod partners;

use std::time::{Duration, Instant};

/// Polls until the condition holds. Returns false after a generous timeout.
fn eventually(mut condition: impl FnMut() -> bool) -> bool {
    let start = Instant::now();
    while !condition() {
        if start.elapsed() > Duration::from_secs(120) {
            return false;
        }
        std::thread::sleep(Duration::from_millis(200));
    }
    true
}
