//! Exchanges: the use of a resource in return for money, barter or hours.

use chrono::{Datelike, NaiveDate, TimeDelta};
use chrono_tz::Tz;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::schedule::{MAX_DAYS, YEARS, local, midnight};
use crate::{Money, Period};

/// The terms that both cooperatives vote on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ExchangeProposal {
    /// The resource to be used.
    pub resource_id: Uuid,
    /// The cooperative that wants the resource.
    pub requesting_cooperative: Uuid,
    /// The cooperative that owns the resource.
    pub offering_cooperative: Uuid,
    /// The days to reserve, which are held as soon as the exchange is proposed. Periods within them are booked under
    /// the exchange.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub requested_period: Option<Days>,
    /// What the requesting cooperative gives in return.
    #[serde(default)]
    pub exchange_terms: ExchangeTerms,
    /// What the resource will be used for.
    #[serde(default)]
    pub purpose: String,
    /// Whether the use is insured.
    #[serde(default)]
    pub insurance_arranged: bool,
    /// The steps that both sides confirm, in order. If empty, the whole exchange is one step.
    #[serde(default)]
    pub steps: Vec<String>,
}

/// Whole days in the resource's time zone, or in UTC if it has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Days {
    /// The first day.
    pub start_date: NaiveDate,
    /// The last day, inclusive.
    pub end_date: NaiveDate,
}

impl Days {
    pub(crate) fn covers(self, zone: Tz, period: Period) -> bool {
        self.start_date <= local(zone, period.start).date()
            && local(zone, period.end - TimeDelta::seconds(1)).date() <= self.end_date
    }

    /// Whether the days are within today's limits. Earlier releases accepted any dates, and those outside reserve
    /// nothing.
    pub(crate) fn is_reservable(self) -> bool {
        YEARS.contains(&self.start_date.year()) && self.count() <= MAX_DAYS
    }

    pub(crate) fn period(self, zone: Tz) -> Option<Period> {
        Some(Period {
            start: midnight(zone, self.start_date)?,
            end: midnight(zone, self.end_date.succ_opt()?)?,
        })
    }

    pub(crate) fn count(self) -> i64 {
        (self.end_date - self.start_date).num_days() + 1
    }
}

/// What the requesting cooperative gives.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[serde(default)]
pub struct ExchangeTerms {
    /// Money, in the smallest unit of the offering cooperative's currency.
    pub cost_sharing_amount: i64,
    /// Goods or services.
    pub barter_offered: String,
    /// Hours of work.
    pub labor_exchange_hours: u32,
}

/// Identifies the step of an exchange to confirm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct StepDone {
    /// The step's number, counted from 1.
    pub step: usize,
}

/// The use of a resource in return for money, barter or hours of work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Exchange {
    /// The terms as proposed.
    pub proposal: ExchangeProposal,
    /// The resource's deposit when the exchange was proposed. It applies to each booking under the exchange.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deposit: Option<Money>,
    /// The number of steps that both sides have confirmed.
    pub steps_done: usize,
}
