//! Decides who may do what with a group's private data.
//!
//! Every service starts with [`Context::require`], and a page asks [`Context::may`] whether to offer a form. Both read
//! the one table in `table.rs`. The contract still checks every signed message by the group's own rules.

mod role;
mod suspension;
mod table;

use folkmoot_journal::Group;
pub use role::{Office, Role, register_passes_to_inviter};
pub use table::{Operation, Permission};

use crate::context::Context;
use crate::error::Error;

impl Operation {
    /// Whether members can perform it in a joint group on another site. Its logo is changed only there.
    const fn crosses_sites(self) -> bool {
        matches!(
            self,
            Self::ReadPrivateTexts
                | Self::CreateToken
                | Self::ReadBooks
                | Self::ReadDiscussion
                | Self::Comment
                | Self::AskOrAnswerPoll
                | Self::CallMeeting
                | Self::SignMinutes
        )
    }
}

impl Context<'_> {
    /// Refuses the caller, with the reason, unless the table lets them perform an operation in a group.
    pub fn require(self, group: &Group, operation: Operation) -> Result<(), Error> {
        self.require_covered(group.address())?;
        let permission = operation.permission();
        let role = Role::of(self, group, permission.office);
        if permission.roles.contains(&role) {
            if group.remote().is_some() && !operation.crosses_sites() {
                return Err(Error::conflict("on-other-site"));
            }
            return match operation.outlasts_suspension() {
                true => Ok(()),
                false => self.require_active(group.address()),
            };
        }
        Err(match (role, permission.office) {
            (Role::Visitor | Role::Invited | Role::Former, _) => Error::members_only(),
            (Role::Frozen, _) => Error::forbidden("account-frozen"),
            (_, Some(Office::Treasurer)) => Error::forbidden("treasurer-only"),
            (_, Some(Office::Secretary)) => Error::forbidden("secretary-only"),
            (_, Some(Office::Any)) => Error::forbidden("officers-only"),
            (_, Some(Office::Inviter)) => Error::forbidden("cannot-send-invitations"),
            (Role::Observer, None) => Error::forbidden("voting-members-only"),
            (_, None) => Error::forbidden("own-members-only"),
        })
    }

    pub fn may(self, group: &Group, operation: Operation) -> bool {
        self.require(group, operation).is_ok()
    }
}
