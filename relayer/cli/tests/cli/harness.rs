//! The test harness, which runs the `folkmoot` binary and a chain as child processes.
//!
//! Start a chain with `Net::start`, and create a group with `Net::create_group`. Then run commands with `Net::json`,
//! `Net::text` or `Net::error`, whose first argument is the index of the funded account that signs. Use
//! `on_both_chains!` to run a test on wasmd too, and `program` for commands that need no chain.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::{Value, json};
use tempfile::TempDir;
pub use test_support::program::{CommandOutput, Daemon};
use test_support::program::{binary_or, command};

/// Returns a command for the binary, with a clean environment and `folder` as its working and home folder.
pub fn program(folder: &Path) -> Command {
    command(binary(), folder)
}

pub fn binary() -> PathBuf {
    binary_or(env!("CARGO_BIN_EXE_folkmoot"))
}

/// Asserts that `words` contains each of `parts`.
#[track_caller]
pub fn assert_has(words: &str, parts: &[&str]) {
    for part in parts {
        assert!(words.contains(part), "no {part:?} in\n{words}");
    }
}

/// A chain to run commands against. An embedded chain stops when this is dropped.
pub struct Net {
    pub folder: TempDir,
    pub started: Value,
    /// `None` for the shared wasmd network.
    daemon: Option<Daemon>,
}

/// The environment variable with the path of the network description that `scripts/suite-wasmd` writes.
const NETWORK: &str = "FOLKMOOT_NETWORK";
/// The environment variable with the path of the group contract's wasm, as stored on that network.
const WASM: &str = "FOLKMOOT_WASM";
/// The index of the first account on that network that no test has reserved.
static NEXT: AtomicUsize = AtomicUsize::new(0);

/// Defines each test twice: on the embedded chain, and on wasmd, where it is ignored by default.
///
/// An entry reads `test_name => function, accounts;`, where `accounts` is the number of wasmd accounts to reserve.
macro_rules! on_both_chains {
    ($($test:ident => $play:ident, $accounts:literal;)*) => {
        $(#[test]
        fn $test() {
            $play($crate::cli::harness::Net::start());
        })*

        mod wasmd {
            $(#[test]
            #[ignore = "needs wasmd: scripts/suite-wasmd"]
            fn $test() {
                super::$play($crate::cli::harness::Net::wasmd($accounts));
            })*
        }
    };
}
pub(crate) use on_both_chains;

impl Net {
    pub fn start() -> Self {
        Self::start_with(TempDir::new().unwrap(), &[])
    }

    pub fn start_with(folder: TempDir, arguments: &[&str]) -> Self {
        let mut command = program(folder.path());
        command
            .args(["localnet", "--port", "0", "--json"])
            .args(arguments);
        let (daemon, started) = Daemon::start(command);
        Self {
            folder,
            started,
            daemon: Some(daemon),
        }
    }

    /// Uses the running wasmd network, and reserves `count` accounts for this test.
    pub fn wasmd(count: usize) -> Self {
        let path = std::env::var(NETWORK).expect("run scripts/suite-wasmd");
        let network: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        let first = NEXT.fetch_add(count, Ordering::Relaxed);
        Self::of_network(&network, first..first + count)
    }

    /// Uses these accounts of a wasmd network, given its description.
    pub fn of_network(network: &Value, accounts: std::ops::Range<usize>) -> Self {
        let accounts: Vec<Value> = accounts
            .map(|index| {
                let mut account = network["accounts"][index].clone();
                account["mnemonic"] = network["mnemonic"].clone();
                account
            })
            .collect();
        Self {
            folder: TempDir::new().unwrap(),
            started: json!({ "rpc": network["nodes"][0]["rpc"], "accounts": accounts }),
            daemon: None,
        }
    }

    /// Returns the address of a funded account.
    pub fn address(&self, account: usize) -> String {
        self.started["accounts"][account]["address"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    /// Returns a command that connects to this chain and signs with a funded account.
    pub fn command(&self, account: usize) -> Command {
        let mut command = program(self.folder.path());
        let account = &self.started["accounts"][account];
        command
            .env("FOLKMOOT_NODE", self.started["rpc"].as_str().unwrap())
            .env("FOLKMOOT_MNEMONIC", account["mnemonic"].as_str().unwrap())
            .env("FOLKMOOT_MNEMONIC_PATH", account["path"].as_str().unwrap());
        if self.daemon.is_none() {
            command.env(WASM, std::env::var(WASM).unwrap());
        }
        command
    }

    pub fn run(&self, account: usize, arguments: &[&str]) -> CommandOutput {
        CommandOutput::of(&self.command(account).args(arguments).output().unwrap())
    }

    pub fn json(&self, account: usize, arguments: &[&str]) -> Value {
        let arguments = [arguments, &["--json"]].concat();
        self.run(account, &arguments).json()
    }

    pub fn text(&self, account: usize, arguments: &[&str]) -> String {
        self.run(account, arguments).text()
    }

    pub fn error(&self, account: usize, arguments: &[&str]) -> String {
        self.run(account, arguments).error()
    }

    /// Creates a group and returns its address. Each member is given as NAME=HOLDER.
    pub fn create_group(&self, name: &str, members: &[String], more: &[&str]) -> String {
        let mut arguments = vec!["group", "create", "--name", name];
        for member in members {
            arguments.extend(["--member", member]);
        }
        arguments.extend(more);
        self.json(0, &arguments)["address"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    /// Returns the group's treasury balance in its first denomination, or `"nothing"`.
    pub fn funds(&self, group: &str) -> String {
        let treasury = self.json(0, &["treasury", "show", group]);
        let balance = &treasury["sums"][0]["balance"]["amount"];
        balance.as_str().unwrap_or("nothing").to_owned()
    }

    /// Stops the chain and returns its folder.
    pub fn stop(self) -> TempDir {
        let Self { folder, daemon, .. } = self;
        daemon.unwrap().stop();
        folder
    }
}
