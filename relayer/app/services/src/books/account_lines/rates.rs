//! Which rate applies to an account on each day.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_rules::SeatId;
use jiff::civil::Date;

use super::period::Period;
use super::types::DuesRate;

/// Rates by their first day. In a member's own, `None` returns to the group's.
type Timeline = BTreeMap<Date, Option<DuesRate>>;

#[derive(Clone, Default)]
pub(crate) struct Rates {
    /// The group's own rates have the key `None`.
    by_account: BTreeMap<Option<SeatId>, Timeline>,
}

/// The days on which one rate applies.
#[derive(Clone, Copy)]
pub(crate) struct Stretch<'a> {
    pub(crate) days: Period,
    pub(crate) rate: Option<&'a DuesRate>,
    pub(crate) is_own: bool,
}

impl Stretch<'_> {
    /// Returns the periods with their amounts. One that began before the stretch is charged in part.
    pub(crate) fn charges(self) -> impl Iterator<Item = (Period, i64)> {
        let days = self.days;
        let amount = self.rate.map_or(0, DuesRate::units);
        let periods = self.rate.map(DuesRate::periods).into_iter().flatten();
        periods
            .skip_while(move |period| period.end <= days.first)
            .take_while(move |period| period.first < days.end)
            .map(move |period| {
                let first = period.first.max(days.first);
                (Period { first, ..period }, period.part_from(first, amount))
            })
    }
}

impl Rates {
    /// Replaces the rates from a day on.
    pub(crate) fn set(&mut self, account: Option<SeatId>, from: Date, rate: Option<DuesRate>) {
        let timeline = self.by_account.entry(account).or_default();
        timeline.retain(|day, _| *day < from);
        timeline.insert(from, rate);
    }

    /// Returns the group's rates, oldest first.
    pub(crate) fn usual(&self) -> Vec<&DuesRate> {
        let timeline = self.by_account.get(&None).into_iter().flatten();
        timeline.filter_map(|(_, rate)| rate.as_ref()).collect()
    }

    /// Returns the key of an account's timeline. Most accounts share the group's.
    pub(crate) fn key(&self, account: SeatId) -> Option<SeatId> {
        self.by_account
            .contains_key(&Some(account))
            .then_some(account)
    }

    pub(crate) fn with_own(&self) -> impl Iterator<Item = SeatId> {
        self.by_account.keys().flatten().copied()
    }

    pub(crate) fn set_for(&self, account: Option<SeatId>, day: Date) -> Option<&DuesRate> {
        let (_, rate) = self.by_account.get(&account)?.range(..=day).next_back()?;
        rate.as_ref()
    }

    /// Returns the rate that an account pays today, or the one that it will pay if its dues have yet to begin.
    pub(crate) fn current(&self, account: SeatId, today: Date) -> Option<&DuesRate> {
        [today, Date::MAX]
            .into_iter()
            .find_map(|day| self.on(Some(account), day).0)
    }

    /// Returns the own rate that an account pays today, or else the last one that is set for it.
    pub(crate) fn latest_own(&self, account: SeatId, today: Date) -> Option<&DuesRate> {
        [today, Date::MAX]
            .into_iter()
            .find_map(|day| self.set_for(Some(account), day))
    }

    /// Returns the rate, and whether it is the account's own.
    fn on(&self, account: Option<SeatId>, day: Date) -> (Option<&DuesRate>, bool) {
        match self.set_for(account, day) {
            Some(rate) => (Some(rate), account.is_some()),
            None => (self.set_for(None, day), false),
        }
    }

    fn first_days(&self, account: Option<SeatId>) -> BTreeSet<Date> {
        let timelines = [self.by_account.get(&None), self.by_account.get(&account)];
        timelines
            .into_iter()
            .flatten()
            .flat_map(Timeline::keys)
            .copied()
            .collect()
    }

    pub(crate) fn stretches(&self, account: Option<SeatId>) -> Vec<Stretch<'_>> {
        let mut days: Vec<_> = self.first_days(account).into_iter().collect();
        days.dedup_by_key(|day| self.on(account, *day));
        let stretches = days.iter().enumerate().map(|(place, &first)| {
            let (rate, is_own) = self.on(account, first);
            let end = days.get(place + 1).copied().unwrap_or(Date::MAX);
            Stretch {
                days: Period { first, end },
                rate,
                is_own,
            }
        });
        stretches.collect()
    }

    /// Returns the first day on which an account has another rate in `other`.
    pub(crate) fn first_difference(&self, other: &Self, account: Option<SeatId>) -> Option<Date> {
        let mut days = self.first_days(account);
        days.extend(other.first_days(account));
        days.into_iter()
            .find(|day| self.on(account, *day) != other.on(account, *day))
    }

    /// Returns the first day of the group's period that includes a day. `None` if the group has no dues then.
    pub(crate) fn start_of_period(&self, day: Date) -> Option<Date> {
        let periods = self.set_for(None, day)?.periods();
        let begun = periods.take_while(|period| period.first <= day);
        begun.last().map(|period| period.first)
    }

    /// Returns the next day on which anything falls due.
    pub(crate) fn next_day(&self, account: Option<SeatId>, today: Date) -> Option<Date> {
        let charges = self
            .stretches(account)
            .into_iter()
            .flat_map(Stretch::charges);
        charges
            .map(|(period, _)| period.first)
            .find(|day| *day > today)
    }
}
