//! Investments: projects that several cooperatives pay for in tranches.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::step::Step;
use crate::{Fact, Money, Refusal, Share, Status, ensure};

/// The terms that the payers and the recipient vote on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvestmentProposal {
    /// A one-line summary of what will be built or bought.
    pub title: String,
    /// Further details.
    #[serde(default)]
    pub description: String,
    /// The cooperative that receives the money and runs the project.
    pub recipient: Uuid,
    /// How each tranche is split among the payers.
    pub shares: Vec<Share>,
    /// The instalments, in the order in which they are called.
    pub tranches: Vec<Money>,
}

/// A project that several cooperatives pay for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Investment {
    /// The terms as proposed.
    pub proposal: InvestmentProposal,
    /// The number of tranches paid in full.
    pub tranches_paid: usize,
}

impl Investment {
    pub(crate) fn open(
        step: &mut Step<'_>,
        proposal: &InvestmentProposal,
    ) -> Result<Self, Refusal> {
        step.titled("title", &proposal.title)?;
        Share::check(step, &proposal.shares)?;
        step.between(
            proposal.recipient,
            proposal.shares.iter().map(|share| share.cooperative),
        )?;
        let mut whole = step.currency_of(proposal.recipient)?.cents(0);
        for tranche in &proposal.tranches {
            whole.cents += tranche.check("a tranche", whole.currency)?.cents;
            whole.check_size("the sum of the tranches")?;
        }
        ensure!(whole.cents > 0, Invalid, "the tranches add up to nothing");
        step.head.amount = Some(whole);
        step.propose("investment", proposal);
        Ok(Self {
            proposal: proposal.clone(),
            tranches_paid: 0,
        })
    }

    pub(crate) fn advance(&mut self, step: &mut Step<'_>) -> Result<(), Refusal> {
        let InvestmentProposal {
            recipient,
            shares,
            tranches,
            ..
        } = &self.proposal;
        match (
            &step.command.fact,
            step.head.status,
            tranches.get(self.tranches_paid),
        ) {
            (Fact::InvestmentApproved(_), ..) => step.approve(Status::Approved)?,
            (Fact::TrancheCalled(_), Status::Approved, Some(tranche))
                if step.head.motion.is_none() =>
            {
                step.by(&[*recipient])?;
                if !step.charge(*recipient, Share::of(*tranche, shares)) {
                    self.tranches_paid += 1;
                }
            }
            (Fact::PaymentMade(_), Status::Approved, _) => {
                self.tranches_paid += usize::from(step.pay()?);
            }
            (Fact::Withdrawn(_), Status::Proposed, _) => step.becomes(Status::Withdrawn),
            (Fact::Lapsed(_), ..) => step.becomes(Status::Lapsed),
            _ => return Err(step.out_of_turn()),
        }
        if self.tranches_paid == tranches.len() {
            step.becomes(Status::Settled);
        }
        Ok(())
    }
}
