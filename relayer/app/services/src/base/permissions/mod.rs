//! Decides who may do what with a group's private data.
//!
//! Every service starts with [`Context::require`], and a page asks [`Context::may`] whether to offer a form. Both read
//! the one table in `table.rs`. The contract still checks every signed message by the group's own rules.

mod role;
mod suspension;
mod table;

use folkmoot_api::msg::LinkState;
use folkmoot_journal::Group;
pub(crate) use role::acts_as_member;
pub(crate) use role::register_passes_to_inviter;
pub use role::{Office, Role};
pub use table::{Operation, Permission};

use super::context::Context;
use super::error::Error;
use super::register::members::has_ended;

impl Operation {
    /// Whether members can perform it in a joint group on another site. Its logo is changed only there.
    const fn crosses_sites(self) -> bool {
        matches!(
            self,
            Self::ReadPrivateTexts
                | Self::CreateToken
                | Self::ReadLedger
                | Self::ReadBooks
                | Self::ReadPlans
                | Self::AgreeToPlan
                | Self::JoinSharedDiscussion
                | Self::ReadDiscussion
                | Self::Comment
                | Self::AskOrAnswerPoll
                | Self::CallMeeting
                | Self::SignMinutes
        )
    }

    /// These operations have error codes of their own.
    const fn is_planning(self) -> bool {
        matches!(
            self,
            Self::PlanVenture | Self::PlanOversight | Self::AgreeToPlan | Self::PairWithSite
        )
    }
}

impl Context<'_> {
    /// Refuses the caller, with the reason, unless the table lets them perform an operation in a group.
    pub fn require(self, group: &Group, operation: Operation) -> Result<(), Error> {
        let as_member = self
            .require_covered(group.address())
            .and_then(|()| self.require_role(group, operation));
        let admits_overseers = operation.permission().roles.contains(&Role::Overseer);
        if as_member.is_err() && !(admits_overseers && self.oversees(group)) {
            return as_member;
        }
        if group.remote().is_some() && !operation.crosses_sites() {
            return Err(if operation.is_planning() {
                Error::forbidden("plan-other-host")
            } else {
                Error::conflict("on-other-site")
            });
        }
        if operation.outlasts_suspension() {
            Ok(())
        } else {
            self.require_active(group.address())
        }
    }

    /// Checks only how the caller belongs to the group. It ignores suspensions, other sites and a token's scope.
    pub fn require_role(self, group: &Group, operation: Operation) -> Result<(), Error> {
        let permission = operation.permission();
        let role = Role::of(self, group, permission.office);
        let admits = |role| permission.roles.contains(&role);
        // An observer in a joint group may also vote in one of its partners.
        if admits(role)
            || (role == Role::Observer
                && admits(Role::PartnersMember)
                && role::votes_in(self, group))
        {
            return Ok(());
        }
        let own = self.member_of(group);
        let is_ended = own.is_ok_and(|own| has_ended(self, group, own.seat));
        Err(match (role, permission.office) {
            (Role::Visitor | Role::Invited | Role::Former, _) => Error::members_only(),
            (Role::Frozen, _) => Error::forbidden("account-frozen"),
            _ if is_ended => Error::forbidden("membership-ended"),
            _ if operation.is_planning() => Error::forbidden("plan-voters-only"),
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

    /// Whether the caller has [`Role::Overseer`]. A token must be for the overseeing group.
    fn oversees(self, group: &Group) -> bool {
        let houses = group.state.about.houses.iter();
        let linked = houses.filter(|house| house.state == LinkState::Linked);
        let parent = group.budget().map(|budget| &budget.parent);
        let above = linked.map(|house| &house.group).chain(parent);
        above
            .filter_map(|address| self.chain.group(address))
            .any(|other| self.may(other, Operation::ReadBooks))
    }
}
