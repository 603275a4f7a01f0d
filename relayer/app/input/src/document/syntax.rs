//! Undoes what word processors do to TOML and JSON, and suggests remedies for common mistakes.

use super::Format;
use crate::{clean, is_code_fence};

const DOUBLE_QUOTES: [char; 4] = ['“', '”', '„', '″'];
const SINGLE_QUOTES: [char; 2] = ['‘', '’'];

#[derive(Clone, Copy)]
enum State {
    Outside,
    Comment,
    /// In a string that this quote opened.
    Quoted(char),
}

/// Replaces typographic quotes and spaces with plain ones, and removes invisible characters and code fences. Only the syntax
/// changes: the content of strings and comments stays, and so does the number of lines.
pub fn straighten(format: Format, text: &str) -> String {
    let (mut plain, mut state) = (String::with_capacity(text.len()), State::Outside);
    let lines = text
        .split('\n')
        .map(|line| if is_code_fence(line) { "" } else { line });
    let text = lines.collect::<Vec<_>>().join("\n");
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        let (next, replacement) = match (state, character) {
            (_, '\n') => (State::Outside, '\n'),
            (State::Outside, '#') if format == Format::Toml => (State::Comment, '#'),
            (State::Outside, '"' | '\'') => (State::Quoted(character), character),
            (State::Outside, _) if DOUBLE_QUOTES.contains(&character) => (State::Quoted('“'), '"'),
            (State::Outside, _) if SINGLE_QUOTES.contains(&character) => (State::Quoted('‘'), '\''),
            (State::Outside, _) if character.is_ascii() => (state, character),
            (State::Outside, _) if character.is_whitespace() => (state, ' '),
            (State::Outside, _) if clean(&character.to_string()).is_empty() => continue,
            (State::Quoted('"' | '“'), '\\') => {
                plain.push('\\');
                plain.extend(characters.next());
                continue;
            }
            (State::Quoted('“'), _) if DOUBLE_QUOTES.contains(&character) => {
                (State::Outside, '"')
            }
            (State::Quoted('‘'), _) if SINGLE_QUOTES.contains(&character) => {
                (State::Outside, '\'')
            }
            (State::Quoted('"' | '“'), '"') | (State::Quoted('\'' | '‘'), '\'') => {
                (State::Outside, character)
            }
            _ => (state, character),
        };
        plain.push(replacement);
        state = next;
    }
    plain
}

/// Suggests how to fix a syntax error on a line. The parsers distinguish most errors only by their message.
pub fn remedy(
    format: Format,
    text: &str,
    line: usize,
    message: &str,
    json: Option<&serde_json::Error>,
) -> Option<&'static str> {
    // JSON reports a line break inside a string on the following line.
    let is_line_start = json.is_some_and(|error| error.column() == 0);
    let back = if is_line_start { 2 } else { 1 };
    let line = text
        .lines()
        .nth(line.saturating_sub(back))
        .unwrap_or_default()
        .trim();
    let value = line.split_once('=').map(|(_, value)| value.trim());
    let is_decimal = |value: &str| {
        value.starts_with(|first: char| first.is_ascii_digit()) && value.contains(',')
    };
    Some(match (format, value) {
        _ if text.trim().is_empty() => "the file is empty",
        _ if message.contains("duplicate key") => "keep only one of them",
        _ if has_nested_quotes(line) => {
            "the text has quotes inside it, so put straight double quotes (\") around it and use curly quotes or \\\" inside"
        }
        _ if line.contains(DOUBLE_QUOTES) || line.contains(SINGLE_QUOTES) => {
            "use straight quotes (\") around text"
        }
        _ if message.contains("escape") || message.contains("hexadecimal") => {
            "write each backslash twice, or use / in paths"
        }
        (Format::Json, _) if message.contains("trailing comma") => {
            "remove the comma after the last item"
        }
        (Format::Json, _) if line.starts_with(['/', '#']) || line.contains(" //") => {
            "remove the comment"
        }
        _ if json.is_some_and(serde_json::Error::is_eof) => "close every bracket and quote",
        (Format::Json, _) if message.contains("expected `,`") => "put a comma between items",
        (Format::Json, _) if message.contains("key must") || message.contains("expected value") => {
            "put keys and text in double quotes"
        }
        (Format::Toml, None) if !line.starts_with(['[', ']', '"']) => {
            "write key = value, and start comments with #"
        }
        (Format::Toml, Some(value)) if is_decimal(value) => {
            "write numbers with a decimal point and without thousands separators"
        }
        (Format::Toml, Some(value)) if !value.starts_with(['"', '\'']) => {
            "put text in double quotes, and write true and false in lower case"
        }
        _ => return None,
    })
}

/// Whether a quote ends a string in the middle of its text, as in `"The "Mill" group"` or `'Ann's'`.
fn has_nested_quotes(line: &str) -> bool {
    if line.contains("= \"\"\"") || line.contains("= '''") {
        return false;
    }
    let is_text = |next: &char| !next.is_whitespace() && !",;:=.]}#".contains(*next);
    let (mut characters, mut open, mut previous) = (line.chars().peekable(), None, ' ');
    while let Some(character) = characters.next() {
        match (open, character) {
            (None, '#') => break,
            (None, '"' | '\'') if !previous.is_alphanumeric() => open = Some(character),
            (Some('"'), '\\') => {
                characters.next();
            }
            (Some(quote), _) if quote == character => {
                if characters.peek().is_some_and(is_text) {
                    return true;
                }
                open = None;
            }
            _ => {}
        }
        previous = character;
    }
    false
}

/// Suggests how to fix a value of the wrong type.
pub fn type_remedy(message: &str) -> Option<&'static str> {
    let (_, expected) = message
        .strip_prefix("invalid type")?
        .rsplit_once(", expected ")?;
    match expected {
        "a sequence" => Some("write a list in square brackets"),
        "a boolean" => Some("write true or false"),
        "u8" | "u16" | "u32" | "u64" | "usize" => Some("write a whole number, in digits only"),
        _ if expected.contains("string") => Some("put the value in double quotes"),
        _ => None,
    }
}
