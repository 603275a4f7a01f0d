//! The difference between a joint vote's period and the time that the partners' members get.

use folkmoot_api::limits::{MAX_DEPTH, RELAY_TIME};
use folkmoot_journal::{Group, Model};
use folkmoot_rules::Seconds;

use crate::base::membership::group_in_seat;

/// The lead time of a group of people, unless it has changed its rules.
const USUAL_LEAD_TIME: Seconds = Seconds::days(3);

/// Returns the time for relaying at all levels below a group, which is 0 if it has no partners.
pub fn relaying(chain: &Model, group: &Group) -> Seconds {
    let mut time = Seconds::ZERO;
    let mut level = vec![group];
    for _ in 0..MAX_DEPTH {
        let seats = level
            .into_iter()
            .flat_map(|joint| joint.state.seats.held_by_groups());
        level = seats
            .filter_map(|seat| group_in_seat(chain, seat))
            .collect();
        level.sort_by(|one, other| one.address().cmp(other.address()));
        level.dedup_by(|one, other| one.address() == other.address());
        if !level.is_empty() {
            time = time.saturating_add(RELAY_TIME);
        }
    }
    time
}

/// Estimates [`relaying`] for a group on another site, of which only the lead time is known before it joins.
pub(super) fn relaying_within(lead_time: Seconds) -> Seconds {
    let levels = lead_time.0.saturating_sub(USUAL_LEAD_TIME.0) / RELAY_TIME.0;
    Seconds(levels.min(MAX_DEPTH.into()) * RELAY_TIME.0)
}

/// Returns the part of a joint period that members get, or `None` if relaying doesn't determine it.
pub fn for_members(period: Seconds, relaying: Seconds) -> Option<Seconds> {
    (!relaying.is_zero() && period > relaying).then(|| Seconds(period.0 - relaying.0))
}
