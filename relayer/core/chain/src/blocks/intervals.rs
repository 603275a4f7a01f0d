//! Predicts the next block from recent block intervals, to avoid needless polling.

use std::collections::VecDeque;
use std::time::Duration;

/// The number of intervals remembered. The prediction uses the shortest.
const HISTORY: usize = 4;
/// The longest idle time, in seconds. A chain that produces blocks on demand may do so at any moment.
const MAX_IDLE: u64 = 10;

/// The intervals between recent blocks, in seconds on the reader's clock.
#[derive(Debug, Default)]
pub(super) struct BlockIntervals {
    last: Option<u64>,
    intervals: VecDeque<u64>,
}

impl BlockIntervals {
    /// Records that a block was read at `now`.
    pub(super) fn record(&mut self, now: u64) {
        if let Some(last) = self.last.replace(now) {
            self.intervals.push_back(now.saturating_sub(last));
        }
        if self.intervals.len() > HISTORY {
            self.intervals.pop_front();
        }
    }

    /// Returns how long polling can be skipped: until shortly before the next block is due or, with a subscription,
    /// until it is overdue.
    pub(super) fn idle_time(&self, now: u64, is_subscribed: bool) -> Duration {
        let shortest = match self.intervals.len() {
            HISTORY => self.intervals.iter().copied().min().unwrap_or(0),
            _ => 0,
        };
        let until = if is_subscribed {
            shortest.saturating_mul(2)
        } else {
            shortest.saturating_sub(1)
        };
        let passed = now.saturating_sub(self.last.unwrap_or(now));
        Duration::from_secs(until.saturating_sub(passed).min(MAX_IDLE))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn polling_waits_until_the_next_block_is_due() {
        let mut intervals = BlockIntervals::default();
        for block in 0..=4 {
            assert_eq!(intervals.idle_time(6 * block, false), Duration::ZERO);
            intervals.record(6 * block);
        }
        let idle_times = |is_subscribed| {
            [24, 27, 29, 36].map(|now| intervals.idle_time(now, is_subscribed).as_secs())
        };
        assert_eq!(idle_times(false), [5, 2, 0, 0]);
        assert_eq!(idle_times(true), [10, 9, 7, 0]);
        // Blocks arrive back to back while catching up, or on a chain that produces them on demand.
        intervals.record(24);
        assert_eq!(intervals.idle_time(24, true), Duration::ZERO);
    }
}
