//! Rechecks jobs whose simulation predicts failure. Any block may remove the cause, and a simulation costs no fee.

use std::collections::BTreeSet;

use folkmoot_chain::BlockView;
use folkmoot_plan::{JobTracker, Key, Progress};

/// Rechecks per block for jobs whose group the block mentions, for example through a payment, a new charter or a vote.
const MAX_MENTIONED: usize = 8;
/// Rechecks per block for other jobs, in rotation: the cause may lie elsewhere, or pass with time.
const IN_TURN: usize = 2;

/// The position in the rotation of stuck jobs.
#[derive(Default)]
pub(super) struct Rechecks {
    last: Option<Key>,
}

impl Rechecks {
    /// Marks as due the stuck jobs that are worth rechecking after these blocks.
    pub(super) fn mark_due(&mut self, tracker: &mut JobTracker, blocks: &[BlockView], now: u64) {
        let is_stuck = |progress| matches!(progress, Progress::Stuck { foreseen: true, until, .. } if until > now);
        let stuck = tracker.iter().filter(|(_, progress)| is_stuck(*progress));
        let mut stuck: Vec<Key> = stuck.map(|(key, _)| key.clone()).collect();
        if stuck.is_empty() {
            return;
        }
        let after_the_last = |key: &Key| self.last.as_ref().is_none_or(|last| key > last);
        let next = stuck.iter().position(after_the_last).unwrap_or(0);
        stuck.rotate_left(next);
        let mentioned = mentioned(blocks, &stuck);
        let in_turn = stuck.iter().take(IN_TURN);
        let of_mentioned = stuck.iter().skip(IN_TURN);
        let of_mentioned = of_mentioned.filter(|key| mentioned.contains(&key.group));
        let worth_a_look = in_turn.clone().chain(of_mentioned.take(MAX_MENTIONED));
        for key in worth_a_look {
            let due = Progress::Stuck {
                since: now,
                until: now,
                foreseen: true,
            };
            tracker.note(key.clone(), due);
        }
        self.last = stuck.iter().take(IN_TURN).next_back().cloned();
    }
}

/// Returns the stuck jobs' groups that any event mentions, whatever emitted it. The bank module, for example, names
/// recipients.
fn mentioned(blocks: &[BlockView], stuck: &[Key]) -> BTreeSet<String> {
    let groups: BTreeSet<&str> = stuck.iter().map(|key| key.group.as_str()).collect();
    let txs = blocks.iter().flat_map(|block| &block.txs);
    let events = txs.filter(|tx| tx.code == 0).flat_map(|tx| &tx.events);
    let values = events.flat_map(|event| event.attributes.iter().map(|(_, value)| value.as_str()));
    let named = values.filter(|value| groups.contains(value));
    named.map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use folkmoot_chain::{Event, TxHash, TxResult};
    use folkmoot_plan::Kind;

    use super::*;

    fn key(group: &str, subject: u64) -> Key {
        Key {
            chain: "chain-1".to_owned(),
            group: group.to_owned(),
            subject,
            kind: Kind::Execute,
        }
    }

    fn tracker() -> JobTracker {
        let mut tracker = JobTracker::default();
        for subject in 0..10 {
            for group in ["north", "south"] {
                let stuck = Progress::Stuck {
                    since: 0,
                    until: 9_999,
                    foreseen: true,
                };
                tracker.note(key(group, subject), stuck);
            }
        }
        tracker
    }

    fn due(tracker: &JobTracker) -> Vec<Key> {
        let due = |progress| matches!(progress, Progress::Stuck { until, .. } if until <= 5);
        let found = tracker.iter().filter(|(_, progress)| due(*progress));
        found.map(|(key, _)| key.clone()).collect()
    }

    fn gift(to: &str) -> BlockView {
        let event = Event {
            kind: "coin_received".to_owned(),
            attributes: vec![("receiver".to_owned(), to.to_owned())],
        };
        let tx = TxResult {
            hash: TxHash::of(b"gift"),
            height: 7,
            code: 0,
            codespace: String::new(),
            log: String::new(),
            gas_wanted: 0,
            gas_used: 0,
            events: vec![event],
            data: vec![],
        };
        BlockView {
            height: 7,
            time: 0,
            hash: String::new(),
            parent: String::new(),
            events: vec![],
            txs: vec![tx],
        }
    }

    #[test]
    fn every_stuck_job_gets_its_turn() {
        let (mut tracker, mut rechecks) = (tracker(), Rechecks::default());
        for blocks in 1..=10 {
            rechecks.mark_due(&mut tracker, &[], 5);
            assert_eq!(due(&tracker).len(), 2 * blocks);
        }
    }

    #[test]
    fn jobs_of_a_group_mentioned_in_a_block_are_rechecked_immediately() {
        let (mut tracker, mut rechecks) = (tracker(), Rechecks::default());
        rechecks.mark_due(&mut tracker, &[gift("south")], 5);
        let due = due(&tracker);
        let of_south = due.iter().filter(|key| key.group == "south");
        assert_eq!(
            (of_south.count(), due.len()),
            (MAX_MENTIONED, MAX_MENTIONED + 2)
        );
    }
}
