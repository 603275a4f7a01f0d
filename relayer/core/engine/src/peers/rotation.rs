//! Decides which relayer does a job first.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_plan::{Job, Key};
use sha2::{Digest, Sha256};

use crate::settings::PeerAddresses;

/// The blocks that a relayer leaves to each one before it.
pub(super) const BLOCKS: u64 = 2;
/// The most seconds that it leaves to each, because an idle chain may make no blocks.
const SECONDS: u64 = 30;

/// Ranks the relayers for each job by a hash of the proposal and the relayer's URL. Each comes first for its share of
/// jobs, and all agree without communicating. The second waits two blocks and the third four. Each then finds the job
/// done, or does it.
#[derive(Debug)]
pub(crate) struct Rotation {
    addresses: Arc<PeerAddresses>,
    /// When each job was first due, and each ballot first pending.
    since: BTreeMap<(Key, Option<String>), HeightAndTime>,
}

/// A block height and the local time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct HeightAndTime {
    pub height: u64,
    /// Unix seconds.
    pub clock: u64,
}

impl Rotation {
    pub(super) const fn new(addresses: Arc<PeerAddresses>) -> Self {
        Self {
            addresses,
            since: BTreeMap::new(),
        }
    }

    /// Keeps the due jobs for which it is this relayer's turn. Each ballot waits for its own turn.
    pub(crate) fn keep(&mut self, jobs: Vec<Job>, chain: &str, now: HeightAndTime) -> Vec<Job> {
        if self.addresses.others.is_empty() {
            return jobs;
        }
        let before = std::mem::take(&mut self.since);
        let mut kept = Vec::with_capacity(jobs.len());
        for job in jobs {
            let key = job.key(chain);
            let rank = self.rank(&key);
            let mut has_turn = |part: Option<String>| {
                let part = (key.clone(), part);
                let since = *before.get(&part).unwrap_or(&now);
                self.since.insert(part, since);
                turn_has_come(since, now, rank)
            };
            match job {
                Job::CarryBallots {
                    group,
                    proposal,
                    receipts,
                    then_roll_up,
                } => {
                    let all = receipts.len();
                    let mut receipts = receipts;
                    receipts.retain(|receipt| has_turn(Some(receipt.clone())));
                    if !receipts.is_empty() {
                        let then_roll_up = then_roll_up && receipts.len() == all;
                        kept.push(Job::CarryBallots {
                            group,
                            proposal,
                            receipts,
                            then_roll_up,
                        });
                    }
                }
                // One costs nothing, and the other can't wait.
                Job::RefuseBallots { .. } | Job::RollUp { urgent: true, .. } => kept.push(job),
                _ if has_turn(None) => kept.push(job),
                _ => {}
            }
        }
        kept
    }

    /// Returns how many relayers come before this one. All jobs for a proposal share a ranking: one job often makes the
    /// next due, and the relayer that did it is the first to know.
    fn rank(&self, key: &Key) -> u64 {
        let Key {
            chain,
            group,
            subject,
            kind: _,
        } = key;
        rank(&self.addresses, &format!("{chain}/{group}/{subject}"))
    }
}

/// Returns how many relayers come before this one for `what`.
pub(super) fn rank(addresses: &PeerAddresses, what: &str) -> u64 {
    let lot = |relayer: &str| Sha256::digest(format!("{what} {relayer}"));
    let own = lot(&addresses.own);
    let others = addresses.others.iter();
    others.map(|other| u64::from(lot(other) < own)).sum()
}

/// Whether `rank` relayers have had their turn. Setting the clock back doesn't lengthen the wait.
pub(super) fn turn_has_come(since: HeightAndTime, now: HeightAndTime, rank: u64) -> bool {
    let blocks = now.height.saturating_sub(since.height);
    let seconds = now.clock.abs_diff(since.clock);
    blocks >= BLOCKS.saturating_mul(rank) || seconds >= SECONDS.saturating_mul(rank)
}

#[cfg(test)]
mod tests {
    use folkmoot_rules::ProposalId;

    use super::*;

    const RELAYERS: [&str; 3] = [
        "https://a.example",
        "https://b.example",
        "https://c.example",
    ];

    fn rotation(own: usize) -> Rotation {
        let others = RELAYERS.iter().enumerate().filter(|(nth, _)| *nth != own);
        Rotation::new(Arc::new(PeerAddresses {
            own: RELAYERS[own].to_owned(),
            others: others.map(|(_, url)| (*url).to_owned()).collect(),
        }))
    }

    fn fan_out(number: u64) -> Job {
        Job::FanOut {
            group: "wasm1group".to_owned(),
            proposal: ProposalId(number),
        }
    }

    const fn at(height: u64) -> HeightAndTime {
        HeightAndTime { height, clock: 0 }
    }

    #[test]
    fn each_job_has_one_first_relayer_and_the_others_follow_two_blocks_apart() {
        let mut firsts = [0; 3];
        for number in 1..=300 {
            let mut starts = Vec::new();
            for (own, first) in firsts.iter_mut().enumerate() {
                let mut rotation = rotation(own);
                let mut kept =
                    (10..20).map(|height| rotation.keep(vec![fan_out(number)], "c", at(height)));
                let start = kept.position(|kept| !kept.is_empty()).unwrap();
                *first += u32::from(start == 0);
                starts.push(start);
            }
            starts.sort_unstable();
            assert_eq!(starts, [0, 2, 4]);
        }
        assert!(firsts.iter().all(|first| *first > 60), "{firsts:?}");
    }

    #[test]
    fn each_ballot_has_its_own_takeover_delay() {
        let carry = |receipts: &[&str]| Job::CarryBallots {
            group: "wasm1group".to_owned(),
            proposal: ProposalId(1),
            receipts: receipts.iter().map(|one| (*one).to_owned()).collect(),
            then_roll_up: true,
        };
        let carried = |jobs: Vec<Job>| match jobs.first() {
            Some(Job::CarryBallots {
                receipts,
                then_roll_up,
                ..
            }) => (receipts.len(), *then_roll_up),
            _ => (0, false),
        };
        let key = carry(&[]).key("c");
        let second = (0..3).find(|own| rotation(*own).rank(&key) == 1).unwrap();
        let mut rotation = rotation(second);
        assert_eq!(
            carried(rotation.keep(vec![carry(&["one"])], "c", at(10))),
            (0, false)
        );
        assert_eq!(
            carried(rotation.keep(vec![carry(&["one", "two"])], "c", at(12))),
            (1, false)
        );
        assert_eq!(
            carried(rotation.keep(vec![carry(&["one", "two"])], "c", at(14))),
            (2, true)
        );
    }

    #[test]
    fn a_chain_without_blocks_is_not_waited_for() {
        let key = fan_out(1).key("c");
        let second = (0..3).find(|own| rotation(*own).rank(&key) == 1).unwrap();
        let mut rotation = rotation(second);
        let mut kept = |clock| {
            rotation
                .keep(vec![fan_out(1)], "c", HeightAndTime { height: 10, clock })
                .len()
        };
        assert_eq!([kept(100), kept(129), kept(130)], [0, 0, 1]);
    }
}
