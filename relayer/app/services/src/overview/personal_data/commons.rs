//! The personal data in the database for shared resources.

use async_trait::async_trait;
use folkmoot_rules::SeatId;

use super::types::{CommonsProfile, OwnBooking};
use crate::base::error::Error;

/// The commons' own member register. Its methods don't check who is asking.
#[async_trait]
pub trait Commons: Send + Sync {
    /// Returns `None` if there is nothing about the seat's holder.
    async fn profile(&self, group: &str, seat: SeatId) -> Result<Option<CommonsProfile>, Error>;

    /// Leaves out bookings from before `since`, in Unix seconds, which are a previous holder's.
    async fn bookings(
        &self,
        group: &str,
        seat: SeatId,
        since: i64,
    ) -> Result<Vec<OwnBooking>, Error>;

    async fn erase(&self, group: &str, seat: SeatId) -> Result<(), Error>;
}
