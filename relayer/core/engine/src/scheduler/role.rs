//! Starts the scheduler, and switches it between leading and standing by.

use folkmoot_plan::{Key, Progress};
use folkmoot_rules::ProposalId;
use tracing::warn;

use super::{Scheduler, queue};
use crate::groups::pending_ballots;
use crate::jobs::JobError;
use crate::status::Rollback;

/// Seconds after which a standby assumes that the leader has reopened the receipts that a rollback affected. Doing that
/// again much later would also reopen orders that have since been executed and have expired.
const ROLLBACK_HANDLED: u64 = 300;

impl Scheduler {
    /// Recovers interrupted jobs, restores the cache, and follows the groups that this relayer signs for.
    pub(super) async fn begin(&mut self) {
        while self.is_leading
            && let Err(error) = self.recover_jobs().await
        {
            self.sleep_after(&error).await;
        }
        let is_continuous = loop {
            match self.follower.begin().await {
                Ok(is_continuous) => break is_continuous,
                Err(error) => self.sleep_after(&error).await,
            }
        };
        if is_continuous && let Err(error) = self.cache.restore(&self.context).await {
            warn!(%error, "can't restore the group cache; reloading the groups from the chain");
        }
        for group in self.context.accounts.operated() {
            self.cache.follow(&group);
        }
        while let Err(error) = self.cache.find_ballots(&self.context).await {
            self.sleep_after(&error).await;
        }
    }

    /// Loads the queue, and resumes the jobs that the last leader left running.
    async fn recover_jobs(&mut self) -> Result<(), JobError> {
        // This process may still be running jobs from an earlier turn as the leader.
        (self.tracker).retain(|_, progress| progress == Progress::Running);
        let running = queue::open(&self.context, &mut self.tracker).await?;
        (self.operator.poll(&self.tracker, self.follower.saved())).await?;
        for job in running {
            if let Ok(key) = job.key.parse::<Key>()
                && self.tracker.progress(&key) != Some(Progress::Running)
            {
                self.tracker.note(key.clone(), Progress::Running);
                self.pool.recover_job(job, key);
            }
        }
        Ok(())
    }

    /// Adopts this process's current role. The leader then loads other processes' ballots, and those that a rollback lost.
    pub(super) async fn sync_with_database(&mut self) -> Result<(), JobError> {
        let is_leader = self.leadership.is_leader();
        if is_leader && !self.is_leading {
            self.follower.adopt_cursor().await?;
            self.cache.forget_saved();
            self.recover_jobs().await?;
            self.polled_ballots.clear();
        }
        self.is_leading = is_leader;
        let is_old = |rollback: &&Rollback| {
            self.context.clock.now().abs_diff(rollback.at) > ROLLBACK_HANDLED
        };
        if !is_leader && let Some(rollback) = self.follower.rollback().filter(is_old) {
            self.reopened = Some(rollback.clone());
        }
        if is_leader && self.leadership.is_shared() {
            let pending = pending_ballots(&self.context).await?;
            for changed in pending
                .iter()
                .filter(|one| !self.polled_ballots.contains(one))
            {
                (self.cache).touch_ballots(&changed.group, ProposalId(changed.proposal));
            }
            self.polled_ballots = pending;
        }
        if is_leader {
            self.reopen_receipts().await?;
        }
        Ok(())
    }
}
