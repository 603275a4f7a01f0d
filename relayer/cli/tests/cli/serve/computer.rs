//! A computer whose clocks a test sets.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_site::ServeOptions;
use futures::future::BoxFuture;
use harness::server::Server;
use tokio::sync::Notify;

const DAY: i64 = 86_400;

/// The system's clock, plus a number of seconds.
#[derive(Debug, Default)]
struct Shifted {
    seconds: AtomicI64,
    minute_ended: Notify,
}

impl Clock for Shifted {
    fn now(&self) -> u64 {
        let shift = self.seconds.load(Ordering::SeqCst);
        SystemClock.now().saturating_add_signed(shift)
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            tokio::select! {
                () = SystemClock.sleep(duration) => {}
                () = self.minute_ended.notified(), if duration == Duration::from_secs(60) => {}
            }
        })
    }
}

/// A computer's clocks.
#[derive(Clone, Default)]
pub struct Computer {
    wall: Arc<Shifted>,
    since_boot: Arc<Shifted>,
    is_trusted: bool,
}

impl Computer {
    /// A computer whose date is this many days from today.
    pub fn on_day(day: i64) -> Self {
        let computer = Self::default();
        computer.set_day(day);
        computer
    }

    /// Like [`Self::on_day`], but the days that [`Self::set_day`] skips pass for a running site without an outage.
    pub fn trusted_on_day(day: i64) -> Self {
        Self {
            is_trusted: true,
            ..Self::on_day(day)
        }
    }

    pub fn set_day(&self, day: i64) {
        self.wall.seconds.store(day * DAY, Ordering::SeqCst);
    }

    /// Ends every running sleep of one minute, which is the interval between rounds of mail.
    pub fn end_minute(&self) {
        self.wall.minute_ended.notify_waiters();
    }

    pub fn sleep_for_days(&self, days: i64) {
        for clock in [&self.since_boot, &self.wall] {
            clock.seconds.fetch_add(days * DAY, Ordering::SeqCst);
        }
    }

    /// Starts a site in the test's own process, by these clocks.
    pub fn serve(&self, home: &Path) -> Server {
        let Self {
            wall, since_boot, ..
        } = self.clone();
        let options = ServeOptions {
            since_boot: Some(since_boot),
            trust_clock: self.is_trusted,
            ..ServeOptions::default()
        };
        Server::in_process(home, options, wall)
    }
}
