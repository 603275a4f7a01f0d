//! Runs jobs as concurrent tasks, within limits.

use std::collections::BTreeMap;
use std::time::Duration;

use folkmoot_chain::Lane;
use folkmoot_plan::{Job, Key, Kind, Progress};
use tokio::task::{Id, JoinError, JoinSet};
use tracing::{debug, info, warn};

use super::attempt::{Finished, perform, recover_job};
use super::queue::{AttemptResult, ClaimedJob, close};
use super::repeat_guard::RepeatGuard;
use super::retry;
use crate::context::Context;
use crate::jobs::Cost;

/// The most jobs that run at once.
const MAX: usize = 2_000;
/// The most running jobs for one account. They share a transaction, and further jobs wait for the next.
const MAX_PER_ACCOUNT: usize = 50;
/// How long running jobs may take to finish at shutdown.
const GRACE_PERIOD: Duration = Duration::from_secs(5);

/// The running jobs, each in its own task. Dropping the pool aborts them.
pub(super) struct JobPool {
    context: Context,
    tasks: JoinSet<Finished>,
    keys: BTreeMap<Id, Key>,
    /// Consecutive attempts at each job, including the current one.
    tries: BTreeMap<Key, u32>,
    repeats: RepeatGuard,
    /// The local time and the last height read when each job was first started.
    since: BTreeMap<Key, (u64, i64)>,
}

pub(super) type Ended = Result<(Id, Finished), JoinError>;

impl JobPool {
    pub(super) fn new(mut context: Context) -> Self {
        context.client = context.client.in_lane(Lane::Jobs);
        Self {
            context,
            tasks: JoinSet::new(),
            keys: BTreeMap::new(),
            tries: BTreeMap::new(),
            repeats: RepeatGuard::default(),
            since: BTreeMap::new(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.tasks.len()
    }

    /// Keeps the jobs that fit into the pool, in order. Each account has its own limit, so no job waits for another
    /// account's transactions.
    pub(super) fn admit(&self, mut jobs: Vec<Job>) -> Vec<Job> {
        let account = |group: &str| {
            let writer = self.context.any_writer(group);
            writer.map_or_else(|_| String::new(), |writer| writer.address().to_owned())
        };
        let mut of_accounts: BTreeMap<String, usize> = BTreeMap::new();
        for key in self.keys.values() {
            let count = of_accounts.entry(account(&key.group)).or_default();
            *count = count.saturating_add(1);
        }
        let mut room = MAX.saturating_sub(self.tasks.len());
        jobs.retain(|job| {
            let count = of_accounts.entry(account(job.group())).or_default();
            let is_admitted = room > 0 && *count < MAX_PER_ACCOUNT;
            if is_admitted {
                *count = count.saturating_add(1);
                room = room.saturating_sub(1);
            }
            is_admitted
        });
        jobs
    }

    pub(super) fn start(&mut self, job: ClaimedJob) {
        let key = job.record.key.clone();
        debug!(%key, job = ?job.planned, "set going");
        let now = (self.context.clock.now(), self.context.metrics.height.get());
        self.since.entry(key.clone()).or_insert(now);
        let tries = self.tries.entry(key.clone()).or_default();
        let before = job.record.claim().and_then(|claim| claim.before);
        *tries = tries.saturating_add(u32::from(before.is_none()));
        let task = perform(self.context.clone(), job, *tries);
        let id = self.tasks.spawn(task).id();
        self.keys.insert(id, key);
    }

    /// Starts recovering a job that was running before a restart.
    pub(super) fn recover_job(&mut self, job: folkmoot_store::Job, key: Key) {
        let task = recover_job(self.context.clone(), job, key.clone());
        let id = self.tasks.spawn(task).id();
        self.keys.insert(id, key);
    }

    /// Waits for the next task to end. Returns `None` at once if no task is running.
    pub(super) async fn next(&mut self) -> Option<Ended> {
        self.tasks.join_next_with_id().await
    }

    /// Returns a task that has already ended, if there is one.
    pub(super) fn next_now(&mut self) -> Option<Ended> {
        self.tasks.try_join_next_with_id()
    }

    /// Updates the attempt counts and metrics for an ended task, and returns the job's new state.
    pub(super) async fn conclude(&mut self, ended: Ended) -> Option<Finished> {
        let finished = match ended {
            Ok((id, finished)) => {
                self.keys.remove(&id);
                finished
            }
            Err(error) => {
                let key = self.keys.remove(&error.id())?;
                self.handle_panic(key, &error).await
            }
        };
        let waits = matches!(
            finished.progress,
            Some(Progress::BackingOff { .. } | Progress::Stuck { .. })
        );
        if !waits {
            self.tries.remove(&finished.key);
            let since = self.since.remove(&finished.key);
            self.observe_lag(&finished, since);
        }
        let now = self.context.clock.now();
        Some(self.repeats.throttle(finished, now))
    }

    /// Records the time from the first attempt at a roll-up until its completion.
    fn observe_lag(&self, finished: &Finished, since: Option<(u64, i64)>) {
        let Some(Progress::Done { height }) = finished.progress else {
            return;
        };
        if let (Kind::RollUp, Some((at, from))) = (finished.key.kind, since) {
            let lag = Duration::from_secs(self.context.clock.now().saturating_sub(at));
            let blocks = height.saturating_sub(u64::try_from(from).unwrap_or(0));
            self.context.metrics.observe_roll_up(lag, blocks);
        }
    }

    /// Treats a job that panicked as a failed attempt.
    async fn handle_panic(&self, key: Key, error: &JoinError) -> Finished {
        warn!(%key, %error, "a job ended unexpectedly");
        let since = self.context.clock.now();
        let tries = self.tries.get(&key).copied().unwrap_or(1);
        let until = since.saturating_add(retry::after_free(tries));
        let ending = AttemptResult::Retry {
            not_before: until,
            reason: error.to_string(),
            cost: Cost::default(),
        };
        close(&self.context, &key.to_string(), &ending).await;
        Finished {
            key,
            progress: Some(Progress::BackingOff { since, until }),
        }
    }

    /// Gives running jobs a moment to finish. The rest are recovered at the next start.
    pub(super) async fn shut_down(mut self) {
        let waiting = self.tasks.len();
        if waiting == 0 {
            return;
        }
        info!(waiting, "waiting for running jobs to finish");
        let clock = self.context.clock.clone();
        tokio::select! {
            () = async { while self.tasks.join_next().await.is_some() {} } => {}
            () = clock.sleep(GRACE_PERIOD) => {}
        }
    }
}
