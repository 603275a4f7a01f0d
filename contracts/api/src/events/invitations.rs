//! Events about invitations.

use folkmoot_wire::Event;

use crate::msg::SeatId;

/// A step of a batch of invitations. The fields are the event's attributes.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum InvitationEvent<'a> {
    /// A batch was approved. `seat` is its inviter.
    InvitationsApproved {
        batch: u32,
        count: u32,
        seat: SeatId,
    },
    /// The inviter replaced the batch's root.
    InvitationsIssued { batch: u32, root: &'a str },
    /// A decision ended a batch.
    InvitationsCancelled { batch: u32 },
    /// An invitation was claimed, and created this seat.
    InvitationClaimed {
        batch: u32,
        index: u32,
        seat: SeatId,
    },
}
