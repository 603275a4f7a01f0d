//! Embeds migration files in the binary.

use sqlx::SqlStr;
use sqlx::migrate::{Migration, MigrationType, Migrator};

/// Embeds the listed files of a folder in the calling crate, and returns their [`Migrator`].
#[macro_export]
macro_rules! __migrations {
    ($folder:literal, [$($file:literal),+ $(,)?]) => {
        $crate::internal::migrator(&[
            $(($file, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/", $folder, "/", $file)))),+
        ])
    };
}

/// Takes each file's name and content. Versions and checksums are those that sqlx gives to the files of a folder.
///
/// # Panics
/// A name doesn't start with a number and an underscore.
pub fn migrator(files: &[(&'static str, &'static str)]) -> Migrator {
    let migrations = files.iter().map(|(name, sql)| {
        migration(name, sql).unwrap_or_else(|| panic!("{name} must be named like 0001_start.sql"))
    });
    Migrator::with_migrations(migrations.collect())
}

fn migration(name: &str, sql: &'static str) -> Option<Migration> {
    let (version, rest) = name.split_once('_')?;
    let kind = MigrationType::from_filename(rest);
    let description = rest.trim_end_matches(kind.suffix()).replace('_', " ");
    let skips_transaction = false;
    Some(Migration::new(
        version.parse().ok()?,
        description.into(),
        kind,
        SqlStr::from_static(sql),
        skips_transaction,
    ))
}
