//! Starts a whole site in a home folder, as `folkmoot serve` does.
//!
//! [`Server::start`] runs a binary. `Server::in_process` runs the site in the test's own process, so that the test can
//! set its clock.

#[cfg(feature = "site")]
mod in_process;

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use folkmoot_chain::{Client, Node};
use serde_json::Value;
use test_support::program::{self, Daemon};

use crate::http;

/// The arguments that start a site on free ports.
pub const SERVE: [&str; 4] = ["serve", "--json", "--listen", "127.0.0.1:0"];

/// A running site. Dropping it kills a child process, as a crash would, and stops a site in this process.
pub struct Server {
    pub addresses: Addresses,
    /// The line that `folkmoot serve --json` printed. It is null for a site in this process.
    pub started: Value,
    process: Option<Daemon>,
    #[cfg(feature = "site")]
    _thread: Option<in_process::SiteThread>,
}

#[derive(Clone, Default)]
pub struct Addresses {
    /// The address that members open, and for which passkeys sign.
    pub url: String,
    /// The web app and the REST API on loopback.
    pub api: String,
    /// Health checks and metrics.
    pub admin: String,
    /// The host's own RPC, which has no rate limit.
    pub node: String,
}

impl Addresses {
    /// Reads a running site's addresses, which can change with its settings.
    pub fn read(home: &Path) -> Self {
        let running = fs::read(home.join("running.json")).unwrap();
        let running: Value = serde_json::from_slice(&running).unwrap();
        let address = |name: &str| running[name].as_str().unwrap().to_owned();
        Self {
            url: address("url"),
            api: address("api"),
            admin: address("admin"),
            node: address("node"),
        }
    }
}

impl Server {
    /// Starts a binary's site, which logs to the file `log` in `home`.
    pub fn start(binary: &Path, home: &Path) -> Self {
        let mut command = program::command(binary, home);
        command.args(SERVE);
        Self::start_with(command, home, &home.join("log"))
    }

    /// Like [`Self::start`], for a command that has [`SERVE`] and flags or variables of its own.
    pub fn start_with(mut command: Command, home: &Path, log: &Path) -> Self {
        command.stderr(File::create(log).unwrap());
        let Some((process, started)) = Daemon::try_start(command, |_| true) else {
            let log = fs::read_to_string(log).unwrap();
            panic!("the site did not start:\n{log}");
        };
        Self {
            addresses: Addresses::read(home),
            started,
            process: Some(process),
            #[cfg(feature = "site")]
            _thread: None,
        }
    }

    /// Stops the site as a service manager would, and waits for a clean exit.
    pub fn stop(self) {
        if let Some(process) = self.process {
            process.stop();
        }
    }

    /// Returns the ID of the process that runs the site.
    pub fn pid(&self) -> u32 {
        let child = self.process.as_ref();
        child.map_or_else(std::process::id, Daemon::id)
    }

    pub async fn client(&self) -> Client {
        Client::connect(&self.addresses.node).await.unwrap()
    }

    /// Waits until the pages show every block that the chain has now. It has no timeout.
    pub async fn wait_for_journal(&self, pause: Duration) {
        let height = self.client().await.status().await.unwrap().height;
        while self.journal_height().await < height {
            tokio::time::sleep(pause).await;
        }
    }

    async fn journal_height(&self) -> u64 {
        let url = format!("{}/metrics", self.addresses.admin);
        let (_, metrics) = http::send(http::client().get(url)).await;
        let mut lines = metrics.lines();
        let height = lines.find_map(|line| line.strip_prefix("folkmoot_journal_height "));
        height.map_or(0, |height| height.parse().unwrap())
    }
}
