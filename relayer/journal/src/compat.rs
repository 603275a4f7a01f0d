//! Names from earlier releases, which keep existing code compiling.

pub use crate::follower::diff::CheckReport as Checked;
pub use crate::notifications::NewsKind as Happening;
