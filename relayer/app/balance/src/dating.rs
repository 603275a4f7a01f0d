//! Finds the period to which an amount belongs.

use folkmoot_api::accounts::{Account, Period};

use crate::facts::HeldPeriod;

/// How long after a period's end an entry can still belong to it.
pub const MAX_DELAY_SECONDS: u64 = 366 * 86_400;

/// Returns the position of the period that was open at a time. The last period takes every later time.
pub fn period_at(periods: &[HeldPeriod], at: u64) -> usize {
    let found = periods
        .iter()
        .position(|held| held.period.ended_at >= Some(at));
    found.unwrap_or(periods.len().saturating_sub(1))
}

/// Returns the period of money that moved at `dated_at`. It is never after `counted_in`, the period in which the money
/// was recorded.
pub fn period_of(
    periods: &[HeldPeriod],
    dated_at: u64,
    recorded_at: u64,
    counted_in: usize,
) -> usize {
    let founding = periods
        .windows(2)
        .take_while(|pair| is_founding(&pair[0].period, &pair[1].period));
    let dated = period_at(periods, dated_at).max(founding.count());
    let ended_at = periods.get(dated).and_then(|held| held.period.ended_at);
    if ended_at.is_some_and(|end| recorded_at <= end.saturating_add(MAX_DELAY_SECONDS)) {
        dated.min(counted_in)
    } else {
        counted_in
    }
}

/// While the founders approve their first shares, periods end although the partners stay the same and nothing is spent.
fn is_founding(period: &Period, next: &Period) -> bool {
    period.accounts.iter().all(Account::stays)
        && period.accounts.len() == next.accounts.len()
        && period.total == period.capital()
}
