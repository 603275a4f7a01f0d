//! Chooses between a measurement and a quick check that a benchmark still works.

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scale {
    Full,
    /// Too small for meaningful figures, so no goal is enforced.
    Tiny,
}

impl Scale {
    pub fn choose<T>(self, full: T, tiny: T) -> T {
        match self {
            Self::Full => full,
            Self::Tiny => tiny,
        }
    }
}
