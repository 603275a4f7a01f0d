//! Records each restore from a backup, so that pages can show members which period was lost.

use std::ops::Range;

use folkmoot_database::execute;
use folkmoot_database::internal::from_row;

use super::database::{Database, Flag};

/// The host may have replaced a stolen passkey after the backup. The row stays, so that no setup link names a new host.
pub const REVOKE_HOST: &str = "UPDATE site_host SET wallet = '', link_hash = ''";

/// Returns the statement that records whether the person who restored the site has entered its restore code. If not, the
/// code may have been replaced since the backup, so the host is asked for it.
pub const fn note_restore_code(was_entered: bool) -> &'static str {
    if was_entered {
        "UPDATE offsite_copies SET holder = '', next_mail_at = 0"
    } else {
        "UPDATE offsite_copies SET holder = NULL"
    }
}

/// Times are in Unix seconds.
pub struct Restore {
    pub backup_at: u64,
    pub restored_at: u64,
    /// Whether the chain was restored too, so that votes and payments were lost.
    pub has_chain: bool,
}

from_row!(Restore { backup_at as i64, restored_at as i64, has_chain as Flag });

/// Runs [`statements`] on a restored database, and returns the number of private calendar links that they revoked.
pub async fn record(db: &Database, lost: Range<u64>, has_chain: bool) -> sqlx::Result<u64> {
    let mut transaction = db.begin_write().await?;
    let links: i64 = sqlx::query_scalar("SELECT count(*) FROM calendars")
        .fetch_one(transaction.connection())
        .await?;
    execute(transaction.connection(), &statements(lost, has_chain)).await?;
    // `statements` must also work on the tables of an earlier release.
    execute(transaction.connection(), "DELETE FROM api_tokens").await?;
    execute(transaction.connection(), REVOKE_HOST).await?;
    transaction.commit().await?;
    Ok(links.cast_unsigned())
}

/// Returns the SQL that records a restore and revokes all credentials, because a member may have revoked one after the
/// backup.
pub fn statements(lost: Range<u64>, has_chain: bool) -> String {
    let Range { start, end } = lost;
    let has_chain = u8::from(has_chain);
    format!(
        "INSERT INTO restores (backup_at, restored_at, has_chain) VALUES ({start}, {end}, {has_chain}); \
         DELETE FROM tokens; DELETE FROM calendars"
    )
}

/// Returns all restores, newest first.
pub async fn all(db: &Database) -> sqlx::Result<Vec<Restore>> {
    let all = sqlx::query_as("SELECT * FROM restores ORDER BY restored_at DESC");
    all.fetch_all(db.readers()).await
}
