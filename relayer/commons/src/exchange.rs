//! Exchanges: the use of a resource in return for money, barter or hours, as in appendix A of the ICN document.

use chrono::{DateTime, Datelike, NaiveDate, TimeDelta, Utc};
use chrono_tz::Tz;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::schedule::{MAX_DAYS, MAX_DAYS_AHEAD, YEARS, local, midnight};
use crate::step::{Mode, Step, check_name};
use crate::{Fact, Money, Period, Refusal, Status, ensure};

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

    fn count(self) -> i64 {
        (self.end_date - self.start_date).num_days() + 1
    }

    fn check(self, zone: Tz, now: DateTime<Utc>) -> Result<(), Refusal> {
        let (today, first, last) = (local(zone, now).date(), self.start_date, self.end_date);
        ensure!(
            self.count() <= MAX_DAYS,
            Invalid,
            "an exchange lasts at most {MAX_DAYS} days, and {first} to {last} are {}",
            self.count()
        );
        ensure!(
            last >= today,
            Invalid,
            "end_date {last} is past, it is {today} in {zone}"
        );
        ensure!(
            (first - today).num_days() <= MAX_DAYS_AHEAD,
            Invalid,
            "start_date {first} is more than {MAX_DAYS_AHEAD} days ahead"
        );
        Ok(())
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

impl Exchange {
    pub(crate) fn open(step: &mut Step<'_>, proposal: &ExchangeProposal) -> Result<Self, Refusal> {
        let (taker, giver) = (
            proposal.requesting_cooperative,
            proposal.offering_cooperative,
        );
        ensure!(
            taker != giver,
            Invalid,
            "an exchange is between two cooperatives, and {} is on both sides",
            step.name_of(giver)
        );
        step.between(giver, [taker])?;
        let (offer, resource) = step.state.resource(proposal.resource_id, taker)?;
        ensure!(
            offer.home == giver,
            Invalid,
            "{} belongs to {}, not to {}",
            resource.name,
            step.name_of(offer.home),
            step.name_of(giver)
        );
        if let Some(days) = proposal.requested_period {
            let (start_date, end_date) = (days.start_date, days.end_date);
            ensure!(
                start_date <= end_date,
                Invalid,
                "end_date {end_date} is before start_date {start_date}"
            );
            if step.mode == Mode::Command {
                days.check(resource.zone(), step.now)?;
            }
        }
        proposal
            .steps
            .iter()
            .try_for_each(|one| check_name("a step", one))?;
        let currency = step.currency_of(giver)?;
        step.head.amount = Some(
            currency
                .cents(proposal.exchange_terms.cost_sharing_amount)
                .check("cost_sharing_amount", currency)?,
        );
        step.titled("name", &resource.name)?;
        let deposit = resource.cost_model.and_then(|cost| cost.deposit);
        let mut terms = json!(proposal);
        terms["deposit"] = json!(deposit);
        step.propose("exchange", terms);
        Ok(Self {
            proposal: proposal.clone(),
            deposit,
            steps_done: 0,
        })
    }

    pub(crate) fn advance(&mut self, step: &mut Step<'_>) -> Result<(), Refusal> {
        let (both, terms) = (
            step.head.participants.clone(),
            &self.proposal.exchange_terms,
        );
        let is_complete = step.head.awaiting.is_empty() && step.head.motion.is_none();
        match (&step.command.fact, step.head.status) {
            (Fact::ExchangeApproved(_), _) => {
                step.approve(Status::Approved)?;
                step.head.awaiting = both;
            }
            (Fact::ExchangeStepConfirmed(done), Status::Approved) => {
                ensure!(
                    done.step == self.steps_done + 1,
                    OutOfTurn,
                    "the next step is {}, not {}",
                    self.steps_done + 1,
                    done.step
                );
                if step.confirm()? {
                    self.steps_done += 1;
                    if self.steps_done < self.proposal.steps.len() {
                        step.head.awaiting = both;
                    }
                }
            }
            (Fact::ExchangeExecuted(_), Status::Approved) if is_complete => {
                step.becomes(Status::Executed);
                step.charge(
                    step.head.home,
                    step.head
                        .amount
                        .map(|price| (self.proposal.requesting_cooperative, price)),
                );
                if !terms.barter_offered.is_empty() || terms.labor_exchange_hours > 0 {
                    step.head.awaiting = both;
                }
            }
            (Fact::ExchangeCompensated(_), Status::Executed) => step.confirm().map(drop)?,
            (Fact::PaymentMade(_), Status::Executed) => step.pay().map(drop)?,
            (Fact::ExchangeSettled(_), Status::Executed) if is_complete => {
                step.becomes(Status::Settled)
            }
            (Fact::Withdrawn(_), Status::Proposed) => step.becomes(Status::Withdrawn),
            (Fact::Lapsed(_), _) => step.becomes(Status::Lapsed),
            _ => return Err(step.out_of_turn()),
        }
        Ok(())
    }
}
