//! Private items that the integration tests check directly.

pub use crate::clock::guard::{Doubt, Guard, MAX_GAP};
pub use crate::clock::sources::Reading;
