//! The names that a plan can have for a venture or a partner.

use folkmoot_api::limits::MAX_NAME;
use folkmoot_input::members::has_full_email;
use folkmoot_rules::visible;
use folkmoot_words::{Words, say};

/// Explains what is wrong with the name of a venture or a partner, if anything is.
pub fn name_fault(words: &Words, name: &str) -> Option<String> {
    if name.trim().is_empty() {
        return Some(say!(words, "fault-empty"));
    }
    if let Some(fault) = words.length_fault(name, MAX_NAME) {
        return Some(fault);
    }
    let shown = visible(name, false);
    if let Some(place) = name
        .chars()
        .zip(shown.chars())
        .position(|(typed, seen)| typed != seen)
    {
        return Some(say!(words, "fault-unseen", place = place + 1));
    }
    has_full_email(name).then(|| say!(words, "fault-email-in-name"))
}
