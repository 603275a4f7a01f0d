//! The proposals that the contract has executed, but whose payments the treasurer has yet to make.

use std::collections::HashSet;

use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_journal::{Group, Movement, Proposal};
use folkmoot_rules::Status;

use super::{lines, payments};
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

    /// Whether one proposal is unpaid. It reads only the movements between the proposal's opening and its execution.
    ///
    /// The books are private, so this is false unless the visitor is a signed-in member.
    pub(crate) async fn check(
        req: &RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Result<bool, Refusal> {
        let pays = |action: &Action| action.coins().iter().any(is_booked);
        if proposal.view.status != Status::Executed
            || !proposal.content.actions.iter().any(pays)
            || req.member_of(group).is_err()
        {
            return Ok(false);
        }
        let (all, view) = (&group.history.movements, &proposal.view);
        let later = &all[all.partition_point(|one| one.height < view.opened_height.0)..];
        let mut blocks = later.chunk_by(|one, next| one.height == next.height);
        let is_own =
            |one: &Movement| one.proposal == Some(view.proposal) && payments::is_payment(one);
        let block = blocks
            .find(|block| block.iter().any(is_own))
            .unwrap_or_default();
        let own = lines::count_repeats(block).filter(|(one, _)| is_own(one));
        let keys = Vec::from_iter(own.map(|(one, repeat)| payments::key(one, repeat)));
        for key in keys {
            let row = sqlx::query("SELECT at FROM payments_made WHERE grp = $1 AND payment = $2");
            let row = row.bind(group.address()).bind(key);
            if row.fetch_optional(req.site.db.readers()).await?.is_none() {
                return Ok(true);
            }
        }
        Ok(false)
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
