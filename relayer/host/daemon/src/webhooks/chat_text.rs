//! Keeps members' text from becoming markup or a mention in a chat.

/// The characters that start markup in Slack or Mattermost. Each has a full-width form.
const MARKUP: &str = "@<>*_~`[]#|\\$";
/// The distance from an ASCII character to its full-width form.
const FULL_WIDTH_OFFSET: u32 = 0xFEE0;

/// Replaces the characters of markup with their full-width forms, because the two chats have no escapes in common.
pub fn chat_text(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    let mut previous = ' ';
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        let next = characters.peek().copied().unwrap_or(' ');
        let is_markup = match character {
            // An entity, such as `&#64;`.
            '&' => !next.is_whitespace(),
            // A link or an emoji, but not a time of day.
            ':' => !(next.is_whitespace() || previous.is_ascii_digit() && next.is_ascii_digit()),
            _ => MARKUP.contains(character),
        };
        let full_width = char::from_u32(u32::from(character) + FULL_WIDTH_OFFSET);
        safe.push(full_width.filter(|_| is_markup).unwrap_or(character));
        previous = character;
    }
    safe
}
