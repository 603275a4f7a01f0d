//! **Internal and unsupported.** Any release may change these items.
//!
//! The two macros replace sqlx's `migrate!` and `#[derive(FromRow)]`, which would build SQLite and TLS a second time.

mod migrations;
mod rows;

pub use migrations::migrator;
pub use rows::converted;

pub use crate::{__from_row as from_row, __migrations as migrations};
