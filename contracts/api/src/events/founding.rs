//! Events about a new group's first officers.

use folkmoot_wire::Event;

use crate::msg::SeatId;

/// A step towards a founding officer taking office. The last confirmation also emits `role_filled`.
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
}
