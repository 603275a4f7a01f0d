//! Opens, migrates and transacts with SQLite and PostgreSQL through one interface.
//!
//! The relayer, the journal, the web app and the commons each describe their tables with a [`Schema`], and open it at a
//! [`Source`]. In SQLite each has a file of its own. In PostgreSQL they share one database.
//!
//! Write each query once, with `$1` parameters and `i64` for every number. [`Dialect`] covers the few differences.
//!
//! SQLite prepares a statement again on every run if a parameter's value could change its plan. That applies to `LIMIT $1`,
//! and to `column = $1` if a partial index compares that column with a constant. In a frequent query, wrap such a parameter
//! in a `CAST`, which hides its value from the planner.

mod database;
mod dialect;
mod encryption;
mod error;
pub mod internal;
mod lock;
mod pooler_check;
mod read_cache;
mod schema;
mod scrubber;
mod source;
mod statement_log;
mod transaction;
mod writer_settings;

pub use database::Database;
pub use dialect::Dialect;
pub use error::is_transient;
pub use lock::AdvisoryLock;
pub use schema::Schema;
pub use source::{Source, execute, postgres_options};
pub use transaction::Transaction;
