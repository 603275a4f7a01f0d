//! Events about bylaws and the ballot box.

use folkmoot_wire::Event;

use crate::msg::{ProposalId, SeatId};

/// A change to the bylaws or the tellers, or in the ballot box.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum BylawsEvent<'a> {
    /// The answer to the `bylaws` query changed. `what` is `bylaws`, `tellers` or `key`.
    BylawsChanged { what: &'a str },
    /// The ballot box accepted a member's request. The proposal's tally or deadline may have changed.
    BallotBoxUsed { proposal: ProposalId, seat: SeatId },
}
