//! Decides which dates a recurrence rule has, without listing them from its start.
//!
//! The `rrule` crate parses rules, but can only iterate from the first date. The tests compare the two.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use chrono::{Datelike, NaiveDate};
use rrule::{Frequency, NWeekday, RRule, Unvalidated};
use smallvec::SmallVec;

/// A local date, as days since 1 January 1970.
pub(super) type Day = i32;

/// 1 January 1970, as days since the start of the common era.
const EPOCH: i32 = 719_163;
/// 1 January 2101. No valid period reaches beyond it.
const HORIZON: Day = 47_847;
const EVERY_WEEKDAY: u8 = 0x7f;
const EVERY_MONTH: u16 = 0xfff;

pub(super) fn day_of(date: NaiveDate) -> Day {
    date.num_days_from_ce() - EPOCH
}

pub(super) fn date_of(day: Day) -> NaiveDate {
    NaiveDate::from_num_days_from_ce_opt(day + EPOCH).unwrap_or_default()
}

/// Monday is 0.
fn weekday(day: Day) -> i32 {
    (day + 3).rem_euclid(7)
}

fn year_length(date: NaiveDate) -> i32 {
    365 + i32::from(date.leap_year())
}

/// The dates of one rule.
#[derive(Clone, Debug)]
pub(super) struct Pattern {
    frequency: Frequency,
    interval: u16,
    week_start: u8,
    /// One bit for each weekday on which a date can fall.
    weekdays: u8,
    start: Day,
    last: Day,
    /// The number of the day, week, month or year that `start` is in.
    first_cycle: i32,
    /// One bit for each month in which a date can fall.
    months: u16,
    /// The first and the last excluded date.
    excluded_within: (Day, Day),
    /// The highest position in `BYSETPOS`, from either end. It is 0 without one.
    set_depth: u16,
    /// Whether the filters limit weeks, or days of the month or year.
    needs_calendar: bool,
    /// None for most daily and weekly rules. Following this pointer is the slowest part of a search, so the fields above
    /// say when it is needed.
    filters: Option<Arc<Filters>>,
}

/// Keeps one copy of equal filters, such as "the first Saturday" or a list of holidays, and counts the patterns that use it.
#[derive(Debug, Default)]
pub(crate) struct FilterPool(BTreeMap<Arc<Filters>, usize>);

impl FilterPool {
    pub(super) fn share(&mut self, pattern: &mut Pattern) {
        if let Some(filters) = &mut pattern.filters {
            let entry = self.0.entry(Arc::clone(filters));
            *filters = Arc::clone(entry.key());
            *entry.or_default() += 1;
        }
    }

    pub(super) fn release(&mut self, pattern: &Pattern) {
        if let Some(filters) = &pattern.filters
            && let Some(users) = self.0.get_mut(filters)
        {
            *users -= 1;
            if *users == 0 {
                self.0.remove(filters);
            }
        }
    }

    #[cfg(test)]
    pub fn count(&self) -> usize {
        self.0.len()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Filters {
    month_days: Positions,
    year_days: Positions,
    weeks: Positions,
    /// Weekdays and their numbers, as in `2TU`. Sorted.
    numbered: SmallVec<(u8, i16), 4>,
    /// One bit for each weekday that the rule names only with a number.
    numbered_weekdays: u8,
    is_numbered_by_month: bool,
    set_positions: Positions,
    excluded: Vec<Day>,
}

/// A sorted list in which 1 means the first and -1 the last. An empty list allows everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Positions(SmallVec<i32, 4>);

impl Positions {
    fn of<T: Copy + Into<i32>>(list: &[T]) -> Self {
        let mut all: SmallVec<i32, 4> = list.iter().map(|one| (*one).into()).collect();
        all.sort_unstable();
        all.dedup();
        Self(all)
    }

    fn allows(&self, index: i32, length: i32) -> bool {
        let has = |position| self.0.binary_search(&position).is_ok();
        self.0.is_empty() || has(index + 1) || has(index - length)
    }
}

impl Pattern {
    /// Also returns the number of days that were examined to find the rule's first date and to apply its `COUNT`.
    /// There is no pattern for a rule without a date.
    pub fn new(
        rule: &RRule<Unvalidated>,
        start: NaiveDate,
        until: Option<NaiveDate>,
        excluded: &[NaiveDate],
    ) -> (Option<Self>, usize) {
        if rule.get_interval() == 0 || rule.get_count() == Some(0) {
            return (None, 0);
        }
        let (weekdays, months, filters) = Filters::of(rule, start);
        let depths = filters.set_positions.0.iter().map(|at| at.unsigned_abs());
        let mut pattern = Self {
            frequency: rule.get_freq(),
            interval: rule.get_interval(),
            week_start: rule.get_week_start().num_days_from_monday() as u8,
            weekdays,
            start: day_of(start),
            last: until.map_or(HORIZON, day_of).min(HORIZON),
            first_cycle: 0,
            months,
            excluded_within: (HORIZON, HORIZON),
            set_depth: depths.max().unwrap_or_default() as u16,
            needs_calendar: filters.needs_calendar(),
            filters: (filters != Filters::default()).then(|| Arc::new(filters)),
        };
        pattern.first_cycle = pattern.cycle(pattern.start);
        if let Some(count) = rule.get_count() {
            let last = pattern.all().nth(count as usize - 1);
            pattern.last = last.unwrap_or(pattern.last);
        }
        // Exclusions are applied after `COUNT`, because excluded dates count towards it.
        if !excluded.is_empty() {
            let days = &mut Arc::make_mut(pattern.filters.get_or_insert_default()).excluded;
            days.extend(excluded.iter().copied().map(day_of));
            days.sort_unstable();
            pattern.excluded_within = (days[0], days[days.len() - 1]);
        }
        let first = pattern.all().next();
        let reached = first.filter(|_| rule.get_count().is_none());
        let examined = (reached.unwrap_or(pattern.last) - pattern.start).max(0) as usize;
        let examined = examined + pattern.lookaround();
        (first.map(|_| pattern), examined)
    }

    pub fn all(&self) -> impl Iterator<Item = Day> {
        self.between(self.start, self.last)
    }

    /// Returns the dates in an inclusive range, in order.
    pub fn between(&self, from: Day, to: Day) -> impl Iterator<Item = Day> {
        let mut candidates = Vec::new();
        (from.max(self.start)..to.min(self.last) + 1).filter(move |day| {
            self.is_candidate(*day)
                && !self.is_excluded(*day)
                && match (self.set_depth, from == to) {
                    (0, _) => true,
                    (_, true) => self.has_set_position(*day),
                    (_, false) => self.has_set_position_cached(*day, &mut candidates),
                }
        })
    }

    /// The most days outside a range that [`Pattern::between`] examines.
    pub(crate) fn lookaround(&self) -> usize {
        match (self.set_depth, self.frequency) {
            (0, _) => 0,
            (_, Frequency::Yearly) => 366,
            _ => 31,
        }
    }

    fn is_candidate(&self, day: Day) -> bool {
        self.weekdays & (1 << weekday(day)) != 0
            && (self.interval == 1
                || (self.cycle(day) - self.first_cycle) % i32::from(self.interval) == 0)
            && (self.months == EVERY_MONTH || self.months & (1 << date_of(day).month0()) != 0)
            && (!self.needs_calendar
                || (self.filters.as_ref()).is_none_or(|filters| filters.allow(day, self.week(day))))
    }

    fn is_excluded(&self, day: Day) -> bool {
        let is_listed = |filters: &Filters| filters.excluded.binary_search(&day).is_ok();
        let (first, last) = self.excluded_within;
        (first..=last).contains(&day) && self.filters.as_deref().is_some_and(is_listed)
    }

    /// Applies `BYSETPOS` to one day, counting outwards only as far as any position reaches.
    fn has_set_position(&self, day: Day) -> bool {
        let (first, last) = self.cycle_days(day).into_inner();
        let (depth, is_candidate) = (self.set_depth.into(), |day: &Day| self.is_candidate(*day));
        let before = (first..day).rev().filter(is_candidate).take(depth).count();
        let after = (day + 1..last + 1).filter(is_candidate).take(depth).count();
        before.min(after) < depth && self.allows_position(before, before + 1 + after)
    }

    /// Applies `BYSETPOS` to days in ascending order. `candidates` holds the candidates of the latest cycle.
    fn has_set_position_cached(&self, day: Day, candidates: &mut Vec<Day>) -> bool {
        if candidates.last().is_none_or(|last| *last < day) {
            candidates.clear();
            candidates.reserve(self.lookaround());
            candidates.extend(self.cycle_days(day).filter(|day| self.is_candidate(*day)));
        }
        let index = candidates.partition_point(|earlier| *earlier < day);
        self.allows_position(index, candidates.len())
    }

    fn allows_position(&self, index: usize, count: usize) -> bool {
        let allows = |filters: &Filters| filters.set_positions.allows(index as i32, count as i32);
        self.filters.as_deref().is_none_or(allows)
    }

    /// Returns the first day of the week that contains a day.
    fn week(&self, day: Day) -> Day {
        day - weekday(day - i32::from(self.week_start))
    }

    /// Numbers days, weeks, months or years consecutively, according to the frequency.
    fn cycle(&self, day: Day) -> i32 {
        match self.frequency {
            Frequency::Yearly => date_of(day).year(),
            Frequency::Monthly => {
                let date = date_of(day);
                date.year() * 12 + date.month0() as i32
            }
            Frequency::Weekly => self.week(day) / 7,
            _ => day,
        }
    }

    fn cycle_days(&self, day: Day) -> RangeInclusive<Day> {
        let date = date_of(day);
        let from = |index: u32, length: i32| day - index as i32..=day - index as i32 + length - 1;
        match self.frequency {
            Frequency::Yearly => from(date.ordinal0(), year_length(date)),
            Frequency::Monthly => from(date.day0(), date.num_days_in_month().into()),
            // As in `dateutil` and the `rrule` crate, the first week begins on the rule's start date.
            Frequency::Weekly => self.week(day).max(self.start)..=self.week(day) + 6,
            _ => day..=day,
        }
    }
}

impl Filters {
    /// Also returns the weekdays and the months. A rule that names no days takes them from its start.
    fn of(rule: &RRule<Unvalidated>, start: NaiveDate) -> (u8, u16, Self) {
        let (frequency, months) = (rule.get_freq(), rule.get_by_month());
        let (mut weekdays, mut every, mut numbered) = (0_u8, 0_u8, SmallVec::new());
        for one in rule.get_by_weekday() {
            let (NWeekday::Every(day) | NWeekday::Nth(_, day)) = one;
            let day = day.num_days_from_monday() as u8;
            weekdays |= 1 << day;
            match (one, frequency) {
                (NWeekday::Nth(nth, _), Frequency::Monthly | Frequency::Yearly) => {
                    numbered.push((day, *nth));
                }
                _ => every |= 1 << day,
            }
        }
        numbered.sort_unstable();
        let mut filters = Self {
            month_days: Positions::of(rule.get_by_month_day()),
            year_days: Positions::of(rule.get_by_year_day()),
            weeks: Positions::of(rule.get_by_week_no()),
            is_numbered_by_month: !numbered.is_empty()
                && (frequency == Frequency::Monthly || !months.is_empty()),
            numbered,
            numbered_weekdays: weekdays & !every,
            set_positions: Positions::of(rule.get_by_set_pos()),
            excluded: Vec::new(),
        };
        let mut months = (months.iter()).fold(0_u16, |all, month| all | (1 << (month - 1)));
        let lists = [&filters.month_days, &filters.year_days, &filters.weeks];
        if weekdays == 0 && lists.iter().all(|list| list.0.is_empty()) {
            if frequency == Frequency::Yearly && months == 0 {
                months = 1 << start.month0();
            }
            match frequency {
                Frequency::Yearly | Frequency::Monthly => {
                    filters.month_days = Positions::of(&[start.day() as i32]);
                }
                Frequency::Weekly => weekdays = 1 << start.weekday().num_days_from_monday(),
                _ => {}
            }
        }
        let weekdays = if weekdays == 0 {
            EVERY_WEEKDAY
        } else {
            weekdays
        };
        let months = if months == 0 { EVERY_MONTH } else { months };
        (weekdays, months, filters)
    }

    fn needs_calendar(&self) -> bool {
        let lists = [&self.month_days, &self.year_days, &self.weeks];
        !self.numbered.is_empty() || lists.iter().any(|list| !list.0.is_empty())
    }

    fn allow(&self, day: Day, week: Day) -> bool {
        let date = date_of(day);
        let in_month = (date.day0() as i32, i32::from(date.num_days_in_month()));
        let in_year = (date.ordinal0() as i32, year_length(date));
        // The number of this weekday in its month or year, from the start and from the end.
        let ordinals =
            |(index, length): (i32, i32)| [index / 7 + 1, -((length - 1 - index) / 7 + 1)];
        // A week belongs to the year of its fourth day.
        let is_in_weeks = || {
            let fourth = date_of(week + 3);
            let numbers = ordinals((fourth.ordinal0() as i32, year_length(fourth)));
            numbers
                .iter()
                .any(|nth| self.weeks.0.binary_search(nth).is_ok())
        };
        let counted = if self.is_numbered_by_month {
            in_month
        } else {
            in_year
        };
        let weekday = weekday(day) as u8;
        let is_numbered = |nth: i32| self.numbered.binary_search(&(weekday, nth as i16)).is_ok();
        self.month_days.allows(in_month.0, in_month.1)
            && self.year_days.allows(in_year.0, in_year.1)
            && (self.numbered_weekdays & (1 << weekday) == 0
                || ordinals(counted).into_iter().any(is_numbered))
            && (self.weeks.0.is_empty() || is_in_weeks())
    }
}
