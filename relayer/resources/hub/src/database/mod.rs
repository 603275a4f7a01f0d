//! One interface to SQLite and PostgreSQL.

mod bulk;
mod error;
mod pools;
mod sql;
mod transaction;

pub(crate) use bulk::{BulkInsert, Statement, bind_cell};
pub use error::DatabaseError;
pub(crate) use pools::{Database, Service};
pub use pools::{migrate, schema};
pub(crate) use sql::{ColumnType, SMALL_INSERT_ROWS, readers};
