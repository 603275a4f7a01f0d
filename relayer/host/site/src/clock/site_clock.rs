//! The one clock by which a site's chain, relayer and web app run.

use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use folkmoot_chain::clock::{Clock, Pace, Suspensions, SystemClock, Uptime, merged};
use folkmoot_localnet::BlockTime;
use folkmoot_services::health::{Check, Checks};
use futures::future::BoxFuture;
use tracing::{error, info};

use super::files::ClockFiles;
use super::guard::{Doubt, Guard, MAX_JUMP};
use super::health;
use super::sources::{Reading, Sources};

const NANOS: u64 = 1_000_000_000;
/// The shortest time without a block that counts as an outage, in seconds.
const MIN_OUTAGE: u64 = 60;

/// Follows the wall clock while that is believed, and otherwise continues from the last time that was.
#[derive(Debug)]
pub(crate) struct SiteClock {
    sources: Sources,
    files: ClockFiles,
    /// Whether the wall clock is believed whatever it does.
    is_trusted: bool,
    state: Mutex<State>,
}

/// Times are in Unix seconds.
#[derive(Debug, Default)]
struct State {
    /// `None` until the chain has reported its last block.
    guard: Option<Guard>,
    last_block: u64,
    /// The time that blocks have while the chain catches up with the last outage.
    step: Option<u64>,
    /// Whether the chain is behind because a trusted clock was shifted while the site was up. That is no outage.
    is_shifted: bool,
    outages: Arc<[Range<u64>]>,
    suspensions: Arc<Suspensions>,
    wall: Duration,
    /// The believed time.
    now: u64,
}

impl State {
    fn doubt(&self) -> Option<Doubt> {
        self.guard.as_ref().and_then(Guard::doubt)
    }

    fn pace(&self) -> Pace {
        match (self.doubt(), self.step) {
            (Some(_), _) => Pace::Paused,
            (None, Some(_)) => Pace::CatchingUp,
            (None, None) => Pace::Running,
        }
    }

    /// Begins or extends an outage, if the chain is behind the believed time.
    fn notice_outage(&mut self) {
        let is_behind = self.now.saturating_sub(self.last_block) >= MIN_OUTAGE;
        if self.doubt().is_none() && (is_behind || self.step.is_some()) {
            self.step.get_or_insert(self.last_block);
            if !self.is_shifted {
                let gap = self.last_block..self.now;
                self.outages = merged(self.outages.iter().cloned().chain([gap])).into();
            }
        }
    }
}

impl SiteClock {
    pub(crate) fn new(sources: Sources, files: ClockFiles, is_trusted: bool) -> Arc<Self> {
        Arc::new(Self {
            sources,
            files,
            is_trusted,
            state: Mutex::default(),
        })
    }

    /// Adds the outages that the chain's file has recorded.
    pub(crate) fn remember(&self, recorded: Vec<Range<u64>>) {
        let mut state = self.lock();
        state.outages = merged(recorded.into_iter().chain(state.outages.iter().cloned())).into();
    }

    pub(crate) fn set_suspensions(&self, suspensions: Arc<Suspensions>) {
        self.lock().suspensions = suspensions;
    }

    pub(crate) fn report_to(self: &Arc<Self>, checks: &Checks) {
        let clock = Arc::clone(self);
        checks.watch(health::NAME, move || clock.check());
    }

    pub(super) fn check(&self) -> Check {
        let state = self.observe();
        match state.pace() {
            Pace::CatchingUp => health::catching_up(),
            _ => health::check(state.doubt(), state.wall.as_secs(), state.last_block),
        }
    }

    /// Believes the wall clock as it is now.
    pub(crate) fn confirm(&self) {
        let mut state = self.observe();
        let reading = self.read(&mut state);
        if let Some(guard) = state.guard.as_mut().filter(|guard| guard.doubt().is_some()) {
            guard.believe(reading);
            info!(now = reading.wall, "the clock was confirmed");
            self.record(None, None);
        }
    }

    /// Ends a pause if `folkmoot site confirm-clock` has been run during it.
    pub(super) fn take_confirmation(&self) {
        if self.uptime().pace == Pace::Paused && self.files.has_confirmation() {
            self.confirm();
        }
    }

    /// Ends a pause after a long gap once a time server confirms the clock, which may be a while after a boot.
    pub(super) async fn follow_time_server(self: &Arc<Self>) {
        if self.observe().doubt() != Some(Doubt::LongGap) {
            return;
        }
        let clock = Arc::clone(self);
        let asking = tokio::task::spawn_blocking(move || clock.sources.is_synchronised());
        if asking.await.unwrap_or(false) {
            self.confirm();
        }
    }

    /// Gives the following blocks this time, while the chain is catching up.
    pub(super) fn step_to(&self, time: u64) {
        let mut state = self.lock();
        state.step = state.step.map(|step| step.max(time));
    }

    /// Lets blocks follow the clock again. If the last one is still old, a new round of catching up begins.
    pub(super) fn finish_catching_up(&self) {
        let mut state = self.lock();
        state.step = None;
        state.is_shifted = false;
    }

    pub(super) fn block_time(&self, last_nanos: u64) -> Result<BlockTime, String> {
        let mut state = self.lock();
        if last_nanos > 0 {
            state.last_block = last_nanos / NANOS;
        } else {
            state.last_block = self.sources.wall().as_secs();
        }
        if state.guard.is_none() {
            self.start(&mut state);
        }
        self.update(&mut state);
        if let Some(reason) = state.doubt().and(Pace::Paused.refusal()) {
            return Err(reason.to_owned());
        }
        let time = state.step.map_or(state.wall, Duration::from_secs);
        state.last_block = state.last_block.max(time.as_secs());
        Ok(BlockTime {
            nanos: u64::try_from(time.as_nanos()).unwrap_or(u64::MAX),
            outage: state.step.and(state.outages.last().cloned()),
        })
    }

    fn start(&self, state: &mut State) {
        let now = self.read(state);
        let doubt = Doubt::at_start(now.wall, state.last_block, self.files.jumped_to());
        let doubt = doubt.filter(|_| !self.is_trusted && !self.files.confirms(now.wall));
        let doubt =
            doubt.filter(|doubt| *doubt != Doubt::LongGap || !self.sources.is_synchronised());
        state.guard = Some(Guard::start(now, state.last_block, doubt));
        self.record(doubt, None);
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn read(&self, state: &mut State) -> Reading {
        state.wall = self.sources.wall();
        Reading {
            wall: state.wall.as_secs(),
            since_boot: self.sources.since_boot(),
        }
    }

    fn observe(&self) -> MutexGuard<'_, State> {
        let mut state = self.lock();
        self.update(&mut state);
        state
    }

    fn update(&self, state: &mut State) {
        let now = self.read(state);
        let Some(guard) = &mut state.guard else {
            state.now = now.wall;
            return;
        };
        let before = guard.doubt();
        if self.is_trusted {
            state.is_shifted |= now.wall > guard.expected(now).saturating_add(MAX_JUMP);
            guard.believe(now);
        } else {
            guard.observe(now, state.last_block);
        }
        state.now = guard.expected(now);
        if guard.doubt() != before {
            self.record(guard.doubt(), (now.wall > state.now).then_some(now.wall));
        }
        state.notice_outage();
    }

    /// Notes that a pause has begun or ended. `ahead_at` is the wall clock's time, if that is later than expected.
    fn record(&self, doubt: Option<Doubt>, ahead_at: Option<u64>) {
        let written = match doubt {
            Some(Doubt::Jump) => self.files.record_pause(ahead_at),
            Some(Doubt::EarlierJump(time)) => self.files.record_pause(Some(time)),
            Some(Doubt::LongGap) => self.files.record_pause(None),
            None => self.files.clear(),
        };
        if let Err(error) = written {
            error!(%error, "can't record the clock's state");
        }
    }
}

impl Clock for SiteClock {
    fn now(&self) -> u64 {
        self.observe().now
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        match &self.sources.wall {
            Some(wall) => wall.sleep(duration),
            None => SystemClock.sleep(duration),
        }
    }

    fn next_poll(&self, period: Duration) -> BoxFuture<'_, ()> {
        match &self.sources.wall {
            Some(wall) => wall.next_poll(period),
            None => SystemClock.next_poll(period),
        }
    }

    fn uptime(&self) -> Uptime {
        let state = self.observe();
        Uptime {
            pace: state.pace(),
            outages: Arc::clone(&state.outages),
            suspensions: Arc::clone(&state.suspensions),
            now: state.now,
        }
    }
}
