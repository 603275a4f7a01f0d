//! Keeps strangers out of the public groups of a site that had closed its whole chain, as releases up to 0.1.4 could.

use crate::base::database::Database;

/// Makes these groups members-only. Call it before the site answers a request.
pub async fn close_groups(db: &Database, groups: &[String]) -> sqlx::Result<()> {
    if groups.is_empty() {
        return Ok(());
    }
    let mut transaction = db.begin_write().await?;
    for group in groups {
        let upsert = sqlx::query(
            "INSERT INTO registers (grp, privacy) VALUES ($1, 'members') ON CONFLICT (grp) DO UPDATE \
             SET privacy = 'members', version = registers.version + 1 WHERE registers.privacy != 'members'",
        );
        upsert.bind(group).execute(transaction.connection()).await?;
    }
    transaction.commit().await
}
