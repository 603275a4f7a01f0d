//! Recognises a partner's decision against a joint venture, for both the contract and the relayer.

use cosmwasm_std::Uint256;
use folkmoot_rules::Status;

use super::Action;
use crate::joint_books::PartnerShare;

impl PartnerShare {
    /// Whether a proposal of this partner, with this status and these actions, turned the venture's terms down. A
    /// proposal that was withdrawn or missed its quorum decided nothing, and one with another amount was not about the terms.
    #[must_use]
    pub fn has_refused(&self, venture: &str, status: Status, actions: &[Action]) -> bool {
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
        let is_refused = matches!(
            status,
            Status::Rejected | Status::Blocked | Status::Vetoed | Status::Rescinded
        );
        is_refused && joins && share == Uint256::from(self.requested)
    }
}
