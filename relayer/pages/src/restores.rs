//! Records each restore from a backup, so that pages can show members which period was lost.

use std::ops::Range;
use std::path::Path;

use crate::database::{Database, DatabaseError};

#[derive(sqlx::FromRow)]
pub(crate) struct Restore {
    pub(crate) backup_at: u64,
    pub(crate) restored_at: u64,
    pub(crate) has_chain: bool,
}

/// Prepares a restored copy of the web app's database, before the web app opens it. `lost` runs from the backup to the
/// restore, in Unix seconds. `has_chain` means that the chain was restored too.
///
/// Ends all sessions and revokes all private calendar links, because a member may have signed out or replaced a leaked
/// link after the backup. Returns the number of links.
///
/// # Errors
/// The file can't be written, or comes from a newer release.
pub async fn record_restore(
    database: &Path,
    lost: Range<u64>,
    has_chain: bool,
) -> Result<u64, DatabaseError> {
    let Database(db) = Database::open(database).await?;
    let recorded = async {
        sqlx::query("INSERT INTO restores (backup_at, restored_at, has_chain) VALUES (?, ?, ?)")
            .bind(lost.start.cast_signed())
            .bind(lost.end.cast_signed())
            .bind(has_chain)
            .execute(&db)
            .await?;
        sqlx::query("DELETE FROM sessions").execute(&db).await?;
        sqlx::query("DELETE FROM calendars").execute(&db).await
    }
    .await;
    db.close().await;
    let revoked = recorded.map_err(DatabaseError::at(database))?;
    Ok(revoked.rows_affected())
}

/// Returns all restores, newest first.
pub(crate) async fn read(db: &Database) -> Result<Vec<Restore>, sqlx::Error> {
    let all = sqlx::query_as("SELECT * FROM restores ORDER BY restored_at DESC");
    all.fetch_all(&db.0).await
}
