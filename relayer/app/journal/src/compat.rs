//! Names from earlier releases, which keep existing code compiling.

use std::panic::{RefUnwindSafe, UnwindSafe};

pub use crate::follower::diff::CheckReport as Checked;
use crate::model::history::History;
pub use crate::notifications::NewsKind as Happening;
pub use crate::store::sql::SqlStore as SqliteStore;

// Existing code may use this type in `catch_unwind`.
// A shared reference only reads through its trait objects.
impl UnwindSafe for History {}
impl RefUnwindSafe for History {}
