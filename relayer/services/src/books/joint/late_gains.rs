//! Divides late money between the partners of its own period, so that no partner bears more than its part in total.

use std::collections::HashMap;

use folkmoot_api::accounts::{Account, Period};
use folkmoot_journal::SettledPeriod;
use folkmoot_rules::SeatId;

use crate::books::common::amounts::signed;

/// How much a partner gains, or loses if that is negative.
pub(crate) type Gain = (SeatId, i64);

/// Add the amounts in the order in which they began to count, so that a new one changes no earlier claim.
#[derive(Default)]
pub(crate) struct LateGains {
    by_period: HashMap<usize, Divided>,
}

/// The late money of one period so far.
#[derive(Default)]
struct Divided {
    /// Leaves out the costs that the period's total couldn't cover.
    amount: i64,
    /// Those costs, as a negative amount. Later income pays for them first.
    uncovered: i64,
    by_seat: HashMap<u32, i64>,
}

impl LateGains {
    fn of(&mut self, settled: &[SettledPeriod], position: usize) -> &mut Divided {
        // Closed books settle their last period again after each late income.
        let is_last = |other: &SettledPeriod| !other.period.accounts.iter().any(Account::stays);
        let first = settled[..position].iter().position(is_last);
        self.by_period.entry(first.unwrap_or(position)).or_default()
    }

    /// Removes the costs that a period couldn't cover, so that they can be added again once it has more money.
    pub(crate) fn take_uncovered(&mut self, settled: &[SettledPeriod], position: usize) -> i64 {
        std::mem::take(&mut self.of(settled, position).uncovered)
    }

    /// Returns what a further amount would have added to each part of the period at this position.
    pub(crate) fn add(
        &mut self,
        settled: &[SettledPeriod],
        position: usize,
        amount: i64,
    ) -> Vec<Gain> {
        let period = &settled[position].period;
        let divided = self.of(settled, position);
        let earlier = divided.amount;
        let wanted = earlier.saturating_add(amount);
        divided.amount = wanted.max(-signed(period.total));
        divided.uncovered = divided
            .uncovered
            .saturating_add(wanted.saturating_sub(divided.amount));

        // While no part runs out, an amount is rounded by itself, and doesn't depend on the others.
        let lowest = earlier.min(divided.amount).min(amount).min(0);
        let is_independent =
            parts_after(period, lowest).iter().all(|part| *part > 0) && !period.is_capped;
        let before = parts_after(period, 0);
        let after = parts_after(
            period,
            if is_independent {
                amount
            } else {
                divided.amount
            },
        );
        let mut gains = Vec::new();
        for ((account, before), after) in period.accounts.iter().zip(before).zip(after) {
            let so_far = divided.by_seat.entry(account.seat.0).or_default();
            let gain = match is_independent {
                true => after - before,
                false => (after - before).saturating_sub(*so_far),
            };
            *so_far = so_far.saturating_add(gain);
            gains.push((account.seat, gain));
        }
        gains
    }
}

/// Returns each account's part after a change of the total. Money that would have stayed in the reserves is left out.
fn parts_after(period: &Period, change: i64) -> Vec<i64> {
    let total = signed(period.total).saturating_add(change).max(0);
    let parts = period.parts_of(total.unsigned_abs().into()).into_iter();
    let amounts = parts.map(|part| match period.is_capped {
        true => signed(part.refund),
        false => signed(part.refund.saturating_add(part.kept)),
    });
    amounts.collect()
}
