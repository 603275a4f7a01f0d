//! The delays before a failed job or order is retried.

use std::time::Duration;

use folkmoot_chain::clock::Backoff;

/// The first and longest delays after a failure that cost no fee, such as an unreachable node or an attempt that came
/// too early.
const FREE: (Duration, Duration) = (Duration::from_secs(1), Duration::from_mins(1));
/// The first delays after a failure that cost a fee, in seconds.
const PAID: [u64; 3] = [60, 5 * 60, 30 * 60];
/// The delay after those, and how often it is used before the longest one.
const LATER: (u64, u32) = (6 * 60 * 60, 28);
const LONGEST: u64 = 24 * 60 * 60;

/// Returns the delay in seconds after `tries` consecutive failures that cost no fee.
pub(crate) fn after_free(tries: u32) -> u64 {
    let mut backoff = Backoff::new(FREE.0, FREE.1);
    let mut wait = backoff.step();
    for _ in 1..tries.min(16) {
        wait = backoff.step();
    }
    wait.as_secs()
}

/// Returns the delay in seconds after `tries` consecutive failures that cost a fee: 1, 5 and 30 minutes, then six
/// hours, and after a week one day. That makes 55 attempts in the 30 days in which a decision can be executed.
pub(crate) fn after_paid(tries: u32) -> u64 {
    let place = usize::try_from(tries.saturating_sub(1)).unwrap_or(usize::MAX);
    match PAID.get(place) {
        Some(wait) => *wait,
        None if place < PAID.len() + LATER.1 as usize => LATER.0,
        None => LONGEST,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn free_retries_back_off_up_to_a_minute() {
        let backoff = [1, 2, 3, 4, 6, 7, 8, 1_000].map(after_free);
        assert_eq!(backoff, [1, 2, 4, 8, 32, 60, 60, 60]);
    }

    #[test]
    fn only_a_few_paid_retries_happen_in_a_month() {
        assert_eq!([1, 2, 3, 4].map(after_paid), [60, 300, 1_800, 21_600]);
        let month = 30 * 24 * 60 * 60;
        let (mut at, mut tries) = (0, 0);
        while at < month {
            tries += 1;
            at += after_paid(tries);
        }
        assert!(tries <= 60, "{tries}");
        assert_eq!(after_paid(u32::MAX), LONGEST);
    }
}
