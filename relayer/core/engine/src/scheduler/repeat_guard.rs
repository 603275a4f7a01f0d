//! Slows down jobs that report success but are planned again at once, so that a bug can't cause a busy loop.

use std::collections::BTreeMap;

use folkmoot_plan::{Key, Kind, Progress};
use tracing::warn;

use super::attempt::Finished;
use super::retry;

/// Consecutive completions that are normal, because a proposal has several stages, rounds and versions.
const NORMAL_REPEATS: u32 = 5;
/// The count resets this many seconds after the delay has passed.
const RESET_AFTER: u64 = 60;

/// For each recently completed job, the number of consecutive completions and the time of the last.
#[derive(Default)]
pub(super) struct RepeatGuard(BTreeMap<Key, (u32, u64)>);

impl RepeatGuard {
    /// Turns a completion into a growing delay if the job has completed too often in a row.
    pub(super) fn throttle(&mut self, finished: Finished, now: u64) -> Finished {
        let Some(Progress::Done { .. }) = finished.progress else {
            return finished;
        };
        // New ballots arrive all the time, so these jobs repeat legitimately.
        if matches!(finished.key.kind, Kind::CarryBallots | Kind::RefuseBallots) {
            return finished;
        }
        self.0.retain(|_, (times, last)| {
            now.saturating_sub(*last) <= wait(*times).saturating_add(RESET_AFTER)
        });
        let (times, last) = self.0.entry(finished.key.clone()).or_default();
        (*times, *last) = (times.saturating_add(1), now);
        let wait = wait(*times);
        if wait == 0 {
            return finished;
        }
        warn!(key = %finished.key, times, wait_s = wait, "a job is still due after repeated successes");
        let until = now.saturating_add(wait);
        Finished {
            progress: Some(Progress::BackingOff { since: now, until }),
            ..finished
        }
    }
}

fn wait(times: u32) -> u64 {
    match times.saturating_sub(NORMAL_REPEATS) {
        0 => 0,
        more => retry::after_paid(more),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_repeated_job_waits_longer_each_time() {
        let key = Key {
            chain: "chain-1".to_owned(),
            group: "north".to_owned(),
            subject: 1,
            kind: Kind::CountAbsent,
        };
        let (mut repeats, mut now, mut times) = (RepeatGuard::default(), 1_000, 0);
        let day = now + 24 * 60 * 60;
        while now < day {
            let done = Finished {
                key: key.clone(),
                progress: Some(Progress::Done { height: 7 }),
            };
            if let Some(Progress::BackingOff { until, .. }) = repeats.throttle(done, now).progress {
                now = until;
            }
            times += 1;
        }
        assert!(times <= 15, "{times} times a day");
    }
}
