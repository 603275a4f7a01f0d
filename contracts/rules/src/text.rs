//! Validates names, titles and texts, which may contain only visible characters. A character that is hidden, reverses
//! the text or fakes a line break could make a member vote on something other than what they read.
//!
//! Invisible characters are allowed only where they visibly affect their neighbours: joiners in emoji, Arabic and Indic
//! scripts, and variation selectors. There are no Unicode tables here, so lookalike names are told apart by seat
//! number.

use folkmoot_wire::Coded;
use thiserror::Error;

/// The error returned for an invalid name, title or text.
#[derive(Error, Coded, Debug, Clone, Copy, PartialEq, Eq)]
#[code("text.invalid")]
#[error("the {what} {fault}")]
pub struct TextError {
    /// The name of the field, such as `title`.
    pub what: &'static str,
    /// The first problem found.
    pub fault: TextFault,
}

/// A problem that makes a text invalid.
#[derive(Error, Coded, Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextFault {
    /// The text contains only whitespace.
    #[code("text.blank")]
    #[error("has no visible character")]
    Blank,
    /// The text has leading or trailing whitespace, so it would look like the same name without it.
    #[code("text.outer_space")]
    #[error("begins or ends with a space")]
    Edge,
    /// A character is invisible, or changes how other characters are displayed.
    #[code("text.invisible_character")]
    #[error(
        "has U+{sign:04X} as character {place}, which is invisible, can't be printed, reverses the text around it, or is stacked on it"
    )]
    Unseen {
        /// The character's Unicode code point.
        sign: u32,
        /// The character's position in the text, starting at 1.
        place: usize,
    },
}

/// Validates a single line, such as a name or title. An empty string is valid, so callers check for required values.
///
/// # Errors
/// The text is blank, has whitespace at either end, or contains a line break, or a control or invisible character.
pub fn check_line(what: &'static str, text: &str) -> Result<(), TextError> {
    let fault = match unseen(text, false) {
        Some(fault) => fault,
        None if text.is_empty() => return Ok(()),
        None if text.trim().is_empty() => TextFault::Blank,
        None if text.trim().len() < text.len() => TextFault::Edge,
        None => return Ok(()),
    };
    Err(TextError { what, fault })
}

/// Validates multi-line text, such as a description or reason. Line breaks, tabs and an empty string are valid.
///
/// # Errors
/// The text contains a control or invisible character.
pub fn check_lines(what: &'static str, text: &str) -> Result<(), TextError> {
    match unseen(text, true) {
        Some(fault) => Err(TextError { what, fault }),
        None => Ok(()),
    }
}

fn unseen(text: &str, lines: bool) -> Option<TextFault> {
    let mut place: usize = 0;
    walk(text, lines, &mut |sign, seen| {
        place = place.saturating_add(1);
        let fault = TextFault::Unseen {
            sign: sign.into(),
            place,
        };
        (!seen).then_some(fault)
    })
}

/// Replaces each disallowed character with U+FFFD, for displaying text that was never validated. Line breaks are kept
/// if `lines` is true.
#[must_use]
pub fn visible(text: &str, lines: bool) -> String {
    let mut shown = String::with_capacity(text.len());
    walk(text, lines, &mut |sign, seen| {
        match (sign, seen) {
            ('\r', true) => {}
            (_, true) => shown.push(sign),
            (_, false) => shown.push(char::REPLACEMENT_CHARACTER),
        }
        None
    });
    shown
}

/// Calls `look` with each character and whether it is visible in its context, until `look` returns a fault.
fn walk(
    text: &str,
    lines: bool,
    look: &mut dyn FnMut(char, bool) -> Option<TextFault>,
) -> Option<TextFault> {
    let (mut before, mut marks) = ('\0', 0_usize);
    let mut signs = text.chars().peekable();
    while let Some(sign) = signs.next() {
        let next = signs.peek().copied().unwrap_or('\0');
        let breaks = lines && matches!((sign, next), ('\n' | '\t', _) | ('\r', '\n'));
        marks = if is_mark(sign) {
            marks.saturating_add(1)
        } else {
            0
        };
        let stands = marks == 0
            || (marks <= MAX_MARKS && !matches!(before, '\0' | ' ' | '\t' | '\n' | '\r'));
        let seen = stands && (!is_hidden(sign) || is_needed(before, sign, next));
        let found = look(sign, breaks || seen);
        if found.is_some() {
            return found;
        }
        before = sign;
    }
    None
}

/// The maximum number of combining marks on one character. No supported script needs more, and a taller stack would
/// cover the neighbouring lines.
const MAX_MARKS: usize = 3;

/// Returns true for generic, Cyrillic, Arabic, Thai and Lao combining marks. A mark attaches to the preceding
/// character, even if that belongs to the surrounding text.
const fn is_mark(sign: char) -> bool {
    matches!(
        sign,
        '\u{300}'..='\u{36f}'
            | '\u{483}'..='\u{489}'
            | '\u{610}'..='\u{61a}'
            | '\u{64b}'..='\u{65f}'
            | '\u{e31}'
            | '\u{e34}'..='\u{e3a}'
            | '\u{e47}'..='\u{e4e}'
            | '\u{eb1}'
            | '\u{eb4}'..='\u{ebc}'
            | '\u{ec8}'..='\u{ece}'
            | '\u{1ab0}'..='\u{1aff}'
            | '\u{1dc0}'..='\u{1dff}'
            | '\u{20d0}'..='\u{20ff}'
            | '\u{fe20}'..='\u{fe2f}'
    )
}

/// Returns true for characters with no glyph: control characters, zero-width spaces, direction marks, line separators,
/// variation selectors, tags and blank fillers.
const fn is_hidden(sign: char) -> bool {
    matches!(
        sign,
        '\0'..='\u{1f}'
            | '\u{7f}'..='\u{9f}'
            | '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{70f}'
            | '\u{115f}'..='\u{1160}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180b}'..='\u{180f}'
            | '\u{200b}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{2800}'
            | '\u{3164}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}'
            | '\u{fffe}'..='\u{ffff}'
            | '\u{13430}'..='\u{1343f}'
            | '\u{16fe4}'
            | '\u{1bca0}'..='\u{1bca3}'
            | '\u{1d173}'..='\u{1d17a}'
            | '\u{e0000}'..='\u{e0fff}'
    )
}

/// Returns true if an invisible character visibly affects these neighbours.
const fn is_needed(before: char, sign: char, next: char) -> bool {
    match sign {
        '\u{200c}' => joins(before) && joins(next),
        '\u{200d}' => {
            joins(before) || ((is_picture(before) || before == '\u{fe0f}') && is_picture(next))
        }
        '\u{fe0e}' | '\u{fe0f}' => {
            is_picture(before) || matches!((before, next), ('#' | '*' | '0'..='9', '\u{20e3}'))
        }
        _ => false,
    }
}

/// Returns true for letters and marks from the Arabic to the Indic blocks, whose shape depends on joiners.
const fn joins(sign: char) -> bool {
    matches!(sign, '\u{620}'..='\u{dff}')
}

/// Returns true for emoji and other pictographs.
const fn is_picture(sign: char) -> bool {
    matches!(
        sign,
        '\u{a9}' | '\u{ae}'
            | '\u{203c}' | '\u{2049}' | '\u{2122}' | '\u{2139}'
            | '\u{2194}'..='\u{21aa}'
            | '\u{231a}'..='\u{23ff}'
            | '\u{24c2}'
            | '\u{25aa}'..='\u{27bf}'
            | '\u{2934}'..='\u{2935}'
            | '\u{2b05}'..='\u{2b55}'
            | '\u{3030}' | '\u{303d}' | '\u{3297}' | '\u{3299}'
            | '\u{1f000}'..='\u{1faff}'
    )
}
