//! Lets the program that restores a backup record the restore.

use std::ops::Range;
use std::path::Path;

use folkmoot_database::Source;
use folkmoot_services::restores;

use crate::site::database::{Database, DatabaseError};

/// Prepares a restored copy of the web app's database, before the web app opens it. `lost` runs from the backup to the
/// restore, in Unix seconds. `has_chain` means that the chain was restored too.
///
/// Ends all sessions and revokes all tokens and private calendar links, because a member may have signed out or replaced a leaked
/// link after the backup. Returns the number of links.
///
/// # Errors
/// The file can't be written, or comes from a newer release.
pub async fn record_restore(
    database: &Path,
    lost: Range<u64>,
    has_chain: bool,
) -> Result<u64, DatabaseError> {
    let source = Source::File(database.to_owned());
    let failed = DatabaseError::at(&source);
    let db = Database::open(source).await?;
    let recorded = restores::record(&db, lost, has_chain).await;
    db.scrub().await;
    db.close().await;
    recorded.map_err(failed)
}

/// Returns the statements that [`record_restore`] runs, for a caller that restores into PostgreSQL. The caller must also
/// empty the table `api_tokens`, which the backup of an earlier release lacks.
pub fn restore_sql(lost: Range<u64>, has_chain: bool) -> String {
    restores::statements(lost, has_chain)
}
