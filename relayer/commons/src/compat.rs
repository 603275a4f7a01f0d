//! Names from earlier releases, which keep existing code compiling.

pub use crate::rules::context::DECISION_PERIOD as DECIDING;
pub use crate::rules::due::adoption_command as carrying;
