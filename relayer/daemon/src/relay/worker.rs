//! The scheduler: the engine's main loop, which reads blocks, refreshes groups, plans jobs and starts them.

use folkmoot_rules::{ProposalId, SeatId};
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_chain::{BlockReader, BlockView, ChainError, Client};
use folkmoot_plan::{Book, Duty, Key, Kind, Now, Progress, plan};
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;
use tracing::{debug, info, warn};

use super::at_work::{AtWork, Ended};
use super::idle::IdleWaiters;
use super::sight::{SetBack, Sight};
use super::stuck::Turns;
use super::touched::touched;
use super::undone::Undone;
use super::views::Views;
use super::wishes::{Wish, Wishes};
use super::{Porter, book, over};
use crate::duty::{Context, DutyError, Point};
use crate::peers::{Moment, Rota};

/// The longest gap that counts as the usual interval between blocks, in seconds.
const MAX_BLOCK_TIME: u64 = 10;
/// How many seconds of history a rollback is assumed to have lost, because the fork point is unknown.
const MAY_BE_LOST: u64 = 7 * 86_400;
/// The interval between planning rounds when nothing happens.
const PLAN_AGAIN: Duration = Duration::from_secs(5);
/// The first and longest delays while the node or the database is unavailable.
const WAITS: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(30));

/// A request to the scheduler.
pub(super) enum Command {
    /// Check for blocks and plan now.
    Nudge,
    /// Follow this group, or reload it.
    Follow(String),
    /// New ballots were stored.
    Ballots {
        group: String,
        proposal: ProposalId,
        /// The weights of the voters' seats.
        weights: Vec<(SeatId, u64)>,
    },
    /// Answer when all blocks are read and nothing is due.
    Settle(oneshot::Sender<()>),
    /// Answer when all blocks are read and every running task waits for the next block.
    Idle(oneshot::Sender<()>),
}

pub(super) struct Worker {
    context: Context,
    commands: mpsc::Receiver<Command>,
    sight: Sight,
    views: Views,
    book: Book,
    at_work: AtWork,
    rota: Rota,
    turns: Turns,
    wishes: Wishes,
    undone: Undone,
    waiters: Vec<oneshot::Sender<()>>,
    idle: IdleWaiters,
    trouble: Backoff,
    /// The last rollback for which receipts were reopened.
    reopened: Option<SetBack>,
}

impl Worker {
    pub(super) fn new(
        context: Context,
        reader: BlockReader<Client>,
        commands: mpsc::Receiver<Command>,
        wishes: Wishes,
        porter: &Porter,
    ) -> Self {
        Self {
            sight: Sight::new(context.clone(), reader),
            at_work: AtWork::new(context.clone()),
            rota: context.peers.rota(),
            idle: IdleWaiters::new(context.accounts.clone(), porter.running()),
            context,
            commands,
            views: Views::default(),
            book: Book::default(),
            turns: Turns::default(),
            wishes,
            undone: Undone::default(),
            waiters: Vec::new(),
            trouble: Backoff::new(WAITS.0, WAITS.1),
            reopened: None,
        }
    }

    /// Runs until `stop` is cancelled.
    pub(super) async fn run(mut self, stop: CancellationToken) -> Result<(), DutyError> {
        if stop.run_until_cancelled(self.begin()).await.is_none() {
            return Ok(());
        }
        let clock = Arc::clone(&self.context.clock);
        loop {
            let Some(worked) = stop.run_until_cancelled(self.work()).await else {
                break;
            };
            let wait = match worked {
                Ok(()) => PLAN_AGAIN,
                Err(error) => self.troubled(&error),
            };
            tokio::select! {
                biased;
                () = stop.cancelled() => break,
                wish = self.wishes.next(&self.book, self.sight.saved()) => self.grant(wish),
                Some(ended) = self.at_work.next() => self.all_ended(ended).await,
                // Blocks come before commands, because commands may never stop arriving.
                block = self.sight.next() => self.read(block).await,
                command = self.commands.recv() => match command {
                    Some(command) => self.obey_all(command),
                    None => break,
                },
                () = self.views.one_is_read() => {}
                () = self.idle.changed(), if !self.idle.is_empty() => {}
                () = clock.sleep(wait) => {}
            }
        }
        if let Err(error) = self.save().await {
            warn!(%error, "the cursor is not saved; blocks will be read again");
        }
        tokio::select! {
            () = self.at_work.farewell() => {}
            () = self.sight.read_on() => {}
        }
        Ok(())
    }

    fn troubled(&mut self, error: &DutyError) -> Duration {
        self.context.metrics.node_failures.inc();
        let wait = self.trouble.step();
        warn!(%error, wait_ms = wait.as_millis(), "trying again");
        wait
    }

    /// Recovers interrupted jobs, restores the cache, and follows the groups that this relayer signs for.
    async fn begin(&mut self) {
        let running = loop {
            match book::open(&self.context, &mut self.book).await {
                Ok(running) => break running,
                Err(error) => self.wait_out(&error.into()).await,
            }
        };
        while let Err(error) = self.wishes.look(&self.book, self.sight.saved()).await {
            self.wait_out(&error.into()).await;
        }
        for duty in running {
            if let Ok(key) = duty.key.parse::<Key>() {
                self.book.note(key.clone(), Progress::Running);
                self.at_work.find_out(duty, key);
            }
        }
        let goes_on = loop {
            match self.sight.begin().await {
                Ok(goes_on) => break goes_on,
                Err(error) => self.wait_out(&error).await,
            }
        };
        if goes_on && let Err(error) = self.views.recall(&self.context).await {
            warn!(%error, "what was known of the groups is read anew");
        }
        for group in self.context.accounts.operated() {
            self.views.follow(&group);
        }
        while let Err(error) = self.views.find_ballots(&self.context).await {
            self.wait_out(&error).await;
        }
    }

    async fn wait_out(&mut self, error: &DutyError) {
        let wait = self.troubled(error);
        self.context.clock.sleep(wait).await;
    }

    /// Handles a command and all others that are queued.
    fn obey_all(&mut self, first: Command) {
        self.obey(first);
        while let Ok(command) = self.commands.try_recv() {
            self.obey(command);
        }
    }

    fn obey(&mut self, command: Command) {
        match command {
            Command::Nudge => self.sight.look_now(),
            Command::Follow(group) => self.views.look_at(&group),
            Command::Ballots {
                group,
                proposal,
                weights,
            } => {
                self.views.learn_weights(&group, proposal, weights);
                self.views.touch_ballots(&group, proposal);
            }
            Command::Settle(waiter) => {
                self.sight.look_now();
                self.waiters.push(waiter);
            }
            Command::Idle(waiter) => {
                self.sight.look_now();
                self.idle.push(waiter);
            }
        }
    }

    /// Refreshes stale groups, plans with the state that could be read, and starts the jobs that are due.
    async fn work(&mut self) -> Result<(), DutyError> {
        if let Err(error) = self.sight.check().await {
            debug!(%error, "the chain can't be looked at");
        }
        if self.sight.is_anew() {
            self.views.start_over();
            self.book
                .retain(|_, progress| progress == Progress::Running);
        }
        if self.sight.is_to_read_groups(self.views.followed().len()) {
            self.views.look_at_all();
        }
        // Continue with whatever is possible without the database.
        let mut unwritten = self.save().await.err();
        match self.refresh().await? {
            Some(trouble) if trouble.is_of_the_store() => unwritten = Some(trouble),
            Some(trouble) => return Err(trouble),
            None => {}
        }
        self.beat();
        self.forget_the_done();
        let is_idle = self.plan().await? == 0;
        if let Some(unwritten) = unwritten {
            return Err(unwritten);
        }
        self.trouble.reset();
        if is_idle && !self.waiters.is_empty() {
            self.settle().await?;
        }
        if !self.idle.is_empty() {
            self.report_idle().await?;
        }
        Ok(())
    }

    /// Saves the cursor and the group cache.
    async fn save(&mut self) -> Result<(), DutyError> {
        // This must come first: once the cursor has moved, a restart can't detect the rollback.
        self.reopen_receipts().await?;
        let learnt = self.views.unsaved(&self.context);
        if self.sight.save(&learnt).await? {
            self.views.saved(learnt);
        }
        Ok(())
    }

    /// After a rollback, makes submitted ballots and orders pending again. Each is then found on chain or resubmitted.
    async fn reopen_receipts(&mut self) -> Result<(), DutyError> {
        let is_new = |set_back: &SetBack| self.reopened.as_ref() != Some(set_back);
        let Some(set_back) = self.sight.set_back().cloned().filter(is_new) else {
            return Ok(());
        };
        let time = self.sight.last_time();
        // A contract remembers a ballot permanently, but an order only until it expires.
        let since = time.saturating_sub(MAY_BE_LOST);
        let mut store = self.context.store.begin().await?;
        let ballots = store.ballots().set_back(set_back.to, since).await?;
        let orders = store.orders().set_back(set_back.to, time).await?;
        store.save().await?;
        info!(ballots, orders, "what was carried is looked for again");
        self.views.find_ballots(&self.context).await?;
        self.reopened = Some(set_back);
        Ok(())
    }

    /// Refreshes stale groups and newly discovered ones. Returns the cause if nothing could be read.
    async fn refresh(&mut self) -> Result<Option<DutyError>, DutyError> {
        let since = self.sight.moment().await?;
        let mut trouble = None;
        loop {
            let refreshed = self.views.refresh(&self.context, &self.book, since).await;
            trouble = trouble.or(refreshed.trouble);
            let found = refreshed.found.iter();
            if found.filter(|group| self.views.follow(group)).count() == 0 {
                return Ok(trouble);
            }
        }
    }

    fn beat(&self) {
        let next_height = self.sight.next_height();
        let (chain_time, followed) = (self.sight.last_time(), self.views.followed());
        let (unread, newer) = (self.views.unread(), self.views.newer());
        let trail = self.sight.trail().clone();
        let set_back = self.sight.set_back().cloned();
        let blindness = self.sight.blindness().map(str::to_owned);
        let is_complete = self.views.are_complete();
        let count = i64::try_from(unread.len()).unwrap_or(i64::MAX);
        self.context.metrics.groups_unread.set(count);
        self.context.pulse.beat(|now| {
            let blocks = next_height.saturating_sub(now.next_height);
            let passed = chain_time.saturating_sub(now.chain_time);
            if let Some(each) = passed.checked_div(blocks)
                && now.started
            {
                now.block_time = each.clamp(1, MAX_BLOCK_TIME);
            }
            now.next_height = next_height;
            now.chain_time = match now.set_back == set_back {
                true => now.chain_time.max(chain_time),
                // After a rollback, the chain's time can go backwards.
                false => chain_time,
            };
            now.trail = trail;
            now.set_back = set_back;
            now.blindness = blindness;
            now.followed = followed;
            now.unread = unread;
            now.newer = newer;
            now.started |= is_complete;
        });
    }

    /// Plans and starts jobs, and returns how many were started.
    async fn plan(&mut self) -> Result<usize, DutyError> {
        let clock = self.context.clock.now();
        let (chain, is_guess) = self.sight.time(clock).await?;
        let view = self.views.view(&self.context);
        let now = Now { chain, clock };
        let mut duties = plan(&view, &self.book, now);
        {
            let is_skipped = |duty: &Duty| self.wishes.skips(duty);
            duties.retain(|duty| !is_skipped(duty));
            self.undone
                .count(&self.context.metrics, &view, now, is_skipped);
        }
        over::close_all(
            &self.context,
            &mut self.book,
            view,
            &self.views.unread(),
            now,
        )
        .await;
        // Only a real block time can expire a ballot.
        duties.retain(|duty| !(is_guess && duty.kind() == Kind::RefuseBallots));
        let height = self.sight.next_height();
        duties = self.rota.keep(
            duties,
            self.context.client.chain_id(),
            Moment { height, clock },
        );
        duties = self.at_work.admit(duties);
        if duties.is_empty() {
            return Ok(0);
        }
        let taken = book::take_on(&self.context, &mut self.book, duties).await?;
        self.context.faults.reach(Point::Claimed).await;
        let set_going = taken.len();
        for taken in taken {
            self.at_work.set_going(taken);
        }
        Ok(set_going)
    }

    /// Answers the waiters if no job is running, nothing is stale and all blocks are read.
    async fn settle(&mut self) -> Result<(), DutyError> {
        let is_quiet = self.at_work.len() == 0 && self.views.is_fresh(self.context.clock.now());
        if !is_quiet {
            return Ok(());
        }
        if !self.sight.is_complete().await? {
            self.sight.look_now();
            return Ok(());
        }
        for waiter in self.waiters.drain(..) {
            // The caller may have given up.
            let _ = waiter.send(());
        }
        Ok(())
    }

    /// Must follow a plan: all that is due is running by then.
    async fn report_idle(&mut self) -> Result<(), DutyError> {
        let read = self.sight.next_height().saturating_sub(1);
        if self.views.are_being_read() || !self.idle.are_all_blocked(self.at_work.len(), read) {
            return Ok(());
        }
        match self.sight.is_complete().await? {
            true => self.idle.notify(),
            false => self.sight.look_now(),
        }
        Ok(())
    }

    async fn read(&mut self, block: Result<BlockView, ChainError>) {
        let news = self.sight.take(block).await;
        if news.is_partial {
            self.views.look_at_all();
        }
        let now = self.context.clock.now();
        self.context.accounts.payers().read(&news.blocks);
        self.turns.stir(&mut self.book, &news.blocks, now);
        for block in &news.blocks {
            self.views.touch(touched(block));
            self.views.look_at_one(block.height);
        }
        self.context.faults.reach(Point::BlockRead).await;
    }

    /// Handles all jobs that have ended. One block can end a thousand, and one planning round covers them all.
    async fn all_ended(&mut self, first: Ended) {
        self.ended(first).await;
        while let Some(ended) = self.at_work.next_now() {
            self.ended(ended).await;
        }
    }

    async fn ended(&mut self, ended: Ended) {
        let Some(finished) = self.at_work.conclude(ended).await else {
            return;
        };
        let key = finished.key;
        if matches!(key.kind, Kind::CarryBallots | Kind::RefuseBallots) {
            self.views
                .touch_ballots(&key.group, ProposalId(key.subject));
        }
        match finished.progress {
            None => self.book.forget(&key),
            Some(Progress::GivenUp { .. }) => {
                let height = self.sight.next_height();
                self.book.note(key, Progress::GivenUp { height });
            }
            Some(progress) => self.book.note(key, progress),
        }
    }

    fn grant(&mut self, wish: Wish) {
        for key in wish.retry {
            info!(%key, "to be tried again, as the operator asks");
            self.book.forget(&key);
        }
        if let Some(from) = wish.replay {
            info!(from, "reading the chain again, as the operator asks");
            self.sight.read_again(from);
            self.views.look_at_all();
        }
    }

    /// Forgets completed jobs once the cache reflects them.
    fn forget_the_done(&mut self) {
        let read = self.sight.next_height();
        let is_fresh = self.views.is_fresh(self.context.clock.now());
        self.book.retain(|_, progress| match progress {
            Progress::Done { height } => !(is_fresh && height < read),
            Progress::Running
            | Progress::BackingOff { .. }
            | Progress::Stuck { .. }
            | Progress::GivenUp { .. } => true,
        });
    }
}
