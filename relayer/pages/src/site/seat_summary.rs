//! Values that are computed from all of a group's seats, once for each change to the group.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_journal::{Group, GroupCache};
use folkmoot_rules::SeatId;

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

#[derive(Default)]
pub(crate) struct SeatSummaries(GroupCache<SeatSummary>);

impl SeatSummaries {
    /// `group` must come from the chain's model, which all readers share.
    pub(crate) fn of(&self, group: &Arc<Group>) -> Arc<SeatSummary> {
        self.0.get(group, SeatSummary::new)
    }
}
