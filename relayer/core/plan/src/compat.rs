//! Former names of public items, kept so that existing code still compiles.

pub use crate::DelegatedSeat as Carries;
pub use crate::DutyTracker as Book;
pub use crate::MAX_BALLOTS_PER_BATCH as MAX_CARRIED;
