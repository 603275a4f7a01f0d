//! Events about meetings.

use folkmoot_wire::Event;

use crate::msg::ProposalId;

/// A change to a motion's voting times, or to the rules for meetings.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MeetingEvent<'a> {
    /// A motion or an amendment got its voting times, or later ones.
    VoteScheduled {
        proposal: ProposalId,
        opens_at: u64,
        closes_at: u64,
    },
    /// The answer to the `meetings` query changed. `what` is `rules` or `first_motion`.
    MeetingsChanged { what: &'a str },
}
