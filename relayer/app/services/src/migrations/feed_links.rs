//! Hashes the tokens of members' calendars and feeds, which releases up to 0.1.4 stored as they were.

use crate::base::database::Database;
use crate::base::secret::id_of;

/// SQLite can't compute a hash in a migration. A hash has 64 digits, and a token is shorter.
pub(super) async fn hash(db: &Database) -> sqlx::Result<()> {
    let select =
        sqlx::query_as("SELECT token, feed_token FROM calendars WHERE length(token) != 64");
    let rows: Vec<(String, Option<String>)> = select.fetch_all(db.writer()).await?;
    if rows.is_empty() {
        return Ok(());
    }
    let mut transaction = db.begin_write().await?;
    for (calendar, feed) in rows {
        sqlx::query("UPDATE calendars SET token = $1, feed_token = $2 WHERE token = $3")
            .bind(id_of(&calendar))
            .bind(feed.as_deref().map(id_of))
            .bind(&calendar)
            .execute(transaction.connection())
            .await?;
    }
    transaction.commit().await
}
