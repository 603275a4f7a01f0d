//! Private items that the integration tests check directly.

pub use crate::files::Lock;
