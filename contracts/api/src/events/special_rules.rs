//! Events about special rules, and the decisions of boards and officers.

use folkmoot_wire::Event;

use crate::msg::ProposalId;

/// A change to the special rules, or a step of a decision under them.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SpecialRuleEvent<'a> {
    /// The answer to the `special_rules` query changed, as of this version of the charter.
    SpecialRulesChanged { version: u32 },
    /// A member appealed against an office's decision, which now waits at least until the appeal's deadline.
    DecisionAppealed {
        proposal: ProposalId,
        appeal: ProposalId,
        role: &'a str,
    },
    /// An office's expulsion no longer waits for a recall or an election, because that was withdrawn.
    WaitShortened { proposal: ProposalId },
}
