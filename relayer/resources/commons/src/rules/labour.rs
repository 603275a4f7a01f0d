//! Records and confirms labour.

use chrono::Datelike;

use super::context::{Context, Mode};
use crate::{Fact, Labour, Refusal, Status, ensure};

const MAX_MINUTES: u32 = 24 * 60;

/// An earlier date is a typing error.
const FIRST_YEAR: i32 = 2000;

impl Labour {
    pub(crate) fn create(&self, ctx: &mut Context<'_>) -> Result<Self, Refusal> {
        ctx.set_title("work", &self.work)?;
        ctx.set_participants(ctx.acting_cooperative(), [self.beneficiary])?;
        // Allow one day ahead, because it may already be tomorrow in the member's time zone.
        ensure!(
            (self.date - ctx.now.date_naive()).num_days() <= 1,
            Invalid,
            "date-in-future",
            date = self.date
        );
        ensure!(
            ctx.mode != Mode::Command || self.date.year() >= FIRST_YEAR,
            Invalid,
            "date-too-early",
            date = self.date,
            year = FIRST_YEAR
        );
        ctx.apply_mandates(|_| None)?;
        let mut labour = self.clone();
        labour.set_minutes(ctx, self.minutes)?;
        Ok(labour)
    }

    /// Sets the duration, which the beneficiary must then confirm.
    pub(crate) fn set_minutes(
        &mut self,
        ctx: &mut Context<'_>,
        minutes: u32,
    ) -> Result<(), Refusal> {
        ensure!(
            (1..=MAX_MINUTES).contains(&minutes),
            Invalid,
            "minutes-out-of-range",
            minutes,
            max_minutes = MAX_MINUTES
        );
        ensure!(
            ctx.command.actor == ctx.head.initiator,
            Forbidden,
            "minutes-of-other-member"
        );
        self.minutes = minutes;
        ctx.transition_to(Status::Recorded);
        ctx.head.awaiting = vec![self.beneficiary];
        Ok(())
    }

    pub(crate) fn apply(&self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        ctx.require_status(&[Status::Recorded])?;
        match ctx.command.fact {
            Fact::LabourConfirmed(_) => {
                ensure!(
                    ctx.command.actor != ctx.head.initiator,
                    OwnLabour,
                    "own-work",
                    title = format!("{:?}", self.work)
                );
                ctx.confirm()?;
                ctx.transition_to(Status::Confirmed);
            }
            Fact::Withdrawn(_) => {
                ctx.require_actor_in(&[ctx.head.home])?;
                ctx.transition_to(Status::Withdrawn);
            }
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }
}
