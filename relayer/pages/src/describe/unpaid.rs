//! The proposals that the contract has executed, but whose payments are waiting for the treasurer or were cancelled.

use std::collections::HashMap;

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::Status;
use folkmoot_services::books::{is_payment_cancelled, is_unpaid};

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, ProposalCard, Tone};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnpaidReason {
    AwaitingTransfer,
    Cancelled,
}

impl UnpaidReason {
    pub(crate) fn text(self, req: &RequestContext) -> String {
        match self {
            Self::AwaitingTransfer => req.t("awaiting-transfer"),
            Self::Cancelled => req.status(Status::Rescinded).text,
        }
    }

    pub(crate) fn chip(self, req: &RequestContext) -> Chip {
        let tone = match self {
            Self::AwaitingTransfer => Tone::Warn,
            Self::Cancelled => Tone::Neutral,
        };
        Chip::new(self.text(req), tone)
    }
}

/// The keys are the paths of the proposals.
pub(crate) struct Unpaid(HashMap<String, UnpaidReason>);

impl Unpaid {
    /// Checks the proposals that a page shows.
    pub(crate) async fn among(
        req: &RequestContext,
        shown: &[(&Group, &Proposal)],
    ) -> Result<Self, Refusal> {
        let mut unpaid = HashMap::new();
        for (group, proposal) in shown {
            if let Some(reason) = Self::check(req, group, proposal).await? {
                unpaid.insert(
                    paths::proposal(group.address(), proposal.view.proposal),
                    reason,
                );
            }
        }
        Ok(Self(unpaid))
    }

    pub(crate) async fn in_group(
        req: &RequestContext,
        group: &Group,
        shown: &[&Proposal],
    ) -> Result<Self, Refusal> {
        let shown: Vec<_> = shown.iter().map(|one| (group, *one)).collect();
        Self::among(req, &shown).await
    }

    pub(crate) async fn check(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Result<Option<UnpaidReason>, Refusal> {
        if is_unpaid(req.services(), group, proposal).await? {
            return Ok(Some(UnpaidReason::AwaitingTransfer));
        }
        // A decision that also did something else is still in force.
        let is_payment = |action: &Action| matches!(action, Action::Spend { .. });
        let is_cancelled = proposal.content.actions.iter().all(is_payment)
            && is_payment_cancelled(req.services(), group, proposal).await?;
        Ok(is_cancelled.then_some(UnpaidReason::Cancelled))
    }

    /// Checks the joint decision that a partner's vote is part of.
    pub(crate) async fn check_joint(
        req: &RequestContext,
        group: &Group,
        vote: &Proposal,
    ) -> Result<Option<UnpaidReason>, Refusal> {
        match vote.mirrors().and(req.model.original(group, vote)) {
            Some((joint, decision)) => Self::check(req, joint, decision).await,
            None => Ok(None),
        }
    }

    /// Replaces the status on a proposal's card, if the proposal is unpaid.
    pub(crate) fn mark(&self, req: &RequestContext, mut card: ProposalCard) -> ProposalCard {
        if let Some(reason) = self.0.get(&card.title.href) {
            card.chip = Some(reason.chip(req));
        }
        card
    }
}
