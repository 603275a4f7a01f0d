//! The life cycle of an exchange: proposal, approval, confirmed steps and settlement.

use chrono::{DateTime, Utc};
use chrono_tz::Tz;
use serde_json::json;

use super::context::{Context, Mode};
use crate::limits::check_name;
use crate::schedule::{MAX_DAYS, MAX_DAYS_AHEAD, local};
use crate::{Days, Exchange, ExchangeProposal, Fact, Refusal, Status, ensure};

impl Days {
    fn check(self, zone: Tz, now: DateTime<Utc>) -> Result<(), Refusal> {
        let (today, first, last) = (local(zone, now).date(), self.start_date, self.end_date);
        ensure!(
            self.count() <= MAX_DAYS,
            Invalid,
            "exchange-too-long",
            most = MAX_DAYS,
            first,
            last,
            days = self.count()
        );
        ensure!(last >= today, Invalid, "exchange-past", last, today, zone);
        ensure!(
            (first - today).num_days() <= MAX_DAYS_AHEAD,
            Invalid,
            "exchange-too-far-ahead",
            first,
            most = MAX_DAYS_AHEAD
        );
        Ok(())
    }
}

impl Exchange {
    pub(crate) fn create(
        ctx: &mut Context<'_>,
        proposal: &ExchangeProposal,
    ) -> Result<Self, Refusal> {
        let (requester, owner) = (
            proposal.requesting_cooperative,
            proposal.offering_cooperative,
        );
        ensure!(
            requester != owner,
            Invalid,
            "exchange-with-itself",
            cooperative = ctx.name_of(owner)
        );
        ctx.set_participants(owner, [requester])?;
        let (offer, resource) = ctx.state.resource(proposal.resource_id, requester)?;
        ensure!(
            offer.home == owner,
            Invalid,
            "other-owner",
            resource = resource.name,
            owner = ctx.name_of(offer.home),
            giver = ctx.name_of(owner)
        );
        if let Some(days) = proposal.requested_period {
            let (start_date, end_date) = (days.start_date, days.end_date);
            ensure!(
                start_date <= end_date,
                Invalid,
                "end-before-start",
                end_date,
                start_date
            );
            if ctx.mode == Mode::Command {
                days.check(resource.zone(), ctx.now)?;
            }
        }
        proposal
            .steps
            .iter()
            .try_for_each(|one| check_name("a step", one))?;
        let currency = ctx.currency_of(owner)?;
        ctx.head.amount = Some(
            currency
                .cents(proposal.exchange_terms.cost_sharing_amount)
                .check("cost_sharing_amount", currency)?,
        );
        ctx.set_title("name", &resource.name)?;
        let deposit = resource.cost_model.and_then(|cost| cost.deposit);
        let mut terms = json!(proposal);
        terms["deposit"] = json!(deposit);
        ctx.propose("exchange", terms);
        Ok(Self {
            proposal: proposal.clone(),
            deposit,
            steps_done: 0,
        })
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        let (both, terms) = (ctx.head.participants.clone(), &self.proposal.exchange_terms);
        let is_complete = ctx.head.awaiting.is_empty() && ctx.head.motion.is_none();
        match (&ctx.command.fact, ctx.head.status) {
            (Fact::ExchangeApproved(_), _) => {
                ctx.approve(Status::Approved)?;
                ctx.head.awaiting = both;
            }
            (Fact::ExchangeStepConfirmed(done), Status::Approved) => {
                ensure!(
                    done.step == self.steps_done + 1,
                    OutOfTurn,
                    "step-out-of-order",
                    next = self.steps_done + 1,
                    step = done.step
                );
                if ctx.confirm()? {
                    self.steps_done += 1;
                    if self.steps_done < self.proposal.steps.len() {
                        ctx.head.awaiting = both;
                    }
                }
            }
            (Fact::ExchangeExecuted(_), Status::Approved) if is_complete => {
                ctx.transition_to(Status::Executed);
                ctx.charge(
                    ctx.head.home,
                    ctx.head
                        .amount
                        .map(|price| (self.proposal.requesting_cooperative, price)),
                );
                if !terms.barter_offered.is_empty() || terms.labor_exchange_hours > 0 {
                    ctx.head.awaiting = both;
                }
            }
            (Fact::ExchangeCompensated(_), Status::Executed) => ctx.confirm().map(drop)?,
            (Fact::PaymentMade(_), Status::Executed) => ctx.record_payment().map(drop)?,
            (Fact::ExchangeSettled(_), Status::Executed) if is_complete => {
                ctx.transition_to(Status::Settled)
            }
            (Fact::Withdrawn(_), Status::Proposed) => ctx.transition_to(Status::Withdrawn),
            (Fact::Lapsed(_), _) => ctx.transition_to(Status::Lapsed),
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }
}
