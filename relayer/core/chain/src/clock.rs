//! An injectable clock and exponential backoff. Production code uses the system clock, and tests use a manual one.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use futures::future::BoxFuture;
use tokio::sync::watch;
use tracing::warn;

/// The first and longest delays while waiting for a node or a database.
const OUTAGE_BACKOFF: (Duration, Duration) = (Duration::from_millis(200), Duration::from_secs(30));

/// A source of time that can also sleep.
pub trait Clock: fmt::Debug + Send + Sync {
    /// Returns the current Unix time in seconds.
    fn now(&self) -> u64;

    /// Resolves when `duration` has passed on this clock.
    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()>;

    /// Waits at most `period` for the next round of a poll. Real clocks end all such waits at the same moments,
    /// so that an idle process wakes up once for all its polls.
    fn next_poll(&self, period: Duration) -> BoxFuture<'_, ()> {
        self.sleep(period)
    }

    /// If the site's own chain runs by this clock, returns how it is running and when it wasn't.
    fn uptime(&self) -> Uptime {
        Uptime::default()
    }
}

/// How a site's chain follows its clock.
#[derive(Debug, Clone, Default)]
pub struct Uptime {
    /// What the chain's time is doing now.
    pub pace: Pace,
    /// The periods without service, in Unix seconds, oldest first.
    pub outages: Arc<[Range<u64>]>,
    /// The periods in which the host had suspended a group.
    pub suspensions: Arc<Suspensions>,
    /// The site's time, in Unix seconds. While the chain catches up, this is ahead of its blocks.
    pub now: u64,
}

/// Each group's periods by its address, in Unix seconds, oldest first. One that hasn't ended lasts until `u64::MAX`.
pub type Suspensions = BTreeMap<String, Vec<Range<u64>>>;

impl Uptime {
    /// Whether every group has always been served, as it has on a chain that isn't a site's own.
    pub fn is_unbroken(&self) -> bool {
        self.outages.is_empty() && self.suspensions.is_empty()
    }

    /// Returns a group's suspensions up to now.
    pub fn suspensions_of(&self, group: &str) -> Vec<Range<u64>> {
        let periods = self.suspensions.get(group).into_iter().flatten();
        periods
            .map(|period| period.start..period.end.min(self.now))
            .collect()
    }

    /// Returns the periods in which a group's members couldn't act, oldest first. They don't overlap.
    pub fn outages_of(&self, group: &str) -> Vec<Range<u64>> {
        let mut periods = self.suspensions_of(group);
        periods.extend(self.outages.iter().cloned());
        periods.sort_by_key(|period| period.start);
        merged(periods)
    }
}

/// Joins the periods that overlap. They must be in order of their starts.
pub fn merged(periods: impl IntoIterator<Item = Range<u64>>) -> Vec<Range<u64>> {
    let mut all: Vec<Range<u64>> = Vec::new();
    for period in periods {
        match all.last_mut().filter(|last| period.start <= last.end) {
            Some(last) => last.end = last.end.max(period.end),
            None => all.push(period),
        }
    }
    all
}

/// What a chain's time is doing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Pace {
    /// It follows the clock.
    #[default]
    Running,
    /// No block is made, because the clock may be wrong.
    Paused,
    /// It steps through the deadlines that fell in an outage.
    CatchingUp,
}

impl Pace {
    /// Returns the reason why members can't act, if they can't.
    pub const fn refusal(self) -> Option<&'static str> {
        match self {
            Self::Running => None,
            Self::Paused => Some(
                "the site's clock may be wrong, so the site is paused until its host corrects or confirms the clock",
            ),
            Self::CatchingUp => Some("the site is catching up after it was down; try again soon"),
        }
    }
}

/// The operating system's wall clock, with Tokio's timer for sleeping.
#[derive(Debug, Clone, Copy, Default)]
pub struct SystemClock;

impl Clock for SystemClock {
    fn now(&self) -> u64 {
        // A clock that is set before 1970 reads as 0.
        SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .map_or(0, |since| since.as_secs())
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        Box::pin(tokio::time::sleep(duration))
    }

    fn next_poll(&self, period: Duration) -> BoxFuture<'_, ()> {
        static FIRST_POLL: LazyLock<Instant> = LazyLock::new(Instant::now);

        self.sleep(until_next_multiple(FIRST_POLL.elapsed(), period))
    }
}

/// Returns a whole `period` if `elapsed` is a multiple of it.
fn until_next_multiple(elapsed: Duration, period: Duration) -> Duration {
    let nanos = elapsed.as_nanos().checked_rem(period.as_nanos());
    let passed = nanos.and_then(|nanos| u64::try_from(nanos).ok());
    period.saturating_sub(Duration::from_nanos(passed.unwrap_or(0)))
}

/// A clock for tests that moves only when it is advanced. An eager clock advances itself on each sleep, so nothing
/// waits.
#[derive(Debug)]
pub struct ManualClock {
    now: watch::Sender<Duration>,
    eager: bool,
}

impl ManualClock {
    /// Creates a clock that stays at `seconds` until [`ManualClock::advance`] is called.
    pub fn at(seconds: u64) -> Self {
        Self {
            now: watch::Sender::new(Duration::from_secs(seconds)),
            eager: false,
        }
    }

    /// Creates a clock that starts at `seconds` and jumps forward by the duration of each sleep.
    pub fn eager(seconds: u64) -> Self {
        Self {
            eager: true,
            ..Self::at(seconds)
        }
    }

    /// Moves the clock forward and wakes the sleepers that are due.
    pub fn advance(&self, duration: Duration) {
        self.now
            .send_modify(|now| *now = now.saturating_add(duration));
    }

    /// Sets the time. It may move backwards, as a real clock can.
    pub fn set(&self, since_epoch: Duration) {
        self.now.send_replace(since_epoch);
    }

    /// Returns the time since the Unix epoch, with sub-second precision.
    pub fn elapsed(&self) -> Duration {
        *self.now.borrow()
    }
}

impl Clock for ManualClock {
    fn now(&self) -> u64 {
        self.elapsed().as_secs()
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if self.eager {
                self.advance(duration);
                // Let other tasks run, as a real sleep would.
                tokio::task::yield_now().await;
                return;
            }
            let until = self.elapsed().saturating_add(duration);
            // This fails only if the clock was dropped, which `&self` rules out.
            let _ = self.now.subscribe().wait_for(|now| *now >= until).await;
        })
    }
}

/// Exponential backoff: delays that double up to a maximum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Backoff {
    first: Duration,
    most: Duration,
    next: Duration,
}

impl Backoff {
    /// Creates a backoff that starts at `first` and doubles up to `most`.
    pub fn new(first: Duration, most: Duration) -> Self {
        Self {
            first: first.min(most),
            most,
            next: first.min(most),
        }
    }

    /// Returns the next delay, and doubles the one after it.
    pub fn step(&mut self) -> Duration {
        let now = self.next;
        self.next = now.saturating_mul(2).min(self.most);
        now
    }

    /// Starts again from the first delay. Call it after a success.
    pub fn reset(&mut self) {
        self.next = self.first;
    }
}

/// Repeats `attempt` with backoff for as long as it fails with a transient error, and logs that it waits for `service`.
///
/// # Errors
/// The first error that isn't transient.
pub async fn wait_for<T, E: fmt::Display, F: Future<Output = Result<T, E>>>(
    service: &str,
    clock: &dyn Clock,
    is_transient: impl Fn(&E) -> bool,
    attempt: impl Fn() -> F,
) -> Result<T, E> {
    let mut backoff = Backoff::new(OUTAGE_BACKOFF.0, OUTAGE_BACKOFF.1);
    loop {
        let wait = backoff.step();
        match attempt().await {
            Err(error) if is_transient(&error) => {
                warn!(%error, wait_ms = wait.as_millis(), "waiting for {service}");
            }
            result => return result,
        }
        clock.sleep(wait).await;
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    #[test]
    fn polls_end_on_multiples_of_their_period() {
        let millis = Duration::from_millis;
        for (elapsed, period, wait) in [
            (0, 1_000, 1_000),
            (2_300, 1_000, 700),
            (2_300, 5_000, 2_700),
            (5, 0, 0),
        ] {
            assert_eq!(
                until_next_multiple(millis(elapsed), millis(period)),
                millis(wait)
            );
        }
    }

    #[tokio::test]
    async fn a_sleeper_wakes_when_its_time_has_come_and_not_before() {
        let clock = Arc::new(ManualClock::at(100));
        let sleeper = tokio::spawn({
            let clock = Arc::clone(&clock);
            async move { clock.sleep(Duration::from_secs(10)).await }
        });
        tokio::task::yield_now().await;
        clock.advance(Duration::from_secs(9));
        tokio::task::yield_now().await;
        assert!(!sleeper.is_finished());
        clock.advance(Duration::from_secs(1));
        sleeper.await.unwrap();
        assert_eq!(clock.now(), 110);
    }

    #[tokio::test]
    async fn an_eager_clock_advances_instead_of_sleeping() {
        let clock = ManualClock::eager(5);
        clock.sleep(Duration::from_secs(3600)).await;
        assert_eq!(clock.now(), 3605);
    }

    #[test]
    fn backoff_doubles_up_to_its_limit_and_starts_over() {
        let mut backoff = Backoff::new(Duration::from_millis(100), Duration::from_millis(350));
        let steps: Vec<u128> = (0..4).map(|_| backoff.step().as_millis()).collect();
        assert_eq!(steps, [100, 200, 350, 350]);
        backoff.reset();
        assert_eq!(backoff.step(), Duration::from_millis(100));
    }
}
