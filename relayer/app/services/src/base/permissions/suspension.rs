//! Lists the operations that the members of a suspended group can still use.

use super::table::Operation;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{Membership, memberships};

impl Operation {
    /// Members can read, export and erase. Every other operation stops.
    pub(crate) const fn outlasts_suspension(self) -> bool {
        matches!(
            self,
            Self::ReadPrivateTexts
                | Self::ReadLedger
                | Self::ReadBooks
                | Self::ReadPlans
                | Self::JoinSharedDiscussion
                | Self::ReadOwnMoney
                | Self::ReadArrears
                | Self::ReadInvitations
                | Self::ReadDiscussion
                | Self::DownloadRegister
                | Self::MoveGroup
                | Self::EraseOwnData
        )
    }
}

impl Context<'_> {
    /// Refuses a new action in a suspended group, or in a joint group that the caller belongs to only through one.
    pub fn require_active(self, group: &str) -> Result<(), Error> {
        let restrictions = &self.registers.restrictions;
        if !restrictions.has_suspensions() {
            return Ok(());
        }
        let is_blocked = |membership: &Membership<'_>| {
            let mut groups = membership.path.iter().chain([&membership.home]);
            groups.any(|one| restrictions.is_suspended(one.address()))
        };
        let found = memberships(self.chain, self.caller.wallet().unwrap_or_default(), group);
        let is_cut_off = !found.is_empty() && found.iter().all(is_blocked);
        if is_cut_off || restrictions.is_suspended(group) {
            return Err(Error::forbidden("group-suspended"));
        }
        Ok(())
    }
}
