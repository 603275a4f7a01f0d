//! How much each member owes, and how often.

use folkmoot_api::msg::SeatView;
use folkmoot_rules::SeatId;
use jiff::Span;
use jiff::civil::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::context::Context;

/// A hundred years of monthly dues. An imported archive could hold any first day.
const MAX_PERIODS: i32 = 1_200;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Frequency {
    Month,
    Quarter,
    Year,
}

impl Frequency {
    pub const ALL: [Self; 3] = [Self::Month, Self::Quarter, Self::Year];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Month => "month",
            Self::Quarter => "quarter",
            Self::Year => "year",
        }
    }

    const fn months(self) -> i32 {
        match self {
            Self::Month => 1,
            Self::Quarter => 3,
            Self::Year => 12,
        }
    }
}

/// The dues from one day on. Earlier periods keep the amount that they had.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DuesRate {
    /// For each period, in the currency's smallest unit. 0 ends the dues.
    pub amount: u64,
    pub every: Frequency,
    /// The first day on which this amount is due, such as `2027-01-01`.
    pub first_day: String,
    /// Whether members without a vote owe nothing.
    #[serde(default)]
    pub voters_only: bool,
}

/// A group's stored dues.
#[derive(Serialize, Deserialize)]
pub(super) struct Plan {
    /// In the order of their first days.
    pub(super) rates: Vec<DuesRate>,
    /// Where release 0.1.1 told members to pay. It counts only until the group's bank account is first saved.
    pub(super) bank_details: String,
    /// Payments count from this day: the first that is due, or else the day on which the dues were first set.
    pub(super) counts_from: String,
    pub(super) set_by: SeatId,
    /// In Unix seconds.
    pub(super) set_at: u64,
}

pub(super) struct Period {
    pub(super) first_day: Date,
    /// The start of the next period, in Unix seconds.
    ends_at: u64,
    amount: u64,
    voters_only: bool,
}

/// The periods that have begun, and the first day of the next one that costs anything.
pub(super) struct Schedule {
    pub(super) periods: Vec<Period>,
    pub(super) next_day: Option<Date>,
}

impl Schedule {
    pub(super) fn new(cx: Context<'_>, plan: &Plan, today: Date) -> Self {
        let mut schedule = Self {
            periods: Vec::new(),
            next_day: None,
        };
        let day_of = |rate: &DuesRate| rate.first_day.parse().unwrap_or(Date::MAX);
        for (place, rate) in plan
            .rates
            .iter()
            .enumerate()
            .filter(|(_, rate)| rate.amount > 0)
        {
            let until = plan.rates.get(place + 1).map_or(Date::MAX, day_of);
            // Counted from the first day each time, so that the 31st comes back after a shorter month.
            let start = |count: i32| {
                day_of(rate).saturating_add(Span::new().months(count * rate.every.months()))
            };
            for count in (0..MAX_PERIODS).take_while(|count| start(*count) < until) {
                if start(count) > today {
                    schedule.next_day = Some(start(count));
                    return schedule;
                }
                let end = start(count + 1).min(until);
                schedule.periods.push(Period {
                    first_day: start(count),
                    ends_at: cx.words.read_date(&end.to_string()).unwrap_or(u64::MAX),
                    amount: rate.amount,
                    voters_only: rate.voters_only,
                });
            }
        }
        schedule
    }

    /// Returns all that has fallen due for a member. Somebody who joins during a period owes the whole of it.
    pub(super) fn due_from(&self, member: &SeatView) -> u128 {
        let first = self
            .periods
            .partition_point(|period| period.ends_at <= member.since);
        let periods = self.periods[first..].iter();
        let own = periods.filter(|period| !period.voters_only || member.standing.is_core());
        own.map(|period| u128::from(period.amount)).sum()
    }
}
