//! Undoes what word processors do to TOML and JSON.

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
pub(crate) fn straighten(format: Format, text: &str) -> String {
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
