//! Private items that the integration tests check directly.

pub use crate::rest::middleware::is_heavy;
