//! A joint group's periods, and the one in which the contract counted an entry.

use folkmoot_api::accounts::Period;
use folkmoot_balance::{HeldPeriod, period_at, period_of};
use folkmoot_journal::{Group, RecordedEntry};

use super::periods;

pub(crate) struct Timeline<'a> {
    joint: &'a Group,
    /// Oldest first. The last period of closed books appears once, with its latest figures.
    pub(crate) periods: Vec<HeldPeriod>,
}

/// False for a venture's copy that release 0.1.2 or earlier has sent, which keeps that release's rule.
pub fn has_balances(joint: &Group) -> bool {
    match joint.remote() {
        Some(remote) => remote.balances.is_some(),
        None => joint.accounts().is_some() || periods::settled(joint).next().is_some(),
    }
}

/// Returns the Unix time at which a partner's latest period was settled. Its balance arises then.
pub(crate) fn last_settled_at(joint: &Group, partner: &str) -> Option<u64> {
    let mut settlements = joint.history.settlements().periods.iter();
    let last = settlements.rfind(|settled| settled.period.partner(partner).is_some())?;
    Some(last.at)
}

/// Returns a period's partners, with their numbers in the ratio.
pub(crate) fn partners_of(period: &Period) -> Vec<(String, i64)> {
    let accounts = period.accounts.iter().zip(periods::ratio(period));
    let partners = accounts.filter(|(account, _)| !account.is_withheld);
    partners
        .map(|(account, number)| (account.group.clone(), number))
        .collect()
}

/// Returns the Unix time at which a day such as `2027-01-04` ends in UTC.
pub(crate) fn end_of_day(date: &str) -> Option<u64> {
    let end: jiff::Timestamp = format!("{date}T23:59:59Z").parse().ok()?;
    end.as_second().try_into().ok()
}

impl<'a> Timeline<'a> {
    pub(crate) fn of(joint: &'a Group) -> Self {
        let settlements = joint.history.settlements().periods.iter();
        let settled = settlements.map(|settled| HeldPeriod {
            period: settled.period.clone(),
            holder: settled.account_holder.clone(),
            is_settled: true,
        });
        let holder = joint
            .joint_books()
            .map_or("", |books| &books.account_holder);
        let live = periods::live(joint).map(|period| HeldPeriod {
            period: period.clone(),
            holder: holder.to_owned(),
            is_settled: period.shared_out.is_some(),
        });
        let mut periods = Vec::new();
        for held in settled.chain(live) {
            if held.period.shared_out.is_some() {
                periods.pop();
            }
            periods.push(held);
        }
        Self { joint, periods }
    }

    /// Returns the present account holder, or the last one.
    pub(crate) fn holder(&self) -> &str {
        self.periods.last().map_or("", |held| &held.holder)
    }

    /// Returns the account holder that had the movement at this position.
    pub(crate) fn holder_of(&self, movement: usize) -> &str {
        let mut changes = self.joint.history.holder_changes().iter();
        let next = changes.find(|change| change.movements_before > movement);
        next.map_or(self.holder(), |change| &change.from)
    }

    pub(crate) fn at(&self, time: u64) -> usize {
        period_at(&self.periods, time)
    }

    /// Several blocks can have the same second, so the height decides a tie.
    pub(crate) fn counted_in(&self, recorded: &RecordedEntry) -> usize {
        let ends = &self.joint.history.settlements().ended_heights;
        let by_height = ends.partition_point(|end| *end <= recorded.height);
        by_height
            .max(self.at(recorded.at))
            .min(self.at(recorded.at.saturating_add(1)))
    }

    /// Returns the period of money that moved at a Unix time, and that this entry records.
    pub(crate) fn period_of(&self, dated_at: u64, recorded: &RecordedEntry) -> usize {
        period_of(
            &self.periods,
            dated_at,
            recorded.at,
            self.counted_in(recorded),
        )
    }
}
