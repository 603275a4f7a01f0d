//! Runs a site on a thread of the test's own process.

use std::path::Path;
use std::sync::{Arc, mpsc};
use std::thread::{self, JoinHandle};

use folkmoot_chain::clock::Clock;
use folkmoot_daemon::config::Home;
use folkmoot_site::{Contracts, ServeOptions, Site, SiteHome};
use serde_json::Value;
use tokio::sync::oneshot;

use super::{Addresses, Server};

/// The stack that the binary gives its main thread.
const STACK_BYTES: usize = 16 * 1024 * 1024;

/// Stops its site when it is dropped.
pub(super) struct SiteThread(Option<(oneshot::Sender<()>, JoinHandle<()>)>);

impl Server {
    /// Starts a site that goes by `clock`. It listens on a free port, unless the options name one.
    pub fn in_process(home: &Path, mut options: ServeOptions, clock: Arc<dyn Clock>) -> Self {
        options.listen.get_or_insert(([127, 0, 0, 1], 0).into());
        let site_home = SiteHome::new(Home::find(Some(home)).unwrap());
        let (start, started) = mpsc::channel();
        let (stop, stopped) = oneshot::channel();
        let thread = thread::Builder::new()
            .stack_size(STACK_BYTES)
            .spawn(move || serve(site_home, options, clock, start, stopped))
            .unwrap();
        started.recv().expect("the site did not start");
        Self {
            addresses: Addresses::read(home),
            started: Value::Null,
            process: None,
            _thread: Some(SiteThread(Some((stop, thread)))),
        }
    }
}

impl Drop for SiteThread {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.0.take() {
            drop(stop);
            assert!(thread.join().is_ok() || thread::panicking());
        }
    }
}

#[tokio::main(worker_threads = 2)]
async fn serve(
    home: SiteHome,
    options: ServeOptions,
    clock: Arc<dyn Clock>,
    start: mpsc::Sender<()>,
    stopped: oneshot::Receiver<()>,
) {
    let contracts = Contracts {
        group: folkmoot_embedded::group_code(),
        ballot_box: folkmoot_embedded::ballot_box_code(),
        group_wasm: folkmoot_embedded::GROUP_WASM,
        ballot_box_wasm: folkmoot_embedded::BALLOT_BOX_WASM,
    };
    let site = Site::start_with_clock(home, &options, &contracts, Some(clock));
    let site = site.await.unwrap();
    start.send(()).unwrap();
    let stop = async { stopped.await.unwrap_or_default() };
    site.run(stop).await.unwrap();
}
