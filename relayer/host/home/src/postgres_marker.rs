//! The file that keeps a relayer from starting on empty files after it has used PostgreSQL.

use std::path::{Path, PathBuf};

/// The content of the [`postgres_marker`].
pub const POSTGRES_MARKER_TEXT: &str = "This relayer's data is in PostgreSQL, so it refuses to start without the setting `postgres`.\n";

/// Returns the path of the file that shows that the relayer has used PostgreSQL. `database` is that setting.
pub fn postgres_marker(database: &Path) -> PathBuf {
    database.with_added_extension("in-postgres")
}
