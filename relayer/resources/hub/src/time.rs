//! Time conversions.

use chrono::{DateTime, Utc};

/// Converts a Unix timestamp in seconds to UTC.
pub(crate) fn utc(at: u64) -> DateTime<Utc> {
    DateTime::from_timestamp(at.cast_signed(), 0).unwrap_or_default()
}
