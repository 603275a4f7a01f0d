//! Words the clock's state for the host.

use folkmoot_localnet::ChainFile;
use folkmoot_services::health::Check;
use folkmoot_words::say;

use super::files::ClockFiles;
use super::guard::{Doubt, MAX_JUMP};
use super::sources::is_system_clock_synchronised;
use crate::SiteHome;

pub(super) const NAME: &str = "clock";

/// Returns the check that a stopped site would report if it started at `now`, or `None` if its chain can't be read.
pub fn check_stopped_site(home: &SiteHome, now: u64) -> Option<Check> {
    let last_block = ChainFile::open(&home.chain_file()).ok()?.time_nanos() / 1_000_000_000;
    let files = ClockFiles::of(home);
    let doubt = Doubt::at_start(now, last_block, files.jumped_to());
    let doubt = doubt.filter(|_| !files.confirms(now));
    let doubt = doubt.filter(|doubt| *doubt != Doubt::LongGap || !is_system_clock_synchronised());
    Some(check(doubt, now, last_block))
}

/// Times are in Unix seconds.
pub(super) fn check(doubt: Option<Doubt>, wall: u64, last_block: u64) -> Check {
    let (found, remedy) = match doubt {
        Some(Doubt::Jump | Doubt::EarlierJump(_)) => ("clock-jumped", "clock-paused-remedy"),
        Some(Doubt::LongGap) => ("clock-long-gap", "clock-paused-remedy"),
        None if last_block > wall.saturating_add(MAX_JUMP) => ("clock-ahead", "clock-ahead-remedy"),
        None => {
            return Check::ok(NAME, move |words| {
                say!(words, "clock-right", now = words.full_moment(wall))
            });
        }
    };
    Check::failing(
        NAME,
        move |words| {
            say!(
                words,
                found,
                now = words.full_moment(wall),
                last = words.full_moment(last_block)
            )
        },
        move |words| say!(words, remedy),
    )
}

pub(super) fn catching_up() -> Check {
    Check::failing(
        NAME,
        |words| say!(words, "clock-catching-up"),
        |words| say!(words, "clock-catching-up-remedy"),
    )
}
