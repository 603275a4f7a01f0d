//! Switches the driver's log of SQL statements on. The log has no parameters.

use std::sync::atomic::{AtomicBool, Ordering};

/// The target of the log's entries, which have the level `debug`.
pub const STATEMENT_LOG: &str = "sqlx::query";

static IS_ENABLED: AtomicBool = AtomicBool::new(false);

/// Makes the databases that are opened from now on log their statements.
pub fn log_statements() {
    IS_ENABLED.store(true, Ordering::Relaxed);
}

pub(crate) fn logs_statements() -> bool {
    IS_ENABLED.load(Ordering::Relaxed)
}
