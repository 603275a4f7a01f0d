//! Adds a new group to the mail that its founder already gets.

use crate::database::Database;

/// Returns false if the wallet has no confirmed subscription. A subscription keeps its address.
pub async fn extend_subscription(
    db: &Database,
    wallet: &str,
    group: &str,
) -> Result<bool, sqlx::Error> {
    let update = sqlx::query("UPDATE subscriptions SET groups = groups || ' ' || $1 WHERE wallet = $2 AND since IS NOT NULL")
        .bind(group).bind(wallet);
    Ok(update.execute(db.writer()).await?.rows_affected() > 0)
}
