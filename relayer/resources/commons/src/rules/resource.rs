//! Registers, revises and withdraws resources.

use super::context::{Context, Mode};
use crate::limits::check_name;
use crate::model::resource::MAX_RULES;
use crate::{Access, Fact, Location, Refusal, Resource, Status, ensure};

impl Resource {
    pub(crate) fn create(&self, ctx: &mut Context<'_>) -> Result<Self, Refusal> {
        let currency = ctx.currency_of(ctx.acting_cooperative())?;
        ctx.set_title("name", &self.name)?;
        check_name("resource_type", &self.resource_type)?;
        self.requirements
            .iter()
            .try_for_each(|one| check_name("a requirement", one))?;
        self.location.iter().try_for_each(Location::check)?;
        let rules = self.availability_schedule.len();
        ensure!(
            rules <= MAX_RULES,
            Invalid,
            "too-many-schedule-rules",
            rules,
            max_rules = MAX_RULES
        );
        for rule in &self.availability_schedule {
            match ctx.mode {
                Mode::Command => rule.check()?,
                _ => rule.check_first_period().map(drop)?,
            }
        }
        for photo in &self.photos {
            ensure!(
                hex::decode(photo).is_ok_and(|hash| hash.len() == 32),
                Invalid,
                "photo-not-a-hash",
                photo = format!("{photo:?}")
            );
        }
        if let Some(cost) = self.cost_model {
            cost.rate.check("rate", currency)?;
            cost.deposit
                .map(|deposit| deposit.check("deposit", currency))
                .transpose()?;
            let percent = cost.cancellation.map_or(0, |rule| rule.fee_percent);
            ensure!(percent <= 100, Invalid, "fee-too-high", percent);
        }
        ctx.head.public = self.access_model != Access::Internal;
        Ok(self.clone())
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        ctx.require_status(&[Status::Active])?;
        match &ctx.command.fact {
            Fact::ResourceRevised(revised) => {
                let (old, new) = (self.access_model, revised.access_model);
                ensure!(
                    (old == Access::Internal) == (new == Access::Internal),
                    Invalid,
                    "access-model-fixed",
                    old,
                    new
                );
                *self = revised.create(ctx)?;
            }
            Fact::Withdrawn(_) => ctx.transition_to(Status::Withdrawn),
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }
}
