//! Private items that the integration tests check directly.

pub use crate::edits::EditedGroups;
pub use crate::letter::subject_header;
