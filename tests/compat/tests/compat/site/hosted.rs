//! Runs today's site on a copy of a release's home folder, with a clock that continues from the recording.

use std::path::PathBuf;
use std::process::Output;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use folkmoot_chain::clock::Clock;
use folkmoot_daemon::config::Home;
use folkmoot_site::{Contracts, ServeOptions, Site, SiteHome};
use serde_json::Value;
use sha2::{Digest, Sha256};
use tempfile::TempDir;
use tokio::sync::oneshot;

use crate::installation::{RecordedClock, program, unpack};
use crate::release::Release;

const PATIENCE: Duration = Duration::from_secs(120);

/// In a command line, a word such as `@grocery` stands for that group of `facts.json`.
pub struct Hosted {
    pub release: Release,
    facts: Value,
    pub clock: Arc<RecordedClock>,
    server: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
    folder: TempDir,
}

/// Polls until `look` succeeds, and panics with its last error if it never does.
#[track_caller]
pub fn eventually<T>(mut look: impl FnMut() -> Result<T, String>) -> T {
    let started = Instant::now();
    loop {
        match look() {
            Ok(found) => return found,
            Err(reason) => assert!(started.elapsed() < PATIENCE, "{reason}"),
        }
        std::thread::sleep(Duration::from_millis(300));
    }
}

impl Hosted {
    /// Returns a stopped site for each release that could run one.
    pub fn all() -> Vec<Self> {
        let releases = Release::all()
            .into_iter()
            .filter(|release| release.has("site"));
        let sites: Vec<Self> = releases.map(|release| Self::of(release, "site")).collect();
        assert!(!sites.is_empty(), "no site is recorded");
        sites
    }

    /// Returns the sites whose first start upgrades their contracts.
    pub fn with_older_contracts() -> Vec<Self> {
        let current = hex::encode(Sha256::digest(folkmoot_embedded::GROUP_WASM));
        let mut sites = Self::all();
        sites.retain(|Self { release, .. }| {
            !release.has("wasm.sha256") || !release.text("wasm.sha256").contains(&current)
        });
        sites
    }

    /// Returns one release's site, for a test of something that only that release stored.
    pub fn of_release(commit: &str) -> Self {
        let release = Release::all()
            .into_iter()
            .find(|release| release.commit == commit);
        Self::of(release.unwrap(), "site")
    }

    pub fn of(release: Release, source: &str) -> Self {
        let facts: Value =
            serde_json::from_str(&release.text(&format!("{source}/facts.json"))).unwrap();
        let folder = unpack(&release, source);
        std::fs::write(
            folder.path().join("home/relay.toml"),
            "max_requests_per_minute = 10000\n",
        )
        .unwrap();
        Self {
            clock: Arc::new(RecordedClock::at(facts["time"].as_u64().unwrap() + 1)),
            server: None,
            release,
            facts,
            folder,
        }
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn read(&self, name: &str) -> String {
        let text = std::fs::read_to_string(self.path(name)).unwrap();
        assert!(!text.trim().is_empty(), "{name} is empty");
        text.trim().to_owned()
    }

    pub fn home(&self) -> SiteHome {
        SiteHome::new(Home::find(Some(&self.path("home"))).unwrap())
    }

    pub fn group(&self, name: &str) -> &str {
        self.facts[name].as_str().unwrap()
    }

    pub fn start(&mut self) {
        let (stop, stopped) = oneshot::channel();
        let (ready, is_ready) = std::sync::mpsc::channel();
        let home = self.home();
        let clock = Arc::clone(&self.clock);
        let thread = std::thread::Builder::new().stack_size(16 << 20);
        let thread = thread
            .spawn(move || serve(home, clock, ready, stopped))
            .unwrap();
        is_ready.recv().unwrap();
        self.server = Some((stop, thread));
        let admin = self.home().running().unwrap().admin;
        eventually(|| check_ready(&admin));
    }

    pub fn start_after_days(&mut self, days: u64) {
        self.clock = Arc::new(RecordedClock::at(self.clock.now() + days * 86_400));
        self.start();
    }

    pub fn stop(&mut self) {
        if let Some((stop, thread)) = self.server.take() {
            drop(stop);
            assert!(thread.join().is_ok() || std::thread::panicking());
        }
    }

    /// Restarts the site later, and makes a block with the new time.
    pub fn skip_days(&mut self, days: u64) {
        self.stop();
        self.start_after_days(days);
        self.run("site issue @trio 1ustake");
    }

    fn output(&self, line: &str) -> Output {
        let words = line
            .split(' ')
            .map(|word| word.strip_prefix('@').map_or(word, |name| self.group(name)));
        let mut command = program(&self.path("home"));
        command
            .current_dir(self.folder.path())
            .args(words)
            .output()
            .unwrap()
    }

    /// Returns a command's output, or everything that it printed if it failed.
    pub fn attempt(&self, line: &str) -> Result<String, String> {
        let output = self.output(line);
        let printed = String::from_utf8(output.stdout).unwrap();
        match output.status.success() {
            true => Ok(printed),
            false => Err(format!(
                "{line}: {printed}{}",
                String::from_utf8_lossy(&output.stderr)
            )),
        }
    }

    #[track_caller]
    pub fn run(&self, line: &str) -> String {
        self.attempt(line).unwrap()
    }

    #[track_caller]
    pub fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.run(&format!("{line} --json"))).unwrap()
    }

    /// Waits until a command prints `part`.
    #[track_caller]
    pub fn shows(&self, line: &str, part: &str) {
        eventually(|| {
            let printed = self.attempt(line)?;
            printed
                .contains(part)
                .then_some(())
                .ok_or(format!("{line} lacks {part:?}: {printed}"))
        });
    }

    #[track_caller]
    pub fn reaches(&self, group: &str, proposal: u64, status: &str) {
        eventually(|| {
            let shown = self.json(&format!("group show {group} --proposal {proposal}"));
            (shown["proposal"]["status"] == status)
                .then_some(())
                .ok_or(shown.to_string())
        });
    }
}

impl Drop for Hosted {
    fn drop(&mut self) {
        self.stop();
    }
}

#[tokio::main(worker_threads = 2)]
async fn serve(
    home: SiteHome,
    clock: Arc<RecordedClock>,
    ready: std::sync::mpsc::Sender<()>,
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
    options.trust_clock = true;
    let site = Site::start_with_clock(home, &options, &contracts, Some(clock))
        .await
        .unwrap();
    ready.send(()).unwrap();
    site.run(async { stopped.await.unwrap_or_default() })
        .await
        .unwrap();
}

#[tokio::main(flavor = "current_thread")]
async fn check_ready(admin: &str) -> Result<(), String> {
    let page = crate::browser::Browser::new(admin.to_owned())
        .open("/readyz")
        .await;
    (page.status == 200).then_some(()).ok_or(page.body)
}
