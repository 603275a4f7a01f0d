//! The proposals that the contract has executed, but whose payments the treasurer has yet to make.

use std::collections::HashSet;

use folkmoot_journal::{Group, Proposal};
use folkmoot_services::books::is_unpaid;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, ProposalCard, Tone};

/// Holds the paths of the proposals.
pub(crate) struct Unpaid(HashSet<String>);

impl Unpaid {
    /// Checks the proposals that a page shows.
    pub(crate) async fn among(
        req: &RequestContext,
        shown: &[(&Group, &Proposal)],
    ) -> Result<Self, Refusal> {
        let mut unpaid = HashSet::new();
        for (group, proposal) in shown {
            if Self::check(req, group, proposal).await? {
                unpaid.insert(paths::proposal(group.address(), proposal.view.proposal));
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
    ) -> Result<bool, Refusal> {
        Ok(is_unpaid(req.services(), group, proposal).await?)
    }

    pub(crate) fn chip(req: &RequestContext) -> Chip {
        Chip::new(req.t("awaiting-transfer"), Tone::Warn)
    }

    /// Replaces the status on a proposal's card, if the proposal is unpaid.
    pub(crate) fn mark(&self, req: &RequestContext, mut card: ProposalCard) -> ProposalCard {
        if self.0.contains(&card.title.href) {
            card.chip = Some(Self::chip(req));
        }
        card
    }
}
