//! Narrows a search among many names to those that share three consecutive bytes with the query.

use std::collections::HashMap;

/// The positions of the names that contain each trigram, in order.
pub(super) struct Trigrams(HashMap<[u8; 3], Vec<u32>>);

fn trigrams_of(text: &str) -> impl Iterator<Item = [u8; 3]> {
    let windows = text.as_bytes().windows(3);
    windows.map(|bytes| [bytes[0], bytes[1], bytes[2]])
}

impl Trigrams {
    pub(super) fn of<'a>(names: impl Iterator<Item = &'a str>) -> Self {
        let mut all: HashMap<_, Vec<u32>> = HashMap::new();
        for (position, name) in (0..).zip(names) {
            for trigram in trigrams_of(name) {
                let positions = all.entry(trigram).or_default();
                if positions.last() != Some(&position) {
                    positions.push(position);
                }
            }
        }
        Self(all)
    }

    /// Returns positions that include every name with all of these words, or `None` if the words are too short to tell.
    pub(super) fn candidates(&self, words: &[String]) -> Option<&[u32]> {
        let trigrams = words.iter().flat_map(|word| trigrams_of(word));
        trigrams
            .map(|trigram| self.0.get(&trigram).map_or(&[][..], Vec::as_slice))
            .min_by_key(|positions| positions.len())
    }
}
