//! A token bucket that follows the relayer's clock.

const DAY: u64 = 86_400;

/// Allows a burst of a whole day's amount, and refills evenly. A restart fills it.
#[derive(Debug)]
pub(super) struct DailyAllowance {
    limit: u64,
    /// The amount that hasn't been refilled yet, multiplied by the seconds in a day.
    debt: u64,
    updated_at: u64,
}

impl DailyAllowance {
    pub(super) const fn new(limit: u64) -> Self {
        Self {
            limit,
            debt: 0,
            updated_at: 0,
        }
    }

    pub(super) fn used(&mut self, now: u64) -> u64 {
        let refill = now
            .saturating_sub(self.updated_at)
            .saturating_mul(self.limit);
        self.debt = self.debt.saturating_sub(refill);
        self.updated_at = now;
        self.debt.div_ceil(DAY)
    }

    pub(super) fn left(&mut self, now: u64) -> u64 {
        let used = self.used(now);
        self.limit.saturating_sub(used)
    }

    pub(super) fn spend(&mut self, amount: u64, now: u64) {
        self.used(now);
        self.debt = self.debt.saturating_add(amount.saturating_mul(DAY));
    }
}
