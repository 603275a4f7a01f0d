//! The SQL that differs between SQLite and PostgreSQL.

/// The kind of database that a statement is written for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    /// A file, or memory.
    Sqlite,
    /// A server.
    Postgres,
}

impl Dialect {
    /// Returns the first argument for SQLite, and the second for PostgreSQL.
    pub fn pick<T>(self, sqlite: T, postgres: T) -> T {
        match self {
            Self::Sqlite => sqlite,
            Self::Postgres => postgres,
        }
    }

    /// Returns a table with a text column `value` for a parameter that holds a JSON array of strings.
    ///
    /// One JSON parameter replaces a variable number of parameters, so the statement is prepared only once.
    pub fn json_strings(self, parameter: usize) -> String {
        match self {
            Self::Sqlite => format!("json_each(${parameter})"),
            Self::Postgres => format!("json_array_elements_text(${parameter}::json)"),
        }
    }

    /// Like [`Self::json_strings`], for an array of arrays. `value ->> 0` is a row's first cell. Cast it if it isn't text.
    pub fn json_rows(self, parameter: usize) -> String {
        match self {
            Self::Sqlite => format!("json_each(${parameter})"),
            Self::Postgres => format!("json_array_elements(${parameter}::json)"),
        }
    }
}
