//! A rate limit for each key, which allows a full burst and refills evenly.

use std::hash::Hash;
use std::num::NonZeroU32;
use std::time::Duration;

use governor::clock::{Clock, MonotonicClock};
use governor::state::keyed::HashMapStateStore;
use governor::{Quota, RateLimiter};

/// Above this many keys, those with a full allowance are dropped, so that many clients can't exhaust memory.
const MAX_KEYS: usize = 100_000;

/// An allowance for each key, such as a client's address or a seat.
pub struct KeyedLimit<K: Clone + Eq + Hash> {
    allowance: NonZeroU32,
    limiter: RateLimiter<K, HashMapStateStore<K>, MonotonicClock>,
}

impl<K: Clone + Eq + Hash> KeyedLimit<K> {
    /// Allows each key `allowance` units per `period`.
    pub fn new(allowance: NonZeroU32, period: Duration) -> Self {
        let one = (period / allowance.get()).max(Duration::from_nanos(1));
        // Only a period of zero has no quota.
        let quota = Quota::with_period(one).unwrap_or(Quota::per_second(allowance));
        Self {
            allowance,
            limiter: RateLimiter::hashmap_with_clock(quota.allow_burst(allowance), MonotonicClock),
        }
    }

    /// Uses `amount` of a key's allowance, capped at the whole allowance.
    ///
    /// # Errors
    /// Not enough is left. The error is the time until there will be.
    pub fn take(&self, key: &K, amount: u32) -> Result<(), Duration> {
        if self.limiter.len() >= MAX_KEYS {
            self.limiter.retain_recent();
        }
        let Some(amount) = NonZeroU32::new(amount.min(self.allowance.get())) else {
            return Ok(());
        };
        match self.limiter.check_key_n(key, amount) {
            Ok(Err(too_early)) => Err(too_early.wait_time_from(MonotonicClock.now())),
            // The amount is capped, so it never exceeds the capacity.
            Ok(Ok(())) | Err(_) => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_full_quota_is_available_at_once_and_a_charge_is_capped_at_the_quota() {
        let limit = KeyedLimit::new(NonZeroU32::new(6).unwrap(), Duration::from_secs(3_600));
        for _ in 0..6 {
            assert_eq!(limit.take(&"a", 1), Ok(()));
        }
        let wait = limit.take(&"a", 1).unwrap_err();
        assert!(wait <= Duration::from_secs(600), "{wait:?}");
        assert_eq!(limit.take(&"a", 0), Ok(()));
        assert_eq!(limit.take(&"b", 100), Ok(()), "another's is its own");
        assert!(limit.take(&"b", 1).is_err());
    }

    #[test]
    fn memory_stays_bounded_with_many_clients() {
        let limit = KeyedLimit::new(NonZeroU32::MIN, Duration::from_nanos(1));
        for key in 0..MAX_KEYS * 2 + 7 {
            assert_eq!(limit.take(&key, 1), Ok(()));
        }
        assert!(limit.limiter.len() <= MAX_KEYS);
    }
}
