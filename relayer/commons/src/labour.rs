//! Labour: work that one member records and another confirms.

use chrono::{Datelike, NaiveDate};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::step::{Mode, Step};
use crate::{Fact, Refusal, Status, ensure};

const MAX_MINUTES: u32 = 24 * 60;
/// An earlier date is a typing error.
const FIRST_YEAR: i32 = 2000;

/// One day's work on one task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Labour {
    /// A one-line description of the work.
    pub work: String,
    /// The cooperative that the work was for.
    pub beneficiary: Uuid,
    /// The day of the work.
    pub date: NaiveDate,
    /// The duration, from 1 to 1,440 minutes.
    pub minutes: u32,
}

impl Labour {
    pub(crate) fn open(&self, step: &mut Step<'_>) -> Result<Self, Refusal> {
        step.titled("work", &self.work)?;
        step.between(step.side(), [self.beneficiary])?;
        // Allow one day ahead, because it may already be tomorrow in the member's time zone.
        ensure!(
            (self.date - step.now.date_naive()).num_days() <= 1,
            Invalid,
            "date is {}, which is still to come",
            self.date
        );
        ensure!(
            step.mode != Mode::Command || self.date.year() >= FIRST_YEAR,
            Invalid,
            "date is {}, which is before the year {FIRST_YEAR}",
            self.date
        );
        step.under_mandate(|_| None)?;
        let mut labour = self.clone();
        labour.takes(step, self.minutes)?;
        Ok(labour)
    }

    /// Sets the duration, which the beneficiary must then confirm.
    pub(crate) fn takes(&mut self, step: &mut Step<'_>, minutes: u32) -> Result<(), Refusal> {
        ensure!(
            (1..=MAX_MINUTES).contains(&minutes),
            Invalid,
            "minutes is {minutes}, and must be between 1 and {MAX_MINUTES}"
        );
        ensure!(
            step.command.actor == step.head.initiator,
            Forbidden,
            "only whoever did the work says how long it took"
        );
        self.minutes = minutes;
        step.becomes(Status::Recorded);
        step.head.awaiting = vec![self.beneficiary];
        Ok(())
    }

    pub(crate) fn advance(&self, step: &mut Step<'_>) -> Result<(), Refusal> {
        step.only_while(&[Status::Recorded])?;
        match step.command.fact {
            Fact::LabourConfirmed(_) => {
                ensure!(
                    step.command.actor != step.head.initiator,
                    OwnLabour,
                    "{:?} is your own work; somebody else confirms it",
                    self.work
                );
                step.confirm()?;
                step.becomes(Status::Confirmed);
            }
            Fact::Withdrawn(_) => {
                step.by(&[step.head.home])?;
                step.becomes(Status::Withdrawn);
            }
            _ => return Err(step.out_of_turn()),
        }
        Ok(())
    }
}
