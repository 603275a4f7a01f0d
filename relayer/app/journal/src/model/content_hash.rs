//! Computes and verifies the hash of a proposal's content.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ContentView, TextView};
use folkmoot_rules::{Content, TextRef, content_hash};
use folkmoot_upgrade::old_content_hash;

/// Computes the content hash of a version. Returns `None` for content that no contract would accept.
pub fn hash_of(version: u32, title: &str, content: &ContentView) -> Option<[u8; 32]> {
    content_hash(&hashable_content(version, title, content)?).ok()
}

/// Checks a version against its content hash, which release 26a1be1 may have computed with other field names.
pub(crate) fn has_hash(version: u32, title: &str, content: &ContentView, hash: &[u8]) -> bool {
    hashable_content(version, title, content).is_some_and(|content| {
        content_hash(&content).is_ok_and(|current| current == hash)
            || old_content_hash(&content).is_some_and(|old| old == hash)
    })
}

fn hashable_content<'a>(
    version: u32,
    title: &'a str,
    content: &'a ContentView,
) -> Option<Content<'a, Action>> {
    let text = match &content.text {
        TextView::None {} => TextRef::Text(""),
        TextView::Stored { text } => TextRef::Text(text),
        TextView::Carried { sha256 } | TextView::Linked { sha256, .. } => {
            TextRef::Sha256(sha256.to_array().ok()?)
        }
    };
    Some(Content {
        version,
        title,
        text,
        actions: &content.actions,
    })
}
