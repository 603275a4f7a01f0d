//! The queries that were added after [`QueryMsg`], which is exhaustive and so can't grow.

use folkmoot_wire::{Answers, Decode, Encode, Source};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::QueryMsg;

/// A query that needs contract 0.4.2 or later. Send it to a group just like a [`QueryMsg`].
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Answers, Clone, Debug, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum GroupQuery {
    /// Returns the oldest budget that one of this group's committees still has from a funding cycle: `Option<CycleBudget>`.
    #[answer(Option<crate::funding::CycleBudget>)]
    CycleBudget {
        /// The committee's address.
        committee: String,
    },
    /// Returns the reserved offices, and what else a new group is waiting for: `FoundingView`.
    #[answer(crate::founding::FoundingView)]
    Founding {},
    /// Lists the member groups that are ignoring joint votes: `Vec<Silence>`.
    #[answer(Vec<crate::silence::Silence>)]
    SilentGroups {},
    /// Returns whether any person cast a ballot, in this group or in a member group: `bool`.
    #[answer(bool)]
    HasBallots {
        /// The proposal's number.
        proposal: super::ProposalId,
    },
    /// Returns the partners' capital accounts, or null unless joint books have started: `Option<Accounts>`.
    #[answer(Option<crate::accounts::Accounts>)]
    Accounts {},
    /// Returns the special rules, which are empty if the group has none: `SpecialRules`.
    #[answer(crate::special_rules::SpecialRules)]
    SpecialRules {},
    /// Lists each special rule that names an office, with the use of its limits: `Vec<OfficeView>`.
    #[answer(Vec<crate::special_rules::OfficeView>)]
    Offices {},
    /// Returns how special rules apply to a proposal, or null if only its procedure does: `Option<AppliedRule>`.
    #[answer(Option<crate::special_rules::AppliedRule>)]
    AppliedRule {
        /// The proposal's number.
        proposal: super::ProposalId,
    },
}

/// Internal. What the contract's entry point reads. The JSON has no tag for these variants.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyQuery {
    Base(QueryMsg),
    Added(GroupQuery),
}

impl Decode for AnyQuery {
    fn decode(source: &mut Source<'_>) -> Self {
        if source.has_key_among(GroupQuery::NAMES) {
            Self::Added(GroupQuery::decode(source))
        } else {
            Self::Base(QueryMsg::decode(source))
        }
    }
}
