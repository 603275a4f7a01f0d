//! One planning round: starts the jobs that are due, and closes those that are too late or no longer needed.

use std::sync::Arc;

use folkmoot_chain::clock::Pace;
use folkmoot_plan::{Job, Kind, Now, plan};

use super::{Scheduler, obsolete, outages, queue};
use crate::faults::FaultPoint;
use crate::jobs::{Handover, JobError};
use crate::peers::HeightAndTime;

impl Scheduler {
    /// Plans and starts jobs, and returns how many were started.
    pub(super) async fn plan(&mut self) -> Result<usize, JobError> {
        if !self.is_leading {
            return Ok(0);
        }
        let clock = self.context.clock.now();
        let uptime = self.context.clock.uptime();
        let (chain, is_guess) = match uptime.pace {
            Pace::Running => self.follower.time(clock).await?,
            Pace::Paused | Pace::CatchingUp => (self.follower.last_time(), false),
        };
        let view = self.cache.view(&self.context);
        self.context.accounts.find_vetoes(&view);
        let now = Now { chain, clock };
        let mut jobs = plan(&view, &self.tracker, now);
        let interrupted = Box::pin(outages::interrupted(&self.context, &uptime, &jobs)).await;
        {
            let is_skipped = |job: &Job| {
                self.operator.skips(job)
                    || outages::holds_back(uptime.pace, job)
                    || interrupted.contains(job)
            };
            jobs.retain(|job| !is_skipped(job));
            self.backlog
                .count(&self.context.metrics, &view, now, is_skipped);
        }
        // Only a real block time can expire a ballot.
        jobs.retain(|job| !(is_guess && job.kind() == Kind::RefuseBallots));
        let height = self.follower.next_height();
        jobs = self.rotation.keep(
            jobs,
            self.context.client.chain_id(),
            HeightAndTime { height, clock },
        );
        let started = self.start(self.pool.admit(jobs)).await;
        // These come last, so that they delay no job.
        let block_time = self.follower.last_time();
        let (context, tracker) = (&self.context, &mut self.tracker);
        (self.deadlines)
            .check(context, &mut self.cache, &view, tracker, block_time)
            .await;
        obsolete::close_all(context, tracker, view, &self.cache.unread(), now).await;
        started
    }

    async fn start(&mut self, jobs: Vec<Job>) -> Result<usize, JobError> {
        if jobs.is_empty() {
            return Ok(0);
        }
        let claimed = queue::claim_jobs(&self.context, &mut self.tracker, jobs).await?;
        self.context.faults.reach(FaultPoint::Claimed).await;
        let started = claimed.len();
        for mut job in claimed {
            if let Job::CarryBallots {
                group, proposal, ..
            } = &job.planned
            {
                job.handover = Some(Handover {
                    record: Arc::clone(&job.record),
                    pending: self.cache.take_ballots(group, *proposal),
                    is_database_shared: self.leadership.is_shared(),
                });
            }
            self.pool.start(job);
        }
        Ok(started)
    }
}
