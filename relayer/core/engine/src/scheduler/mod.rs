//! The scheduler: the engine's main loop, which reads blocks, refreshes groups, plans jobs and starts them.

mod attempt;
mod backlog;
mod batched_roll_ups;
mod deadlines;
mod idle;
mod lost_votes;
mod obsolete;
mod operator;
mod outages;
mod planning;
mod pool;
mod queue;
mod recheck;
mod repeat_guard;
pub(crate) mod retry;
mod role;
mod status;

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{BlockReader, BlockView, ChainError, Client};
use folkmoot_plan::{JobTracker, Kind, Progress};
use folkmoot_rules::ProposalId;
use folkmoot_store::Waiting;
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info, warn};

use crate::context::Context;
use crate::faults::FaultPoint;
use crate::follower::BlockFollower;
use crate::groups::{GroupCache, touched};
use crate::handle::Command;
use crate::jobs::JobError;
use crate::leadership::Leadership;
use crate::links::signals::{BlockNews, LinkSignals};
use crate::orders::OrderSubmitter;
use crate::peers::Rotation;
use crate::settings::Settings;
use crate::status::Rollback;
use backlog::Backlog;
use deadlines::Deadlines;
use idle::IdleWaiters;
use operator::{OperatorRequest, OperatorRequests};
use pool::{Ended, JobPool};
use recheck::Rechecks;

/// How many seconds of history a rollback is assumed to have lost, because the fork point is unknown.
const ROLLBACK_WINDOW: u64 = 7 * 86_400;
/// The interval between planning rounds when nothing happens.
const PLAN_INTERVAL: Duration = Duration::from_secs(5);
/// The same interval while other processes may store ballots.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The first and longest delays while the node or the database is unavailable.
const BACKOFF: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(30));

pub(crate) struct Scheduler {
    context: Context,
    commands: mpsc::Receiver<Command>,
    follower: BlockFollower,
    cache: GroupCache,
    tracker: JobTracker,
    pool: JobPool,
    rotation: Rotation,
    rechecks: Rechecks,
    operator: OperatorRequests,
    backlog: Backlog,
    deadlines: Deadlines,
    waiters: Vec<oneshot::Sender<()>>,
    idle: IdleWaiters,
    backoff: Backoff,
    /// The last rollback for which receipts were reopened.
    reopened: Option<Rollback>,
    leadership: Leadership,
    /// Whether the scheduler acts as the leader. It follows `leadership` at the start of each round.
    is_leading: bool,
    /// The pending ballots at the last poll of a shared database.
    polled_ballots: Vec<Waiting>,
    links: LinkSignals,
}

impl Scheduler {
    pub(crate) fn new(
        context: Context,
        reader: BlockReader<Client>,
        commands: mpsc::Receiver<Command>,
        settings: &Settings,
        orders: &OrderSubmitter,
        leadership: Leadership,
        links: LinkSignals,
    ) -> Self {
        Self {
            follower: BlockFollower::new(context.clone(), reader),
            pool: JobPool::new(context.clone()),
            rotation: context.peers.rotation(),
            idle: IdleWaiters::new(context.accounts.clone(), orders.running()),
            operator: OperatorRequests::new(context.clone(), settings),
            context,
            commands,
            cache: GroupCache::default(),
            tracker: JobTracker::default(),
            rechecks: Rechecks::default(),
            backlog: Backlog::default(),
            deadlines: Deadlines::default(),
            waiters: Vec::new(),
            backoff: Backoff::new(BACKOFF.0, BACKOFF.1),
            reopened: None,
            is_leading: leadership.is_leader(),
            leadership,
            polled_ballots: Vec::new(),
            links,
        }
    }

    /// Runs until `stop` is cancelled.
    pub(crate) async fn run(mut self, stop: CancellationToken) -> Result<(), JobError> {
        if stop.run_until_cancelled(self.begin()).await.is_none() {
            return Ok(());
        }
        let clock = Arc::clone(&self.context.clock);
        loop {
            let Some(worked) = stop.run_until_cancelled(self.work()).await else {
                break;
            };
            // After a failed takeover, the next attempt waits for the delay.
            let is_role_current = worked.is_ok();
            let wait = match worked {
                Ok(()) if self.leadership.is_shared() => POLL_INTERVAL,
                Ok(()) => PLAN_INTERVAL,
                Err(error) => self.back_off(&error),
            };
            tokio::select! {
                biased;
                () = stop.cancelled() => break,
                request = self.operator.next(&self.tracker, self.follower.saved()), if self.is_leading => self.apply_request(request),
                () = self.leadership.changed(self.is_leading), if is_role_current => {}
                Some(ended) = self.pool.next() => self.all_ended(ended).await,
                // Blocks come before commands, because commands may never stop arriving.
                block = self.follower.next() => {
                    if stop.run_until_cancelled(self.read(block)).await.is_none() {
                        // The cursor has passed blocks that the cache hasn't seen, so it must not be saved.
                        self.shut_down().await;
                        return Ok(());
                    }
                }
                command = self.commands.recv() => match command {
                    Some(command) => self.handle_commands(command),
                    None => break,
                },
                () = self.cache.slow_read_finished() => {}
                () = self.idle.changed(), if !self.idle.is_empty() => {}
                () = clock.sleep(wait) => {}
            }
        }
        if let Err(error) = self.save().await {
            warn!(%error, "can't save the cursor; blocks will be read again");
        }
        self.shut_down().await;
        Ok(())
    }

    async fn shut_down(mut self) {
        tokio::select! {
            () = self.pool.shut_down() => {}
            () = self.follower.keep_reading() => {}
        }
    }

    fn back_off(&mut self, error: &JobError) -> Duration {
        self.context.metrics.node_failures.inc();
        let wait = self.backoff.step();
        warn!(%error, wait_ms = wait.as_millis(), "trying again");
        wait
    }

    async fn sleep_after(&mut self, error: &JobError) {
        let wait = self.back_off(error);
        self.context.clock.sleep(wait).await;
    }

    /// Handles a command and all others that are queued.
    fn handle_commands(&mut self, first: Command) {
        self.handle_command(first);
        while let Ok(command) = self.commands.try_recv() {
            self.handle_command(command);
        }
    }

    fn handle_command(&mut self, command: Command) {
        match command {
            Command::Nudge => self.follower.look_now(),
            Command::Follow(group) => self.cache.invalidate(&group),
            Command::Reconfigured => self.cache.follow_served(&self.context),
            Command::Ballots {
                group,
                proposal,
                weights,
            } => {
                self.cache.learn_weights(&group, proposal, weights);
                self.cache.touch_ballots(&group, proposal);
            }
            Command::Settle(waiter) => {
                self.follower.look_now();
                self.waiters.push(waiter);
            }
            Command::NextDeadline { limit, reply } => {
                let view = self.cache.view(&self.context);
                let now = self.follower.last_time();
                // The caller may have given up.
                let _ = reply.send(outages::next_deadline(&view, now, limit));
            }
            Command::Idle(waiter) => {
                self.follower.look_now();
                self.idle.push(waiter);
            }
        }
    }

    /// Refreshes stale groups, plans with the state that could be read, and starts the jobs that are due.
    async fn work(&mut self) -> Result<(), JobError> {
        if let Err(error) = self.follower.check().await {
            debug!(%error, "can't read the chain");
        }
        if self.follower.take_rolled_back() {
            self.cache.reset();
            self.tracker
                .retain(|_, progress| progress == Progress::Running);
        }
        if self
            .follower
            .should_reload_groups(self.cache.followed().len())
        {
            self.cache.invalidate_all();
        }
        // Continue with whatever is possible without the database.
        let mut unwritten = self.sync_with_database().await.err();
        let outage = self.refresh().await?;
        // After the refresh, one write covers both the new blocks and the groups that they changed.
        let is_awaited = !self.waiters.is_empty() || !self.idle.is_empty();
        if unwritten.is_none() && (is_awaited || !self.follower.can_save_later()) {
            unwritten = self.save().await.err();
        }
        match outage {
            Some(outage) if outage.is_store_error() => unwritten = Some(outage),
            Some(outage) => return Err(outage),
            None => {}
        }
        self.publish_status();
        self.forget_completed();
        let is_idle = self.plan().await? == 0;
        if let Some(unwritten) = unwritten {
            return Err(unwritten);
        }
        self.backoff.reset();
        if is_idle && !self.waiters.is_empty() {
            self.settle().await?;
        }
        if !self.idle.is_empty() {
            self.report_idle().await?;
        }
        Ok(())
    }

    /// Saves the cursor and the group cache.
    async fn save(&mut self) -> Result<(), JobError> {
        if !self.is_leading {
            return Ok(());
        }
        // This must come first: once the cursor has moved, a restart can't detect the rollback.
        self.reopen_receipts().await?;
        let changes = self.cache.unsaved(&self.context);
        if self.follower.save(&changes).await? {
            self.cache.mark_saved(changes);
        }
        Ok(())
    }

    /// After a rollback, makes submitted ballots and orders pending again. Each is then found on chain or resubmitted.
    async fn reopen_receipts(&mut self) -> Result<(), JobError> {
        let is_new = |rollback: &Rollback| self.reopened.as_ref() != Some(rollback);
        let Some(rollback) = self.follower.rollback().cloned().filter(is_new) else {
            return Ok(());
        };
        let time = self.follower.last_time();
        // A contract remembers a ballot permanently, but an order only until it expires.
        let since = time.saturating_sub(ROLLBACK_WINDOW);
        let mut store = self.context.store.begin().await?;
        let ballots = store.ballots().set_back(rollback.to, since).await?;
        let orders = store.orders().set_back(rollback.to, time).await?;
        store.save().await?;
        info!(ballots, orders, "rechecking submitted ballots and orders");
        self.cache.find_ballots(&self.context).await?;
        self.reopened = Some(rollback);
        Ok(())
    }

    /// Refreshes stale groups and newly discovered ones. Returns the cause if nothing could be read.
    async fn refresh(&mut self) -> Result<Option<JobError>, JobError> {
        let since = self.follower.moment().await?;
        let mut outage = None;
        loop {
            let refreshed = self
                .cache
                .refresh(&self.context, &self.tracker, since)
                .await;
            outage = outage.or(refreshed.outage);
            let found = refreshed.found.iter();
            if found.filter(|group| self.cache.follow(group)).count() == 0 {
                return Ok(outage);
            }
        }
    }

    /// Answers the waiters if no job is running, nothing is stale and all blocks are read.
    async fn settle(&mut self) -> Result<(), JobError> {
        let is_quiet = self.pool.len() == 0 && self.cache.is_fresh(self.context.clock.now());
        if !is_quiet {
            return Ok(());
        }
        if !self.follower.is_complete().await? {
            self.follower.look_now();
            return Ok(());
        }
        for waiter in self.waiters.drain(..) {
            // The caller may have given up.
            let _ = waiter.send(());
        }
        Ok(())
    }

    /// Must follow a plan: all that is due is running by then.
    async fn report_idle(&mut self) -> Result<(), JobError> {
        let read = self.follower.next_height().saturating_sub(1);
        if self.cache.are_being_read() || !self.idle.are_all_blocked(self.pool.len(), read) {
            return Ok(());
        }
        if self.follower.is_complete().await? {
            self.idle.notify();
        } else {
            self.follower.look_now();
        }
        Ok(())
    }

    async fn read(&mut self, block: Result<BlockView, ChainError>) {
        let new = self.follower.take(block).await;
        if new.is_partial {
            self.cache.invalidate_all();
        }
        let now = self.context.clock.now();
        self.context.accounts.payers().mark_stale(&new.blocks);
        self.rechecks.mark_due(&mut self.tracker, &new.blocks, now);
        let mut news = BlockNews {
            is_partial: new.is_partial,
            height: self.follower.next_height().saturating_sub(1),
            time: self.follower.last_time(),
            ..BlockNews::default()
        };
        for block in &new.blocks {
            if self.is_leading {
                batched_roll_ups::record(&self.context, &mut self.tracker, block).await;
            }
            let touched = touched(block);
            news.contracts.extend(touched.keys().cloned());
            self.cache.touch(touched);
            self.cache.invalidate_in_turn(block.height);
        }
        self.links.blocks_read(news);
        self.context.faults.reach(FaultPoint::BlockRead).await;
    }

    /// Handles all jobs that have ended. One block can end a thousand, and one planning round covers them all.
    async fn all_ended(&mut self, first: Ended) {
        self.ended(first).await;
        while let Some(ended) = self.pool.next_now() {
            self.ended(ended).await;
        }
    }

    async fn ended(&mut self, ended: Ended) {
        let Some(finished) = self.pool.conclude(ended).await else {
            return;
        };
        let key = finished.key;
        if matches!(key.kind, Kind::CarryBallots | Kind::RefuseBallots) {
            self.cache
                .touch_ballots(&key.group, ProposalId(key.subject));
        }
        if matches!(
            key.kind,
            Kind::SettleBooks | Kind::EndVenture | Kind::PayClaims
        ) {
            self.cache.recheck_timed_job(&key.group);
        }
        match finished.progress {
            None => self.tracker.forget(&key),
            Some(Progress::GivenUp { .. }) => {
                let height = self.follower.next_height();
                self.tracker.note(key, Progress::GivenUp { height });
            }
            Some(progress) => self.tracker.note(key, progress),
        }
    }

    fn apply_request(&mut self, request: OperatorRequest) {
        for key in request.retry {
            info!(%key, "retrying at the operator's request");
            self.tracker.forget(&key);
        }
        if let Some(from) = request.replay {
            info!(from, "rereading the chain at the operator's request");
            self.follower.read_again(from);
            self.cache.invalidate_all();
        }
    }

    /// Forgets completed jobs once the cache reflects them.
    fn forget_completed(&mut self) {
        let read = self.follower.next_height();
        let is_fresh = self.cache.is_fresh(self.context.clock.now());
        self.tracker.retain(|_, progress| match progress {
            Progress::Done { height } => !(is_fresh && height < read),
            Progress::Running
            | Progress::BackingOff { .. }
            | Progress::Stuck { .. }
            | Progress::GivenUp { .. } => true,
        });
    }
}
