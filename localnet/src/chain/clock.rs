//! Block time.

use std::time::{SystemTime, UNIX_EPOCH};

use crate::config::Clock;

const NANOS: u64 = 1_000_000_000;

/// Chooses the time of the next block. Times are Unix nanoseconds.
#[derive(Debug, Clone)]
pub struct ChainClock {
    kind: Clock,
    /// How far the chain is ahead of the wall clock, in nanoseconds.
    offset: u64,
}

impl ChainClock {
    pub fn new(kind: Clock) -> Self {
        Self { kind, offset: 0 }
    }

    /// The time of the first block.
    pub fn first(&self) -> u64 {
        match self.kind {
            Clock::Wall => wall(),
            Clock::Manual { start, .. } => start.saturating_mul(NANOS),
        }
    }

    /// The time of the block that follows one at `last`. It is never earlier than `last`.
    pub fn next(&self, last: u64) -> u64 {
        match self.kind {
            Clock::Wall => wall()
                .saturating_add(self.offset)
                .max(last.saturating_add(1)),
            Clock::Manual { step_millis, .. } => {
                last.saturating_add(step_millis.saturating_mul(1_000_000))
            }
        }
    }

    /// Skips ahead, and returns the time `seconds` after `last`. With a wall clock the result may be a little later,
    /// and the chain stays ahead by the skipped time.
    pub fn advance(&mut self, last: u64, seconds: u64) -> u64 {
        let target = last.saturating_add(seconds.saturating_mul(NANOS));
        if matches!(self.kind, Clock::Wall) {
            self.offset = self.offset.saturating_add(seconds.saturating_mul(NANOS));
            return self.next(target.saturating_sub(1));
        }
        target
    }

    /// Continues from `last`, the time of the latest block in a loaded chain.
    pub fn resume(&mut self, last: u64) {
        if matches!(self.kind, Clock::Wall) {
            self.offset = last.saturating_sub(wall());
        }
    }
}

/// The only place where the chain reads the wall clock.
fn wall() -> u64 {
    let since = SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .unwrap_or_default();
    u64::try_from(since.as_nanos()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_manual_clock_moves_by_its_step_or_when_advanced() {
        let mut clock = ChainClock::new(Clock::Manual {
            start: 100,
            step_millis: 5_000,
        });
        assert_eq!(clock.first(), 100 * NANOS);
        assert_eq!(clock.next(100 * NANOS), 105 * NANOS);
        assert_eq!(clock.advance(105 * NANOS, 3_600), 3_705 * NANOS);
    }

    #[test]
    fn a_wall_clock_never_goes_back_and_stays_ahead() {
        let mut clock = ChainClock::new(Clock::Wall);
        let first = clock.first();
        let far = clock.advance(first, 1_000_000);
        assert!(far >= first + 1_000_000 * NANOS);
        assert!(clock.next(far) > far);
        let mut other = ChainClock::new(Clock::Wall);
        other.resume(far);
        assert!(other.next(far) > far);
    }
}
