//! A site that runs in the test's own process, by a clock that the test sets.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Home;
use folkmoot_site::{Contracts, ServeOptions, Site, SiteHome};
use futures::future::BoxFuture;
use serde_json::{Value, json};
use tokio::sync::oneshot;

const DAY: i64 = 86_400;

/// The system's clock, plus a number of seconds.
#[derive(Debug, Default)]
struct Shifted(AtomicI64);

impl Clock for Shifted {
    fn now(&self) -> u64 {
        let shift = self.0.load(Ordering::SeqCst);
        SystemClock.now().saturating_add_signed(shift)
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        SystemClock.sleep(duration)
    }
}

/// A computer's clocks.
#[derive(Clone, Default)]
pub struct Computer {
    wall: Arc<Shifted>,
    since_boot: Arc<Shifted>,
}

impl Computer {
    /// A computer whose date is this many days from today.
    pub fn on_day(day: i64) -> Self {
        let computer = Self::default();
        computer.set_day(day);
        computer
    }

    pub fn set_day(&self, day: i64) {
        self.wall.0.store(day * DAY, Ordering::SeqCst);
    }

    pub fn sleep_for_days(&self, days: i64) {
        for clock in [&self.since_boot, &self.wall] {
            clock.0.fetch_add(days * DAY, Ordering::SeqCst);
        }
    }
}

/// Stops its site when it is dropped.
pub struct InProcess(Option<(oneshot::Sender<()>, JoinHandle<()>)>);

impl InProcess {
    /// Also returns the site's addresses, as `folkmoot serve --json` prints them.
    pub fn start(home: &Path, computer: &Computer) -> (Self, Value) {
        let home = SiteHome::new(Home::find(Some(home)).unwrap());
        let computer = computer.clone();
        let (ready, started) = oneshot::channel();
        let (stop, stopped) = oneshot::channel();
        let thread = std::thread::spawn(move || serve(home, computer, ready, stopped));
        (Self(Some((stop, thread))), started.blocking_recv().unwrap())
    }
}

impl Drop for InProcess {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.0.take() {
            drop(stop);
            assert!(thread.join().is_ok() || std::thread::panicking());
        }
    }
}

#[tokio::main(worker_threads = 2)]
async fn serve(
    home: SiteHome,
    computer: Computer,
    ready: oneshot::Sender<Value>,
    stopped: oneshot::Receiver<()>,
) {
    let contracts = Contracts {
        group: folkmoot_embedded::group_code(),
        ballot_box: folkmoot_embedded::ballot_box_code(),
        group_wasm: folkmoot_embedded::GROUP_WASM,
        ballot_box_wasm: folkmoot_embedded::BALLOT_BOX_WASM,
    };
    let mut options = ServeOptions::default();
    options.listen = Some(([127, 0, 0, 1], 0).into());
    options.since_boot = Some(computer.since_boot);
    let site = Site::start_with_clock(home, &options, &contracts, Some(computer.wall));
    let site = site.await.unwrap();
    let running = site.running();
    let addresses = json!({"rpc": format!("{}/rpc", running.api), "admin": running.admin});
    ready.send(addresses).unwrap();
    let stop = async { stopped.await.unwrap_or_default() };
    site.run(stop).await.unwrap();
}
