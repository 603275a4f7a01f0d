//! Private items that the integration tests check directly.

pub use crate::follower::cursor::{Checkpoint, Cursor};
