//! The test harness, which runs the `folkmoot` binary and a chain as child processes.
//!
//! Start a chain with `Net::start`, and create a group with `Net::create_group`. Then run commands with `Net::json`,
//! `Net::text` or `Net::error`, whose first argument is the index of the funded account that signs. Use
//! `on_both_chains!` to run a test on wasmd too, and `program` for commands that need no chain.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::{Value, json};
use tempfile::TempDir;

const PROGRAM: &str = env!("CARGO_BIN_EXE_folkmoot");
/// `scripts/coverage` needs the first. Without the others, a process on Windows has no sockets or temporary folder.
const KEPT_VARIABLES: [&str; 3] = ["LLVM_PROFILE_FILE", "SystemRoot", "TEMP"];

/// Returns a command for the binary, with a clean environment and `folder` as its working and home folder.
pub fn program(folder: &Path) -> Command {
    let mut command = Command::new(PROGRAM);
    command
        .current_dir(folder)
        .env_clear()
        .envs(
            KEPT_VARIABLES
                .iter()
                .filter_map(|name| Some((name, std::env::var_os(name)?))),
        )
        .env("TZ", "UTC")
        .env("FOLKMOOT_HOME", folder)
        .stdin(Stdio::null());
    command
}

/// Asserts that `words` contains each of `parts`.
#[track_caller]
pub fn assert_has(words: &str, parts: &[&str]) {
    for part in parts {
        assert!(words.contains(part), "no {part:?} in\n{words}");
    }
}

/// The exit code and output of a finished command.
#[derive(Debug)]
pub struct CommandOutput {
    pub code: i32,
    pub stdout: String,
    pub stderr: String,
}

impl CommandOutput {
    pub fn of(output: &Output) -> Self {
        let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
        Self {
            code: output.status.code().unwrap(),
            stdout: text(&output.stdout),
            stderr: text(&output.stderr),
        }
    }

    /// Asserts success, and parses stdout, which must be a single line of JSON.
    pub fn json(&self) -> Value {
        assert_eq!(self.code, 0, "{self:?}");
        assert_eq!(self.stdout.lines().count(), 1, "{self:?}");
        serde_json::from_str(&self.stdout).unwrap()
    }

    /// Asserts success, and returns stdout.
    pub fn text(self) -> String {
        assert_eq!(self.code, 0, "{self:?}");
        self.stdout
    }

    /// Asserts failure with nothing on stdout, and returns stderr.
    pub fn error(self) -> String {
        assert_eq!(self.code, 1, "{self:?}");
        assert_eq!(self.stdout, "", "{self:?}");
        self.stderr
    }
}

/// A long-running child process, which is killed when dropped.
pub struct Daemon(Child);

impl Daemon {
    /// Starts the process, and waits for the line of JSON that it prints once it is ready.
    pub fn start(command: Command) -> (Self, Value) {
        Self::start_until(command, |_| true)
    }

    /// Like [`Self::start`], for a process that prints other lines of JSON first.
    pub fn start_until(mut command: Command, is_ready: impl Fn(&Value) -> bool) -> (Self, Value) {
        let mut daemon = Self(command.stdout(Stdio::piped()).spawn().unwrap());
        let lines = BufReader::new(daemon.0.stdout.take().unwrap()).lines();
        let parse =
            |line: String| serde_json::from_str(&line).unwrap_or_else(|_| panic!("{line:?}"));
        let started = lines.map(Result::unwrap).map(parse).find(is_ready);
        (
            daemon,
            started.expect("the process ended before it was ready"),
        )
    }

    /// Sends SIGTERM, as a service manager does, and waits for a clean exit.
    ///
    /// Windows has no such signal, so there the process is killed.
    pub fn stop(mut self) {
        if cfg!(windows) {
            return;
        }
        let pid = self.0.id().to_string();
        let signalled = Command::new("kill").args(["-TERM", &pid]).status().unwrap();
        assert!(signalled.success());
        let ended = self.0.wait().unwrap();
        assert!(ended.success(), "{ended}");
    }
}

impl Drop for Daemon {
    fn drop(&mut self) {
        // The process may have exited already.
        drop(self.0.kill());
        drop(self.0.wait());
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
