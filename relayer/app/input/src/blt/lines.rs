//! Splits a BLT file into lines, without comments or padding.

use super::error::{BltError, Problem};

pub(super) struct Line {
    number: usize,
    pub text: String,
    /// The candidate's number, if the text came from a comment such as `# ALTERNATIVE NAME 2: Ben`.
    pub names_candidate: Option<usize>,
}

impl Line {
    /// Parses the text, and adds the line's number to any problem.
    pub fn read<T>(&self, parse: impl FnOnce(&str) -> Result<T, Problem>) -> Result<T, BltError> {
        parse(&self.text).map_err(|problem| self.error(problem))
    }

    pub fn error(&self, problem: Problem) -> BltError {
        BltError::Line {
            line: self.number,
            problem,
        }
    }
}

/// Returns the lines that have content.
pub(super) fn split(text: &str) -> Result<Vec<Line>, BltError> {
    let mut lines = Vec::new();
    let mut scanner = Scanner::default();
    for (number, raw) in (1..).zip(text.lines()) {
        let named =
            name_in_comment(raw).filter(|_| scanner.in_names && scanner.comment_start.is_none());
        let content = scanner.strip_comments(named.map_or(raw, |(_, name)| name), number);
        // Spreadsheets pad lines with separators, and DOS ends a file with Ctrl-Z.
        let text = content
            .trim_start()
            .trim_end_matches(|last: char| last.is_whitespace() || ",;\u{1a}".contains(last));
        scanner.in_names |= text == "0";
        if !text.is_empty() && !crate::is_code_fence(text) {
            let names_candidate = named.map(|(candidate, _)| candidate);
            lines.push(Line {
                number,
                text: text.to_owned(),
                names_candidate,
            });
        }
    }
    match scanner.comment_start {
        Some(line) => Err(BltError::Line {
            line,
            problem: Problem::OpenComment,
        }),
        None => Ok(lines),
    }
}

/// Files that were converted from PrefLib's format have their names in comments.
fn name_in_comment(line: &str) -> Option<(usize, &str)> {
    let (number, name) = line
        .trim()
        .strip_prefix("# ALTERNATIVE NAME ")?
        .split_once(':')?;
    Some((number.parse().ok()?, name))
}

#[derive(Default)]
struct Scanner {
    /// The line of a `/*` that is still open.
    comment_start: Option<usize>,
    in_names: bool,
}

impl Scanner {
    fn strip_comments(&mut self, line: &str, number: usize) -> String {
        let (mut kept, mut in_quotes) = (String::new(), false);
        let mut characters = line.chars().peekable();
        while let Some(character) = characters.next() {
            match character {
                '*' if self.comment_start.is_some() && characters.next_if_eq(&'/').is_some() => {
                    self.comment_start = None;
                    kept.push(' ');
                }
                _ if self.comment_start.is_some() => {}
                '/' if !in_quotes && characters.next_if_eq(&'*').is_some() => {
                    self.comment_start = Some(number)
                }
                '#' if !in_quotes && self.starts_comment(&kept, characters.peek()) => break,
                _ => {
                    in_quotes ^= matches!(character, '"' | '“' | '”');
                    kept.push(character);
                }
            }
        }
        kept
    }

    /// Whether a `#` starts a comment. It doesn't in an unquoted name such as `Plan #2` or `C# Club`.
    fn starts_comment(&self, before: &str, after: Option<&char>) -> bool {
        let is_spaced =
            before.ends_with(char::is_whitespace) && after.is_none_or(|next| next.is_whitespace());
        let before = before.trim_end();
        !self.in_names || is_spaced || before.is_empty() || before.ends_with(['"', '”'])
    }
}
