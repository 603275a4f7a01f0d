//! The seat that an action affects.

use folkmoot_rules::SeatId;

use super::Action;

impl Action {
    /// Returns the number of the existing seat that the action affects, if any.
    #[must_use]
    pub const fn seat(&self) -> Option<SeatId> {
        match self {
            Self::RemoveSeat { seat }
            | Self::ChangeSeat { seat, .. }
            | Self::RecoverSeat { seat, .. }
            | Self::SettleRecovery { seat, .. }
            | Self::Appoint { seat, .. }
            | Self::Release { seat, .. } => Some(*seat),
            _ => None,
        }
    }

    /// Like [`Self::seat`], for changing the number.
    pub const fn seat_mut(&mut self) -> Option<&mut SeatId> {
        match self {
            Self::RemoveSeat { seat }
            | Self::ChangeSeat { seat, .. }
            | Self::RecoverSeat { seat, .. }
            | Self::SettleRecovery { seat, .. }
            | Self::Appoint { seat, .. }
            | Self::Release { seat, .. } => Some(seat),
            _ => None,
        }
    }
}
