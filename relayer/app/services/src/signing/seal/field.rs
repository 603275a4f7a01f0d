//! The kinds of free text that a message can hold.

use folkmoot_api::msg::ProposalSpec;

use crate::base::register::Privacy;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Field {
    /// With the member's seat, or 0 if they have none yet.
    MemberName(u32),
    Title,
    Description,
    DescriptionLink,
    /// For a vote, or for an objection to a nomination.
    Reason,
    /// A candidate's.
    Statement,
    /// For a payment from an allowance.
    PaymentReason,
    Concern,
    /// To a concern.
    Answer,
    DocumentName,
    DocumentTitle,
    DocumentLink,
    Requirement,
    Agreement,
    GroupName,
    /// A role's name, duties or time commitment.
    Role,
    /// A procedure's name, or a note on admission.
    Rules,
    EntryReference,
    ContractMessage,
}

impl Field {
    /// Whether a group of this level keeps such a text off the chain.
    pub const fn is_hidden_at(self, privacy: Privacy) -> bool {
        match privacy {
            Privacy::Members => true,
            Privacy::Names => matches!(self, Self::MemberName(_)),
            Privacy::Public => false,
        }
    }

    /// Returns an English noun for a message, such as `title`.
    pub const fn label(self) -> &'static str {
        match self {
            Self::MemberName(_) => "member's name",
            Self::Title => "title",
            Self::Description => "description",
            Self::DescriptionLink => "link to the description",
            Self::Reason | Self::PaymentReason => "reason",
            Self::Statement => "statement",
            Self::Concern => "concern",
            Self::Answer => "answer",
            Self::DocumentName => "document's name",
            Self::DocumentTitle => "document's title",
            Self::DocumentLink => "document's link",
            Self::Requirement => "requirement",
            Self::Agreement => "agreement",
            Self::GroupName => "group's name",
            Self::Role => "role",
            Self::Rules => "text in the rules",
            Self::EntryReference => "entry's reference",
            Self::ContractMessage => "message to a contract",
        }
    }
}

pub(super) trait Visitor {
    /// Visits a text that a reference can replace. `group` is the group whose register would keep it.
    fn sealable(&mut self, group: &str, field: Field, text: &mut String);

    /// Visits a text that `group` may keep private, but that can't be replaced here, for example because it is signed.
    fn fixed(&mut self, group: &str, field: Field, text: &str);

    /// Visits a text that the chain gets as it is, whatever the group's privacy.
    fn public(&mut self, field: Field, text: &str);

    /// Visits a proposal for `group`, and must go on to its fields.
    fn proposal(&mut self, group: &str, spec: &mut ProposalSpec);
}
