//! Opens the database of a site's private data.

use std::ops::Range;
use std::path::{Path, PathBuf};

use folkmoot_database::{Database, Source};
use folkmoot_services::database::schema;
use folkmoot_services::{migrations, restores};

/// A site's database can't be opened.
#[derive(Debug, thiserror::Error)]
#[error("{path} can't be opened: {source}")]
pub struct DatabaseError {
    path: PathBuf,
    source: sqlx::Error,
}

impl DatabaseError {
    pub(crate) fn new(database: &Source, source: sqlx::Error) -> Self {
        let path = database.name().to_owned();
        Self { path, source }
    }

    /// Returns whether the database is locked or unreachable, so that a later attempt may succeed.
    pub fn is_transient(&self) -> bool {
        folkmoot_database::is_transient(&self.source)
    }
}

/// Also brings the tables and the data of an earlier release up to date.
pub(crate) async fn open(source: Source) -> Result<Database, DatabaseError> {
    let failed = |error| DatabaseError::new(&source, error);
    let db = Database::open(source.clone(), &schema())
        .await
        .map_err(failed)?;
    Box::pin(migrations::convert_database(&db))
        .await
        .map_err(failed)?;
    Ok(db)
}

/// Prepares a restored copy of a site's database, before the site opens it. `lost` runs from the backup to the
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
    let db = open(source.clone()).await?;
    let recorded = restores::record(&db, lost, has_chain).await;
    db.scrub().await;
    db.close().await;
    recorded.map_err(|error| DatabaseError::new(&source, error))
}
