//! Recognises a partner's decision against a joint venture, for both the contract and the relayer.

use cosmwasm_std::Uint256;
use folkmoot_rules::{Outcome, Status};

use super::Action;
use crate::joint_books::PartnerShare;

impl PartnerShare {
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
