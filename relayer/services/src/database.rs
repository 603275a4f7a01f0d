//! The web app's database, which holds all private data.

pub use folkmoot_database::Database;
use folkmoot_database::Schema;

/// Returns the web app's tables and migrations.
pub fn schema() -> Schema {
    Schema {
        sqlite: sqlx::migrate!(),
        postgres: sqlx::migrate!("./migrations/postgres"),
        // Deleted text is overwritten. A write-ahead log would retain it.
        pragmas: "PRAGMA journal_mode = DELETE; PRAGMA secure_delete = ON",
        lock_table: "restores",
    }
    .with_migrations_table("pages_migrations")
}

/// The most rows in one `INSERT`. Both databases limit the number of parameters.
pub const ROWS_PER_INSERT: usize = 200;

/// Returns a statement that inserts several rows, and skips those that exist.
pub fn insert_rows(
    table: &'static str,
    columns: &[&'static str],
    rows: usize,
) -> sqlx::AssertSqlSafe<String> {
    let row = |row: usize| {
        let parameters =
            (1..=columns.len()).map(|column| format!("${}", row * columns.len() + column));
        format!("({})", Vec::from_iter(parameters).join(", "))
    };
    let (columns, values) = (
        columns.join(", "),
        Vec::from_iter((0..rows).map(row)).join(", "),
    );
    sqlx::AssertSqlSafe(format!(
        "INSERT INTO {table} ({columns}) VALUES {values} ON CONFLICT DO NOTHING"
    ))
}

/// A boolean column. SQLite has no such type, so it is an integer in both databases.
#[derive(sqlx::Type)]
#[sqlx(transparent, no_pg_array)]
pub struct Flag(i64);

impl From<Flag> for bool {
    fn from(Flag(number): Flag) -> Self {
        number != 0
    }
}
