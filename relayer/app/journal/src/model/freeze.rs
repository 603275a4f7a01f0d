//! Whether a recovery freezes a seat. This follows `freeze::check` in the group contract.

use folkmoot_api::msg::{GroupView, Initiator, Recovery};
use folkmoot_rules::SeatId;

use crate::model::Group;

/// Whether a recovery makes the contract refuse changes to the seat's money and wallets. `sunset` is the charter's.
///
/// A contest stops freezing the seat when the group has ended, because no decision can settle it. The contract's queries
/// don't say whether a group ever had a voter. A founded group without voters therefore counts as ended here, although the
/// contract waits 366 days for its first voter. A group that was never founded ends here only at its sunset.
pub fn freezes_seat(recovery: &Recovery, group: &GroupView, sunset: Option<u64>, now: u64) -> bool {
    let has_no_voters = group.founded_at.is_some() && group.electorate.seats == 0;
    let has_ended = has_no_voters || sunset.is_some_and(|at| at <= now);
    let is_released = has_ended && recovery.is_contested();
    recovery.initiator != Initiator::AllOthers && !is_released
}

impl Group {
    /// Whether the seat has a recovery that freezes it. See [`freezes_seat`].
    pub fn is_frozen(&self, seat: SeatId, now: u64) -> bool {
        let about = &self.state.about;
        let sunset = about.charter.charter.sunset;
        let keys = self.state.seats.keys(seat);
        keys.and_then(|keys| keys.recovery.as_ref())
            .is_some_and(|recovery| freezes_seat(recovery, &about.group, sunset, now))
    }
}
