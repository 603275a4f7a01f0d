//! Runs the `folkmoot` binary as a child process.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};

use serde_json::Value;

/// The environment variable with the absolute path of the binary to test or measure.
pub const BINARY: &str = "FOLKMOOT";
/// `scripts/coverage` needs the first. Without the others, a process on Windows has no sockets or temporary folder.
const KEPT_VARIABLES: [&str; 3] = ["LLVM_PROFILE_FILE", "SystemRoot", "TEMP"];

/// Returns the binary that an environment variable names, unless the variable is unset or empty.
pub fn named_by(variable: &str) -> Option<PathBuf> {
    let path = PathBuf::from(std::env::var_os(variable).filter(|path| !path.is_empty())?);
    assert!(
        path.is_absolute() && path.is_file(),
        "{variable} is {path:?}, expected the absolute path of a folkmoot binary"
    );
    Some(path)
}

/// Returns the binary that [`BINARY`] names, or else the one that Cargo built for the test.
pub fn binary_or(built: &str) -> PathBuf {
    named_by(BINARY).unwrap_or_else(|| built.into())
}

/// Returns a command with a clean environment, and with `folder` as its working and home folder.
pub fn command(binary: impl AsRef<Path>, folder: &Path) -> Command {
    let kept = KEPT_VARIABLES
        .iter()
        .filter_map(|name| Some((name, std::env::var_os(name)?)));
    let mut command = Command::new(std::path::absolute(binary).unwrap());
    command
        .current_dir(folder)
        .env_clear()
        .envs(kept)
        .env("TZ", "UTC")
        .env("FOLKMOOT_HOME", std::path::absolute(folder).unwrap())
        .stdin(Stdio::null());
    // Loading the system's certificates is slow, and tests call only their own servers.
    #[cfg(unix)]
    command.env("SSL_CERT_FILE", "/dev/null");
    command
}

/// The exit code and output of a finished command.
#[derive(Debug)]
#[expect(missing_docs, reason = "the fields' names say it all")]
pub struct CommandOutput {
    pub code: i32,
    pub stdout: String,
    pub stderr: String,
}

impl CommandOutput {
    /// Panics if a signal ended the command, or its output isn't UTF-8.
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
    pub fn start_until(command: Command, is_ready: impl FnMut(&Value) -> bool) -> (Self, Value) {
        Self::try_start(command, is_ready).expect("the process ended before it was ready")
    }

    /// Like [`Self::start_until`], but returns `None` if the process ends before it is ready.
    pub fn try_start(
        mut command: Command,
        is_ready: impl FnMut(&Value) -> bool,
    ) -> Option<(Self, Value)> {
        let mut daemon = Self(command.stdout(Stdio::piped()).spawn().unwrap());
        let started = daemon.read_until(is_ready)?;
        Some((daemon, started))
    }

    /// Starts a process that prints text, which goes to a file.
    pub fn start_with_log(mut command: Command, log: &Path) -> Self {
        let log = std::fs::File::create(log).unwrap();
        Self(command.stdout(log).spawn().unwrap())
    }

    fn read_until(&mut self, is_ready: impl FnMut(&Value) -> bool) -> Option<Value> {
        let lines = BufReader::new(self.0.stdout.as_mut().unwrap()).lines();
        let parse =
            |line: String| serde_json::from_str(&line).unwrap_or_else(|_| panic!("{line:?}"));
        lines.map(Result::unwrap).map(parse).find(is_ready)
    }

    /// Returns the operating system's ID of the process.
    pub fn id(&self) -> u32 {
        self.0.id()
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
