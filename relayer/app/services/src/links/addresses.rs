//! Translates groups' addresses between sites.

use std::collections::BTreeSet;

use folkmoot_journal::{Model, Proxy};
use folkmoot_protocol::reference::Reference;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::json::{from_json, to_json};

/// No group has a shorter address.
const MIN_ADDRESS_LENGTH: usize = 38;

/// Returns the words of a text that are long enough to be addresses.
pub(crate) fn long_words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|character: char| !character.is_ascii_alphanumeric());
    words.filter(|word| word.len() >= MIN_ADDRESS_LENGTH)
}

/// Replaces whole addresses in a text, such as the payer in a share's reference.
pub(crate) fn replace_in_text(text: &str, replace: &impl Fn(&str) -> Option<String>) -> String {
    let is_separator = |character: char| !character.is_ascii_alphanumeric();
    let mut replaced = String::with_capacity(text.len());
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        let candidate = Some(word).filter(|word| word.len() >= MIN_ADDRESS_LENGTH);
        replaced.push_str(candidate.and_then(replace).as_deref().unwrap_or(word));
        replaced.push_str(&piece[word.len()..]);
    }
    replaced
}

/// Replaces addresses anywhere in a value, so that a new field can't be overlooked.
pub(crate) fn replace_in<T: Serialize + DeserializeOwned>(
    value: &T,
    replace: &impl Fn(&str) -> Option<String>,
) -> Option<T> {
    from_json(&replace_in_text(&to_json(value), replace))
}

/// Gives this site's address for each group that a link's partner names.
pub(crate) struct Incoming<'a> {
    pub(crate) proxy: &'a Proxy,
    /// The groups that the partner has described, by its own addresses.
    pub(crate) described: BTreeSet<&'a str>,
    pub(crate) chain: &'a Model,
}

impl Incoming<'_> {
    /// Translates a word if it names a group. A word that happens to name another group on this site is replaced too,
    /// so that a partner can say nothing about that group.
    pub(crate) fn translate(&self, word: &str) -> Option<String> {
        let partner = self.proxy.partner();
        let is_group = word == partner.group
            || word == partner.proxy
            || self.described.contains(word)
            || self.chain.group(word).is_some()
            || self.chain.proxy(word).is_some();
        is_group.then(|| local_address(self.proxy, word))
    }
}

/// Returns this site's address for a group that the partner knows as `address`. A group behind the partner has no
/// contract here, so its address is derived from the link.
pub(crate) fn local_address(proxy: &Proxy, address: &str) -> String {
    if address == proxy.partner().group {
        return proxy.address().to_owned();
    }
    if address == proxy.partner().proxy {
        return proxy.own().group.clone();
    }
    let (prefix, _) = proxy.address().rsplit_once('1').unwrap_or_default();
    let hash = Reference::of(proxy.address(), address);
    hash.address(prefix).unwrap_or_else(|| hash.hex())
}
