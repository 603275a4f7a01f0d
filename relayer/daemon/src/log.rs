//! Logging to stderr, as text or JSON. Stdout is reserved for a command's output.

mod moved_modules;

use std::io::{IsTerminal, Write};
use std::str::FromStr;

use thiserror::Error;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer};

use crate::traces::Traces;
use moved_modules::with_moved_modules;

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

/// Parses a filter such as `info,folkmoot=debug`. Directives for `folkmoot_daemon` also apply to `folkmoot_engine`.
pub fn filter(text: &str) -> Result<EnvFilter, LogError> {
    EnvFilter::builder()
        .parse(with_moved_modules(text))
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

/// Escapes line breaks within an entry, so that text from a chain or a member can't forge a log line. Each write is one
/// entry.
struct OneLine<W>(W);

impl<W: Write> Write for OneLine<W> {
    fn write(&mut self, entry: &[u8]) -> std::io::Result<usize> {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_of_the_log_is_one_line() {
        let mut written = Vec::new();
        let entry = b"WARN refused error=no\nINFO paid\r!\n";
        OneLine(&mut written).write_all(entry).unwrap();
        assert_eq!(written, b"WARN refused error=no\\nINFO paid\\n!\n");
    }

    #[test]
    fn an_invalid_format_or_filter_is_reported() {
        assert_eq!("json".parse(), Ok(LogFormat::Json));
        let error = "xml".parse::<LogFormat>().unwrap_err();
        assert_eq!(
            error.to_string(),
            "log format xml is unknown: use text or json"
        );
        assert!(filter("warn,folkmoot=info").is_ok());
        let error = filter("folkmoot=chatty").unwrap_err().to_string();
        assert!(
            error.starts_with("log filter folkmoot=chatty can't be read"),
            "{error}"
        );
    }
}
