//! Estimates the chain's current time between blocks.

/// After this many seconds without a block, the local clock advances the estimate. An embedded chain makes blocks only
/// for transactions, but its deadlines still pass.
const IDLE_SECONDS: u64 = 15;

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ChainTime {
    last: u64,
    seen_at: u64,
}

impl ChainTime {
    /// Records a block's time and the local time at which it was seen. Older blocks are ignored.
    pub(super) fn saw(&mut self, time: u64, clock: u64) {
        if time > self.last {
            *self = Self {
                last: time,
                seen_at: clock,
            };
        }
    }

    /// Returns the time of the last block.
    pub(super) fn last(&self) -> u64 {
        self.last
    }

    /// Returns a lower bound on the next block's time, and whether it is an estimate.
    pub(super) fn now(&mut self, clock: u64) -> (u64, bool) {
        // If the local clock was set back, count from its new time.
        self.seen_at = self.seen_at.min(clock);
        let idle = clock.saturating_sub(self.seen_at);
        if idle > IDLE_SECONDS {
            (self.last.saturating_add(idle), true)
        } else {
            (self.last, false)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_is_extrapolated_while_the_chain_is_idle() {
        let mut time = ChainTime::default();
        time.saw(1_000_000, 50);
        assert_eq!(time.now(50 + IDLE_SECONDS), (1_000_000, false));
        assert_eq!(time.now(150), (1_000_100, true));
        time.saw(1_000_101, 151);
        assert_eq!(time.now(151), (1_000_101, false));
    }

    #[test]
    fn time_is_never_that_of_an_older_block() {
        let mut time = ChainTime::default();
        time.saw(1_000_000, 50);
        time.saw(900_000, 51);
        assert_eq!(time.now(52), (1_000_000, false));
        // Reading old blocks doesn't stop the estimate from advancing either.
        assert_eq!(time.now(150), (1_000_100, true));
    }

    #[test]
    fn a_clock_set_back_makes_nothing_wait_longer() {
        let mut time = ChainTime::default();
        time.saw(1_000_000, 50_000);
        assert_eq!(time.now(100), (1_000_000, false));
        assert_eq!(time.now(200), (1_000_100, true));
    }
}
