//! Tracks failed reads of groups and ballots, and when to retry each.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use folkmoot_chain::ChainError;
use folkmoot_chain::clock::Backoff;
use folkmoot_rules::ProposalId;
use tracing::warn;

/// The first and longest delays before a retry.
const WAITS: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(30));

/// Identifies a read: of a group, or of the pending ballots on one of its proposals.
pub(super) type Look = (String, Option<ProposalId>);

/// Failed reads. Each has its own backoff, so that none delays another.
#[derive(Default)]
pub(super) struct Unread(BTreeMap<Look, Failed>);

struct Failed {
    waits: Backoff,
    /// The local Unix times at which not to retry. A range, so that setting the clock back doesn't lengthen the delay.
    waits_in: Range<u64>,
    /// Whether the node was at fault, in which case it may recover at any moment.
    by_the_node: bool,
    reason: String,
}

impl Unread {
    pub(super) fn failed(&mut self, look: Look, error: &ChainError, now: u64) {
        let mut waits = self
            .0
            .get(&look)
            .map_or_else(|| Backoff::new(WAITS.0, WAITS.1), |before| before.waits);
        let wait = waits.step().as_secs();
        let (group, proposal) = (&look.0, look.1.map(u64::from));
        warn!(group, proposal, %error, wait_s = wait, "can't be read; to be looked at again");
        let failed = Failed {
            waits,
            waits_in: now..now.saturating_add(wait),
            by_the_node: !is_of_the_group(error),
            reason: error.to_string(),
        };
        self.0.insert(look, failed);
    }

    /// Records that a read succeeded, or is no longer needed.
    pub(super) fn forget(&mut self, look: &Look) {
        self.0.remove(look);
    }

    /// Whether it is too early to retry.
    pub(super) fn waits(&self, look: &Look, now: u64) -> bool {
        self.0
            .get(look)
            .is_some_and(|failed| failed.waits_in.contains(&now))
    }

    /// Whether the read is backing off because of the group's response, and not because of the node.
    pub(super) fn is_put_off(&self, look: &Look, now: u64) -> bool {
        let failed = self.0.get(look);
        failed.is_some_and(|failed| failed.waits_in.contains(&now) && !failed.by_the_node)
    }

    /// Returns why the last read of a group failed, or `None` if it succeeded.
    pub(super) fn reason(&self, group: &str) -> Option<&str> {
        let failed = self.0.get(&(group.to_owned(), None))?;
        Some(&failed.reason)
    }
}

/// Whether the error comes from the group's response. A stopped or unreachable node causes other kinds of error.
pub(super) fn is_of_the_group(error: &ChainError) -> bool {
    matches!(
        error,
        ChainError::Refused { .. } | ChainError::Decode { .. }
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_look_waits_by_itself_and_longer_each_time() {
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
        let mut unread = Unread::default();
        let mut now = 100;
        for wait in [1, 2, 4, 8, 16, 30, 30] {
            unread.failed(one.clone(), &unreadable, now);
            assert!(unread.waits(&one, now + wait - 1) && !unread.waits(&one, now + wait));
            assert!(unread.is_put_off(&one, now) && !unread.is_put_off(&one, now + wait));
            assert!(!unread.waits(&other, now));
            now += wait;
        }
        assert!(unread.reason("one").unwrap().contains("an unknown field"));
        unread.failed(other.clone(), &gone, now);
        assert!(unread.waits(&other, now) && !unread.is_put_off(&other, now));
        assert!(!unread.waits(&other, now - 1), "the clock was set back");
        unread.forget(&one);
        assert_eq!(unread.reason("one"), None);
    }
}
