//! Values that are computed from all of a group's seats, once for each change to the group.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_journal::{Group, GroupCache};
use folkmoot_rules::SeatId;
use folkmoot_runtime::Site;

#[derive(Default)]
pub(crate) struct SeatSummary {
    /// The number of current members who have each weight above zero.
    pub(crate) weights: BTreeMap<u64, u32>,
    /// The first of the members with the most votes, and those votes.
    pub(crate) heaviest: Option<(SeatId, u64)>,
    /// The current members who have approved a new key that has yet to confirm.
    pub(crate) with_offers: Vec<SeatId>,
}

impl SeatSummary {
    /// `group` must come from the chain's model, which all readers share.
    pub(crate) fn of(site: &Site, group: &Arc<Group>) -> Arc<Self> {
        site.caches.get::<GroupCache<Self>>().get(group, Self::new)
    }

    fn new(group: &Group) -> Self {
        let mut summary = Self::default();
        for seat in group.state.seats.held() {
            if seat.weight > 0 {
                *summary.weights.entry(seat.weight).or_default() += 1;
            }
            if seat.weight > summary.heaviest.map_or(0, |(_, most)| most) {
                summary.heaviest = Some((seat.seat, seat.weight));
            }
            if !seat.offered.is_empty() {
                summary.with_offers.push(seat.seat);
            }
        }
        summary
    }
}
