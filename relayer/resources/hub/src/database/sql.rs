//! Builds SQL fragments and column values.

use uuid::Uuid;

/// An SQLite insert has up to [`SMALL_INSERT_ROWS`] rows, or else a power of two up to this limit. That keeps the
/// number of distinct statements low, as a connection caches only 100.
const MAX_INSERT_ROWS: usize = 512;
pub(crate) const SMALL_INSERT_ROWS: usize = 32;

/// A column's SQL type.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ColumnType {
    Integer,
    Text,
    Uuid,
    Json,
    Timestamp,
}

impl ColumnType {
    /// Returns PostgreSQL's name for the type. SQLite stores everything except integers as text.
    pub fn name(self) -> &'static str {
        match self {
            Self::Integer => "bigint",
            Self::Text => "text",
            Self::Uuid => "uuid",
            Self::Json => "jsonb",
            Self::Timestamp => "timestamp",
        }
    }
}

/// Splits a number of rows into the sizes of SQLite inserts.
pub(super) fn insert_sizes(mut rows: usize) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let count = match rows {
            0 => return None,
            1..=SMALL_INSERT_ROWS => rows,
            _ => 1 << rows.min(MAX_INSERT_ROWS).ilog2(),
        };
        rows -= count;
        Some(count)
    })
}

/// Returns a multi-row SQLite insert. `OR FAIL` avoids a statement journal, which is safe because any error ends the
/// transaction.
pub(super) fn sqlite_values(
    table: &str,
    names: &str,
    columns: usize,
    rows: usize,
    conflict: &str,
) -> String {
    let row = vec!["?"; columns].join(",");
    let values = vec![row.as_str(); rows].join("),(");
    format!("INSERT OR FAIL INTO {table} ({names}) VALUES ({values}) {conflict}")
}

/// Returns the clause that makes a row replace one with the same id.
pub(super) fn on_conflict<'c>(columns: impl IntoIterator<Item = &'c str>) -> String {
    let changed = columns.into_iter().filter(|name| *name != "id");
    let changed: Vec<_> = changed
        .map(|name| format!("{name} = excluded.{name}"))
        .collect();
    format!("ON CONFLICT (id) DO UPDATE SET {}", changed.join(", "))
}

/// Returns the value of the `readers` column: `*` for everyone, or else the participants' ids.
pub(crate) fn readers(is_public: bool, participants: &[Uuid]) -> String {
    if is_public {
        "*".to_owned()
    } else {
        participants
            .iter()
            .map(Uuid::to_string)
            .collect::<Vec<_>>()
            .join(" ")
    }
}
