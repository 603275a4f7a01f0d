//! Recognises a partner's decision against a joint venture, for both the contract and the relayer.

use cosmwasm_std::{QuerierWrapper, StdResult, Uint256};
use folkmoot_rules::{Outcome, Status};
use folkmoot_wire::Tree;

use super::Action;
use crate::joint_books::PartnerShare;
use crate::limits::MAX_PAGE;
use crate::querying::{PartnerQuery, ask};

impl PartnerShare {
    /// Internal. Whether one of this partner's latest proposals could still make it join. Rejecting another is then no refusal.
    /// Fails for a proxy, which lists no proposals: the partner's own site checks this before it reports a refusal.
    #[doc(hidden)]
    pub fn may_still_join(&self, querier: &QuerierWrapper, venture: &str) -> StdResult<bool> {
        let latest = PartnerQuery::Proposals {
            limit: MAX_PAGE,
            newest_first: true,
        };
        let Tree::List(views) = ask(querier, &self.group, &latest)? else {
            return Ok(false);
        };
        for view in &views {
            if view.field::<Status>("status")?.is_final()
                || view.field::<Outcome>("outcome")? == Outcome::Rejected
            {
                continue;
            }
            let proposal = view.field("proposal")?;
            let content = ask(querier, &self.group, &PartnerQuery::Content { proposal })?;
            let actions: Vec<Action> = content.field("actions")?;
            if actions
                .iter()
                .any(|action| matches!(action, Action::Join { group, .. } if group == venture))
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Whether a proposal of this partner turned the venture's terms down. A
    /// proposal that was withdrawn or missed its quorum decided nothing, and one with another amount was not about the terms.
    #[must_use]
    pub fn has_refused(
        &self,
        venture: &str,
        status: Status,
        outcome: Outcome,
        actions: &[Action],
    ) -> bool {
        let mut joins = false;
        let mut share = Uint256::zero();
        for action in actions {
            match action {
                Action::Join { group, .. } if group == venture => joins = true,
                Action::PayShare { group, amount } if group == venture => share = amount.amount,
                Action::Appoint { role: None, .. } => {}
                _ => return false,
            }
        }
        // A vote stays open after its rejection has become certain.
        let is_refused = outcome == Outcome::Rejected
            || matches!(status, Status::Blocked | Status::Vetoed | Status::Rescinded);
        is_refused && joins && share == Uint256::from(self.requested)
    }
}
