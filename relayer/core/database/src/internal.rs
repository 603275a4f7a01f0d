//!
//! The two macros replace sqlx's `migrate!` and `#[derive(FromRow)]`, which would build SQLite and TLS a second time.

mod change_detector;
mod migrations;
mod rows;

pub use change_detector::ChangeDetector;
pub use migrations::migrator;
pub use rows::converted;

pub use crate::statement_log::{STATEMENT_LOG, log_statements};
pub use crate::{__from_row as from_row, __migrations as migrations};
