//! Metrics for jobs that are due but not done: how many, for how long, and how much of their time is used up.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use folkmoot_plan::{Job, JobTracker, Key, Kind, Now, Proposal, View, plan};
use folkmoot_rules::reached;

use crate::metrics::Metrics;

/// Seconds between updates. Each update runs the planner again.
const INTERVAL: u64 = 5;

/// The jobs that are due, each with the local time at which it was first seen to be due.
#[derive(Debug, Default)]
pub(super) struct Backlog {
    since: BTreeMap<Key, u64>,
    counted_at: Option<u64>,
}

impl Backlog {
    /// Updates the metrics for all due jobs, attempted or not, except those that the operator skips.
    pub(super) fn count(
        &mut self,
        metrics: &Metrics,
        view: &View,
        now: Now,
        is_skipped: impl Fn(&Job) -> bool,
    ) {
        if self
            .counted_at
            .is_some_and(|at| now.clock.abs_diff(at) < INTERVAL)
        {
            return;
        }
        self.counted_at = Some(now.clock);
        let mut due = plan(view, &JobTracker::default(), now);
        due.retain(|job| !is_skipped(job));
        let keys: BTreeSet<Key> = due.iter().map(|job| job.key(&view.chain)).collect();
        self.since.retain(|key, _| keys.contains(key));
        for key in keys {
            self.since.entry(key).or_insert(now.clock);
        }
        for kind in Kind::ALL {
            let of_the_kind = self.since.iter().filter(|(key, _)| key.kind == *kind);
            let ages = of_the_kind.map(|(_, since)| now.clock.saturating_sub(*since));
            let (count, oldest) = ages.fold((0_i64, 0), |(count, oldest), age| {
                (count.saturating_add(1), age.max(oldest))
            });
            metrics.undone(kind.as_str(), count, oldest);
        }
        metrics
            .relay_buffer_used
            .set(buffer_used(view, &due, now.chain));
    }
}

/// Returns the share of its relay buffer that the most overdue roll-up has used, from 0 to 1.
fn buffer_used(view: &View, due: &[Job], now: u64) -> f64 {
    let late = due.iter().filter(|job| job.kind() == Kind::RollUp);
    let mirrors = late.filter_map(|job| {
        let group = view
            .groups
            .iter()
            .find(|group| group.address == job.group())
            // The group's own relayer has used that part of the buffer.
            .filter(|group| !group.yields_roll_ups)?;
        let mut proposals = group.proposals.iter();
        proposals.find(|one| Some(one.proposal) == job.proposal())
    });
    mirrors.map(|mirror| used(mirror, now)).fold(0.0, f64::max)
}

fn used(mirror: &Proposal, now: u64) -> f64 {
    let (begins, ends) = match &mirror.mirror {
        Some(above) => (reached(&mirror.rounds, now).ends, above.deadline),
        None => return 0.0,
    };
    let seconds = |from: u64, to: u64| Duration::from_secs(to.saturating_sub(from)).as_secs_f64();
    if ends > begins {
        (seconds(begins, now) / seconds(begins, ends)).min(1.0)
    } else if now < ends {
        0.0
    } else {
        1.0
    }
}
