//! Remembers the subscribers who have had all their mail, so that a round can skip them until something changes.

use std::collections::{BTreeSet, HashSet};

use folkmoot_hub::Hub;
use folkmoot_rules::Seconds;
use folkmoot_services::notices::changes::Snapshot;
use folkmoot_services::subscriptions::mail::Subscription;

/// Every subscriber is visited this often, for changes that nothing reports, such as a new period of dues. It divides a
/// day, so the first round of each day sends the daily summaries.
const SWEEP_INTERVAL: Seconds = Seconds(3 * 3_600);

#[derive(Default)]
pub(crate) struct UpToDate {
    /// A subscription that has been changed is no longer found here.
    subscriptions: HashSet<Subscription>,
    snapshot: Option<Snapshot>,
    commons_position: Option<u64>,
    sweep: u64,
}

impl UpToDate {
    /// Forgets everybody if a sweep is due at the block time `now`, and returns whether it was.
    pub(super) fn start_sweep(&mut self, now: u64) -> bool {
        let sweep = now / SWEEP_INTERVAL.0;
        let is_due = std::mem::replace(&mut self.sweep, sweep) != sweep;
        if is_due {
            self.subscriptions.clear();
        }
        is_due
    }

    /// Forgets the current and former members of the groups that have changed.
    pub(super) fn follow_groups(&mut self, snapshot: Snapshot, edited: &BTreeSet<String>) {
        match &self.snapshot {
            Some(earlier) => {
                for group in snapshot.affected_since(earlier, edited) {
                    let seats = &group.state.seats;
                    self.subscriptions
                        .retain(|to| seats.last_of(&to.wallet).is_none());
                }
            }
            None => self.subscriptions.clear(),
        }
        self.snapshot = Some(snapshot);
    }

    /// Forgets the members who share resources, if anything has happened there.
    pub(super) fn follow_commons(&mut self, hub: &Hub) {
        let position = hub.position();
        if self.commons_position.replace(position) != Some(position) {
            self.subscriptions
                .retain(|to| hub.caller_or_former(&to.wallet, None).is_err());
        }
    }

    pub(super) fn contains(&self, to: &Subscription) -> bool {
        self.subscriptions.contains(to)
    }

    pub(super) fn insert(&mut self, to: Subscription) {
        self.subscriptions.insert(to);
    }
}
