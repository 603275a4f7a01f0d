//! Events about a new group's first officers, and its wait for its voters.

use cosmwasm_std::Coin;
use folkmoot_wire::Event;

use crate::msg::SeatId;

/// A step in a new group's start. An officer's last confirmation also emits `role_filled`.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FoundingEvent<'a> {
    /// The member `by` has confirmed that `seat` belongs to the person for whom the role is reserved.
    OfficerConfirmed {
        role: &'a str,
        seat: SeatId,
        by: SeatId,
    },
    /// The person for whom the role was reserved has declined it.
    OfficeDeclined { role: &'a str, seat: SeatId },
    /// A contribution to a group that was waiting for its voters became a claim of its giver.
    ContributionReturned { to: &'a str, amount: &'a Coin },
    /// The group was wound up at the time `at`, after waiting a year for its voters. Nobody can join it any more.
    FoundingAbandoned { at: u64 },
}
