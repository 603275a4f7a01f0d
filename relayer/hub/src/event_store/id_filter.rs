//! A Bloom filter of event ids, which saves a query for almost every new command.

use uuid::Uuid;

/// 4 MB, which is 32 bits for each event in a log of a million.
const WORDS: usize = 1 << 19;

/// Its size is fixed, so a longer log costs more queries and no more memory.
pub(super) struct IdFilter(Vec<u64>);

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_every_inserted_id_and_few_others() {
        let id = |nth: u32| Uuid::new_v5(&Uuid::nil(), &nth.to_be_bytes());
        let mut filter = IdFilter::default();
        (0..20_000).for_each(|nth| filter.insert(id(nth)));
        assert!((0..20_000).all(|nth| filter.may_contain(id(nth))));
        assert!(
            (20_000..40_000)
                .filter(|nth| filter.may_contain(id(*nth)))
                .count()
                < 5
        );
    }
}
