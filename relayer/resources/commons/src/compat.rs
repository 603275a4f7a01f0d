//! Names from earlier releases, which keep existing code compiling.

use std::panic::{RefUnwindSafe, UnwindSafe};

pub use crate::rules::context::DECISION_PERIOD as DECIDING;
pub use crate::rules::due::adoption_command as carrying;
use crate::state::State;

// Existing code may use this type in `catch_unwind`.
// A shared reference only reads through its archive and adds whole entries to its cache.
impl UnwindSafe for State {}
impl RefUnwindSafe for State {}
