//! The minimum voting period of a joint proposal, which must let every member group decide in time.

use folkmoot_wire::Coded;
use thiserror::Error;

use crate::{consent::Resolving, time::Seconds};

/// The reason that a voting period is too short for a joint decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Coded)]
pub enum LeadTimeError {
    /// The relay buffer is 0, which leaves no time to ask the member groups and collect their votes.
    #[code("joint_period.no_relay_buffer")]
    #[error("relay buffer is 0 s, it must be above 0")]
    NoBuffer,
    /// The period is shorter than the longest lead time plus the relay buffer.
    #[code("joint_period.too_short")]
    #[error("joint period {period} < internal {max_lead_time} + relay buffer {buffer}")]
    TooShort {
        /// The voting period being checked.
        period: Seconds,
        /// The longest lead time agreed with a member group.
        max_lead_time: Seconds,
        /// The charter's relay buffer.
        buffer: Seconds,
    },
}

/// Returns the longest time that a group can take to decide a mirror: the vote, resolving and the fallback vote. Each
/// counts once, because a mirror can't be amended.
#[must_use]
pub fn lead_time(upstream_period: Seconds, resolving: Option<&Resolving>) -> Seconds {
    upstream_period.saturating_add(resolving.map_or(Seconds::ZERO, Resolving::longest))
}

/// Checks that a voting period covers the member groups' lead time plus the relay buffer.
///
/// The buffer is above 0, so periods strictly increase at each level. This rules out a cycle of groups.
pub fn check_period(
    period: Seconds,
    max_lead_time: Seconds,
    buffer: Seconds,
) -> Result<(), LeadTimeError> {
    if buffer.is_zero() {
        return Err(LeadTimeError::NoBuffer);
    }
    match max_lead_time.checked_add(buffer) {
        Some(needed) if needed <= period => Ok(()),
        _ => Err(LeadTimeError::TooShort {
            period,
            max_lead_time,
            buffer,
        }),
    }
}

/// Returns the deadline for opening mirrors, in Unix seconds. It is halfway through the relay buffer.
#[must_use]
pub const fn ask_deadline(opened_at: u64, buffer: Seconds) -> u64 {
    // Times are whole seconds, so round up to include the second that contains the midpoint of an odd buffer.
    opened_at.saturating_add(buffer.0.div_ceil(2))
}
