//! Tells a founder whether a new joint group will wait for its voters.

use folkmoot_founding::Founding;
use folkmoot_protocol::reader::Feature;
use folkmoot_words::say;

use crate::chain::code::{earlier_version, is_current};
use crate::display;

/// Returns `None` unless one of the voters is a group.
pub fn describe_wait(founding: &Founding) -> Option<String> {
    if !founding.has_voting_group() {
        return None;
    }
    let words = display::locale();
    let wait = say!(words, "plan-waits-for-groups");
    if is_current(&founding.code) {
        return Some(wait);
    }
    Some(match earlier_version(&founding.code) {
        Some(contract) if Feature::WaitingForGroups.is_in(&contract) => wait,
        Some(_) => format!("Warning: {}", say!(words, "plan-cannot-wait")),
        None => format!("{wait} That needs version 0.5.0 of the contract, or a later one."),
    })
}
