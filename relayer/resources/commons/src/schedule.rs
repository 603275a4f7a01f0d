//! Periods, recurrence rules and opening hours.

mod compile;
mod opening_hours;
mod parser;
mod pattern;
mod period;
mod recurrence;
mod time_zone;

pub(crate) use self::opening_hours::{Opening, OpeningHours, Window};
pub(crate) use self::pattern::FilterPool;
pub use self::period::Period;
pub(crate) use self::period::{MAX_DAYS, MAX_DAYS_AHEAD, YEARS, time_in, without};
pub use self::recurrence::Recurrence;
pub(crate) use self::time_zone::{ByZone, days_started, local, midnight, zone};
