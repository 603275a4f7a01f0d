//! Finds the time at which a member can next get a notice although nobody has done anything.

use std::sync::atomic::{AtomicU64, Ordering};

/// The earliest time that the code behind one caller's notices is waiting for. Mail visits the caller again then.
pub struct NextDeadline(AtomicU64);

impl Default for NextDeadline {
    fn default() -> Self {
        Self(AtomicU64::new(u64::MAX))
    }
}

impl NextDeadline {
    /// `at` is a block time, in Unix seconds. A time that has passed asks for the next round of mail.
    pub fn note(&self, at: u64) {
        self.0.fetch_min(at, Ordering::Relaxed);
    }

    pub fn get(&self) -> Option<u64> {
        Some(self.0.load(Ordering::Relaxed)).filter(|at| *at < u64::MAX)
    }
}
