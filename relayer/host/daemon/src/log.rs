//! Logging to stderr, as text or JSON. Stdout is reserved for a command's output.

use std::io::{IsTerminal, Write};
use std::str::FromStr;
use std::sync::atomic::{AtomicBool, Ordering};

pub use folkmoot_database::internal::STATEMENT_LOG;
use folkmoot_database::internal::log_statements;
use thiserror::Error;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer};

use crate::traces::Traces;

static IS_STOPPED: AtomicBool = AtomicBool::new(false);

/// The format of log lines.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum LogFormat {
    /// One line of text for each entry.
    #[default]
    Text,
    /// One JSON object for each line.
    Json,
}

/// Why logging can't be set up.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum LogError {
    /// The format is unknown.
    #[error("log format {0} is unknown: use text or json")]
    Format(String),
    /// The filter can't be parsed.
    #[error("log filter {filter} can't be read: {reason}")]
    Filter {
        /// The filter as given.
        filter: String,
        /// The parse error.
        reason: String,
    },
    /// Logging has already been started.
    #[error("logging has already been started")]
    Started,
}

impl FromStr for LogFormat {
    type Err = LogError;

    fn from_str(text: &str) -> Result<Self, LogError> {
        match text {
            "text" => Ok(Self::Text),
            "json" => Ok(Self::Json),
            other => Err(LogError::Format(other.to_owned())),
        }
    }
}

/// Parses a filter such as `info,folkmoot=debug`.
pub fn filter(text: &str) -> Result<EnvFilter, LogError> {
    EnvFilter::builder()
        .parse(text)
        .map_err(|error| LogError::Filter {
            filter: text.to_owned(),
            reason: error.to_string(),
        })
}

/// Starts logging for this process, and exports spans if `traces` is given. Call it once.
pub fn start(
    format: LogFormat,
    filter: EnvFilter,
    traces: Option<&Traces>,
) -> Result<(), LogError> {
    // A plain `debug` must not bury the log in SQL.
    if filter.to_string().contains(STATEMENT_LOG) {
        log_statements();
    }
    let log = tracing_subscriber::fmt::layer()
        .with_ansi(std::io::stderr().is_terminal())
        .with_writer(|| OneLine(std::io::stderr()));
    let log = match format {
        LogFormat::Text => log.boxed(),
        LogFormat::Json => log.json().flatten_event(true).boxed(),
    };
    tracing_subscriber::registry()
        .with(log.with_filter(filter))
        .with(traces.map(Traces::layer))
        .try_init()
        .map_err(|_| LogError::Started)
}

/// Discards all further log entries.
pub fn stop() {
    IS_STOPPED.store(true, Ordering::SeqCst);
}

/// Public for the tests.
///
/// Escapes line breaks within an entry, so that text from a chain or a member can't forge a log line. Each write is one
/// entry.
pub struct OneLine<W>(pub W);

impl<W: Write> Write for OneLine<W> {
    fn write(&mut self, entry: &[u8]) -> std::io::Result<usize> {
        if IS_STOPPED.load(Ordering::SeqCst) {
            return Ok(entry.len());
        }
        let end = entry.strip_suffix(b"\n").map_or(entry.len(), <[u8]>::len);
        let (said, last) = entry.split_at(end);
        for (position, line) in said.split(|byte| matches!(byte, b'\n' | b'\r')).enumerate() {
            if position > 0 {
                self.0.write_all(b"\\n")?;
            }
            self.0.write_all(line)?;
        }
        self.0.write_all(last)?;
        Ok(entry.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        self.0.flush()
    }
}
