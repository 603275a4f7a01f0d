//! Writes a command's results to stdout, as text for people or as one JSON object per line for scripts.

use std::fmt;
use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

use anstyle::{AnsiColor, Style};
use folkmoot_rules::visible;
use serde::Serialize;

use crate::{CliError, private_texts};

/// A command's result, which can be printed as text or serialized as JSON.
pub trait Report: Serialize {
    /// Returns the text for people, without a final line break. It may contain colours, which are removed if stdout
    /// doesn't support them.
    fn words(&self) -> String;
}

/// The destination of a command's results, and the format in which they are printed.
pub struct Output {
    json: bool,
    stream: Box<dyn Write + Send>,
}

impl fmt::Debug for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Output")
            .field("json", &self.json)
            .finish_non_exhaustive()
    }
}

impl Output {
    /// Writes to stdout, with colours only on a terminal that supports them.
    pub fn stdout(json: bool) -> Self {
        Self::to(json, Box::new(anstream::stdout()))
    }

    /// Writes to any stream.
    pub fn to(json: bool, stream: Box<dyn Write + Send>) -> Self {
        Self { json, stream }
    }

    /// Whether reports are printed as JSON.
    pub fn is_json(&self) -> bool {
        self.json
    }

    /// Prints a report in the selected format. In text, control characters are replaced.
    pub fn print<R: Report>(&mut self, report: &R) -> Result<(), CliError> {
        if !self.json {
            return self.line(&sanitize(&private_texts::reveal(&report.words())));
        }
        let everything = || serde_json::to_string(report).unwrap_or_default() + &report.words();
        match private_texts::for_json(everything).filter(|texts| !texts.is_empty()) {
            Some(texts) => {
                let mut value = serde_json::to_value(report).map_err(CliError::Json)?;
                if let Some(fields) = value.as_object_mut() {
                    fields.insert("private_texts".to_owned(), serde_json::json!(texts));
                }
                self.object(&value)
            }
            None => self.object(report),
        }
    }

    /// Like [`Self::print`], but keeps the references to private texts.
    pub(crate) fn print_verbatim<R: Report>(&mut self, report: &R) -> Result<(), CliError> {
        if self.json {
            self.object(report)
        } else {
            self.line(&sanitize(&report.words()))
        }
    }

    /// Prints a JSON object on one line, whichever format is selected.
    pub fn object<T: Serialize>(&mut self, value: &T) -> Result<(), CliError> {
        let text = serde_json::to_string(value).map_err(CliError::Json)?;
        self.line(&text)
    }

    /// Prints a line of text, whichever format is selected.
    pub fn line(&mut self, text: &str) -> Result<(), CliError> {
        private_texts::check()?;
        writeln!(self.stream, "{text}")
            .and_then(|()| self.stream.flush())
            .map_err(write_error)
    }
}

/// Converts a failed write to stdout. A closed pipe ends the command quietly.
pub fn write_error(error: io::Error) -> CliError {
    match error.kind() {
        io::ErrorKind::BrokenPipe => CliError::Closed,
        _ => CliError::Stdout(error),
    }
}

/// Writes a file, unless it already exists.
pub fn save_new(path: &Path, text: &str) -> Result<(), CliError> {
    File::create_new(path)
        .and_then(|mut file| file.write_all(text.as_bytes()))
        .map_err(CliError::file(path))
}

/// Prints a line on stderr, apart from the command's results.
pub fn print_stderr(text: &str) {
    print_stderr_verbatim(&private_texts::reveal(text));
}

/// Like [`print_stderr`], but keeps the references to private texts.
pub fn print_stderr_verbatim(text: &str) {
    // If stderr is closed, there is nowhere to report that.
    drop(writeln!(anstream::stderr(), "{text}"));
}

/// The escape sequences that this module produces, which [`sanitize`] keeps.
const OWN_STYLES: [&str; 5] = [
    "\u{1b}[0m",
    "\u{1b}[1m",
    "\u{1b}[31m",
    "\u{1b}[32m",
    "\u{1b}[33m",
];

/// Makes untrusted text, such as a title, safe to print. Characters that would move the cursor, hide text or reverse
/// its direction become replacement characters.
pub fn sanitize(text: &str) -> String {
    let mut clean = String::with_capacity(text.len());
    let mut rest = text;
    loop {
        let styles = OWN_STYLES
            .iter()
            .filter_map(|style| rest.split_once(*style).map(|cut| (cut, style)));
        let Some(((before, after), style)) = styles.min_by_key(|((before, _), _)| before.len())
        else {
            clean.push_str(&visible(rest, true));
            return clean;
        };
        clean.push_str(&visible(before, true));
        clean.push_str(style);
        rest = after;
    }
}

/// Styles a heading.
pub fn bold(text: &str) -> String {
    styled(Style::new().bold(), text)
}

/// Styles a success in green.
pub fn good(text: &str) -> String {
    styled(AnsiColor::Green.on_default(), text)
}

/// Styles a warning in yellow.
pub fn warn(text: &str) -> String {
    styled(AnsiColor::Yellow.on_default(), text)
}

/// Styles a failure in red.
pub fn bad(text: &str) -> String {
    styled(AnsiColor::Red.on_default(), text)
}

fn styled(style: Style, text: &str) -> String {
    format!("{style}{text}{style:#}")
}

/// Indents every non-empty line by two spaces.
pub fn indent(text: &str) -> String {
    let lines = text.lines().map(|line| match line {
        "" => String::new(),
        line => format!("  {line}"),
    });
    lines.collect::<Vec<_>>().join("\n")
}
