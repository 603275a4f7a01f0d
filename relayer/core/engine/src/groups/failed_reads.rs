//! Tracks failed reads of groups and ballots, and when to retry each.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use folkmoot_chain::ChainError;
use folkmoot_chain::clock::Backoff;
use folkmoot_rules::ProposalId;
use tracing::warn;

/// The first and longest delays before a retry.
const BACKOFF: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(30));

/// Identifies a read: of a group, or of the pending ballots on one of its proposals.
pub(super) type ReadKey = (String, Option<ProposalId>);

/// Failed reads. Each has its own backoff, so that none delays another.
#[derive(Default)]
pub(super) struct FailedReads(BTreeMap<ReadKey, Failed>);

struct Failed {
    waits: Backoff,
    /// The local Unix times at which not to retry. A range, so that setting the clock back doesn't lengthen the delay.
    waits_in: Range<u64>,
    /// Whether the node was at fault, in which case it may recover at any moment.
    node_at_fault: bool,
    reason: String,
}

impl FailedReads {
    pub(super) fn failed(&mut self, key: ReadKey, error: &ChainError, now: u64) {
        let mut waits = self
            .0
            .get(&key)
            .map_or_else(|| Backoff::new(BACKOFF.0, BACKOFF.1), |before| before.waits);
        let wait = waits.step().as_secs();
        let (group, proposal) = (&key.0, key.1.map(u64::from));
        warn!(group, proposal, %error, wait_s = wait, "read failed; will retry");
        let failed = Failed {
            waits,
            waits_in: now..now.saturating_add(wait),
            node_at_fault: !error.is_contract_error(),
            reason: error.to_string(),
        };
        self.0.insert(key, failed);
    }

    /// Records that a read succeeded, or is no longer needed.
    pub(super) fn forget(&mut self, key: &ReadKey) {
        self.0.remove(key);
    }

    /// Whether it is too early to retry.
    pub(super) fn waits(&self, key: &ReadKey, now: u64) -> bool {
        self.0
            .get(key)
            .is_some_and(|failed| failed.waits_in.contains(&now))
    }

    /// Whether the read is backing off because of the group's response, and not because of the node.
    pub(super) fn is_deferred(&self, key: &ReadKey, now: u64) -> bool {
        let failed = self.0.get(key);
        failed.is_some_and(|failed| failed.waits_in.contains(&now) && !failed.node_at_fault)
    }

    /// Returns why the last read of a group failed, or `None` if it succeeded.
    pub(super) fn reason(&self, group: &str) -> Option<&str> {
        let failed = self.0.get(&(group.to_owned(), None))?;
        Some(&failed.reason)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_failed_read_backs_off_independently() {
        let unreadable = ChainError::Decode {
            what: "a query".to_owned(),
            reason: "an unknown field".to_owned(),
        };
        let gone = ChainError::NoNode {
            count: 1,
            reason: "refused".to_owned(),
        };
        let one = ("one".to_owned(), None);
        let other = ("one".to_owned(), Some(ProposalId(7)));
        let mut unread = FailedReads::default();
        let mut now = 100;
        for wait in [1, 2, 4, 8, 16, 30, 30] {
            unread.failed(one.clone(), &unreadable, now);
            assert!(unread.waits(&one, now + wait - 1) && !unread.waits(&one, now + wait));
            assert!(unread.is_deferred(&one, now) && !unread.is_deferred(&one, now + wait));
            assert!(!unread.waits(&other, now));
            now += wait;
        }
        assert!(unread.reason("one").unwrap().contains("an unknown field"));
        unread.failed(other.clone(), &gone, now);
        assert!(unread.waits(&other, now) && !unread.is_deferred(&other, now));
        assert!(!unread.waits(&other, now - 1), "the clock was set back");
        unread.forget(&one);
        assert_eq!(unread.reason("one"), None);
    }
}
