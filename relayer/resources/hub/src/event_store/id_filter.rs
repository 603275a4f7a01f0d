//! A Bloom filter of event ids, which saves a query for almost every new command.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use uuid::Uuid;

/// 4 MB, which is 32 bits for each event in a log of a million.
const WORDS: usize = 1 << 19;

/// Its size is fixed, so a longer log costs more queries and no more memory.
pub struct IdFilter(Vec<u64>);

impl Default for IdFilter {
    fn default() -> Self {
        Self(vec![0; WORDS])
    }
}

/// Returns the word and the bits in it that stand for an id. Ids are hashes, so their own bits will do.
fn bits_of(id: Uuid) -> (usize, u64) {
    let (high, low) = id.as_u64_pair();
    let bits = (0..6).fold(0, |bits, nth| bits | 1 << ((low >> (6 * nth)) & 63));
    ((high >> 32) as usize % WORDS, bits)
}

impl IdFilter {
    pub fn insert(&mut self, id: Uuid) {
        let (word, bits) = bits_of(id);
        self.0[word] |= bits;
    }

    /// False means that the id was never inserted.
    pub fn may_contain(&self, id: Uuid) -> bool {
        let (word, bits) = bits_of(id);
        self.0[word] & bits == bits
    }
}
