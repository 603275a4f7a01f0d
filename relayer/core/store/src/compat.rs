//! Former names of public items, kept so that existing code still compiles.

pub use crate::FailedAttempt as Setback;
pub use crate::SqlStore as SqliteStore;
