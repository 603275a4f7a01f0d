//! Records each restore from a backup, so that pages can show members which period was lost.

use std::ops::Range;
use std::path::Path;

use folkmoot_database::internal::from_row;
use folkmoot_database::{Source, execute};

use crate::database::{Database, DatabaseError, Flag};

pub(crate) struct Restore {
    pub(crate) backup_at: u64,
    pub(crate) restored_at: u64,
    pub(crate) has_chain: bool,
}

from_row!(Restore { backup_at as i64, restored_at as i64, has_chain as Flag });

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
    let source = Source::File(database.to_owned());
    let failed = DatabaseError::at(&source);
    let db = Database::open(source).await?;
    let recorded = async {
        let mut transaction = db.begin_write().await?;
        let links = sqlx::query_scalar("SELECT count(*) FROM calendars");
        let links: i64 = links.fetch_one(transaction.connection()).await?;
        execute(transaction.connection(), &restore_sql(lost, has_chain)).await?;
        transaction.commit().await.map(|()| links.cast_unsigned())
    }
    .await;
    db.close().await;
    recorded.map_err(failed)
}

/// Returns the statements that [`record_restore`] runs, for a caller that restores into PostgreSQL.
pub fn restore_sql(lost: Range<u64>, has_chain: bool) -> String {
    let (from, to, has_chain) = (lost.start, lost.end, u8::from(has_chain));
    format!(
        "INSERT INTO restores (backup_at, restored_at, has_chain) VALUES ({from}, {to}, {has_chain}); \
         DELETE FROM tokens; DELETE FROM calendars"
    )
}

/// Returns all restores, newest first.
pub(crate) async fn read(db: &Database) -> Result<Vec<Restore>, sqlx::Error> {
    let all = sqlx::query_as("SELECT * FROM restores ORDER BY restored_at DESC");
    all.fetch_all(db.readers()).await
}
