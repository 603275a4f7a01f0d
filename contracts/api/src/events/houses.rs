//! Events about oversight groups (houses) and their reviews.

use folkmoot_wire::Event;

use crate::msg::{ProposalId, SeatId};

/// An event in a review, emitted by the oversight group or the reviewed group. Each field becomes an attribute of the
/// same name.
#[expect(
    missing_docs,
    reason = "the fields have the same names and meanings as in the messages"
)]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum HouseEvent<'a> {
    /// A decision was referred. The oversight group accepted or rejected it, didn't answer, or is no longer linked.
    ProposalReferred {
        proposal: ProposalId,
        house: &'a str,
        answer: &'a str,
    },
    /// An oversight group responded with an extension, a hold, a release, a veto or a ratification result.
    HouseSpoke {
        proposal: ProposalId,
        house: &'a str,
        says: &'a str,
    },
    /// This oversight group accepted a notice.
    NoticeTaken {
        group: &'a str,
        proposal: ProposalId,
        mode: &'a str,
        until: u64,
    },
    /// A seat raised a concern about a reviewed group's decision.
    ConcernRaised {
        group: &'a str,
        proposal: ProposalId,
        seat: SeatId,
        extended: bool,
    },
    /// A seat withdrew its concern.
    ConcernWithdrawn {
        group: &'a str,
        proposal: ProposalId,
        seat: SeatId,
    },
    /// The reviewed group answered a concern.
    ConcernAnswered {
        group: &'a str,
        proposal: ProposalId,
        seat: SeatId,
    },
    /// This oversight group vetoed a decision.
    VetoDelivered {
        group: &'a str,
        proposal: ProposalId,
        ground: &'a str,
    },
    /// A veto failed, and the reviewed group was notified.
    VetoFailed {
        group: &'a str,
        proposal: ProposalId,
        veto: ProposalId,
    },
}
