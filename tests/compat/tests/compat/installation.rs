//! Starts today's chain and relayer on a copy of the home folder that a release left behind.
//!
//! Both run in this process, because their clocks must continue from the day of the recording: otherwise proposals, orders and
//! receipts would expire as the fixtures age.

use std::path::Path;
use std::process::{Command, Output};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::Keystore;
use folkmoot_daemon::config::{Config, Home};
use folkmoot_daemon::relay::{self, Relay};
use folkmoot_localnet::Handle;
use futures::future::BoxFuture;
use serde_json::json;
use tempfile::TempDir;
use tokio::sync::Notify;

use crate::release::Release;

const PASSPHRASE: &str = "only for fixtures";
/// The relayer's URL during the recording: as it listened, and as `public_url` spells it.
const RECORDED_URL: (&str, &str) = ("http://127.0.0.1:18080", "http://localhost:18080");

pub struct Installation {
    pub relay: Relay,
    pub keystore: Keystore,
    chain: Handle,
    home: TempDir,
}

/// Runs at normal speed from the time of the recording.
#[derive(Debug)]
pub struct RecordedClock {
    start: AtomicU64,
    since: Instant,
    minute_ended: Notify,
}

impl RecordedClock {
    pub fn at(start: u64) -> Self {
        Self {
            start: AtomicU64::new(start),
            since: Instant::now(),
            minute_ended: Notify::new(),
        }
    }

    pub fn skip_days(&self, days: u64) {
        self.start.fetch_add(days * 86_400, Ordering::SeqCst);
    }

    /// Ends every running sleep of one minute, which is the interval between rounds of mail.
    pub fn end_minute(&self) {
        self.minute_ended.notify_waiters();
    }
}

impl Clock for RecordedClock {
    fn now(&self) -> u64 {
        self.start.load(Ordering::SeqCst) + self.since.elapsed().as_secs()
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        let sleep = SystemClock.sleep(duration);
        Box::pin(async move {
            tokio::select! {
                () = sleep => {}
                () = self.minute_ended.notified(), if duration == Duration::from_secs(60) => {}
            }
        })
    }
}

/// Today's command line, which sees nothing of the test's environment.
pub fn program(home: &Path) -> Command {
    test_support::program::command(env!("CARGO_BIN_EXE_folkmoot-under-test"), home)
}

/// Copies one of a release's folders to a temporary one.
pub fn unpack(release: &Release, source: &str) -> TempDir {
    let home = tempfile::tempdir().unwrap();
    for file in release.files(source) {
        let path = home
            .path()
            .join(Path::new(&file).strip_prefix(source).unwrap());
        let folder = path.parent().unwrap();
        std::fs::create_dir_all(folder).unwrap();
        std::fs::write(&path, release.bytes(&file)).unwrap();
        // Git doesn't keep the permissions that the keystore requires.
        #[cfg(unix)]
        for (path, mode) in [(folder, 0o700), (&path, 0o600)] {
            std::fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(mode))
                .unwrap();
        }
    }
    home
}

impl Installation {
    pub async fn start(release: &Release) -> Self {
        let home = unpack(release, "home");
        Self::open(home, ".", PASSPHRASE, release.recorded_at()).await
    }

    /// Starts the relayer that `deploy` made in the folder `relayer`.
    pub async fn of_deployment(release: &Release) -> Self {
        let home = unpack(release, "relayer");
        let passphrase = release.text("relayer/relayer/passphrase");
        let start = release.text("relayer/time.txt").trim().parse().unwrap();
        Self::open(home, "relayer", passphrase.trim(), start).await
    }

    async fn open(home: TempDir, relayer_folder: &str, passphrase: &str, start: u64) -> Self {
        let chain = folkmoot_localnet::Config {
            state: Some(home.path().join("chain.json")),
            clock: folkmoot_localnet::Clock::Manual {
                start,
                step_millis: 100,
            },
            accounts: 3,
            codes: vec![folkmoot_embedded::group_code()],
            upgrade: Some(folkmoot_embedded::upgrade_state),
            ..Default::default()
        };
        let chain = folkmoot_localnet::spawn(chain).await.unwrap();
        // Mine blocks as `record` does, so that the transaction that was in the mempool times out.
        let mine = json!({ "jsonrpc": "2.0", "id": 1, "method": "folkmoot_mine", "params": { "blocks": 25 } });
        let mined = chain.caller().unwrap().answer(mine).await.unwrap();
        assert!(mined.get("error").is_none(), "{mined}");

        let mut config = Config::read(
            None,
            &Home::find(Some(&home.path().join(relayer_folder))).unwrap(),
        )
        .unwrap();
        config.nodes = vec![chain.rpc_url()];
        config.listen.set_port(0);
        config.admin_listen.set_port(0);
        let keystore = Keystore::open(&config.keystore, passphrase.into()).unwrap();
        let signers = config.signers(&keystore).unwrap();
        let clock = Arc::new(RecordedClock::at(start));
        let relay = relay::start(&config, signers, relay::Environment::new(clock))
            .await
            .unwrap();
        Self {
            relay,
            keystore,
            chain,
            home,
        }
    }

    pub async fn settle(&self) {
        self.relay.settle().await.unwrap();
        self.relay.refresh_pages().await.unwrap();
    }

    /// Runs today's command line in the home folder, with `--json`.
    pub fn run(&self, arguments: &[String]) -> Output {
        let (node, admin) = (self.chain.rpc_url(), self.relay.admin_url());
        program(self.home.path())
            .args(
                arguments
                    .iter()
                    .map(|one| one.replace(RECORDED_URL.0, RECORDED_URL.1)),
            )
            .arg("--json")
            .env("FOLKMOOT_PASSPHRASE", PASSPHRASE)
            .env("FOLKMOOT_NODES", format!("[{node:?}]"))
            .env("FOLKMOOT_NODE", node)
            .env("FOLKMOOT_ADMIN_LISTEN", admin.trim_start_matches("http://"))
            // The commons' log names the public URL, so that can't change. Requests for it go to the port that is really in use.
            .env("HTTP_PROXY", self.relay.api_url())
            .env("NO_PROXY", "127.0.0.1")
            .output()
            .unwrap()
    }

    pub async fn stop(self) {
        self.relay.stop().await.unwrap();
        self.chain.shutdown().await.unwrap();
    }
}
