//! When hidden texts expire, in Unix seconds.

use folkmoot_rules::Seconds;

/// A program may sign an order that is valid for a year, and may take a month to do so.
const PROGRAM_LIFETIME: Seconds = Seconds::days(400);

/// Returns the expiry of a text whose order this site doesn't know.
pub(super) fn for_program(now: u64) -> u64 {
    end_of_day(PROGRAM_LIFETIME.after(now))
}

/// Texts expire together, at least an hour late, because each deletion searches the group and reloads its register.
pub(super) fn end_of_day(at: u64) -> u64 {
    const DAY: u64 = 24 * 60 * 60;
    const MARGIN: u64 = 60 * 60;
    at.saturating_add(MARGIN + DAY) / DAY * DAY
}
