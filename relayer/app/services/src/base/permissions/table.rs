//! The table of who may perform each operation in a members-only group.

use super::role::Role::{
    Former, Frozen, Member, Observer, Officer, Overseer, PartnersMember, PartnersObserver,
};
use super::role::{Office, Role};

/// A row of the table.
#[derive(Debug, Clone, Copy)]
pub struct Permission {
    pub roles: &'static [Role],
    /// The office that makes a member an [`Role::Officer`] for this operation.
    pub office: Option<Office>,
}

/// The group's own members, and those of its partners.
const ALL_MEMBERS: Permission = anyone_of(&[
    Observer,
    Member,
    Officer,
    PartnersMember,
    PartnersObserver,
    Frozen,
]);
const MEMBERS_AND_OVERSEERS: Permission = anyone_of(&[
    Observer,
    Member,
    Officer,
    PartnersMember,
    PartnersObserver,
    Overseer,
    Frozen,
]);
const VOTERS: Permission = anyone_of(&[Member, Officer, PartnersMember]);
const OWN_MEMBERS: Permission = anyone_of(&[Observer, Member, Officer, Frozen]);
const TREASURER: Permission = only(Office::Treasurer);
const SECRETARY: Permission = only(Office::Secretary);

const fn anyone_of(roles: &'static [Role]) -> Permission {
    Permission {
        roles,
        office: None,
    }
}

const fn only(office: Office) -> Permission {
    Permission {
        roles: &[Officer],
        office: Some(office),
    }
}

/// Declares [`Operation`] and its permissions from one list, so that an operation can't lack a row.
macro_rules! table {
    ($($(#[$doc:meta])* $operation:ident => $permission:expr,)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Operation {
            $($(#[$doc])* $operation,)+
        }

        impl Operation {
            pub const ALL: &[Self] = &[$(Self::$operation),+];

            pub const fn permission(self) -> Permission {
                match self {
                    $(Self::$operation => $permission,)+
                }
            }
        }
    };
}

table! {
    // The group and its decisions
    ReadPrivateTexts => ALL_MEMBERS,

    // Tokens for scripts
    CreateToken => anyone_of(&[Observer, Member, Officer, PartnersMember, PartnersObserver]),

    // The books
    /// Read the balance, the payments and the reports.
    ReadLedger => MEMBERS_AND_OVERSEERS,
    /// Also read the rest of the books, such as those of ventures that the group has left.
    ReadBooks => ALL_MEMBERS,
    /// Record or reverse income, record transfers between groups, and import and read the bank's statement. In joint
    /// books, it applies in the partner for which the caller acts.
    KeepBooks => TREASURER,
    /// Read a payee's bank details, and mark the payment as paid. In joint books, it applies in the account holder.
    MarkPaid => TREASURER,
    /// Confirm or discard an entry. Joint books need [`Operation::KeepBooks`] instead.
    ConfirmEntry => anyone_of(&[Member, Officer]),
    /// Read or change the account to which the caller is repaid.
    ManageOwnBankDetails => anyone_of(&[Observer, Member, Officer]),
    /// Pay in, commit to a funding round, and take money back.
    ManageOwnStake => anyone_of(&[Observer, Member, Officer]),
    /// Make another member's waiting stake depend on a decision.
    ContestStake => OWN_MEMBERS,
    /// Read the money that the group holds for the caller, or owes them.
    ReadOwnMoney => anyone_of(&[Observer, Member, Officer, Frozen, Former]),
    /// See who is behind with their dues, and so also which member paid an item of income.
    ReadArrears => only(Office::Any),

    // Invitations
    ReadInvitations => OWN_MEMBERS,
    /// Store a list of people, or propose to cancel a batch.
    ProposeInvitations => anyone_of(&[Member, Officer]),
    /// Issue, print and revoke the links of the caller's own batch, and see its addresses.
    SendInvitations => only(Office::Inviter),
    /// Read, approve and decline requests to join, and turn their link on or off.
    ManageJoinRequests => anyone_of(&[Member, Officer]),

    // Discussion and meetings
    ReadDiscussion => ALL_MEMBERS,
    /// Also attaching a file, sharing a draft and opening a sharing round.
    Comment => ALL_MEMBERS,
    AskOrAnswerPoll => ALL_MEMBERS,
    ChangeLogo => ALL_MEMBERS,
    /// Only a meeting's organiser, chair and secretary can then edit it.
    CallMeeting => ALL_MEMBERS,
    /// The caller must also be the meeting's chair or secretary.
    SignMinutes => anyone_of(&[Observer, Member, Officer, PartnersMember, PartnersObserver]),

    // Joint ventures, oversight and other sites
    ReadPlans => ALL_MEMBERS,
    /// Set a venture's terms or invite a further partner. Also replace that plan's links, and cancel it.
    PlanVenture => VOTERS,
    /// Ask for oversight or offer it. Also replace that plan's link, and cancel it.
    PlanOversight => VOTERS,
    /// Answer another group's invitation, and prepare the group's decision on a plan.
    AgreeToPlan => VOTERS,
    /// Make this site call another one, to send or fetch an invitation.
    PairWithSite => VOTERS,
    /// Take part in a reviewed decision's discussion or a shared meeting. A committee shares neither with its parent.
    JoinSharedDiscussion => MEMBERS_AND_OVERSEERS,

    // The register and personal data
    CorrectOwnName => anyone_of(&[Observer, Member, Officer]),
    ReadFormerNames => only(Office::Any),
    DownloadRegister => SECRETARY,
    /// Ask to end one membership, which the list's keeper can too. A second member confirms it.
    EndMembership => only(Office::Any),
    /// Export or import the archive, and delete former members' unused files. A joint group without people is moved by
    /// those who may move a partner.
    MoveGroup => SECRETARY,
    EraseOwnData => anyone_of(&[Observer, Member, Officer, Former]),
}
