//! Remembers which accepted ballots needn't be submitted at once. After a restart, all are submitted at once.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_plan::Hold;
use folkmoot_store::ReceiptId;

/// The longest wait for a fuller batch, in seconds.
const LONGEST_WAIT: u64 = 3_600;
/// No ballot waits during this many seconds before its deadline.
const MARGIN: u64 = 120;

/// Clones share their state.
#[derive(Debug, Clone, Default)]
pub(crate) struct Holds(Arc<Mutex<BTreeMap<ReceiptId, Hold>>>);

/// Returns until when a ballot may wait for others. It keeps at least half of the time until its `deadline`.
pub(crate) fn batch_time(now: u64, deadline: u64) -> Option<u64> {
    let latest = now.midpoint(deadline).min(deadline.saturating_sub(MARGIN));
    let until = now.saturating_add(LONGEST_WAIT).min(latest);
    (until > now).then_some(until)
}

impl Holds {
    fn map(&self) -> MutexGuard<'_, BTreeMap<ReceiptId, Hold>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn insert(&self, receipt: ReceiptId, hold: Hold) {
        self.map().insert(receipt, hold);
    }

    pub(crate) fn of(&self, receipt: &ReceiptId) -> Option<Hold> {
        self.map().get(receipt).copied()
    }

    /// Forgets the holds that end by this Unix time.
    pub(crate) fn release(&self, time: u64) {
        self.map().retain(|_, hold| hold.lasts_beyond(time));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ballot_waits_at_most_an_hour_and_never_until_its_deadline() {
        let deadlines = [90_000, 1_600, 1_200, 1_120, 900];
        let expected = [Some(4_600), Some(1_300), Some(1_080), None, None];
        assert_eq!(deadlines.map(|end| batch_time(1_000, end)), expected);
    }
}
