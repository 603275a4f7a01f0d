//! The proposals that the contract has executed, but whose payments the treasurer has yet to make.

use std::collections::HashSet;

use folkmoot_journal::{Group, Proposal};

use super::{lines, payments};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, ProposalCard, Tone};

/// Holds the paths of the proposals.
pub(crate) struct Unpaid(HashSet<String>);

impl Unpaid {
    /// Skips the groups that the visitor isn't a signed-in member of, because the books are private.
    pub(crate) async fn load(req: &RequestContext, groups: &[&Group]) -> Result<Self, Refusal> {
        let mut all = HashSet::new();
        for group in groups {
            if req.member_of(group).is_err()
                || !group.history.movements.iter().any(payments::is_payment)
            {
                continue;
            }
            let made = payments::made(req, group).await?;
            let due = lines::with_repeats(group)
                .filter(|(one, repeat)| payments::is_due(one, *repeat, &made));
            all.extend(
                due.filter_map(|(one, _)| Some(paths::proposal(group.address(), one.proposal?))),
            );
        }
        Ok(Self(all))
    }

    pub(crate) async fn in_own_groups(req: &RequestContext) -> Result<Self, Refusal> {
        let groups = Vec::from_iter(req.seats().into_iter().map(|(group, _)| group));
        Self::load(req, &groups).await
    }

    pub(crate) fn contains(&self, group: &Group, proposal: &Proposal) -> bool {
        self.0
            .contains(&paths::proposal(group.address(), proposal.view.proposal))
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
