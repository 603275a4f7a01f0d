//! Ends a change of a subscriber's address. Mail goes to the old address until the new one is confirmed.

use crate::base::database::Database;
use crate::base::error::Error;

/// Switches to the address that was sent this token, if any. Current notices that the old address rejected are due again.
pub(super) async fn confirm(db: &Database, token: &str) -> Result<(), Error> {
    for statement in [
        "DELETE FROM mailed WHERE wallet = (SELECT wallet FROM subscriptions WHERE new_token = $1) \
         AND 'rejected/' || what IN (SELECT what FROM mailed JOIN subscriptions USING (wallet) WHERE new_token = $1)",
        "DELETE FROM mailed WHERE wallet = (SELECT wallet FROM subscriptions WHERE new_token = $1) \
         AND what LIKE 'rejected/%'",
        "UPDATE subscriptions SET token = new_token, address = new_address, new_token = NULL, new_address = NULL \
         WHERE new_token = $1",
    ] {
        sqlx::query(statement)
            .bind(token)
            .execute(db.writer())
            .await?;
    }
    Ok(())
}

/// Forgets the address that was sent this token, which may be a stranger's.
pub(super) async fn decline(db: &Database, token: &str) -> Result<(), Error> {
    sqlx::query(
        "UPDATE subscriptions SET new_token = NULL, new_address = NULL WHERE new_token = $1",
    )
    .bind(token)
    .execute(db.writer())
    .await?;
    Ok(())
}

/// Forgets the addresses whose links were sent before a block time.
pub(super) async fn expire(db: &Database, before: u64) -> Result<(), Error> {
    sqlx::query(
        "UPDATE subscriptions SET new_token = NULL, new_address = NULL WHERE new_token IS NOT NULL \
         AND NOT EXISTS (SELECT 1 FROM mailed WHERE wallet = subscriptions.wallet AND what LIKE 'confirm/%' AND at >= $1)",
    )
    .bind(before.cast_signed()).execute(db.writer()).await?;
    Ok(())
}
