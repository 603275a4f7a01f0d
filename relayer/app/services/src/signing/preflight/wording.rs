//! Puts the contract's errors into a member's words.

use folkmoot_api::error::CodedError;
use folkmoot_api::msg::Hindrance;
use folkmoot_words::say;

use super::simulation::Warning;
use crate::base::context::Context;

/// Explains a warning in the caller's language.
pub fn warning_sentence(cx: Context<'_>, warning: &Warning) -> String {
    let reason = if needs_upgrade(&warning.reason) {
        say!(cx.words, "problem-would-need-upgrade")
    } else {
        cx.words
            .reason_for_members(with_names(cx, &warning.reason))
            .0
    };
    let reason = cx.words.foreign(&reason);
    if warning.is_failure() {
        say!(cx.words, "would-fail-today", reason = reason)
    } else if warning.hindrance == Some(Hindrance::Vetoed) {
        say!(cx.words, "would-need-approval", reason = reason)
    } else {
        say!(cx.words, "would-affect-money", reason = reason)
    }
}

/// Whether the contract is older than the message, and so couldn't parse it.
pub(super) fn needs_upgrade(log: &str) -> bool {
    log.contains("unknown variant")
}

/// Replaces the addresses of groups with their names, which are public.
pub(super) fn with_names(cx: Context<'_>, log: &str) -> String {
    let is_code = CodedError::find(log).is_some();
    let mut named = String::new();
    let is_separator = |character: char| !character.is_ascii_alphanumeric();
    for piece in log.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        match cx.chain.group(word).map(|group| group.name()) {
            // An error's code has its addresses in JSON strings.
            Some(name) if is_code => {
                named.push_str(&name.replace('\\', "\\\\").replace('"', "\\\""))
            }
            name => named.push_str(name.unwrap_or(word)),
        }
        named.push_str(&piece[word.len()..]);
    }
    named
}
