//! The life cycle of an investment: approval, and the payment of each tranche.

use super::context::Context;
use crate::{Fact, Investment, InvestmentProposal, Refusal, Share, Status, ensure};

impl Investment {
    pub(crate) fn create(
        ctx: &mut Context<'_>,
        proposal: &InvestmentProposal,
    ) -> Result<Self, Refusal> {
        ctx.set_title("title", &proposal.title)?;
        Share::check(ctx, &proposal.shares)?;
        ctx.set_participants(
            proposal.recipient,
            proposal.shares.iter().map(|share| share.cooperative),
        )?;
        let mut whole = ctx.currency_of(proposal.recipient)?.cents(0);
        for tranche in &proposal.tranches {
            whole.cents += tranche.check("a tranche", whole.currency)?.cents;
            whole.check_size("the sum of the tranches")?;
        }
        ensure!(whole.cents > 0, Invalid, "tranches-zero");
        ctx.head.amount = Some(whole);
        ctx.propose("investment", proposal);
        Ok(Self {
            proposal: proposal.clone(),
            tranches_paid: 0,
        })
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        let InvestmentProposal {
            recipient,
            shares,
            tranches,
            ..
        } = &self.proposal;
        match (
            &ctx.command.fact,
            ctx.head.status,
            tranches.get(self.tranches_paid),
        ) {
            (Fact::InvestmentApproved(_), ..) => ctx.approve(Status::Approved)?,
            (Fact::TrancheCalled(_), Status::Approved, Some(tranche))
                if ctx.head.motion.is_none() =>
            {
                ctx.require_actor_in(&[*recipient])?;
                if !ctx.charge(*recipient, Share::of(*tranche, shares)) {
                    self.tranches_paid += 1;
                }
            }
            (Fact::PaymentMade(_), Status::Approved, _) => {
                self.tranches_paid += usize::from(ctx.record_payment()?);
            }
            (Fact::Withdrawn(_), Status::Proposed, _) => ctx.transition_to(Status::Withdrawn),
            (Fact::Lapsed(_), ..) => ctx.transition_to(Status::Lapsed),
            _ => return Err(ctx.out_of_turn()),
        }
        if self.tranches_paid == tranches.len() {
            ctx.transition_to(Status::Settled);
        }
        Ok(())
    }
}
