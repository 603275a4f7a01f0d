//! Private items that the integration tests check directly.

pub use crate::charters::{BUFFER, INTERNAL, JOINT, preset, simple};
pub use crate::error::{expect, expect_refused};
pub use crate::narration::narrator::rfc3339;
pub use crate::narration::step::euros;
pub use crate::people::BallotSubject;
