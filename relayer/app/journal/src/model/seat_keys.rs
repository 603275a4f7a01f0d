//! The seats' recovery plans and pending changes.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_api::msg::{KeysView, PendingChange};
use folkmoot_protocol::seats::SeatMap;
use folkmoot_rules::SeatId;

/// The keys of the seats that have had a plan or a change. Cloning it is cheap.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct SeatKeys {
    all: SeatMap<KeysView>,
    /// The seats that have a recovery, or approvals for one.
    recovering: Arc<BTreeSet<SeatId>>,
    /// The time, in Unix seconds, at which each seat's keys next change without an event.
    deadlines: Arc<BTreeSet<(u64, SeatId)>>,
}

fn deadline(keys: &KeysView) -> Option<(u64, SeatId)> {
    let approvals = keys.approvals.iter().chain(&keys.handovers);
    let approvals = approvals.map(|approval| approval.until);
    let pending = keys.pending.iter().map(PendingChange::until);
    Some((pending.chain(approvals).min()?, keys.seat))
}

impl FromIterator<KeysView> for SeatKeys {
    fn from_iter<I: IntoIterator<Item = KeysView>>(all: I) -> Self {
        let mut keys = Self::default();
        for view in all {
            keys.put(view);
        }
        keys
    }
}

impl SeatKeys {
    pub(crate) fn map(&self) -> &SeatMap<KeysView> {
        &self.all
    }

    /// Returns the keys of the seats that have a recovery, or approvals for one.
    pub(crate) fn recovering(&self) -> impl Iterator<Item = &KeysView> {
        let seats = self.recovering.iter();
        seats.filter_map(|seat| self.all.get(*seat))
    }

    /// Returns the seats whose keys have changed without an event by this Unix time.
    pub(crate) fn due(&self, now: u64) -> impl Iterator<Item = SeatId> {
        let passed = self.deadlines.range(..=(now, SeatId(u32::MAX)));
        passed.map(|(_, seat)| *seat)
    }

    pub(crate) fn put(&mut self, keys: KeysView) {
        if self.all.get(keys.seat) != Some(&keys) {
            self.remove(keys.seat);
            if keys.recovery.is_some() || !keys.approvals.is_empty() || !keys.handovers.is_empty() {
                Arc::make_mut(&mut self.recovering).insert(keys.seat);
            }
            if let Some(deadline) = deadline(&keys) {
                Arc::make_mut(&mut self.deadlines).insert(deadline);
            }
            self.all.insert(keys);
        }
    }

    pub(crate) fn remove(&mut self, seat: SeatId) {
        if self.recovering.contains(&seat) {
            Arc::make_mut(&mut self.recovering).remove(&seat);
        }
        if let Some(deadline) = self.all.get(seat).and_then(deadline) {
            Arc::make_mut(&mut self.deadlines).remove(&deadline);
        }
        self.all.remove(seat);
    }
}
