//! Expands one seed into any number of choices.

use std::cell::Cell;

use sha2::{Digest, Sha256};

pub(super) struct Dice(Cell<u64>);

impl Dice {
    pub(super) fn new(seed: u64) -> Self {
        Self(Cell::new(seed))
    }

    pub(super) fn below(&self, limit: usize) -> usize {
        let hash = Sha256::digest(self.0.get().to_le_bytes());
        self.0
            .set(u64::from_le_bytes(hash[..8].try_into().unwrap()));
        (self.0.get() % limit as u64) as usize
    }

    pub(super) fn one_in(&self, chances: usize) -> bool {
        self.below(chances) == 0
    }

    pub(super) fn pick<T: Clone>(&self, options: &[T]) -> T {
        options[self.below(options.len())].clone()
    }

    pub(super) fn maybe<T>(&self, value: T) -> Option<T> {
        self.one_in(2).then_some(value)
    }
}
