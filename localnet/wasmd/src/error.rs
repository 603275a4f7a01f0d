//! The crate's error type.

use std::io;
use std::path::PathBuf;

/// A network cannot be built, started or stopped.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A file or folder can't be accessed.
    #[error("{path}: {source}", path = path.display())]
    File {
        /// The file or folder.
        path: PathBuf,
        /// The error from the operating system.
        source: io::Error,
    },
    /// A file has invalid content.
    #[error("{path}: {reason}", path = path.display())]
    Content {
        /// The invalid file.
        path: PathBuf,
        /// What is wrong with it.
        reason: String,
    },
    /// A program can't be started.
    #[error("{program} can't be run: {source}")]
    Run {
        /// The program's path.
        program: String,
        /// The error from the operating system.
        source: io::Error,
    },
    /// A program exited with an error.
    #[error("{command} failed with {status}:\n{said}")]
    Failed {
        /// The command that was run.
        command: String,
        /// The exit status.
        status: String,
        /// The last lines of stderr.
        said: String,
    },
    /// `FOLKMOOT_WASMD` is neither a release nor a file.
    #[error("FOLKMOOT_WASMD is {choice}, which is no file and none of the releases {releases}", choice = choice.display())]
    Choice {
        /// The variable's value.
        choice: PathBuf,
        /// The supported releases, separated by commas.
        releases: String,
    },
    /// Go can't be run.
    #[error("building wasmd needs Go {needed} or newer and a C compiler: {reason}")]
    NoGo {
        /// The version that `go.mod` requires.
        needed: &'static str,
        /// The error from the operating system.
        reason: String,
    },
    /// A test account can't be derived.
    #[error("test account {path}: {reason}")]
    Account {
        /// The derivation path.
        path: String,
        /// The underlying error.
        reason: String,
    },
    /// No loopback port is free.
    #[error("no free port on loopback: {0}")]
    Port(io::Error),
    /// The number of validators is out of range.
    #[error("{0} validators asked for, 1 to 7 are possible")]
    Validators(usize),
    /// The folder contains other files.
    #[error("{path} is not empty and holds no network of ours: choose another folder", path = .0.display())]
    Foreign(PathBuf),
    /// The folder has a network of a different size.
    #[error("{home} has a network of {there} validators, {asked} are asked for: reset it first", home = home.display())]
    OtherSize {
        /// The network's folder.
        home: PathBuf,
        /// The existing number of validators.
        there: usize,
        /// The requested number of validators.
        asked: usize,
    },
    /// The folder has a chain from a different version of wasmd.
    #[error("{home} has a chain of wasmd {there}, {asked} is asked for: reset it first", home = home.display())]
    OtherVersion {
        /// The network's folder.
        home: PathBuf,
        /// The version that created the chain.
        there: String,
        /// The requested version.
        asked: String,
    },
    /// Another process has locked the folder.
    #[error("{path} is being started, stopped or reset by another process", path = .0.display())]
    Busy(PathBuf),
    /// The folder has no network.
    #[error("{path} has no network", path = .0.display())]
    Nothing(PathBuf),
    /// A node index is out of range.
    #[error("there is no node {index}, the network has {count}")]
    NoNode {
        /// The requested index.
        index: usize,
        /// The number of nodes.
        count: usize,
    },
    /// A node exited unexpectedly.
    #[error("node {index} ended by itself, the end of {log}:\n{tail}", log = log.display())]
    Ended {
        /// The node's index.
        index: usize,
        /// The path of its log file.
        log: PathBuf,
        /// The last lines of the log.
        tail: String,
    },
    /// Waiting for a node timed out.
    #[error("node {index} was not {state} after {seconds} s, the end of {log}:\n{tail}", log = log.display())]
    Late {
        /// The node's index.
        index: usize,
        /// The state that the node did not reach.
        state: &'static str,
        /// The timeout.
        seconds: u64,
        /// The path of its log file.
        log: PathBuf,
        /// The last lines of the log.
        tail: String,
    },
    /// A node gave no valid response.
    #[error("{url}: {reason}")]
    Answer {
        /// The URL that was requested.
        url: String,
        /// The underlying error.
        reason: String,
    },
    /// A process can't be signalled.
    #[error("process {pid} can't be ended: {source}")]
    Signal {
        /// The process id.
        pid: u32,
        /// The error from the operating system.
        source: io::Error,
    },
}

impl Error {
    /// Returns a function that attaches `path` to an I/O error.
    pub(crate) fn file(path: impl Into<PathBuf>) -> impl FnOnce(io::Error) -> Self {
        let path = path.into();
        move |source| Self::File { path, source }
    }

    pub(crate) fn content(path: impl Into<PathBuf>, reason: impl ToString) -> Self {
        Self::Content {
            path: path.into(),
            reason: reason.to_string(),
        }
    }
}
