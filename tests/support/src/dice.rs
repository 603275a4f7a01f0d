//! Expands one seed into any number of choices.

use std::cell::Cell;

use sha2::{Digest, Sha256};

/// A seeded random generator. Tests rely on the cases that their seeds reach, so its sequence must not change.
pub struct Dice(Cell<u64>);

impl Dice {
    /// Neighbouring seeds give unrelated sequences.
    pub const fn new(seed: u64) -> Self {
        Self(Cell::new(seed))
    }

    /// Returns 64 random bits, which can seed another generator.
    pub fn roll(&self) -> u64 {
        let hash = Sha256::digest(self.0.get().to_le_bytes());
        let mut bytes = [0; 8];
        bytes.copy_from_slice(&hash[..8]);
        self.0.set(u64::from_le_bytes(bytes));
        self.0.get()
    }

    /// Returns a number in `0..limit`. Panics if `limit` is 0.
    pub fn below(&self, limit: usize) -> usize {
        (self.roll() % limit as u64) as usize
    }

    /// Returns true with a probability of `1 / chances`.
    pub fn one_in(&self, chances: usize) -> bool {
        self.below(chances) == 0
    }

    /// Each option is equally likely. Panics if there is none.
    pub fn pick<T: Clone>(&self, options: &[T]) -> T {
        options[self.below(options.len())].clone()
    }

    /// Returns the value half of the time.
    pub fn maybe<T>(&self, value: T) -> Option<T> {
        self.one_in(2).then_some(value)
    }
}
