//! Runs today's site on a copy of a release's home folder, with a clock that continues from the recording.

use std::path::PathBuf;
use std::process::Output;
use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_daemon::config::Home;
use folkmoot_site::{ServeOptions, Settings, SiteHome};
use harness::http;
use harness::mailbox::Mailbox;
use harness::server::{Addresses, Server};
use harness::wait::{until_ok, until_ready};
use reqwest::{Method, RequestBuilder};
use serde_json::Value;
use tempfile::TempDir;
use test_support::effort::is_thorough;

use crate::installation::{RecordedClock, program, unpack};
use crate::release::Release;

/// In a command line, a word such as `@grocery` stands for that group of `facts.json`.
pub struct Hosted {
    pub release: Release,
    facts: Value,
    pub clock: Arc<RecordedClock>,
    /// Comes before `folder`, so that the site stops before its files are deleted.
    server: Option<Server>,
    folder: TempDir,
}

/// Returns the body of a successful response.
pub fn fetch(request: RequestBuilder) -> Result<String, String> {
    match http::block_on(http::send(request)) {
        (200..300, body) => Ok(body),
        (status, body) => Err(format!("{status}: {body}")),
    }
}

impl Hosted {
    /// Returns a stopped site for each release that could run one.
    pub fn all() -> Vec<Self> {
        let releases = Release::all_with("site").into_iter();
        releases.map(|release| Self::of(release, "site")).collect()
    }

    /// Returns the sites whose first start upgrades their contracts, newest first. Each is unpacked only when it is needed.
    pub fn with_older_contracts() -> impl Iterator<Item = Self> {
        let mut releases = Release::all_with("site");
        releases.retain(|release| !release.has_shipped(folkmoot_embedded::GROUP_WASM));
        assert!(!releases.is_empty(), "no release has older contracts");
        releases
            .into_iter()
            .rev()
            .map(|release| Self::of(release, "site"))
    }

    /// Returns one release's site, for a test of something that only that release stored.
    pub fn of_release(commit: &str) -> Self {
        Self::of(Release::named(commit), "site")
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

    pub fn has_group(&self, name: &str) -> bool {
        self.facts[name].is_string()
    }

    /// Keeps the site away from the address and the mail server of the recording.
    pub fn use_mailbox(&self, mailbox: &Mailbox) {
        let mut settings = Settings::read(&self.home()).unwrap();
        settings.public_url = None;
        settings.mail_server = Some(mailbox.url.clone());
        settings.write(&self.home()).unwrap();
    }

    pub fn start(&mut self) {
        let options = ServeOptions {
            trust_clock: true,
            ..ServeOptions::default()
        };
        let server = Server::in_process(&self.path("home"), options, self.clock.clone());
        until_ready(&server.addresses.admin);
        self.server = Some(server);
    }

    pub fn addresses(&self) -> &Addresses {
        &self.server.as_ref().unwrap().addresses
    }

    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        http::client().request(method, format!("{}{path}", self.addresses().api))
    }

    pub fn start_after_days(&mut self, days: u64) {
        self.clock = Arc::new(RecordedClock::at(self.clock.now() + days * 86_400));
        self.start();
    }

    pub fn stop(&mut self) {
        self.server = None;
    }

    /// Lets days pass while the site is up. In an outage, no vote or waiting period would decide anything.
    pub fn pass_days(&self, days: u64) {
        self.clock.skip_days(days);
        until_ready(&self.addresses().admin);
    }

    /// Like [`Self::pass_days`], and makes a block with the new time.
    pub fn skip_days(&self, days: u64) {
        self.pass_days(days);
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
        if !output.status.success() {
            return Err(format!(
                "{line}: {printed}{}",
                String::from_utf8_lossy(&output.stderr)
            ));
        }
        Ok(printed)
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
        until_ok(|| {
            let printed = self.attempt(line)?;
            printed
                .contains(part)
                .then_some(())
                .ok_or(format!("{line} lacks {part:?}: {printed}"))
        });
    }

    /// Replays the whole chain, and checks its state and any receipts.
    #[track_caller]
    pub fn assert_chain_verifies(&self, receipts: &str) {
        self.run("site export now.gz");
        self.run(format!("verify --chain now.gz {receipts}").trim_end());
    }

    /// Like [`Self::assert_chain_verifies`], but replays an earlier release's chain only in a thorough run.
    ///
    /// Interpreting old wasm takes seconds. Use this only where another test replays the same recording in every run.
    #[track_caller]
    pub fn assert_latest_chain_verifies(&self, receipts: &str) {
        if self.release.is_latest() || is_thorough() {
            self.assert_chain_verifies(receipts);
        }
    }

    #[track_caller]
    pub fn reaches(&self, group: &str, proposal: u64, status: &str) {
        until_ok(|| {
            let shown = self.json(&format!("group show {group} --proposal {proposal}"));
            (shown["proposal"]["status"] == status)
                .then_some(())
                .ok_or(shown.to_string())
        });
    }
}
