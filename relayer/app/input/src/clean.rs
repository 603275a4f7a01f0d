//! Removes the invisible characters that word processors, phones and web pages add to text.

use folkmoot_rules::visible;

/// Removes harmless invisible characters, such as soft hyphens and direction marks, and turns unusual line breaks into
/// `\n`.
///
/// Text that the contract accepts is returned unchanged, including the joiners that emoji and some scripts need. Control
/// characters and direction overrides also stay, so that later checks refuse them.
///
/// Never call this on text that is already signed or hashed.
pub fn clean(text: &str) -> String {
    let mut text = clean_once(text);
    // Removing a character can leave its neighbour, such as a joiner, without a purpose.
    while !text.is_ascii() {
        let cleaner = clean_once(&text);
        if cleaner == text {
            break;
        }
        text = cleaner;
    }
    text
}

fn clean_once(text: &str) -> String {
    // As one line, `visible` returns exactly one character for each that it is given.
    let shown = visible(text, false);
    let mut characters = text.chars().zip(shown.chars()).peekable();
    let mut cleaned = String::with_capacity(text.len());
    while let Some((character, shown)) = characters.next() {
        match character {
            '\r' if matches!(characters.peek(), Some(('\n', _))) => cleaned.push('\r'),
            '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => cleaned.push('\n'),
            _ if character != shown && is_harmless(character) => {}
            _ => cleaned.push(character),
        }
    }
    cleaned
}

const fn is_harmless(character: char) -> bool {
    matches!(
        character,
        // soft hyphen and grapheme joiner
        '\u{ad}' | '\u{34f}'
            // zero-width spaces and joiners
            | '\u{200b}'..='\u{200d}' | '\u{2060}'..='\u{2064}' | '\u{feff}'
            // direction marks, embeddings and isolates
            | '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202c}' | '\u{2066}'..='\u{2069}'
            // variation selectors
            | '\u{180b}'..='\u{180f}' | '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}'
            // tags, as in the flag of Scotland
            | '\u{e0020}'..='\u{e007f}'
    )
}
