//! Reads a row into a struct.

use sqlx::any::AnyRow;
use sqlx::{Any, Decode, Row, Type};

/// Implements `FromRow` for a struct, by column name.
///
/// In `from_row!(Post { id, group = "grp", seat as i64 })`, `group` is read from the column `grp`, and `seat` is read as
/// an `i64` and converted with `TryFrom`.
#[macro_export]
macro_rules! __from_row {
    ($name:ident { $($field:ident $(= $column:literal)? $(as $stored:ty)?),+ $(,)? }) => {
        impl ::sqlx::FromRow<'_, ::sqlx::any::AnyRow> for $name {
            fn from_row(row: &::sqlx::any::AnyRow) -> Result<Self, ::sqlx::Error> {
                Ok(Self {
                    $($field: {
                        let column = $crate::__from_row!(@column $field $($column)?);
                        $crate::__from_row!(@read row, column $(, $stored)?)?
                    }),+
                })
            }
        }
    };
    (@column $field:ident) => { stringify!($field) };
    (@column $field:ident $column:literal) => { $column };
    (@read $row:ident, $column:ident) => { ::sqlx::Row::try_get($row, $column) };
    (@read $row:ident, $column:ident, $stored:ty) => { $crate::internal::converted::<$stored, _>($row, $column) };
}

/// Reads a column as the type `Stored`, and converts it.
///
/// # Errors
/// The column is missing, has another type, or is out of range.
pub fn converted<Stored, T>(row: &AnyRow, column: &str) -> Result<T, sqlx::Error>
where
    Stored: for<'r> Decode<'r, Any> + Type<Any>,
    T: TryFrom<Stored, Error: std::error::Error + Send + Sync + 'static>,
{
    let stored: Stored = row.try_get(column)?;
    T::try_from(stored).map_err(|error| sqlx::Error::ColumnDecode {
        index: column.to_owned(),
        source: Box::new(error),
    })
}
