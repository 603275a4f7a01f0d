//! Names from earlier releases, which keep existing code compiling.

pub use crate::follower::diff::CheckReport as Checked;
pub use crate::notifications::NewsKind as Happening;
pub use crate::store::sql::SqlStore as SqliteStore;
